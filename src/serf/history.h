// History: the events or queries of the last Lamport times, so that each is taken once. Whatever
// is older than what is remembered is not taken at all.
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

  // `clock` has witnessed `ltime`.
  [[nodiscard]] Seen add(LamportTime clock, LamportTime ltime, std::string_view name,
                         std::string_view payload);
  // What is older counts as seen.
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
