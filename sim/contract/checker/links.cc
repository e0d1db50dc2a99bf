#include "links.h"

#include <algorithm>

#include "bounds.h"

namespace gossipod::sim::contract {

Links::Links(const Model& model)
    : model_{model},
      tcp_blocked_{model.during([](const Fault& fault) { return fault.tcp; })},
      lossy_{model.during([](const Fault& fault) { return fault.loss > 0; })},
      too_lossy_{
          model.during([](const Fault& fault) { return fault.loss > bounds::highest_loss; })} {
  std::map<Text, std::uint64_t> largest;
  for (const Process& process : model.processes()) {
    std::uint64_t& bytes = largest[process.name];
    for (const Record* write : process.writes) bytes = std::max(bytes, write->bytes);
  }
  members_ = static_cast<double>(largest.size());
  for (const auto& [name, bytes] : largest) bytes_ += bytes;
}

const Spans& Links::between(const Process& a, const Process& b) const {
  const auto [entry, is_new] = cache_.try_emplace(std::minmax(&a, &b, std::less<>{}));
  if (is_new && overlap(a, b)) {
    entry->second = a.active & b.active & model_.connection(a, b).mutual & model_.path(a, b).tcp;
  }
  return entry->second;
}

Seconds Links::deadline(const Process& reader, const Spans& linked, std::size_t links,
                        Seconds since) const {
  const Span* span = linked.next(since);
  if (span == nullptr || span->begin > since) return forever;
  const Seconds unit = reader.settings.interval * static_cast<double>(links);
  double intervals = bounds::link_intervals;
  double factor = 1;
  // Each allowance extends the period, which may then include the reason for the other.
  for (int round = 0; round < 2; ++round) {
    const Seconds end = since + intervals * factor * unit;
    if (tcp_blocked_.touches(since, end)) {
      intervals = bounds::link_intervals + bounds::intervals_per_member * members_;
    }
    if (lossy_.touches(since, end)) factor = bounds::loss_factor;
  }
  const Seconds end = since + intervals * factor * unit;
  return end + reader.lag < span->end && !too_lossy_.touches(since, end) ? end : forever;
}

}  // namespace gossipod::sim::contract
