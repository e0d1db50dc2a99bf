#include "swim/detector/prober.h"

#include <algorithm>
#include <string>

#include "swim/common/formulas.h"

namespace gossipod::swim {

// Starts at a random offset, so that nodes started together do not probe at the same time.
void Prober::begin(TimePoint now) {
  if (running_) end(now);
  const Duration interval = context_.config.probing_interval;
  tick_at_ = tick_after(now, context_.rng.below(interval), interval);
}

void Prober::on_deadline(TimePoint now) {
  if (!running_ && now >= tick_at_) start(now);
}

std::optional<MemberIndex> Prober::next_target(TimePoint now) {
  if (context_.config.probe_order == ProbeOrder::random) return peers_.select_one(Peers::live);
  if (schedule_.holds()) {
    if (schedule_.ends_round()) reaper_.reap(now);
    return schedule_.next_target(now);
  }
  // Scans at most one round. Long-dead members are reaped at the end of each round.
  for (std::size_t checked = 0; checked <= table_.size(); ++checked) {
    const auto next = table_.next_in_order();
    if (!next) {
      reaper_.reap(now);
    } else if (peers_.is_in(Peers::live, *next)) {
      return next;
    }
  }
  return std::nullopt;
}

Duration Prober::until_helpers_are_asked() const {
  constexpr Duration least = std::chrono::milliseconds{200};
  const Duration most = context_.config.ack_timeout;
  const Duration round_trip = observed_.round_trip;
  if (!context_.config.adaptive_ack_timeout || round_trip == Duration{0}) return most;
  return std::clamp(4 * std::max(round_trip, context_.lateness), std::min(least, most), most);
}

void Prober::start(TimePoint now) {
  const Config& config = context_.config;
  const Duration interval = config.probing_interval;
  const auto target = next_target(now);
  // A stall keeps the phase, or all nodes of a paused machine would probe together from then on.
  const Duration wait = interval - (now - tick_at_) % interval;
  tick_at_ = schedule_.holds() ? schedule_.next_turn(now) : tick_after(now, wait, interval);
  if (!target) return;
  Duration ack_timeout = observed_.health.stretch(until_helpers_are_asked());
  Duration timeout = observed_.health.stretch(config.indirect_ack_timeout);
  if (phase_.catching_up && config.adaptive_ack_timeout) {
    // All members are busy with full state syncs and respond slowly. Retries would add load.
    ack_timeout = config.ack_timeout * config.health_max_multiplier;
    timeout = config.indirect_ack_timeout * config.health_max_multiplier;
  }
  ack_timeout = std::min(ack_timeout, timeout);
  context_.reporter.count(Counter::probes);
  if (observed_.health.score() > 0) context_.reporter.count(Counter::probes_degraded);
  const Row& row = table_[*target];
  // If a late member's ack is overdue, the check that follows this probe uses TCP.
  const bool is_late = observed_.patience(*row.identity) > Duration{0};
  // After an adaptive timeout the ping may only have been lost, so it is sent once more.
  const ProbePlan plan{.timeout = timeout,
                       .valid_for = std::max(timeout, probes_.slowest_ack()),
                       .helpers_after = ack_timeout,
                       .stream = !is_late,
                       .awaits_datagram = true,
                       .measures = true,
                       .buddy = true,
                       .repeat_after = config.adaptive_ack_timeout ? ack_timeout : Duration{0}};
  running_ = {probes_.start(now, *this, row.identity, plan), row.incarnation};
}

void Prober::end(TimePoint now) {
  if (running_) probes_.stop(running_->sequence);
  running_.reset();
  // A probe may outlast its interval. The next one is then due now, not in the past.
  tick_at_ = std::max(tick_at_, now);
}

void Prober::on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) {
  const Duration took = arrived - probe.started;
  if (!probe.plan.helpers_after) {
    return context_.events.push({.kind = Event::Kind::pong,
                                 .who = probe.target,
                                 .operation = probe.plan.owner_data,
                                 .round_trip = took});
  }
  if (!is_running(probe)) return detector_.on_probe_answered(now, probe);
  if (probe.asked_helpers) {
    observed_.losses.on_sign(now);
  } else {
    answered_ = probe.target;
    if (context_.delegate != nullptr && !probe.cold)
      context_.delegate->ping_complete(*probe.target, took, payload);
  }
  succeed(now, probe, took);
}

