// RequestParser: one request out of a connection's bytes, within the limits. Boost.Beast does the
// parsing; the sockets stay those of the Asio that the rest of the agent runs on.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "app/agent/http/message.h"

namespace gossipod::app::agent::http {

class RequestParser {
 public:
  enum class Status : std::uint8_t {
    more,
    more_after_continue,  // once: the client waits for "100 Continue"
    done,
    malformed,
    header_too_large,
    body_too_large,
  };

  RequestParser();
  ~RequestParser();
  RequestParser(const RequestParser&) = delete;
  RequestParser& operator=(const RequestParser&) = delete;

  // Takes what it can off the front; the rest is given again, with more behind it.
  Status parse(std::string& input);
  [[nodiscard]] Request& request();

 private:
  class Beast;
  std::unique_ptr<Beast> beast_;
  Request request_;
  std::size_t header_bytes_ = 0;
};

[[nodiscard]] std::string_view status_phrase(int status);

}  // namespace gossipod::app::agent::http
