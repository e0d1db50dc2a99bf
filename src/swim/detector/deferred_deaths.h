// DeferredDeaths: verdicts of other members that we believe only after a short delay.
//
// When a network partition heals, each side still gossips the deaths that it declared on the other
// side. The accused gets a moment to refute such a verdict before the application hears of it.
//
// Bounded: beyond the limit a verdict is believed at once.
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
    IdentityRef judge;
    Incarnation incarnation;
    TimePoint at;  // never earlier than that of one added before
    bool challenged = false;
  };

  [[nodiscard]] bool has(std::string_view name, Incarnation incarnation) const {
    return std::ranges::any_of(waiting_, [&](const Death& death) {
      return death.incarnation == incarnation && death.who->name() == name;
    });
  }
  [[nodiscard]] bool has_room() const { return waiting_.size() < waiting_max; }
  void add(Death death) { waiting_.push_back(std::move(death)); }

  // One whose accused has not been told of it yet.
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
