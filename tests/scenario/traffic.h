// The total traffic that a world's members sent. Byte counts exclude UDP, TCP and IP headers.
#pragma once

#include <chrono>

#include "world.h"

namespace gossipod::sim::test {

struct Traffic {
  double datagrams = 0;
  double bytes = 0;  // of datagrams
  double stream_bytes = 0;

  friend Traffic operator-(const Traffic& a, const Traffic& b) {
    return {a.datagrams - b.datagrams, a.bytes - b.bytes, a.stream_bytes - b.stream_bytes};
  }
  friend Traffic operator*(const Traffic& a, double times) {
    return {a.datagrams * times, a.bytes * times, a.stream_bytes * times};
  }
};

// Sums the counters of the running members since their start.
inline Traffic sent(const World& world) {
  Traffic all;
  for (std::size_t i = 0; i < world.size(); ++i) {
    if (!world.runs(i)) continue;
    all.datagrams += static_cast<double>(world.counter(i, Counter::packets_sent));
    all.bytes += static_cast<double>(world.counter(i, Counter::packets_sent_bytes));
    all.stream_bytes += static_cast<double>(world.counter(i, Counter::streams_sent_bytes));
  }
  return all;
}

// Runs the world for `span` and returns the average traffic per second.
inline Traffic sent_per_second(World& world, std::chrono::seconds span) {
  const Traffic before = sent(world);
  world.run_for(span);
  return (sent(world) - before) * (1.0 / static_cast<double>(span.count()));
}

}  // namespace gossipod::sim::test
