// BatchEnds: where a batch of datagrams for a link must end. The link combines consecutive
// datagrams for one receiver into a unit, but never those of two batches. Only datagrams that allow
// it may be in a unit, because a path may drop units without notice.
#pragma once

#include <gossipod/link.h>

#include <cstddef>
#include <span>
#include <utility>

#include "base/datagram_unit.h"

namespace gossipod::runtime {

class BatchEnds {
 public:
  // Call for every datagram. Returns true if `next` must begin a new batch.
  [[nodiscard]] bool precedes(std::span<const TxDatagram> batch, const TxDatagram& next,
                              bool may_combine) {
    const bool changes_kind = std::exchange(may_combine_, may_combine) != may_combine;
    const bool continues = !batch.empty() && batch.back().to.endpoint == next.to.endpoint;
    const bool would_combine = !may_combine && streak_ + 1 >= unit_datagrams_min;
    const bool ends = continues ? changes_kind || would_combine : streak_ >= run_min;
    streak_ = continues && !ends ? streak_ + 1 : 1;
    return ends;
  }

 private:
  // After so many, the next receiver gets a batch of its own, so that its unit is not split.
  static constexpr std::size_t run_min = 16;

  std::size_t streak_ = 0;  // datagrams for one receiver at the end of the batch
  bool may_combine_ = false;
};

}  // namespace gossipod::runtime
