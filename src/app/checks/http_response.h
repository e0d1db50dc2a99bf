// HttpResponse: the response to an HTTP check, parsed by Boost.Beast in bounded memory.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

namespace gossipod::app {

class HttpResponse {
 public:
  explicit HttpResponse(bool is_head);
  ~HttpResponse();

  void add(std::string_view bytes);
  // The server has closed the connection. The response is then complete or has an error.
  void close();

  [[nodiscard]] bool is_complete() const;
  // Why the response is invalid, or an empty string.
  [[nodiscard]] const std::string& error() const { return error_; }
  [[nodiscard]] unsigned status() const { return status_; }
  // The final status line, if it has arrived, and the start of the body.
  [[nodiscard]] std::string summary() const;

 private:
  struct Parser;

  void on_header_line(std::string line);
  void parse();

  const bool is_head_;
  std::unique_ptr<Parser> parser_;  // null before each status line
  unsigned status_ = 0;
  std::size_t header_bytes_ = 0;
  bool has_fields_ = false, is_chunked_ = false;
  std::string line_, field_, lengths_, unparsed_, status_line_, body_, error_;
};

}  // namespace gossipod::app
