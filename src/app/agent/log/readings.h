// The counters and gauges of a node, with Serf's metric names where they exist.
#pragma once

#include <gossipod/serf.h>

#include <cstdint>
#include <string>
#include <vector>

namespace gossipod::app::agent {

struct Reading {
  enum class Kind : char { counter = 'C', gauge = 'G', sample = 'S' };
  std::string name;
  Kind kind;
  std::uint64_t value;  // counters are totals since startup
};

[[nodiscard]] std::vector<Reading> readings_of(const Serf& node);

}  // namespace gossipod::app::agent
