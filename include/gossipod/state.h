// Replicated state: each member owns a key-value map, and all other members read it locally.
//
//   node->set_state("shard/7", "primary");
//   if (const auto state = node->state("worker-2")) {
//     for (const auto [key, value] : state->prefix("shard/")) ...
//   }
//
// State is held in memory and ends with its owner. Keys and values are arbitrary bytes. See
// docs/state.md for the guarantees, and ConfigBuilder::with_state to enable it.
#pragma once

#include <gossipod/export.h>

#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::inline v0 {

// Identifies one content of one member's map. A later content has a greater stamp.
struct Stamp {
  std::uint64_t generation = 0;  // changes when the owner restarts; less than 2^63
  std::uint64_t version = 0;     // incremented by each batch that changes the map
  friend constexpr auto operator<=>(const Stamp&, const Stamp&) = default;
};

// The views are valid as long as a copy of their State exists.
struct StateEntry {
  std::string_view key;
  std::string_view value;
  friend bool operator==(const StateEntry&, const StateEntry&) = default;
};

class StateRange;

// An immutable snapshot of one member's map, sorted bytewise by key. Copies are cheap and share
// their memory. It may be used on any thread, and may outlive the node.
class GOSSIPOD_EXPORT State {
  struct Data;

 public:
  class GOSSIPOD_EXPORT Iterator {
   public:
    using iterator_concept = std::forward_iterator_tag;
    using iterator_category = std::input_iterator_tag;
    using value_type = StateEntry;
    using difference_type = std::ptrdiff_t;
    using pointer = void;
    using reference = StateEntry;

    Iterator() = default;
    [[nodiscard]] StateEntry operator*() const;
    Iterator& operator++();
    Iterator operator++(int) {
      const Iterator before = *this;
      ++*this;
      return before;
    }
    friend bool operator==(const Iterator&, const Iterator&) = default;

   private:
    friend class State;
    friend class StateEditor;
    Iterator(const Data* data, std::size_t chunk) : data_{data}, chunk_{chunk} {}
    const Data* data_ = nullptr;
    std::size_t chunk_ = 0;
    std::size_t offset_ = 0;
  };

  State() = default;  // an empty map with a zero stamp

  [[nodiscard]] Stamp stamp() const;
  [[nodiscard]] std::size_t size() const;   // the number of keys
  [[nodiscard]] std::size_t bytes() const;  // the total size of all keys and values
  [[nodiscard]] bool empty() const { return size() == 0; }

  // Returns a copy of the value, or nullopt if there is no such key.
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const;
  // The same without a copy. Returns end() if there is no such key.
  [[nodiscard]] Iterator find(std::string_view key) const;
  // NOLINTNEXTLINE(readability-container-contains)
  [[nodiscard]] bool contains(std::string_view key) const { return find(key) != end(); }
  // The entries whose keys start with `start`. The range keeps the snapshot alive.
  [[nodiscard]] StateRange prefix(std::string_view start) const;
  [[nodiscard]] Iterator begin() const { return {data_.get(), 0}; }
  [[nodiscard]] Iterator end() const;

 private:
  friend class StateEditor;
  [[nodiscard]] Iterator lower_bound(std::string_view key) const;
  std::shared_ptr<const Data> data_;
};

// Consecutive entries of a State.
class StateRange {
 public:
  [[nodiscard]] State::Iterator begin() const { return begin_; }
  [[nodiscard]] State::Iterator end() const { return end_; }
  [[nodiscard]] bool empty() const { return begin_ == end_; }

 private:
  friend class State;
  StateRange() = default;
  State state_;
  State::Iterator begin_;
  State::Iterator end_;
};

// The maps of several members, by member name.
using States = std::map<std::string, State, std::less<>>;

// Changes to the local map that readers see all at once. They take effect in the order of the
// calls, so the last one for a key wins. Limits are checked by update_state().
class GOSSIPOD_EXPORT StateBatch {
 public:
  // The new value of each key, or nullopt to erase it.
  using Changes = std::map<std::string, std::optional<std::string>, std::less<>>;

  StateBatch& set(std::string_view key, std::string_view value);
  StateBatch& erase(std::string_view key);
  StateBatch& clear();  // erases all keys, except those that are set afterwards

  [[nodiscard]] bool clears() const { return clears_; }
  [[nodiscard]] const Changes& changes() const { return changes_; }

 private:
  Changes changes_;
  bool clears_ = false;
};

struct StateDifference {
  std::string key;
  std::optional<std::string> before;  // nullopt: the key was added
  std::optional<std::string> after;   // nullopt: the key was erased
  friend bool operator==(const StateDifference&, const StateDifference&) = default;
};

// A member's map has appeared, changed or disappeared. `before` is the `after` of the previous
// event for that member. Versions in between are skipped if the application or the network is slow.
struct StateChanged {
  std::string member{};
  std::optional<State> before{};  // nullopt: this node held no map for the member
  std::optional<State> after{};   // nullopt: the map is gone, usually with its owner

  // The keys that start with `prefix` and differ, in order. An absent map counts as empty.
  [[nodiscard]] GOSSIPOD_EXPORT std::vector<StateDifference> differences(
      std::string_view prefix = {}) const;
};

}  // namespace gossipod::inline v0
