// AnnouncedNames: the names that peers have sent ahead of messages that had no room for them.
//
// Bounded: the oldest announcement is evicted.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace gossipod::swim {

class AnnouncedNames {
 public:
  // Short, because another process may take the address.
  static constexpr Duration source_lifetime = std::chrono::seconds{1};

  void add(TimePoint now, const Endpoint& source, std::int64_t number, std::string_view name) {
    if (number == 0) std::erase_if(entries_, [&](const Entry& one) { return one.names(source); });
    if (entries_.size() == entries_max) entries_.erase(entries_.begin());
    entries_.push_back({now, source, number, std::string{name}});
  }

  // The sender of a datagram from `source`, or an empty name.
  [[nodiscard]] std::string_view at(TimePoint now, const Endpoint& source) const {
    for (const Entry& one : entries_) {
      if (one.names(source) && now - one.arrived < source_lifetime) return one.name;
    }
    return {};
  }
  // Uses up one announcement for the message with that number. The name is empty if there is none.
  [[nodiscard]] std::string take(std::int64_t number) {
    const auto found = std::ranges::find(entries_, number, &Entry::number);
    if (found == entries_.end()) return {};
    std::string name = std::move(found->name);
    entries_.erase(found);
    return name;
  }

 private:
  static constexpr std::size_t entries_max = 128;

  struct Entry {
    TimePoint arrived;
    Endpoint source;
    std::int64_t number = 0;
    std::string name;

    [[nodiscard]] bool names(const Endpoint& address) const {
      return number == 0 && source == address;
    }
  };

  std::vector<Entry> entries_;
};

}  // namespace gossipod::swim
