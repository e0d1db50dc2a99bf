#include "app/net/http_status.h"

#ifdef GOSSIPOD_WITH_BEAST
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>
#endif
#include <charconv>

#include "base/text.h"

namespace gossipod::app {
namespace {

// Removes one response header from the front of `input` and returns its status.
std::optional<unsigned> take_status(std::string_view& input) {
#ifdef GOSSIPOD_WITH_BEAST
  boost::beast::http::response_parser<boost::beast::http::empty_body> parser;
  parser.skip(true);  // no body
  boost::beast::error_code error;
  const auto size = parser.put(boost::asio::const_buffer{input.data(), input.size()}, error);
  if (!error && parser.is_header_done()) {
    input.remove_prefix(size);
    return parser.get().result_int();
  }
#endif
  // Beast is optional, and it rejects what shell scripts often serve: bare LF line endings, or a
  // status line without a header. In both cases the status line alone decides.
  constexpr std::size_t begin = 9, end = 12;  // "HTTP/1.1 204"
  unsigned status = 0;
  if (!input.starts_with("HTTP/1.") || input.size() < end ||
      std::from_chars(input.data() + begin, input.data() + end, status).ptr != input.data() + end)
    return std::nullopt;
  while (!trimmed(take_until(input, '\n')).empty()) continue;
  return status;
}

}  // namespace

std::optional<unsigned> final_http_status(std::string_view response) {
  auto status = take_status(response);
  while (status && *status / 100 == 1) status = take_status(response);
  return status;
}

}  // namespace gossipod::app
