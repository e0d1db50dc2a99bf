// Testbed: a converged cluster in virtual time, a seeded random generator for the scenario, and
// counters for the events that the members report.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <random>
#include <string_view>
#include <vector>

#include "outcome.h"
#include "variant.h"
#include "world.h"

namespace gossipod::sim::experiments {

[[nodiscard]] double seconds_of(Duration span);

class Testbed {
 public:
  // Joins all members, then runs for `rest` plus a random time of up to a second.
  Testbed(std::uint64_t seed, std::size_t members, const Variant& variant,
          Duration rest = std::chrono::seconds{35});

  [[nodiscard]] World& world() { return world_; }
  [[nodiscard]] std::size_t size() const { return world_.size(); }

  [[nodiscard]] std::size_t below(std::size_t bound) { return random_() % bound; }
  [[nodiscard]] std::vector<std::size_t> choose(std::size_t count);  // distinct members

  // Runs for `span`, and counts the events and traffic of the running members. Members for which
  // `is_healthy` is false are faulty but alive.
  using MemberFilter = std::function<bool(std::size_t)>;
  void watch(Duration span, const MemberFilter& is_healthy, Outcome& outcome);
  // Counts the events since the last call, and clears them.
  void count_events(const MemberFilter& is_healthy, Outcome& outcome);

  struct Traffic {
    std::uint64_t packets = 0;
    std::uint64_t bytes = 0;
  };
  [[nodiscard]] Traffic sent_by(const MemberFilter& filter) const;

  [[nodiscard]] static std::size_t index_of(std::string_view name);

 private:
  World world_;
  std::mt19937_64 random_;
};

// A filter that accepts every member except `excluded`.
[[nodiscard]] Testbed::MemberFilter all_but(std::size_t members,
                                            const std::vector<std::size_t>& excluded);

}  // namespace gossipod::sim::experiments
