// DeferredDeaths: dead messages from other members that are applied after a short delay.
//
// When a network partition heals, each side still gossips the deaths that it declared on the other
// side. The delay lets the affected member refute such a message before the application sees it.
//
// Bounded: when the queue is full, dead messages are applied immediately.
#pragma once

#include <gossipod/numbers.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace gossipod::swim {

class DeferredDeaths {
 public:
  struct Death {
    IdentityRef who;
    IdentityRef reporter;
    Incarnation incarnation;
    TimePoint at;  // must be added in ascending order
    bool challenged = false;
  };

  [[nodiscard]] bool has(std::string_view name, Incarnation incarnation) const {
    return std::ranges::any_of(waiting_, [&](const Death& death) {
      return death.incarnation == incarnation && death.who->name() == name;
    });
  }
  [[nodiscard]] bool has_room() const { return waiting_.size() < waiting_max; }
  void add(Death death) { waiting_.push_back(std::move(death)); }

  // Returns an entry whose member has not been notified yet.
  [[nodiscard]] std::optional<Death> poll_unchallenged() {
    if (waiting_.empty() || waiting_.back().challenged) return std::nullopt;
    const auto first = std::ranges::find(waiting_, false, &Death::challenged);
    first->challenged = true;
    return *first;
  }
  [[nodiscard]] std::optional<Death> poll_due(TimePoint now) {
    if (next_deadline() > now) return std::nullopt;
    Death due = std::move(waiting_.front());
    waiting_.erase(waiting_.begin());
    return due;
  }
  [[nodiscard]] TimePoint next_deadline() const {
    return waiting_.empty() ? never : waiting_.front().at;
  }

 private:
  static constexpr std::size_t waiting_max = 256;

  std::vector<Death> waiting_;
};

}  // namespace gossipod::swim