void Prober::on_evidence(TimePoint now, const Probe& probe) {
  if (!is_running(probe)) return;
  const Config& config = context_.config;
  const bool all_nacked = !probe.helpers.empty() && probe.nacks() == probe.helpers.size();
  // Where datagrams are blocked, a stretched probe would otherwise always take its full time.
  const bool fell_back = probe.stream_acked && now - probe.started >= config.indirect_ack_timeout;
  if ((all_nacked || fell_back) && config.early_verdict) judge(now, probe);
}

void Prober::on_timeout(TimePoint now, const Probe& probe) {
  if (is_running(probe)) return judge(now, probe);
  context_.done(
      probe.plan.owner_data,
      Error{Errc::timed_out, "ping", std::string{probe.target->name()} + " did not answer"});
}

void Prober::succeed(TimePoint now, const Probe& probe, Duration took) {
  context_.reporter.tell(now, Fact::Level::debug, Fact::Id::probe_answered,
                         {{"member", probe.target->name()},
                          {"took_ns", std::int64_t{took.count()}},
                          {"direct", std::uint64_t{!probe.asked_helpers}}});
  if (probe.asked_helpers || probe.stream_acked) answered_indirectly_ = probe.target;
  end(now);
  observed_.improve_health(now);
  detector_.on_probe_answered(now, probe);
}

void Prober::judge(TimePoint now, const Probe& probe) {
  if (probe.stream_acked) {
    context_.reporter.count(Counter::probe_fallbacks);
    context_.reporter.tell_limited(now, Fact::Level::warning, Fact::Id::stream_fallback,
                                   {{"member", probe.target->name()}});
    observed_.losses.on_sign(now);
    return succeed(now, probe, now - probe.started);
  }
  const Incarnation incarnation = running_.value_or(Running{}).incarnation;
  end(now);
  context_.reporter.count(Counter::probes_failed);
  context_.reporter.tell(now, Fact::Level::info, Fact::Id::probe_failed,
                         {{"member", probe.target->name()}});
  // Lifeguard: missing nacks indicate a local problem.
  const auto expected = static_cast<std::size_t>(
      std::ranges::count(probe.helpers, true, &Probe::Helper::knows_nacks));
  const std::size_t missing = expected - std::min(expected, probe.nacks());
  observed_.worsen_health(now, expected > 0 ? static_cast<std::uint32_t>(missing) : 1);
  detector_.on_probe_failed(now, probe, incarnation);
}

const Probe* Prober::find_running(SequenceNumber sequence) const {
  return running_ && running_->sequence == sequence ? probes_.find(sequence) : nullptr;
}

std::optional<MemberIndex> Prober::asked(SequenceNumber sequence, const Endpoint& at) const {
  const Probe* const probe = find_running(sequence);
  if (probe == nullptr || probe->target->endpoint() != at) return asked_helper(sequence, at);
  return table_.find_unmoved(*probe->target);
}

std::optional<MemberIndex> Prober::asked_helper(SequenceNumber sequence, const Endpoint& at) const {
  const Probe* const probe = find_running(sequence);
  if (probe == nullptr) return std::nullopt;
  for (const Probe::Helper& helper : probe->helpers) {
    if (helper.who->endpoint() == at) return table_.find_unmoved(*helper.who);
  }
  return std::nullopt;
}

void Prober::ping(TimePoint now, OperationId operation, const IdentityRef& target, bool stream) {
  const Duration timeout = stream ? context_.config.probing_interval : context_.config.ack_timeout;
  probes_.start(now, *this, target,
                {.timeout = timeout, .stream = stream, .owner_data = operation});
}

}  // namespace gossipod::swim
