#include "outcome.h"

#include <algorithm>

namespace gossipod::sim::experiments {

void Outcome::add(const Outcome& other) {
  const auto append = [](std::vector<double>& to, const std::vector<double>& from) {
    to.insert(to.end(), from.begin(), from.end());
  };
  runs += other.runs;
  append(first, other.first);
  append(all, other.all);
  append(datagrams, other.datagrams);
  undetected += other.undetected;
  removed += other.removed;
  removed_by_healthy += other.removed_by_healthy;
  suspected += other.suspected;
  for (const auto& [blocked, count] : other.removed_by_blocked)
    removed_by_blocked[blocked] += count;
  changes += other.changes;
  watched += other.watched;
  left_dead += other.left_dead;
  members_min = std::min(members_min, other.members_min);
  packets += other.packets;
  bytes += other.bytes;
  member_seconds += other.member_seconds;
}

double quantile(std::vector<double> samples, double fraction) {
  if (samples.empty()) return std::numeric_limits<double>::quiet_NaN();
  std::ranges::sort(samples);
  const auto at = static_cast<std::size_t>(fraction * static_cast<double>(samples.size()));
  return samples[std::min(at, samples.size() - 1)];
}

}  // namespace gossipod::sim::experiments
