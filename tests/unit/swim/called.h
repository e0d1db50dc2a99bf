// Records the connections that a node on the bench opens when none succeeds.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {

// Disables probes and periodic push-pulls.
inline Config waiting() {
  Config config = default_config();
  config.probing_interval = 24h * 365;
  config.stream_timeout = 5s;
  return config;
}

// b, c, d...
inline void know(MachineBench& bench, std::uint8_t count) {
  for (std::uint8_t i = 2; i < 2 + count; ++i) {
    bench.hear_alive(std::string(1, static_cast<char>('a' + i - 1)), i, 1);
  }
  bench.streams();
}

// Returns the last address byte of each peer dialled during `span`.
inline std::vector<int> called(MachineBench& bench, Duration span) {
  std::vector<int> who;
  const Error refused{Errc::connection_failed, {}, "refused"};
  for (const TimePoint end = bench.now + span; bench.now < end;) {
    bench.pass(std::min<Duration>(100ms, end - bench.now));
    for (const StreamOrder& order : bench.streams()) {
      if (order.kind != StreamOrder::Kind::open) continue;
      who.push_back(order.peer.endpoint.ip[15]);
      bench.node.on_stream_closed(bench.now, order.stream, &refused);
    }
  }
  return who;
}

}  // namespace gossipod::swim::test
