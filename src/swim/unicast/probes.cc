#include "swim/unicast/probes.h"

#include <utility>

#include "swim/common/formulas.h"

namespace gossipod::swim {
namespace {

constexpr std::uint8_t first_protocol_with_nacks = 4;
constexpr std::uint8_t nack_bond_open = 2;  // wire::Nack::refused

bool is_valid(TimePoint now, const Probe& probe) {
  return probe.timeout_at != never || now - probe.started <= probe.plan.valid_for;
}

}  // namespace

SequenceNumber Probes::start(TimePoint now, ProbeOwner& owner, const IdentityRef& target,
                             const ProbePlan& plan) {
  const auto after = [now](Duration span) { return span > Duration{0} ? now + span : never; };
  probes_.push_back({.owner = &owner,
                     .plan = plan,
                     .target = target,
                     .sequence = transmitter_.next_sequence(),
                     .started = now,
                     .helpers_at = plan.helpers_after ? now + *plan.helpers_after : never,
                     .repeat_at = after(plan.repeat_after),
                     .timeout_at = after(plan.timeout),
                     .asks_uptime = observed_.history.has(target->name())});
  Probe& probe = probes_.back();
  if (plan.only_through) {
    ask(now, probe, {plan.only_through});
  } else {
    ping(now, probe);
  }
  if (probe.helpers_at <= now) ask_helpers(now, probe);
  if (!plan.helpers_after) ping_by_stream(now, probe);
  return probe.sequence;
}

void Probes::stop(SequenceNumber sequence) {
  Probe* const probe = find(sequence);
  if (probe != nullptr) probe->helpers_at = probe->repeat_at = probe->timeout_at = never;
}

void Probes::stop_all(const ProbeOwner& owner, std::string_view name, TimePoint until) {
  for (Probe& probe : probes_) {
    if (probe.owner != &owner || probe.target->name() != name) continue;
    stop(probe.sequence);
    probe.plan.valid_for = std::min(probe.plan.valid_for, until - probe.started);
  }
}

void Probes::hurry(TimePoint now, SequenceNumber sequence, Duration gap) {
  Probe* const probe = find(sequence);
  if (probe == nullptr) return;
  probe->plan.repeat_max = std::min(probe->plan.repeat_max, gap);
  repeat(now, *probe);
}

void Probes::cancel(const ProbeOwner& owner, std::string_view name) {
  std::erase_if(probes_, [&](const Probe& probe) {
    return probe.owner == &owner && probe.target->name() == name;
  });
}

Probe* Probes::find(SequenceNumber sequence) {
  const auto found = std::ranges::find(probes_, sequence, &Probe::sequence);
  return found == probes_.end() ? nullptr : &*found;
}

Probe* Probes::find_valid(TimePoint now, SequenceNumber sequence) {
  Probe* const probe = find(sequence);
  return probe != nullptr && is_valid(now, *probe) ? probe : nullptr;
}

Probe Probes::take(Probe& probe) {
  const auto place = probes_.begin() + (&probe - probes_.data());
  Probe taken = std::move(*place);
  probes_.erase(place);
  return taken;
}

bool Probes::is_waiting() const {
  return std::ranges::any_of(probes_, [](const Probe& probe) { return probe.timeout_at != never; });
}

bool Probes::is_waiting_for(std::string_view name) const {
  return std::ranges::any_of(probes_, [&](const Probe& probe) {
    return probe.timeout_at != never && probe.target->name() == name;
  });
}

Duration Probes::slowest_ack() const {
  const Config& config = context_.config;
  if (!config.adaptive_ack_timeout) return config.indirect_ack_timeout;
  return config.suspicion_max_multiplier * suspicion_low(config, table_.size());
}

// A repeated or relayed ping overestimates the round trip, which only lengthens timeouts.
void Probes::measure(TimePoint now, const Probe& probe, Duration took, bool is_from_target) {
  if (!probe.plan.measures || probe.cold) return;
  const bool is_slow = took > context_.config.indirect_ack_timeout;
  if (context_.config.adaptive_ack_timeout) {
    observed_.history.set_round_trip(now, probe.target, is_slow ? took : Duration{0},
                                     is_from_target);
  }
  if (is_slow) return;
  Duration& usual = observed_.round_trip;
  usual = usual == Duration{0} ? took : usual + (took - usual) / 8;
}

// --- Requests

void Probes::ping(TimePoint now, const Probe& probe) {
  const std::string_view name = probe.target->name();
  const bool may_accuse =
      probe.plan.buddy && context_.config.buddy_system && table_.count(MemberState::suspect) > 0;
  const auto member = may_accuse ? table_.find(name) : std::nullopt;
  std::optional<Incarnation> accused = probe.plan.accuses_at;
  if (member && table_[*member].shared_state() == MemberState::suspect) {
    accused = table_[*member].incarnation;
  }
  const bool is_short = probe.plan.is_short || probe.plan.session != 0;
  const std::uint8_t uptime = probe.asks_uptime ? uptime_query : 0;
  transmitter_.queue(now, {.kind = Intention::Kind::ping,
                           .to = probe.target->endpoint(),
                           .peer = probe.target,
                           .subject = probe.target,
                           .sequence = probe.sequence,
                           .incarnation = accused.value_or(Incarnation{}),
                           .buddy = accused.has_value(),
                           .may_combine = probe.plan.ends_unit,
                           .uptime = is_short ? support_query : uptime,
                           .leave_by = probe.plan.leave_by,
                           .session = probe.plan.session});
}

void Probes::ping_by_stream(TimePoint now, Probe& probe) {
  if (!probe.plan.stream || !context_.config.stream_fallback) return;
  if (probe.target->versions().protocol_max < first_protocol_with_stream_pings) return;
  if (probe.timeout_at <= now) return;
  probe.listens = false;
  probe.stream_at = std::min(probe.stream_at, now);
  const TimePoint deadline = std::max(probe.timeout_at == never ? now : probe.timeout_at,
                                      probe.started + probe.plan.valid_for);
  exchanges_.open(deadline, {.owner = this,
                             .peer = probe.target,
                             .sequence = probe.sequence,
                             .owner_data = probe.plan.session,
                             .peer_down = probe.plan.session != 0});
}

void Probes::choose_helpers(const Probe& probe) {
  const std::string_view target = probe.target->name();
  const auto usable = [&](MemberIndex member) { return table_[member].identity->name() != target; };
  chosen_ = peers_.select(context_.config.indirect_checks, Peers::alive, usable);
  // Only a gossipod member reports a refusal at once, so one of them should be asked.
  const auto is_ours = [&](MemberIndex member) { return comparison_.is_ours(member); };
  if (probe.plan.helpers != ProbePlan::Helpers::witnesses) return;
  if (chosen_.empty() || std::ranges::any_of(chosen_, is_ours)) return;
  const auto is_witness = [&](MemberIndex member) { return usable(member) && is_ours(member); };
  if (const auto witness = peers_.select_one(Peers::alive, is_witness)) chosen_.front() = *witness;
}

void Probes::ask_helpers(TimePoint now, Probe& probe) {
  probe.helpers_at = never;
  probe.asked_helpers = true;
  choose_helpers(probe);
  for (const MemberIndex member : chosen_) {
    const IdentityRef& who = table_[member].identity;
    probe.helpers.push_back({who, who->versions().protocol_max >= first_protocol_with_nacks});
    ask(now, probe, probe.helpers.back());
  }
  ping_by_stream(now, probe);
}

void Probes::ask(TimePoint now, const Probe& probe, const Probe::Helper& helper) {
  const ProbePlan::Helpers role = probe.plan.helpers;
  transmitter_.queue(now,
                     {.kind = Intention::Kind::indirect_ping,
                      .to = helper.who->endpoint(),
                      .peer = helper.who,
                      .subject = probe.target,
                      .sequence = probe.sequence,
                      .nack = helper.knows_nacks && role != ProbePlan::Helpers::silent,
                      .refusal = context_.config.refusals && role == ProbePlan::Helpers::witnesses,
                      .uptime = probe.plan.session != 0 ? support_query : std::uint8_t{0}});
}

void Probes::repeat(TimePoint now, Probe& probe) {
  Duration& gap = probe.plan.repeat_after;
  gap = std::min(2 * gap, probe.plan.repeat_max);
  probe.repeat_at = gap == Duration{0} ? never : now + gap;
  ping(now, probe);
  if (!probe.plan.repeats_all && !probe.refused && !probe.extended) return;
  for (const Probe::Helper& helper : probe.helpers) {
    if (!helper.nacked) ask(now, probe, helper);
  }
  if (probe.asked_helpers && !probe.refused) ping_by_stream(now, probe);
}

// --- Replies

bool Probes::on_ack(TimePoint now, const Arrival& arrival, const wire::Ack& ack) {
  // The time of arrival counts: the ack may have waited in our socket during a stall.
  Probe* const found = find_valid(arrival.at + arrival.held, ack.sequence);
  if (found == nullptr) return false;
  found->support = found->plan.only_through ? ack.multicast : support_shown_by(ack);
  found->has_state = ack.state_match != 0;
  found->cold = arrival.cold;
  const Probe probe = take(*found);
  const bool is_direct = !probe.asked_helpers && !probe.plan.only_through;
  if (is_direct) table_.note_source(probe.target->endpoint(), arrival.from);
  const Endpoint sender = table_.sender_at(arrival.from);
  observed_.isolation.on_answer(now, sender, probe.started);
  const TimePoint arrived = std::max(arrival.at + arrival.held, probe.started);
  measure(now, probe, arrived - probe.started, sender == probe.target->endpoint());
  probe.owner->on_ack(now, probe, arrived, ack.payload);
  if (!probe.asks_uptime) return true;
  // A relayed ack has no uptime either, but says nothing about the process.
  if (ack.uptime > 0 || (sender == probe.target->endpoint() && is_direct)) {
    observed_.history.on_answer(now, probe.target->name(), uptime_of(ack));
  }
  return true;
}

bool Probes::on_nack(TimePoint now, const Endpoint& from, const wire::ProbeNack& nack) {
  Probe* const probe = find_valid(now, nack.sequence);
  if (probe == nullptr) return false;
  auto helper = std::ranges::find_if(
      probe->helpers, [&](const Probe::Helper& one) { return one.who->endpoint() == from; });
  // It may reply from another of its addresses.
  if (helper == probe->helpers.end()) {
    helper = std::ranges::find(probe->helpers, false, &Probe::Helper::nacked);
  }
  if (helper == probe->helpers.end()) return true;
  helper->nacked = true;
  probe->bond_open = probe->bond_open || nack.refused == nack_bond_open;
  observed_.isolation.on_answer(now, table_.sender_at(from), probe->started);
  probe->owner->on_evidence(now, Probe{*probe});
  return true;
}

void Probes::on_opened(const Exchange& exchange) {
  Probe* const probe = find(exchange.sequence);
  if (probe != nullptr) probe->listens = true;
  wire::Ping request = exchanges_.ping_for(exchange);
  request.session = exchange.owner_data;
  exchanges_.send(exchange.stream, request);
}

void Probes::on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) {
  exchanges_.finish(exchange.stream);
  const wire::Ack* const ack = exchanges_.read_ack(now, exchange, reply);
  Probe* const found = find_valid(now, exchange.sequence);
  if (ack == nullptr || found == nullptr) return;
  if (found->plan.session != 0) {
    found->support = ack->multicast;
    return found->owner->on_evidence(now, Probe{*found});
  }
  observed_.isolation.on_answer(now, found->target->endpoint(), found->started);
  found->stream_acked = true;
  context_.path_doubts.push({found->target, Context::PathDoubt::Evidence::stream_ack});
  measure(now, *found, now - found->stream_at, false);
  if (found->plan.awaits_datagram && found->timeout_at != never) {
    return found->owner->on_evidence(now, Probe{*found});
  }
  const Probe probe = take(*found);
  probe.owner->on_ack(now, probe, now, {});
}

