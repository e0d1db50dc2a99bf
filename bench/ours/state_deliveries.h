// Records when each write of replicated state reaches 99 % of the other nodes. Thread-safe.
#pragma once

#include <gossipod/state.h>

#include <cstddef>
#include <mutex>
#include <vector>

#include "process.h"

namespace gossipod::bench {

class StateDeliveries {
 public:
  // Nodes with a higher number than these are ignored.
  explicit StateDeliveries(std::size_t nodes);

  // Call this before the write that will have `stamp`.
  void on_write(std::size_t owner, Stamp stamp, bool timed);
  // The reader now has all writes of the owner up to `stamp`.
  void on_read(std::size_t reader, std::size_t owner, Stamp stamp);

  [[nodiscard]] double total() const;         // counts each reader of each write, timed or not
  [[nodiscard]] std::size_t pending() const;  // timed writes that have not reached 99 %
  // Returns the latencies since the last call, and stops timing the pending writes.
  [[nodiscard]] std::vector<double> take_latencies_ms();

 private:
  struct Write {
    Stamp stamp;
    Clock::time_point at;
    bool timed = false;
    std::size_t readers = 0;
  };

  std::size_t nodes_;
  std::size_t quorum_;
  mutable std::mutex mutex_;
  std::vector<std::vector<Write>> writes_;  // by owner
  std::vector<std::size_t> delivered_;      // the number of writes, by reader and owner
  std::vector<double> latencies_ms_;
  std::size_t total_ = 0;
  std::size_t pending_ = 0;
};

}  // namespace gossipod::bench
