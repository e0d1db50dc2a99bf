// RetiredStamps: the last stamps of owners that died or left. If such an owner returns, a stale
// copy of its map must not undo what this node has already shown.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/state.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace gossipod::swim {

class RetiredStamps {
 public:
  // The owner must not be present.
  void add(std::string_view owner, Stamp stamp) {
    if (by_age_.size() == limits::state_stamps_max) {
      by_name_.erase(by_age_.begin()->second);
      by_age_.erase(by_age_.begin());
    }
    ++added_;
    by_age_.emplace(added_, by_name_.emplace(owner, Entry{stamp, added_}).first);
  }
  // Returns a zero stamp for an unknown owner.
  [[nodiscard]] Stamp take(std::string_view owner) {
    const auto found = by_name_.find(owner);
    if (found == by_name_.end()) return {};
    const Entry entry = found->second;
    by_age_.erase(entry.age);
    by_name_.erase(found);
    return entry.stamp;
  }

 private:
  struct Entry {
    Stamp stamp;
    std::uint64_t age = 0;
  };
  using ByName = std::map<std::string, Entry, std::less<>>;
  ByName by_name_;
  std::map<std::uint64_t, ByName::iterator> by_age_;
  std::uint64_t added_ = 0;
};

}  // namespace gossipod::swim
