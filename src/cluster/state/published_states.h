// PublishedStates: the replicated maps as other threads see them, without waiting for the protocol.
//
// Threads: written on the loop's, read on any. The lock covers only pointer copies.
#pragma once

#include <gossipod/state.h>

#include <mutex>
#include <optional>
#include <string_view>
#include <utility>

namespace gossipod::cluster {

class PublishedStates {
 public:
  // Returns the previous map.
  std::optional<State> exchange(std::string_view member, const std::optional<State>& map) {
    const std::scoped_lock lock{mutex_};
    const auto found = states_.find(member);
    if (found == states_.end()) {
      if (map) states_.emplace(member, *map);
      return std::nullopt;
    }
    State before = std::move(found->second);
    if (map) {
      found->second = *map;
    } else {
      states_.erase(found);
    }
    return before;
  }
  void clear() {
    States dropped;  // freed without the lock
    const std::scoped_lock lock{mutex_};
    states_.swap(dropped);
  }

  [[nodiscard]] std::optional<State> find(std::string_view member) const {
    const std::scoped_lock lock{mutex_};
    const auto found = states_.find(member);
    if (found == states_.end()) return std::nullopt;
    return found->second;
  }
  [[nodiscard]] States all() const {
    const std::scoped_lock lock{mutex_};
    return states_;
  }

 private:
  mutable std::mutex mutex_;
  States states_;
};

}  // namespace gossipod::cluster
