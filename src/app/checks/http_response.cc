#include "app/checks/http_response.h"

#include <algorithm>
#include <utility>

#include "app/checks/check.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

constexpr std::string_view no_final_status = "the response has no final HTTP status";
constexpr std::string_view invalid_chunk = "the response has an invalid chunk";

void append_limited(std::string& text, std::string_view more) {
  text += more.substr(0, check_output_bytes_max - text.size());
}

// Returns the code of a line such as "HTTP/1.1 200 OK".
std::optional<unsigned> parse_status_line(std::string_view line) {
  if (!take_until(line, ' ').starts_with("HTTP/1.")) return std::nullopt;
  line = trimmed(line);
  const std::string_view digits = line.substr(0, line.find_first_of(" \t"));
  const std::uint64_t status = parse_number(digits, 10).value_or(0);
  if (digits.size() != 3 || status < 100) return std::nullopt;
  return static_cast<unsigned>(status);
}

}  // namespace

void HttpResponse::add(std::string_view bytes) {
  while (!bytes.empty() && !finished()) {
    if (part_ == Part::body) {
      take_body(bytes);
      continue;
    }
    const bool has_line_end = bytes.find('\n') != std::string_view::npos;
    append_limited(line_, take_until(bytes, '\n'));
    if (has_line_end) on_line(trimmed(std::exchange(line_, {})));
  }
}

void HttpResponse::close() {
  const bool in_header = part_ == Part::header && (has_header_ || !trimmed(line_).empty());
  if (!line_.empty()) add("\n");
  if (finished()) return;
  if (!has_final_status()) return fail(no_final_status);
  if (part_ == Part::header) part_ = part_after_header();
  if (in_header || (part_ < Part::trailer && (chunked_ || remaining_)))
    return fail("the connection was closed before the end of the response");
  part_ = Part::end;
}

std::string HttpResponse::summary() const {
  if (!has_final_status()) return {};
  return body_.empty() ? status_line_ : status_line_ + '\n' + body_;
}

void HttpResponse::take_body(std::string_view& bytes) {
  const std::size_t count = std::min<std::uint64_t>(bytes.size(), remaining_.value_or(UINT64_MAX));
  append_limited(body_, bytes.substr(0, count));
  bytes.remove_prefix(count);
  if (remaining_) *remaining_ -= count;
  if (remaining_ == 0U) part_ = chunked_ ? Part::chunk_end : Part::end;
}

void HttpResponse::on_line(std::string_view line) {
  if (part_ == Part::status) {
    status_ = parse_status_line(line).value_or(0);
    status_line_ = line;
    part_ = Part::header;
    if (status_ == 0) fail(no_final_status);
  } else if (part_ == Part::header) {
    if (has_final_status()) on_header(line);
    if (line.empty()) part_ = part_after_header();
  } else if (part_ == Part::chunk_size) {
    remaining_ = parse_number(trimmed(take_until(line, ';')), 16);
    part_ = remaining_ == 0U ? Part::trailer : Part::body;
    if (!remaining_) fail(invalid_chunk);
  } else if (part_ == Part::chunk_end) {
    part_ = Part::chunk_size;
    if (!line.empty()) fail(invalid_chunk);
  } else if (line.empty()) {
    part_ = Part::end;
  }
}

void HttpResponse::on_header(std::string_view line) {
  has_header_ = true;
  const std::string name = upper_case(take_until(line, ':'));
  if (name == "TRANSFER-ENCODING") chunked_ = upper_case(line).ends_with("CHUNKED");
  if (name != "CONTENT-LENGTH") return;
  remaining_ = parse_number(trimmed(take_until(line, ',')), 10);
  if (!remaining_) fail("the response has an invalid Content-Length");
}

HttpResponse::Part HttpResponse::part_after_header() const {
  if (!has_final_status()) return Part::status;
  if (is_head_ || status_ == 204 || status_ == 304) return Part::end;
  if (chunked_) return Part::chunk_size;
  return remaining_ == 0U ? Part::end : Part::body;
}

void HttpResponse::fail(std::string_view why) {
  error_ = why;
  part_ = Part::end;
}

}  // namespace gossipod::app
