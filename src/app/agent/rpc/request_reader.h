// RequestReader parses a client's byte stream into requests.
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
  // Returns nullopt if more input is needed. Header and body are each limited to `bytes_max`. The
  // stream cannot be parsed any further after an error or an UnknownRequest.
  Result<std::optional<Request>> next(std::size_t bytes_max);
  // True if no partial request is buffered.
  [[nodiscard]] bool empty() const { return !pending_ && values_.empty(); }

 private:
  ValueBuffer values_{limits::rpc_request_items_max};
  std::optional<Request> pending_;  // a request whose header has been read
};

}  // namespace gossipod::app::agent::rpc
