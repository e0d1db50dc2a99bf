// Links: when members are linked, and how long guarantee 5 of docs/state.md gives them.
#pragma once

#include "model.h"

namespace gossipod::sim::contract {

class Links {
 public:
  explicit Links(const Model& model);

  [[nodiscard]] static bool takes_part(const Process& process) {
    return process.settings.state && process.settings.multicast;
  }
  [[nodiscard]] const Spans& between(const Process& a, const Process& b) const;
  // When a reader must have what it could get from `since` on, over a chain of this many links that
  // exists during `linked`. Returns `forever` if the chain never lasts that long.
  [[nodiscard]] Seconds deadline(const Process& reader, const Spans& linked, std::size_t links,
                                 Seconds since) const;
  // Exception 8.
  [[nodiscard]] bool may_lack_memory(const Process& reader) const {
    return bytes_ > reader.settings.state_bytes;
  }
  [[nodiscard]] const Spans& lossy() const { return lossy_; }

 private:
  const Model& model_;
  Spans tcp_blocked_;
  Spans lossy_;
  Spans too_lossy_;
  double members_ = 0;
  std::uint64_t bytes_ = 0;  // the sum of the largest map of each member
  mutable std::map<std::pair<const Process*, const Process*>, Spans> cache_;
};

}  // namespace gossipod::sim::contract
