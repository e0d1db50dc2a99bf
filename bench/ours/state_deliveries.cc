#include "state_deliveries.h"

#include <utility>

namespace gossipod::bench {

StateDeliveries::StateDeliveries(std::size_t nodes)
    : nodes_{nodes},
      quorum_{((nodes - 1) * 99 + 99) / 100},
      writes_(nodes),
      delivered_(nodes * nodes) {}

void StateDeliveries::on_write(std::size_t owner, Stamp stamp, bool timed) {
  const std::scoped_lock lock{mutex_};
  writes_[owner].push_back({stamp, Clock::now(), timed});
  if (timed) ++pending_;
}

void StateDeliveries::on_read(std::size_t reader, std::size_t owner, Stamp stamp) {
  if (reader == owner || reader >= nodes_ || owner >= nodes_) return;
  const std::scoped_lock lock{mutex_};
  std::vector<Write>& writes = writes_[owner];
  std::size_t& next = delivered_[reader * nodes_ + owner];
  for (; next < writes.size() && writes[next].stamp <= stamp; ++next) {
    Write& write = writes[next];
    ++total_;
    if (++write.readers == quorum_ && write.timed) {
      latencies_ms_.push_back(1000 * seconds_since(write.at));
      --pending_;
    }
  }
}

double StateDeliveries::total() const {
  const std::scoped_lock lock{mutex_};
  return static_cast<double>(total_);
}

std::size_t StateDeliveries::pending() const {
  const std::scoped_lock lock{mutex_};
  return pending_;
}

std::vector<double> StateDeliveries::take_latencies_ms() {
  const std::scoped_lock lock{mutex_};
  for (std::vector<Write>& writes : writes_) {
    for (Write& write : writes) write.timed = false;
  }
  pending_ = 0;
  return std::exchange(latencies_ms_, {});
}

}  // namespace gossipod::bench
