// AnnouncedNames: the names that peers have sent ahead of messages that had no room for them.
//
// Bounded: the oldest announcement is evicted, preferably a datagram's.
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

#include "swim/gossip/broadcast_number.h"
#include "wire/name_trailer.h"

namespace gossipod::swim {

[[nodiscard]] inline std::int64_t datagram_number(Bytes payload) {
  return broadcast_number(0, payload);
}

class AnnouncedNames {
 public:
  // Short, because another process may take the address.
  static constexpr Duration source_lifetime = std::chrono::seconds{1};

  void add(TimePoint now, const Endpoint& source, std::int64_t number, std::string_view name) {
    if (entries_.size() == entries_max) {
      const auto found = std::ranges::find_if(entries_, wire::names_a_datagram, &Entry::number);
      entries_.erase(found != entries_.end() ? found : entries_.begin());
    }
    entries_.push_back({now, source, number, std::string{name}});
  }

  // The sender of a datagram, or an empty name. Members behind a proxy may share a source.
  [[nodiscard]] std::string take_for_datagram(TimePoint now, const Endpoint& source,
                                              Bytes payload) {
    const std::int64_t number = datagram_number(payload);
    std::string name;
    for (auto one = entries_.begin(); one != entries_.end(); ++one) {
      if (one->source != source || now - one->arrived >= source_lifetime) continue;
      if (one->number == 0 || one->number == number) name = one->name;
      if (one->number != number) continue;
      entries_.erase(one);
      break;
    }
    return name;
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
  };

  std::vector<Entry> entries_;
};

}  // namespace gossipod::swim
