// The counters and gauges of a node, under Serf's names where it has one.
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
  std::uint64_t value;  // of a counter: since the start
};

[[nodiscard]] std::vector<Reading> readings_of(const Serf& node);

}  // namespace gossipod::app::agent
