// RequestReader makes requests of the bytes that a client sends.
#pragma once

#include <gossipod/error.h>
#include <gossipod/limits.h>

#include <optional>
#include <string_view>

#include "app/agent/rpc/messages.h"
#include "app/agent/rpc/value_buffer.h"

namespace gossipod::app::agent::rpc {

class RequestReader {
 public:
  void append(std::string_view bytes) { values_.append(bytes); }
  // None while more is needed. Header and body may have `bytes_max` each. After an error, or an
  // UnknownRequest, nothing more makes sense.
  Result<std::optional<Request>> next(std::size_t bytes_max);
  // No part of a request is held.
  [[nodiscard]] bool empty() const { return !begun_ && values_.empty(); }

 private:
  ValueBuffer values_{limits::rpc_request_items_max};
  std::optional<Request> begun_;  // its header has been read
};

}  // namespace gossipod::app::agent::rpc
