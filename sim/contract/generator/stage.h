// Stage: what the processes of one run share: the network, the agenda, the history and the log.
#pragma once

#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "network.h"

namespace gossipod::sim::contract {

class Stage {
 public:
  using Action = std::function<void()>;
  using Log = std::function<void(const std::string&)>;

  Stage(std::uint64_t seed, Log logger) : log{std::move(logger)}, history{with_seed(seed)} {}

  [[nodiscard]] Duration now() const { return network.now(); }
  void after(Duration delay, Action action) { agenda_.emplace(now() + delay, std::move(action)); }
  // For what must not run inside the protocol code.
  void after_turn(Action action) { deferred_.push_back(std::move(action)); }

  // Runs one action that is due, or else one turn of the loop. An action may call this again.
  void step(Duration longest) {
    if (!agenda_.empty() && agenda_.begin()->first <= now() && is_settled_) {
      agenda_.extract(agenda_.begin()).mapped()();
      is_settled_ = false;
      return;
    }
    if (!agenda_.empty()) longest = std::min(longest, agenda_.begin()->first - now());
    network.loop().turn(longest);
    for (const Action& action : std::exchange(deferred_, {})) action();
    is_settled_ = true;
  }

  const Log log;  // may be empty
  History history;
  Network network{history};
  std::uint64_t next_message = 1;
  bool in_blocking_call = false;

 private:
  static History with_seed(std::uint64_t seed) {
    History empty;
    empty.header.seed = seed;
    return empty;
  }

  std::multimap<Duration, Action> agenda_;
  std::vector<Action> deferred_;
  bool is_settled_ = true;  // the calls of the last action have reached their nodes
};

}  // namespace gossipod::sim::contract
