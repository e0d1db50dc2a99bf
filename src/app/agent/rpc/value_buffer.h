// ValueBuffer splits a byte stream into complete MessagePack values.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/error.h>

#include <cstddef>
#include <string>
#include <string_view>

#include "wire/value_scanner.h"

namespace gossipod::app::agent::rpc {

class ValueBuffer {
 public:
  explicit ValueBuffer(std::size_t items_max);

  void append(std::string_view bytes) { bytes_ += bytes; }
  // Valid until the next call; empty if more input is needed. Fatal errors: protocol, too_large.
  Result<Bytes> next(std::size_t bytes_max);
  [[nodiscard]] bool empty() const { return taken_ == bytes_.size(); }

 private:
  std::string bytes_;
  std::size_t taken_ = 0;
  wire::ValueScanner scanner_;
};

}  // namespace gossipod::app::agent::rpc
