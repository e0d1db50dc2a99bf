#include "swim/detector/lost_pings.h"

namespace gossipod::swim {
namespace {

constexpr std::size_t pings_per_round = 3;

}  // namespace

void LostPings::on_deadline(TimePoint now) {
  const Config& config = context_.config;
  const auto& all = reconnect_.all();
  if (all.empty() || now < next_at_ || context_.leaving) return;
  if (!config.self_doubt || config.reconnect_interval == Duration{0}) return;
  next_at_ = now + config.probing_interval * 9 / 10;  // the next turn may come slightly early
  std::size_t sent = 0;
  for (std::size_t left = all.size(); left > 0 && sent < pings_per_round; --left) {
    const Reconnect::Lost& lost = all[turn_++ % all.size()];
    const bool is_recent = lost.own_verdict && now - lost.since <= config.gossip_to_the_dead;
    if (!is_recent && !observed_.isolation.isolated()) continue;
    ++sent;
    probes_.start(
        now, *this, lost.who,
        {.valid_for = 2 * config.ack_timeout + observed_.round_trip_to(lost.who->name())});
  }
}

// It answered a ping for its name, so the address has not been reused.
void LostPings::on_ack(TimePoint now, const Probe& probe, TimePoint /*arrived*/,
                       Bytes /*payload*/) {
  const Reconnect::Lost* const lost = reconnect_.find(probe.target->name());
  if (lost == nullptr || probe.plan.accuses_at) return;
  // Its refutation restores it even if TCP is blocked.
  probes_.start(now, *this, probe.target,
                {.valid_for = probe.plan.valid_for, .accuses_at = lost->incarnation});
  if (!rejoins_.take(now)) return;
  push_pull_.join(now, {probe.target->endpoint(), probe.target->name()});
}

}  // namespace gossipod::swim
