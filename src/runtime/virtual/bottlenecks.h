// Bottlenecks: the links of limited rate in the virtual network, and their queues.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/time.h>
#include <gossipod/virtual.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <unordered_map>

#include "runtime/virtual/endpoint_hash.h"

namespace gossipod::runtime {

class Bottlenecks {
 public:
  void set(const Endpoint& member, const VirtualBottleneck& outgoing,
           const VirtualBottleneck& incoming) {
    outgoing_[member].link = outgoing;
    incoming_[member].link = incoming;
  }

  // Returns when the datagram has passed the links of both ends, or nullopt if one drops it.
  [[nodiscard]] std::optional<TimePoint> pass(TimePoint now, const Endpoint& from,
                                              const Endpoint& to, std::size_t bytes) {
    if (outgoing_.empty()) return now;
    const auto sent = enqueue(outgoing_, from, now, bytes);
    return sent ? enqueue(incoming_, to, *sent, bytes) : std::nullopt;
  }

 private:
  struct Queue {
    VirtualBottleneck link;
    TimePoint empty_at{};
  };
  using Queues = std::unordered_map<Endpoint, Queue, EndpointHash>;

  static std::optional<TimePoint> enqueue(Queues& queues, const Endpoint& member, TimePoint now,
                                          std::size_t bytes) {
    const auto found = queues.find(member);
    if (found == queues.end() || found->second.link.bytes_per_second == 0) return now;
    Queue& queue = found->second;
    const auto time_for = [&](std::uint64_t amount) {
      return Duration{
          static_cast<Duration::rep>(amount * 1'000'000'000 / queue.link.bytes_per_second)};
    };
    constexpr std::size_t header_bytes = 42;
    const Duration own_time = time_for(bytes + header_bytes);
    const Duration burst_time = time_for(queue.link.burst_bytes);
    const Duration ahead_max =
        time_for(queue.link.queue_bytes) + std::max(burst_time - own_time, Duration{0});
    if (queue.empty_at - now > ahead_max) return std::nullopt;
    queue.empty_at = std::max(queue.empty_at, now) + own_time;
    return std::max(queue.empty_at - burst_time, now);
  }

  Queues outgoing_;
  Queues incoming_;
};

}  // namespace gossipod::runtime
