// History: deduplicates the events or queries of the most recent Lamport times. Anything older than
// this window is rejected.
#pragma once

#include <gossipod/serf/types.h>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace gossipod::serf {

class History {
 public:
  using Item = std::pair<std::string, std::string>;  // name and payload
  using Slots = std::map<LamportTime, std::set<Item>>;
  enum class Seen : std::uint8_t { first, before, too_old };

  // `clock` must already have witnessed `ltime`.
  [[nodiscard]] Seen add(LamportTime clock, LamportTime ltime, std::string_view name,
                         std::string_view payload);
  // Treats everything before `ltime` as already seen.
  void skip_to(LamportTime ltime);
  [[nodiscard]] const Slots& slots() const { return slots_; }

 private:
  [[nodiscard]] static std::size_t cost(const Item& item);

  Slots slots_;
  LamportTime wanted_from_ = 0;
  LamportTime kept_from_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace gossipod::serf
