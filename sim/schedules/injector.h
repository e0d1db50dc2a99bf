// Injector: lets time pass in a world and applies the faults of a schedule when they are due.
#pragma once

#include <vector>

#include "truth.h"
#include "world.h"

namespace gossipod::sim::schedules {

class Injector {
 public:
  // The schedule's time starts now. The world and the truth outlive the injector.
  Injector(World& world, const Truth& truth);

  void run_until(Duration time);
  [[nodiscard]] Duration now() const { return world_.now() - origin_; }
  [[nodiscard]] TimePoint origin() const { return origin_; }

 private:
  void enter(const Epoch& epoch);
  void set_network();
  void block(const Fault& fault, std::size_t from, std::size_t to);
  void apply(const Fault& fault, std::size_t subject);
  void remove(Members side, Members others);
  void start_and_join(std::size_t member);

  World& world_;
  const Truth& truth_;
  TimePoint origin_;
  std::size_t next_epoch_ = 0;
  std::vector<Duration> next_stall_;  // by member
};

}  // namespace gossipod::sim::schedules
