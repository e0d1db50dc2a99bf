// HttpResponse: reads the response to an HTTP check as it arrives, in constant memory.
//
// Boost.Beast is optional in this build, and it rejects what shell scripts often serve: bare LF
// line endings, or a status line without a header.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace gossipod::app {

class HttpResponse {
 public:
  explicit HttpResponse(bool is_head) : is_head_{is_head} {}

  void add(std::string_view bytes);
  // The server has closed the connection.
  void close();

  [[nodiscard]] bool finished() const { return part_ == Part::end; }
  // Why a finished response is invalid; empty if it is valid.
  [[nodiscard]] std::string_view error() const { return error_; }
  [[nodiscard]] unsigned status() const { return status_; }
  // The final status line, if it has arrived, and the start of the body.
  [[nodiscard]] std::string summary() const;

 private:
  enum class Part : std::uint8_t { status, header, body, chunk_size, chunk_end, trailer, end };

  void take_body(std::string_view& bytes);
  void on_line(std::string_view line);
  void on_header(std::string_view line);
  [[nodiscard]] Part part_after_header() const;
  [[nodiscard]] bool has_final_status() const { return status_ >= 200; }
  void fail(std::string_view why);

  const bool is_head_;
  Part part_ = Part::status;
  unsigned status_ = 0;
  bool has_header_ = false;
  bool chunked_ = false;
  std::optional<std::uint64_t> remaining_;  // bytes of the body or the chunk
  std::string line_, status_line_, body_;
  std::string_view error_;
};

}  // namespace gossipod::app
