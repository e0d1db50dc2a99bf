#include "app/checks/http_check.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstddef>
#include <optional>
#include <utility>

#include "app/checks/check_connection.h"
#include "app/net/http_status.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

Error invalid_http_check(std::string_view text, std::string_view why) {
  return {Errc::invalid_config, {}, "\"" + escaped(text) + "\" " + std::string{why}};
}

bool is_check_token(std::string_view text) {
  constexpr std::string_view marks = "!#$%&'*+-.^_`|~";
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || marks.find(c) != std::string::npos;
  });
}

std::string check_request(const CheckDefinition& check, const HttpTarget& target) {
  std::string request = check.method + " " + target.path + " HTTP/1.1\r\n";
  const auto add = [&](std::string_view name, std::string_view value) {
    request.append(name).append(": ").append(value).append("\r\n");
  };
  const auto add_default = [&](std::string_view name, std::string_view value) {
    const auto same = [&](const auto& given) {
      return upper_case(given.first) == upper_case(name);
    };
    if (std::ranges::none_of(check.headers, same)) add(name, value);
  };
  add_default("Host", target.host);
  add_default("User-Agent", "gossipod");
  add_default("Accept", "*/*");
  add_default("Connection", "close");
  for (const auto& [name, value] : check.headers) add(name, value);
  if (!check.body.empty() || (check.method != "GET" && check.method != "HEAD")) {
    add("Content-Length", std::to_string(check.body.size()));
  }
  return request + "\r\n" + check.body;
}

// The final response, as far as it has arrived.
struct CheckResponse {
  std::string_view status_line{};
  std::string body{};
  bool complete = false;
};

std::optional<std::size_t> leading_size(std::string_view text, int base) {
  std::size_t size = 0;
  const auto parsed = std::from_chars(text.data(), text.data() + text.size(), size, base);
  return parsed.ec == std::errc{} ? std::optional{size} : std::nullopt;
}

// Returns true if `input` has the last chunk.
bool decode_check_chunks(std::string_view input, std::string& body) {
  while (const auto size = leading_size(take_until(input, '\n'), 16)) {
    if (*size == 0) return input.ends_with('\n');
    body += input.substr(0, *size);
    input.remove_prefix(std::min(*size, input.size()));
    static_cast<void>(take_until(input, '\n'));
  }
  return false;
}

CheckResponse parse_check_response(std::string_view input, bool is_head) {
  CheckResponse response;
  std::optional<unsigned> status;
  std::optional<std::size_t> length;
  bool chunked = false;
  while (!status) {  // skips interim responses
    response.status_line = trimmed(take_until(input, '\n'));
    status = final_http_status(response.status_line);
    for (;;) {
      if (input.find('\n') == std::string_view::npos) return response;
      std::string_view line = trimmed(take_until(input, '\n'));
      if (line.empty()) break;
      const std::string name = upper_case(take_until(line, ':'));
      if (name == "CONTENT-LENGTH") length = leading_size(trimmed(line), 10);
      if (name == "TRANSFER-ENCODING") chunked = upper_case(line).ends_with("CHUNKED");
    }
  }
  if (is_head || status == 204U || status == 304U) {
    response.complete = true;
  } else if (chunked) {
    response.complete = decode_check_chunks(input, response.body);
  } else {
    response.body = input.substr(0, length.value_or(input.size()));
    response.complete = length == response.body.size();
  }
  return response;
}

// Reads the whole response, so that the server's writes do not fail, unless it is very long.
Result<void> read_check_response(CheckConnection& connection, bool is_head, std::string& text) {
  constexpr std::size_t response_bytes_max = std::size_t{64} * 1024;
  while (text.size() < response_bytes_max && !parse_check_response(text, is_head).complete) {
    const auto count = connection.read_some(text);
    if (!count) return count.error();
    if (*count == 0) break;
  }
  return {};
}

}  // namespace

Result<HttpTarget> parse_http_url(std::string_view url) {
  constexpr std::string_view scheme = "http://";
  constexpr std::string_view expected_form = "must have the form http://HOST:PORT/PATH";
  constexpr std::uint16_t default_port = 80;
  if (url.starts_with("https://")) {
    return invalid_http_check(
        url, "needs TLS, which http checks do not support; use a command check: curl -fsS URL");
  }
  if (!url.starts_with(scheme)) return invalid_http_check(url, expected_form);
  // Whitespace would break the request line.
  if (std::ranges::any_of(url, [](unsigned char c) { return c <= ' ' || c >= '\x7f'; })) {
    return invalid_http_check(
        url, "contains spaces, control characters or non-ASCII text; write a space as %20");
  }
  std::string_view rest = url.substr(scheme.size(), url.find('#') - scheme.size());
  const std::size_t end = std::min(rest.find_first_of("/?"), rest.size());
  const std::string_view host = rest.substr(0, end);
  rest.remove_prefix(end);
  if (host.find('@') != std::string_view::npos) {  // the message must not repeat the password
    return Error{Errc::invalid_config,
                 {},
                 "the URL contains credentials; use an Authorization header or a command check"};
  }
  auto address = parse_check_address(host, default_port);
  if (!address) return invalid_http_check(url, expected_form);
  return HttpTarget{*std::move(address), std::string{host},
                    (rest.starts_with('/') ? "" : "/") + std::string{rest}};
}

Result<void> validate_http_check(const CheckDefinition& check) {
  if (const auto target = parse_http_url(check.target); !target) return target.error();
  if (!is_check_token(check.method)) {
    return invalid_http_check(check.method, "is not an HTTP method; use one such as GET or POST");
  }
  for (const auto& [name, value] : check.headers) {
    if (!is_check_token(name)) {
      return invalid_http_check(name, "is not a header name; use letters, digits and '-'");
    }
    if (upper_case(name) == "CONTENT-LENGTH" || upper_case(name) == "TRANSFER-ENCODING") {
      return invalid_http_check(name, "follows from the body; remove this header");
    }
    const auto is_control = [](unsigned char c) { return std::iscntrl(c) != 0 && c != '\t'; };
    if (std::ranges::any_of(value, is_control)) {
      return invalid_http_check(name, "has a line break or control character; remove it");
    }
  }
  return {};
}

CheckResult check_http(const CheckDefinition& check, const CheckTimer& timer, HostLookup& lookup) {
  const auto target = parse_http_url(check.target);
  if (!target) return {false, target.error().detail};
  const bool is_head = check.method == "HEAD";
  CheckConnection connection{timer, check.timeout};
  std::string text;
  Result<void> done = connection.open(target->address, lookup);
  if (done) done = connection.write(check_request(check, *target));
  if (done) done = read_check_response(connection, is_head, text);
  const auto status = final_http_status(text);  // counts even if the rest timed out
  if (!status) return {false, done ? "the response has no final HTTP status" : done.error().detail};
  const CheckResponse response = parse_check_response(text, is_head);
  return {*status / 100 == 2,
          std::string{response.status_line} + (response.body.empty() ? "" : "\n") + response.body};
}

}  // namespace gossipod::app
