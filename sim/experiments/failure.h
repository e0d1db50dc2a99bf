// Makes members fail at the same moment, and measures when the others detect it.
#pragma once

#include <chrono>
#include <cstddef>
#include <vector>

#include "outcome.h"
#include "testbed.h"

namespace gossipod::sim::experiments {

enum class FailureKind : std::uint8_t {
  process,  // crash: the host refuses connections
  host,     // host failure: nothing answers
};

struct Failure {
  std::vector<std::size_t> victims;
  FailureKind kind = FailureKind::process;
  Duration timeout = std::chrono::seconds{60};  // for detection
};

// Counts traffic until 3 s after the last detection. All victims are stopped on return.
void inject(Testbed& testbed, const Failure& failure, Outcome& outcome);

}  // namespace gossipod::sim::experiments
