// The measurements of one run, or the sum of several.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <vector>

namespace gossipod::sim::experiments {

struct Outcome {
  std::uint64_t runs = 0;

  // --- One sample per failure
  std::vector<double> first;      // seconds until the first member detected it
  std::vector<double> all;        // seconds until the last did, if all did
  std::vector<double> datagrams;  // sent in addition to idle traffic
  std::uint64_t undetected = 0;   // (member, failure) pairs that were never detected

  // --- Events about healthy members
  std::uint64_t removed = 0;             // dead events
  std::uint64_t removed_by_healthy = 0;  // those that a healthy member reported
  std::uint64_t suspected = 0;           // suspect events
  // `removed`, by the number of members that were blocked at once.
  std::map<std::size_t, std::uint64_t> removed_by_blocked;

  // --- Events that healthy members reported about faulty members
  std::uint64_t changes = 0;    // dead and join events
  double watched = 0;           // (healthy, faulty) pairs times seconds observed
  std::uint64_t left_dead = 0;  // dead events after a graceful leave
  double members_min = std::numeric_limits<double>::infinity();  // in one member's view

  // --- Traffic
  std::uint64_t packets = 0;
  std::uint64_t bytes = 0;  // UDP and TCP
  double member_seconds = 0;

  void add(const Outcome& other);
};

// The given quantile (0 to 1) of the samples, or NaN if there are none.
[[nodiscard]] double quantile(std::vector<double> samples, double fraction);

}  // namespace gossipod::sim::experiments
