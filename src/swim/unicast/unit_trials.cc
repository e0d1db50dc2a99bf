#include "swim/unicast/unit_trials.h"

#include <algorithm>
#include <chrono>
#include <cstddef>

#include "base/datagram_unit.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr Duration trial_time = 1s;
constexpr Duration result_lifetime = 5s;  // routes and firewalls change
constexpr std::size_t paths_max = 64;     // further members get single datagrams

}  // namespace

bool UnitTrials::allows_units(TimePoint now, const Endpoint& to) const {
  const auto path = std::ranges::find(paths_, to, &Path::to);
  return path != paths_.end() && path->carries_units && now < path->expires_at;
}

void UnitTrials::on_single(TimePoint now, const Endpoint& to) {
  burst_datagrams_ = burst_at_ == now && burst_to_ == to ? burst_datagrams_ + 1 : 1;
  burst_at_ = now;
  burst_to_ = to;
  if (burst_datagrams_ == unit_trial_datagrams) start(now, to);
}

// The trial follows a single datagram for the same member, so it begins a batch and is not split.
void UnitTrials::start(TimePoint now, const Endpoint& to) {
  std::erase_if(paths_, [now](const Path& path) { return path.expires_at <= now; });
  if (paths_.size() == paths_max || std::ranges::count(paths_, to, &Path::to) > 0) return;
  const auto member = table_.find(to);
  if (!member || is_gone(table_[*member].state)) return;
  const IdentityRef& who = table_[*member].identity;
  paths_.push_back({to, now + trial_time});
  for (std::uint32_t i = 0; i < unit_trial_datagrams; ++i) {
    transmitter_.queue(
        now, {.kind = Intention::Kind::padding, .to = to, .peer = who, .may_combine = true});
  }
  probes_.start(now, *this, who, {.valid_for = trial_time, .ends_unit = true});
}

void UnitTrials::on_ack(TimePoint now, const Probe& probe, TimePoint /*arrived*/,
                        Bytes /*payload*/) {
  const auto path = std::ranges::find(paths_, probe.target->endpoint(), &Path::to);
  if (path != paths_.end()) *path = {path->to, now + result_lifetime, true};
}

}  // namespace gossipod::swim