void Probes::on_closed(TimePoint now, const Exchange& exchange, const Error* /*why*/) {
  Probe* const probe = find_valid(now, exchange.sequence);
  if (probe == nullptr || !exchange.refused || probe->plan.session != 0) return;
  probe->refused = true;
  probe->owner->on_evidence(now, Probe{*probe});
}

// --- Time

void Probes::on_deadline(TimePoint now) {
  for (Probe& probe : probes_) {
    if (probe.repeat_at <= now && probe.timeout_at > now) repeat(now, probe);
    if (probe.helpers_at <= now) ask_helpers(now, probe);
  }
  const auto is_due = [now](const Probe& probe) { return probe.timeout_at <= now; };
  for (auto due = std::ranges::find_if(probes_, is_due); due != probes_.end();
       due = std::ranges::find_if(probes_, is_due)) {
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): on_timeout may add probes
    const Probe probe = *due;
    stop(probe.sequence);
    probe.owner->on_timeout(now, probe);
  }
  std::erase_if(probes_, [now](const Probe& probe) { return !is_valid(now, probe); });
}

TimePoint Probes::next_deadline() const {
  TimePoint next = never;
  for (const Probe& probe : probes_) {
    next = std::min({next, probe.helpers_at, probe.repeat_at, probe.timeout_at});
  }
  return next;
}

void Probes::on_stall(TimePoint now, Duration stall) {
  for (Probe& probe : probes_) {
    if (probe.timeout_at == never) {
      // Its ack may be waiting in our socket.
      if (!is_valid(now, probe) && is_valid(now - stall, probe) && !probe.extended) {
        probe.extended = true;
        probe.plan.valid_for = now - probe.started + context_.config.ack_timeout / 2;
      }
      continue;
    }
    Duration shift{};
    if (probe.helpers_at < now) {
      shift = now - probe.helpers_at;
    } else if (probe.timeout_at <= now && !probe.extended) {
      // The whole machine may have been paused, and then the replies are lost.
      probe.extended = true;
      probe.repeat_at = now;
      shift = now + context_.config.ack_timeout - probe.timeout_at;
    }
    probe.timeout_at += shift;
    probe.shifted += shift;
  }
}

}  // namespace gossipod::swim
