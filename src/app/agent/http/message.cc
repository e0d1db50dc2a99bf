#include "app/agent/http/message.h"

#include <algorithm>
#include <array>
#include <ctime>
#include <format>

#include "app/agent/http/request_parser.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::agent::http {
namespace {

// RFC 9110, section 5.6.7. The agent never leaves the "C" locale, so the names are English.
std::string http_date() {
  const std::time_t now = std::time(nullptr);
  std::tm utc{};
  ::gmtime_r(&now, &utc);
  std::array<char, 40> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%a, %d %b %Y %H:%M:%S GMT", &utc)};
}

}  // namespace

std::string_view Request::path() const {
  return std::string_view{target}.substr(0, target.find('?'));
}

std::string_view Request::query() const {
  return std::string_view{target}.substr(std::min(path().size() + 1, target.size()));
}

std::optional<std::string> Request::host() const { return authority ? authority : header("host"); }

std::optional<std::string> Request::header(std::string_view name) const {
  std::optional<std::string> joined;
  for (const auto& [key, value] : headers) {
    if (key == name) (joined ? joined->append(", ") : joined.emplace()).append(value);
  }
  return joined;
}

Response Response::with(std::string name, std::string value) && {
  headers.emplace_back(std::move(name), std::move(value));
  return std::move(*this);
}

Response json_response(const Json& json, int status) {
  return {status, "application/json", json_line(json)};
}

Response stream_response(std::shared_ptr<Stream> stream, std::string first) {
  // Without this header, nginx buffers the stream.
  return {
      200, "text/event-stream", std::move(first), {{"X-Accel-Buffering", "no"}}, std::move(stream)};
}

Response problem(int status, std::string_view code, std::string_view detail,
                 std::string_view field) {
  Json json;
  json["title"] = status_phrase(status);
  json["status"] = status;
  json["detail"] = detail;
  json["code"] = code;
  if (!field.empty()) json["field"] = field;
  return {status, "application/problem+json", json_line(json)};
}

std::string response_head(const Response& response, bool keep_alive) {
  std::string head = std::format(
      "HTTP/1.1 {} {}\r\nDate: {}\r\nConnection: {}\r\nCache-Control: no-store\r\n"
      "X-Content-Type-Options: nosniff\r\nCross-Origin-Resource-Policy: same-origin\r\n",
      response.status, status_phrase(response.status), http_date(),
      keep_alive ? "keep-alive" : "close");
  if (!response.content_type.empty())
    head += std::format("Content-Type: {}\r\n", response.content_type);
  if (!response.stream && response.status != 204)
    head += std::format("Content-Length: {}\r\n", response.body.size());
  for (const auto& [name, value] : response.headers) head += std::format("{}: {}\r\n", name, value);
  return head + "\r\n";
}

std::optional<Pairs> parse_query(std::string_view query) {
  std::string spaced{query};
  std::ranges::replace(spaced, '+', ' ');
  Pairs pairs;
  for (std::string_view rest = spaced; !rest.empty();) {
    std::string_view item = take_until(rest, '&');
    if (item.empty()) continue;
    auto name = percent_decoded(take_until(item, '='));
    auto value = percent_decoded(item);
    if (!name || !value) return std::nullopt;
    pairs.emplace_back(*std::move(name), *std::move(value));
  }
  return pairs;
}

}  // namespace gossipod::app::agent::http
