#include "app/agent/rpc/value_buffer.h"

#include <gossipod/limits.h>

#include <utility>

namespace gossipod::app::agent::rpc {

ValueBuffer::ValueBuffer(std::size_t items_max) : scanner_{limits::rpc_depth_max, items_max} {}

Result<Bytes> ValueBuffer::next(std::size_t bytes_max) {
  using Status = wire::ValueScanner::Status;
  const Bytes rest = as_bytes(std::string_view{bytes_}.substr(taken_, bytes_max));
  const Status status = scanner_.scan(rest);
  if (status == Status::malformed) {
    return Error{Errc::protocol, "", "invalid MessagePack, nesting too deep or too many values"};
  }
  if (status == Status::whole) {
    const Bytes value = rest.first(scanner_.size());
    taken_ += value.size();
    scanner_.restart();
    return value;
  }
  if (rest.size() == bytes_max) {
    return Error{Errc::too_large, "", "value larger than " + std::to_string(bytes_max) + " bytes"};
  }
  if (taken_ > 0) {
    bytes_.erase(0, std::exchange(taken_, 0));
    bytes_.shrink_to_fit();
  }
  return Bytes{};
}

}  // namespace gossipod::app::agent::rpc
