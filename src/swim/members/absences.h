// Absences: when this node first listed another member, and which members it has recently suspected
// or lost. Multicast uses both to decide who is notified of missed messages, and the detector
// to recognise a network partition.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <vector>

namespace gossipod::swim {

class Absences {
 public:
  static constexpr Duration memory = std::chrono::minutes{18};

  struct Absence {
    std::uint32_t name_hash = 0;
    TimePoint from{};
    TimePoint until = never;
    bool suspected = false;  // it began with a suspicion
    bool has_left = false;   // by itself, so it is no sign of a partition
  };

  // Another member is suspect, has died or has left. A member that joins now does not learn of it.
  void on_absent(TimePoint now, const Identity& member, bool suspected = false) {
    forget_old(now);
    if (find_open(member) != all_.end()) return;
    if (all_.size() >= limits::lost_members_max) {
      const auto ended =
          std::ranges::find_if(all_, [](const Absence& one) { return one.until != never; });
      all_.erase(ended != all_.end() ? ended : all_.begin());
    }
    all_.push_back({.name_hash = member.name_hash(), .from = now, .suspected = suspected});
  }

  // An absent member has announced its leave.
  void on_leave(const Identity& member) {
    if (const auto open = find_open(member); open != all_.end()) open->has_left = true;
  }

  // Another member has joined, or is alive again.
  void on_alive(TimePoint now, const Identity& member) {
    first_join_ = std::min(first_join_, now);
    forget_old(now);
    if (const auto open = find_open(member); open != all_.end()) open->until = last_return_ = now;
  }

  [[nodiscard]] TimePoint first_join() const { return first_join_; }  // or `never`
  [[nodiscard]] TimePoint last_return() const { return last_return_; }
  [[nodiscard]] const std::vector<Absence>& all() const { return all_; }

 private:
  std::vector<Absence>::iterator find_open(const Identity& member) {
    return std::ranges::find_if(all_, [&](const Absence& one) {
      return one.name_hash == member.name_hash() && one.until == never;
    });
  }
  void forget_old(TimePoint now) {
    all_.erase(all_.begin(), std::ranges::upper_bound(all_, now - memory, {}, &Absence::from));
  }

  std::vector<Absence> all_;  // by `from`
  TimePoint first_join_ = never;
  TimePoint last_return_ = TimePoint::min();
};

}  // namespace gossipod::swim
