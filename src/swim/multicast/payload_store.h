// PayloadStore: copies of payloads, which are freed in the order in which they were made. They
// share blocks, so that a stream of messages needs few allocations.
#pragma once

#include <gossipod/bytes.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>

#include "swim/common/fifo.h"

namespace gossipod::swim {

class PayloadStore {
 public:
  [[nodiscard]] Bytes push(Bytes payload) {
    const std::size_t size = payload.size();
    if (blocks_.empty() || size > free_.size()) add_block(size);
    ++blocks_.back().payloads;
    const MutableBytes copy = free_.first(size);
    free_ = free_.subspan(size);
    if (size > 0) std::memcpy(copy.data(), payload.data(), size);
    return copy;
  }

  void pop() {
    if (--blocks_.front().payloads > 0) return;
    held_bytes_ -= blocks_.front().memory.size();
    blocks_.pop();
  }

 private:
  struct Block {
    LargeBytes memory;
    std::size_t payloads = 0;
  };
  static constexpr std::size_t block_bytes_max = 16 << 10;

  // A block is small beside the others, because a node has a store for every sender.
  void add_block(std::size_t size) {
    const bool is_large = size > block_bytes_max / 4;
    const std::size_t bytes = is_large ? size : std::clamp(held_bytes_ / 8, size, block_bytes_max);
    blocks_.push({LargeBytes(bytes)});
    free_ = blocks_.back().memory;
    held_bytes_ += bytes;
  }

  Fifo<Block, 64> blocks_;
  std::size_t held_bytes_ = 0;
  MutableBytes free_;
};

}  // namespace gossipod::swim
