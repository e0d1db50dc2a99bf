// Formation: whether the cluster is still forming. That is the case while every member has just
// joined through the same seed and supports incremental push-pulls. Each member then fetches the
// newcomers from that seed (see CatchUp), so a mass join needs no gossip about them.
//
// Every push-pull carries the sender's view. One peer that is older or lacks the extension ends the
// formation for good, and the others learn that with their next push-pull.
//
// Threads: not thread-safe. Does not allocate.
#pragma once

#include <cstdint>

namespace gossipod::swim {

class Formation {
 public:
  // `level` is wire::SyncFields::level of a push-pull that was merged.
  void on_push_pull(std::uint8_t level) {
    if (level != forming_level) return end();
    if (state_ == State::unknown) state_ = State::forming;
  }
  void end() { state_ = State::formed; }

  [[nodiscard]] bool is_forming() const { return state_ == State::forming; }
  // The value to send as wire::SyncFields::level.
  [[nodiscard]] std::uint8_t level() const {
    return state_ == State::formed ? formed_level : forming_level;
  }

 private:
  static constexpr std::uint8_t formed_level = 1;
  static constexpr std::uint8_t forming_level = 2;
  enum class State : std::uint8_t { unknown, forming, formed };
  State state_ = State::unknown;
};

}  // namespace gossipod::swim
