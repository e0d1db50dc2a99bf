#include "serf/history.h"

#include <gossipod/limits.h>

#include <algorithm>

namespace gossipod::serf {

std::size_t History::cost(const Item& item) {
  constexpr std::size_t overhead = 128;
  return overhead + item.first.size() + item.second.size();
}

History::Seen History::add(LamportTime clock, LamportTime ltime, std::string_view name,
                           std::string_view payload) {
  if (ltime < wanted_from_) return Seen::before;
  if (clock > limits::serf_history) kept_from_ = std::max(kept_from_, clock - limits::serf_history);
  if (ltime < kept_from_) return Seen::too_old;
  const auto [added, first] = slots_[ltime].emplace(name, payload);
  if (!first) return Seen::before;
  bytes_ += cost(*added);
  while (!slots_.empty() &&
         (slots_.begin()->first < kept_from_ || bytes_ > limits::serf_history_bytes_max)) {
    const auto oldest = slots_.extract(slots_.begin());
    for (const Item& item : oldest.mapped()) bytes_ -= cost(item);
    kept_from_ = std::max(kept_from_, oldest.key() + 1);
  }
  return Seen::first;
}

void History::skip_to(LamportTime ltime) { wanted_from_ = std::max(wanted_from_, ltime); }

}  // namespace gossipod::serf
