// Isolation: how long no member has answered this node, and whether that makes it isolated.
//
// Only answers to our own probes count, since they prove both directions. After two probing
// intervals without one, the detector checks other members once per interval. After two more the
// node is isolated, until an answer arrives.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/time.h>

#include <cstdint>
#include <optional>
#include <utility>

#include "swim/health/stall_shift.h"

namespace gossipod::swim {

class Isolation {
 public:
  explicit Isolation(Duration probing_interval) : interval_{probing_interval} {}

  // `asked_at` is when the answered probe began.
  void on_answer(TimePoint now, const Endpoint& from, TimePoint asked_at) {
    answered_at_ = now;
    answered_by_ = from;
    if (asked_at >= lost_at_) {
      lost_at_ = never;
      explained_at_ = now;
    }
    if (next_at_ != never) restart(now);
  }
  // This node has declared a member dead without proof of a crash.
  void on_unexplained_loss(TimePoint now) { lost_at_ = now; }
  // True if nobody has answered a later probe, so that the fault may be this node's own.
  [[nodiscard]] bool has_unexplained_loss() const { return lost_at_ != never; }
  // When has_unexplained_loss() last became false.
  [[nodiscard]] TimePoint explained_at() const { return explained_at_; }
  // From now on answers are expected.
  void restart(TimePoint now) {
    next_at_ = now + quiet_intervals * interval_;
    silent_steps_ = 0;
    shift_ = StallShift{now};
  }
  // Call when there is no other member that could answer.
  void stop() { next_at_ = never; }
  void on_stall(TimePoint now, Duration stall) {
    if (next_at_ != never) next_at_ += shift_.add(now, stall);
  }

  [[nodiscard]] TimePoint next_deadline() const { return next_at_; }
  // Another interval has passed in silence. True if that has lasted long enough for isolation.
  [[nodiscard]] bool step(TimePoint now) {
    next_at_ = now + interval_;
    return ++silent_steps_ > checking_intervals;
  }

  void begin(TimePoint now) { since_ = now; }
  // Returns how long it lasted.
  Duration end(TimePoint now) { return now - std::exchange(since_, std::nullopt).value_or(now); }
  [[nodiscard]] bool isolated() const { return since_.has_value(); }
  // An answer has arrived since the isolation began.
  [[nodiscard]] bool is_answered() const { return since_ && answered_at_ > *since_; }

  [[nodiscard]] bool answered_since(TimePoint then) const { return answered_at_ >= then; }
  // True if this node's network worked recently.
  [[nodiscard]] bool is_connected(TimePoint now) const {
    return !isolated() && answered_since(now - (quiet_intervals + 1) * interval_);
  }
  [[nodiscard]] const Endpoint& answered_by() const { return answered_by_; }

 private:
  static constexpr int quiet_intervals = 2;
  static constexpr std::uint32_t checking_intervals = 2;

  Duration interval_;
  TimePoint answered_at_ = TimePoint::min();
  Endpoint answered_by_;
  TimePoint lost_at_ = never;  // the last unexplained loss
  TimePoint explained_at_ = TimePoint::min();
  TimePoint next_at_ = never;
  std::uint32_t silent_steps_ = 0;
  StallShift shift_;
  std::optional<TimePoint> since_;
};

}  // namespace gossipod::swim
