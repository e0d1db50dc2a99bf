// Truth: which members run and can reach each other at each time, computed from the schedule alone.
#pragma once

#include <algorithm>
#include <vector>

#include "bounds.h"
#include "schedule.h"

namespace gossipod::sim::schedules {

// A span of time in which no fault begins or ends.
struct Epoch {
  Duration begin{};
  Duration end = forever;
  Members running = 0;
  // By member: the running members with which it can complete a round trip.
  std::vector<Members> udp{};  // by packets, even if their transport is TCP
  std::vector<Members> tcp{};
  std::vector<Members> refused{};  // by member: where a firewall resets its connections
  // Those to which another member can open a packet connection, which serves both directions.
  Members dialed = 0;

  [[nodiscard]] bool is_cut_off(std::size_t member) const {
    return has(running, member) && (udp[member] | tcp[member]) == 0 && !has(dialed, member);
  }
  // Each running member can complete a round trip with each other one, without a relay.
  [[nodiscard]] bool is_fully_connected() const {
    return std::ranges::all_of(list_of(running), [&](std::size_t member) {
      return (udp[member] | tcp[member] | only(member)) == running;
    });
  }
  // Directly, or by an indirect probe.
  [[nodiscard]] bool reaches(std::size_t from, std::size_t to) const {
    return has(udp[from] | tcp[from], to) || (udp[from] & udp[to]) != 0;
  }
};

class Truth {
 public:
  explicit Truth(const Schedule& schedule);

  [[nodiscard]] const Schedule& schedule() const { return schedule_; }
  [[nodiscard]] const Bounds& bounds() const { return bounds_; }
  [[nodiscard]] const std::vector<Epoch>& epochs() const { return epochs_; }
  [[nodiscard]] const Epoch& at(Duration time) const;
  // When the member's current process started; zero for its first.
  [[nodiscard]] Duration started(std::size_t member, Duration time) const;
  template <class Predicate>  // of an Epoch
  [[nodiscard]] bool throughout(Duration from, Duration to, const Predicate& holds) const {
    return std::ranges::all_of(epochs_, [&](const Epoch& epoch) {
      return epoch.end <= from || epoch.begin > to || holds(epoch);
    });
  }
  [[nodiscard]] bool ran_throughout(std::size_t member, Duration from, Duration to) const;
  // Whether, shortly before `time`, the subject was down, or was stalled or unreachable for the
  // observer for at least the tolerated time.
  [[nodiscard]] bool was_unresponsive(std::size_t subject, std::size_t observer,
                                      Duration time) const;

 private:
  [[nodiscard]] Epoch epoch_from(Duration begin) const;
  void add_packet_connections(Epoch& epoch) const;

  Schedule schedule_;
  Bounds bounds_;
  std::vector<Epoch> epochs_;
};

}  // namespace gossipod::sim::schedules
