#include "app/checks/http_response.h"

#include <algorithm>
#include <array>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <cstdint>
#include <span>
#include <utility>

#include "app/checks/check.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// Also for a trailer. Some versions of Beast throw if they are given a field of 64 KiB.
constexpr std::size_t response_header_bytes_max = std::size_t{60} * 1024;
constexpr std::string_view no_final_status = "the response has no final HTTP status";

// Some servers put blanks in a chunk's first line, which Beast rejects. This keeps only the size.
void pad_chunk_size(std::span<char> bytes) {
  if (std::string_view{bytes}.starts_with("\r\n")) bytes = bytes.subspan(2);
  const std::span line{bytes.begin(), std::ranges::find(bytes, '\r')};
  std::string_view text{line};
  const std::string size{trimmed(take_until(text, ';'))};
  if (line.size() == bytes.size() || size.empty()) return;
  std::ranges::copy(std::string(line.size() - size.size(), '0') + size, line.begin());
}

}  // namespace

struct HttpResponse::Parser : boost::beast::http::response_parser<boost::beast::http::buffer_body> {
  // Called with each chunk's size.
  void operator()(std::uint64_t size, boost::beast::string_view, boost::beast::error_code&) {
    chunk_rest = size;
    has_last_chunk = size == 0;
  }
  [[nodiscard]] bool is_finished() const { return is_done() || has_invalid_trailer; }

  std::uint64_t chunk_rest = 0;
  bool has_last_chunk = false, has_invalid_trailer = false;
};

HttpResponse::HttpResponse(bool is_head) : is_head_{is_head} {}
HttpResponse::~HttpResponse() = default;

bool HttpResponse::is_complete() const {
  return error_.empty() && parser_ && parser_->is_finished();
}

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
  const bool continues_field = line.starts_with(' ') || line.starts_with('\t');
  line.erase(line.find_last_not_of(" \t\r") + 1);
  header_bytes_ += line.size() + 2;
  if (parser_) {
    if (!continues_field) {
      field_.erase(field_.find_last_not_of(", ") + 1);
      is_chunked_ |= field_.starts_with("transfer-encoding:") && field_.ends_with("chunked");
      if (field_.starts_with("content-length:")) lengths_ += field_ + "\r\n";
      field_.clear();
    }
    field_ += lower_case(line);
    const bool is_end = line.empty() && !continues_field;
    has_fields_ = !is_end && (has_fields_ || line.contains(':'));
    if (!is_end) return;
    unparsed_ += std::exchange(is_chunked_, false) ? "transfer-encoding: chunked\r\n\r\n"
                                                   : lengths_ + "\r\n";
    lengths_ = {};
    parse();
    if (status_ < 200) parser_.reset();  // skips an interim response
    return;
  }
  parser_ = std::make_unique<Parser>();
  parser_->header_limit(UINT32_MAX);
  parser_->body_limit(UINT64_MAX);
  parser_->skip(is_head_);
  parser_->on_chunk_header(*parser_);
  unparsed_ = line + " \r\n";
  status_line_ = std::move(line);
  parse();
  status_ = unparsed_.empty() ? parser_->get().result_int() : 0;
  if (status_ < 100) error_ = no_final_status;
}

void HttpResponse::parse() {
  std::array<char, response_header_bytes_max> body;
  boost::beast::error_code error;
  std::span<char> rest = unparsed_;
  while (!rest.empty() && !error && error_.empty() && !parser_->is_finished()) {
    if (parser_->is_header_done() && parser_->chunked() && parser_->chunk_rest == 0)
      pad_chunk_size(rest);
    auto& room = parser_->get().body() = {.data = body.data(), .size = body.size()};
    const boost::asio::const_buffer input{rest.data(), std::min(rest.size(), body.size())};
    rest = rest.subspan(parser_->put(input, error));
    const std::size_t size = body.size() - room.size;
    parser_->chunk_rest -= size;
    body_.append(body.data(), std::min(size, check_output_bytes_max - body_.size()));
  }
  unparsed_.erase(0, unparsed_.size() - rest.size());
  const bool is_invalid = error && error != boost::beast::http::error::need_more;
  parser_->has_invalid_trailer |= is_invalid && parser_->has_last_chunk;  // which does not matter
  if (!parser_->is_finished() && (is_invalid || unparsed_.size() > body.size()))
    error_ = "the response is invalid: " + (is_invalid ? error.message() : "a line is too long");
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
