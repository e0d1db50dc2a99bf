#include <gossipod/assert.h>
#include <gossipod/metrics.h>

#include <cstddef>
#include <vector>

#include "capi/failures.h"
#include "capi/node.h"

namespace capi = gossipod::capi;

struct gossipod_stats {
  std::vector<gossipod_metric> metrics;
  std::size_t next = 0;
};

gossipod_stats* gossipod_stats_take(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::call_or_default([&] {
    auto stats = std::make_unique<gossipod_stats>();
    for_each_metric(node->running().stats(), [&](const gossipod::Metric& metric) {
      // NOLINTBEGIN(bugprone-suspicious-stringview-data-usage): both strings are literals
      stats->metrics.push_back({.struct_size = sizeof(gossipod_metric),
                                .name = metric.name.data(),
                                .unit = metric.unit.empty() ? "" : metric.unit.data(),
                                .is_gauge = metric.kind == gossipod::Metric::Kind::gauge ? 1 : 0,
                                .value = metric.value});
      // NOLINTEND(bugprone-suspicious-stringview-data-usage)
    });
    return stats.release();
  });
}

const gossipod_metric* gossipod_stats_next(gossipod_stats* stats) {
  GOSSIPOD_ASSERT(stats != nullptr);
  return stats->next < stats->metrics.size() ? &stats->metrics[stats->next++] : nullptr;
}

void gossipod_stats_free(gossipod_stats* stats) { delete stats; }
