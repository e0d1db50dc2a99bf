// Measures dissemination latency and traffic in a simulated cluster. Updates happen one at a time,
// and the time at which each other member reports one to its application is recorded. The next
// update follows once all members have it, but after 4 s at the earliest.
#pragma once

#include <cstdint>
#include <string>

#include "world.h"

namespace gossipod::sim::test {

struct Workload {
  enum class Kind : std::uint8_t {
    change,     // of metadata
    leave,      // a graceful leave
    death,      // a member is killed; latency counts from the first detection
    broadcast,  // of a user message
  };
  // The members that have Config::eager_gossip on. With `half`, the others simulate memberlist
  // nodes, which use periodic gossip and ignore the protocol extensions.
  enum class Eager : std::uint8_t { all, half, none };

  Kind kind = Kind::change;
  std::size_t members = 8;
  NetworkType network = NetworkType::lan;
  std::uint32_t lost_per_thousand = 0;
  Eager eager = Eager::all;
  std::size_t times = 1000;
  std::uint64_t seed = 1;
};

struct Spread {
  std::size_t times = 0;
  // Updates that some member received after more than 2 s, after more than 5 s, or never.
  std::size_t late = 0;
  std::size_t very_late = 0;
  std::size_t missed = 0;
  std::size_t repeated = 0;  // duplicate deliveries
  Duration latest{};
  Duration median{};  // over all members and updates
  Duration p99{};     // 99th percentile
  // Per update, in addition to the idle traffic.
  double datagrams = 0;
  double bytes = 0;
};

[[nodiscard]] Spread measure_spread(const Workload& workload);

// The header and one row of a Markdown table.
[[nodiscard]] std::string columns();
[[nodiscard]] std::string line_of(const Workload& workload, const Spread& spread);

}  // namespace gossipod::sim::test
