#include "app/agent/http/request_parser.h"

#include <algorithm>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/status.hpp>
#include <boost/beast/http/string_body.hpp>
#include <utility>

#include "app/agent/catalog/limits.h"
#include "base/text.h"

namespace gossipod::app::agent::http {

namespace beast = boost::beast;

namespace {

// Splits a complete URL into authority and target (RFC 9112, section 3.2). Returns false if the
// target is invalid.
bool normalize_target(Request& request) {
  std::string& target = request.target;
  if (target.starts_with('/') || (target == "*" && request.method == "OPTIONS")) return true;
  const std::string url = lower_case(target);
  if (!url.starts_with("http://") && !url.starts_with("https://")) return false;
  const std::size_t start = url.find("//") + 2;
  const std::size_t end = std::min(url.find_first_of("/?", start), url.size());
  const std::string& authority = request.authority.emplace(url.substr(start, end - start));
  target.erase(0, end);
  if (target.empty() && request.method == "OPTIONS")
    target = "*";
  else if (!target.starts_with('/'))
    target.insert(target.begin(), '/');
  // RFC 9110, sections 4.2.1 and 4.2.4: the host is required, and a user name is an error.
  return !authority.empty() && !authority.starts_with(':') &&
         authority.find_first_of("@#") == std::string::npos;
}

}  // namespace

// No overrides: the virtual functions of Beast's parsers differ between versions of Boost.
class RequestParser::Beast final : public beast::http::request_parser<beast::http::string_body> {
 public:
  // Call this before the body is parsed, because Beast adds trailers to the same fields.
  void copy_header(Request& request) const {
    const auto text = [](beast::string_view view) { return std::string{view.data(), view.size()}; };
    request.method = text(get().method_string());
    request.target = text(get().target());
    request.is_1_0 = get().version() < 11;
    request.headers.clear();
    for (const auto& field : get())
      request.headers.emplace_back(lower_case(text(field.name_string())), text(field.value()));
  }
};

RequestParser::RequestParser(BodyBytesMax body_bytes_max)
    : body_bytes_max_{std::move(body_bytes_max)}, beast_{std::make_unique<Beast>()} {
  beast_->header_limit(client_limits::header_bytes);
  beast_->body_limit(UINT64_MAX);  // until limit_body()
}

RequestParser::~RequestParser() = default;

Request& RequestParser::request() { return request_; }

// Call when the header is complete. Returns false if it announces a body that is too large.
bool RequestParser::limit_body() {
  const std::uint64_t announced = beast_->content_length().value_or(0);
  std::size_t limit = client_limits::body_bytes;
  if (body_bytes_max_ && (announced > limit || beast_->chunked())) {
    Request header = request_;
    if (normalize_target(header)) limit = body_bytes_max_(std::move(header));
  }
  beast_->body_limit(limit);
  return announced <= limit;
}

RequestParser::Status RequestParser::parse(std::string& input) {
  using beast::http::error;
  const bool had_header = beast_->is_header_done();
  beast::error_code failure;
  std::size_t taken = 0;
  while (taken < input.size() && !failure && !beast_->is_done()) {
    const bool in_header = !beast_->is_header_done();
    // Some versions of Beast throw if they are given a trailer of 64 KiB.
    const std::size_t size = std::min(input.size() - taken, 2 * client_limits::header_bytes);
    const std::size_t count = beast_->put(boost::asio::const_buffer{&input[taken], size}, failure);
    taken += count;
    if (!in_header || count == 0) continue;
    header_bytes_ += count;
    beast_->copy_header(request_);
    if (!failure && beast_->is_header_done() && !limit_body()) failure = error::body_limit;
  }
  input.erase(0, taken);

  if (header_bytes_ > client_limits::header_bytes ||
      request_.headers.size() > client_limits::header_lines)
    return Status::header_too_large;
  if (failure == error::header_limit)  // newer versions of Beast apply it to trailers too
    return beast_->is_header_done() ? Status::body_too_large : Status::header_too_large;
  if (failure == error::body_limit) return Status::body_too_large;
  // Newer versions of Beast report an overlong, unfinished chunk header as a bad extension.
  if (failure == error::bad_chunk_extension && input.find('\n', 2) == std::string::npos)
    return Status::body_too_large;
  if (failure && failure != error::need_more) return Status::malformed;
  if (!beast_->is_header_done())
    return header_bytes_ + input.size() > client_limits::header_bytes ? Status::header_too_large
                                                                      : Status::more;
  // With any other transfer coding, Beast would parse the body as the next request.
  if (lower_case(request().header("transfer-encoding").value_or("chunked")) != "chunked")
    return Status::malformed;
  request().keep_alive = beast_->keep_alive();
  if (beast_->is_done()) {
    request_.body += std::exchange(beast_->get().body(), {});
    return normalize_target(request_) ? Status::done : Status::malformed;
  }
  // Beast does not limit the size of chunk headers and trailers.
  if (input.size() > client_limits::header_bytes) return Status::body_too_large;
  const bool waits = !had_header && !request().is_1_0 &&
                     lower_case(request().header("expect").value_or("")) == "100-continue";
  return waits ? Status::more_after_continue : Status::more;
}

std::string_view status_phrase(int status) {
  const auto phrase =
      beast::http::obsolete_reason(beast::http::int_to_status(static_cast<unsigned>(status)));
  return {phrase.data(), phrase.size()};
}

}  // namespace gossipod::app::agent::http
