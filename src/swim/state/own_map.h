// OwnMap: the only writer of this node's map. It checks batches against the limits, and chooses the
// generation, at the start and whenever a member knows a higher stamp from an earlier run.
#pragma once

#include <gossipod/error.h>
#include <gossipod/state.h>

#include <optional>

#include "swim/common/context.h"
#include "swim/state/replicas.h"

namespace gossipod::swim {

class OwnMap {
 public:
  OwnMap(Context& context, Replicas& replicas) : context_{context}, replicas_{replicas} {}

  // Publishes an empty map.
  void begin(Duration wall_clock);
  // The node must not have left.
  Result<Stamp> update(const StateBatch& batch);
  // A member knows this stamp for this node.
  void on_stamp(TimePoint now, Stamp known);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return to_refute_ ? refute_at_ : never; }

 private:
  void publish(std::uint64_t epoch);

  Context& context_;
  Replicas& replicas_;
  std::optional<Stamp> to_refute_;
  TimePoint refute_at_ = TimePoint::min();
};

}  // namespace gossipod::swim
