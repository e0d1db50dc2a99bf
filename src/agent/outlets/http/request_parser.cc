#include "agent/outlets/http/request_parser.h"

#include <boost/beast/http/basic_parser.hpp>
#include <boost/beast/http/status.hpp>

#include "agent/outlets/limits.h"
#include "base/text.h"

namespace gossipod::agent::outlets::http {

namespace beast = boost::beast;

class RequestParser::Beast final : public beast::http::basic_parser<true> {
 public:
  Request request;

 private:
  using Text = beast::string_view;
  using Failure = beast::error_code;

  void on_request_impl(beast::http::verb, Text method, Text target, int version,
                       Failure&) override {
    request.method.assign(method.data(), method.size());
    request.target.assign(target.data(), target.size());
    request.is_1_0 = version < 11;
  }
  void on_field_impl(beast::http::field, Text name, Text value, Failure& failure) override {
    if (is_header_done()) return;  // a trailer
    if (request.headers.size() == limits::header_lines) failure = beast::http::error::header_limit;
    request.headers.emplace_back(lower_case({name.data(), name.size()}),
                                 std::string{value.data(), value.size()});
  }
  std::size_t on_body_impl(Text part, Failure&) override {
    request.body.append(part.data(), part.size());
    return part.size();
  }
  std::size_t on_chunk_body_impl(std::uint64_t, Text part, Failure& failure) override {
    return on_body_impl(part, failure);
  }
  void on_response_impl(int, Text, int, Failure&) override {}
  void on_header_impl(Failure&) override {}
  void on_body_init_impl(const boost::optional<std::uint64_t>&, Failure&) override {}
  void on_chunk_header_impl(std::uint64_t, Text, Failure&) override {}
  void on_finish_impl(Failure&) override {}
};

RequestParser::RequestParser() : beast_{std::make_unique<Beast>()} {
  beast_->header_limit(limits::header_bytes);
  beast_->body_limit(limits::body_bytes);
}

RequestParser::~RequestParser() = default;

Request& RequestParser::request() { return beast_->request; }

RequestParser::Status RequestParser::parse(std::string& input) {
  using beast::http::error;
  const bool had_header = beast_->is_header_done();
  beast::error_code failure;
  std::size_t taken = 0;
  while (taken < input.size() && !failure && !beast_->is_done()) {
    const bool in_header = !beast_->is_header_done();
    const std::size_t count =
        beast_->put(boost::asio::const_buffer{&input[taken], input.size() - taken}, failure);
    taken += count;
    if (in_header) header_bytes_ += count;
  }
  input.erase(0, taken);

  if (failure == error::header_limit || header_bytes_ > limits::header_bytes)
    return Status::header_too_large;
  if (failure == error::body_limit) return Status::body_too_large;
  if (failure && failure != error::need_more) return Status::malformed;
  if (!beast_->is_header_done())
    return header_bytes_ + input.size() > limits::header_bytes ? Status::header_too_large
                                                               : Status::more;
  // Beast would take the body of another coding for the next request.
  if (lower_case(request().header("transfer-encoding").value_or("chunked")) != "chunked")
    return Status::malformed;
  request().keep_alive = beast_->keep_alive();
  if (beast_->is_done()) return Status::done;
  // It has no limit for the lines between chunks, and for trailers.
  if (input.size() > limits::header_bytes) return Status::body_too_large;
  const bool waits = !had_header && !request().is_1_0 &&
                     lower_case(request().header("expect").value_or("")) == "100-continue";
  return waits ? Status::more_after_continue : Status::more;
}

std::string_view status_phrase(int status) {
  const auto phrase =
      beast::http::obsolete_reason(beast::http::int_to_status(static_cast<unsigned>(status)));
  return {phrase.data(), phrase.size()};
}

}  // namespace gossipod::agent::outlets::http
