// RequestParser: parses one request incrementally and enforces the size limits. Boost.Beast only
// parses; socket I/O uses the same standalone Asio as the rest of the agent.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "app/agent/http/message.h"

namespace gossipod::app::agent::http {

class RequestParser {
 public:
  enum class Status : std::uint8_t {
    more,
    more_after_continue,  // returned once if the client expects "100 Continue"
    done,
    malformed,
    header_too_large,
    body_too_large,
  };

  // Returns the limit for a body that may exceed the default limit.
  using BodyBytesMax = std::function<std::size_t(Request header)>;

  explicit RequestParser(BodyBytesMax body_bytes_max = {});
  ~RequestParser();
  RequestParser(const RequestParser&) = delete;
  RequestParser& operator=(const RequestParser&) = delete;

  // Consumes a prefix of `input`. Append new data to the remainder and call again.
  Status parse(std::string& input);
  [[nodiscard]] Request& request();

 private:
  class Beast;
  [[nodiscard]] bool limit_body();

  BodyBytesMax body_bytes_max_;
  std::unique_ptr<Beast> beast_;
  Request request_;
  std::size_t header_bytes_ = 0;
};

[[nodiscard]] std::string_view status_phrase(int status);

}  // namespace gossipod::app::agent::http
