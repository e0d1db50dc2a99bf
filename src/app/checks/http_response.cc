#include "app/checks/http_response.h"

#include <algorithm>
#include <array>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <cstdint>
#include <utility>

#include "app/checks/check.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// Also for a trailer. Some versions of Beast throw if they are given a field of 64 KiB.
constexpr std::size_t response_header_bytes_max = std::size_t{60} * 1024;
constexpr std::string_view no_final_status = "the response has no final HTTP status";

}  // namespace

struct HttpResponse::Parser : boost::beast::http::response_parser<boost::beast::http::buffer_body> {
};

HttpResponse::HttpResponse(bool is_head) : is_head_{is_head} {}
HttpResponse::~HttpResponse() = default;

bool HttpResponse::is_complete() const { return error_.empty() && parser_ && parser_->is_done(); }

std::string HttpResponse::summary() const {
  if (status_ < 200) return {};
  return body_.empty() ? status_line_ : status_line_ + '\n' + body_;
}

void HttpResponse::add(std::string_view bytes) {
  while (!bytes.empty() && error_.empty() && !(parser_ && parser_->is_header_done())) {
    const bool has_line_end = bytes.contains('\n');
    line_ += take_until(bytes, '\n');
    if (header_bytes_ + line_.size() > response_header_bytes_max) {
      error_ = "the response's header is too large";
    } else if (has_line_end) {
      on_header_line(std::exchange(line_, {}));
    }
  }
  if (bytes.empty()) return;
  unparsed_ += bytes;
  parse();
}

// Beast rejects what shell scripts often serve: bare LF line endings, a status line without a
// reason, and malformed or conflicting fields. So it gets only the field that delimits the body.
void HttpResponse::on_header_line(std::string line) {
  line.erase(line.find_last_not_of(" \t\r") + 1);
  header_bytes_ += line.size() + 2;
  if (parser_) {
    const std::string field = lower_case(line) + "\r\n";
    if (field.starts_with("transfer-encoding:") && field.contains("chunked")) coding_ = field;
    if (field.starts_with("content-length:")) lengths_ += field;
    has_fields_ = !line.empty() && (has_fields_ || line.contains(':'));
    if (!line.empty()) return;
    unparsed_ += (coding_.empty() ? lengths_ : coding_) + "\r\n";
    coding_ = lengths_ = {};
    parse();
    if (status_ < 200) parser_.reset();  // skips an interim response
    return;
  }
  parser_ = std::make_unique<Parser>();
  parser_->header_limit(UINT32_MAX);
  parser_->body_limit(UINT64_MAX);
  parser_->skip(is_head_);
  unparsed_ = line + " \r\n";
  status_line_ = std::move(line);
  parse();
  status_ = unparsed_.empty() ? parser_->get().result_int() : 0;
  if (status_ < 100) error_ = no_final_status;
}

void HttpResponse::parse() {
  std::array<char, response_header_bytes_max> body;
  boost::beast::error_code error;
  std::string_view rest = unparsed_;
  while (!rest.empty() && !error && error_.empty() && !parser_->is_done()) {
    auto& room = parser_->get().body() = {.data = body.data(), .size = body.size()};
    const boost::asio::const_buffer input{rest.data(), std::min(rest.size(), body.size())};
    rest.remove_prefix(parser_->put(input, error));
    body_.append(body.data(),
                 std::min(body.size() - room.size, check_output_bytes_max - body_.size()));
  }
  unparsed_.erase(0, unparsed_.size() - rest.size());
  if (error && (error != boost::beast::http::error::need_more || unparsed_.size() > body.size()))
    error_ = "the response is invalid: " + error.message();
}

void HttpResponse::close() {
  if (!parser_ && !line_.empty()) add("\n");
  // A status line alone is a response.
  if (parser_ && !parser_->is_header_done() && line_.empty() && !has_fields_) add("\n");
  if (!error_.empty() || is_complete()) return;
  if (status_ < 200) {
    error_ = no_final_status;
    return;
  }
  boost::beast::error_code error;
  parser_->put_eof(error);
  if (error) error_ = "the connection was closed before the end of the response";
}

}  // namespace gossipod::app
