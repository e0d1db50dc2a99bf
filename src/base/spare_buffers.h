// SpareBuffers keeps the buffers of large messages for the next ones. A large buffer has its own
// pages (see ByteAllocator), and faulting in new ones costs several times as much as copying the
// message. A buffer that is unused for a second is freed, so an idle node holds none.
//
// Threads: none.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/time.h>

#include <chrono>
#include <cstddef>
#include <utility>
#include <vector>

namespace gossipod {

class SpareBuffers {
 public:
  static constexpr std::size_t bytes_min = std::size_t{128} << 10;  // the heap reuses smaller ones
  static constexpr std::size_t bytes_max = std::size_t{16} << 20;   // of all buffers together
  static constexpr Duration lifetime = std::chrono::seconds{1};

  // Frees the buffer instead if it is small, or if there is no room for it.
  void keep(TimePoint now, LargeBytes buffer) {
    if (buffer.capacity() < bytes_min) return;
    std::size_t total = buffer.capacity();
    for (const Spare& spare : spares_) total += spare.buffer.capacity();
    if (total > bytes_max) return;
    buffer.clear();
    spares_.push_back({std::move(buffer), now + lifetime});
  }
  // The capacity of the buffer that take() would return, or 0 if there is none.
  [[nodiscard]] std::size_t next_capacity() const {
    return spares_.empty() ? 0 : spares_.back().buffer.capacity();
  }
  // The most recently used buffer, emptied. Requires that there is one.
  [[nodiscard]] LargeBytes take() {
    LargeBytes buffer = std::move(spares_.back().buffer);
    spares_.pop_back();
    return buffer;
  }

  [[nodiscard]] TimePoint next_deadline() const {
    return spares_.empty() ? never : spares_.front().deadline;
  }
  void on_deadline(TimePoint now) {
    std::erase_if(spares_, [now](const Spare& spare) { return spare.deadline <= now; });
  }

 private:
  struct Spare {
    LargeBytes buffer;
    TimePoint deadline;
  };
  std::vector<Spare> spares_;  // oldest first
};

}  // namespace gossipod
