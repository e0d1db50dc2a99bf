#include "swim/detector/detector.h"

#include <algorithm>
#include <utility>

namespace gossipod::swim {
namespace {

using std::chrono::milliseconds;

constexpr std::size_t checks_max = 32;  // concurrent checks with weak triggers
constexpr std::size_t cases_max = 256;  // concurrent cases with weak triggers
constexpr std::ptrdiff_t watched_per_interval = 8;
// A port may outlive its process by some milliseconds, so a sudden end is probed again quickly.
constexpr Duration quick_repeat = milliseconds{50};
constexpr Duration quick_timeout_min = milliseconds{600};
constexpr Duration confirmation_lead = milliseconds{100};  // before declaring it dead
// A firewall refuses connections too. Unless a bond was closed, refusals must last this long.
constexpr Duration plain_refusal_time = milliseconds{2500};
constexpr std::size_t closed_bonds_max = 8;
constexpr Duration closed_bond_time = std::chrono::seconds{10};
constexpr Duration refusal_time_when_busy = std::chrono::seconds{1};

}  // namespace

// --- Cases

Detector::Case* Detector::find(std::string_view name) {
  const auto found =
      std::ranges::find_if(cases_, [&](const Case& one) { return one.who->name() == name; });
  return found == cases_.end() ? nullptr : &*found;
}

Detector::Case* Detector::case_of(const Probe& probe) {
  Case* const one = find(probe.target->name());
  return one != nullptr && one->probe == probe.sequence ? one : nullptr;
}

std::optional<MemberIndex> Detector::member_of(const Identity& who) const {
  const auto member = table_.find_unmoved(who);
  return member && !is_gone(table_[*member].state) ? member : std::nullopt;
}

std::optional<MemberIndex> Detector::subject(const Case& one) const {
  const auto member = member_of(*one.who);
  return member && table_[*member].incarnation == one.incarnation ? member : std::nullopt;
}

bool Detector::is_checking(std::string_view name) const {
  return std::ranges::any_of(cases_, [&](const Case& one) { return one.who->name() == name; });
}

std::size_t Detector::room() const {
  const auto checks = static_cast<std::size_t>(std::ranges::count_if(
      cases_, [](const Case& one) { return one.state != State::unreachable; }));
  return checks_max - std::min(checks, checks_max);
}

Detector::Case* Detector::open(TimePoint now, MemberIndex member, Trigger trigger) {
  const Row& row = table_[member];
  if (context_.has_left() || member == context_.self || !row.identity || is_gone(row.state)) {
    return nullptr;
  }
  if (Case* const known = find(row.identity->name())) {
    if (subject(*known)) return known;
    close(*known);
  }
  if (trigger < Trigger::probe_failed && cases_.size() >= cases_max) return nullptr;
  cases_.push_back({.who = row.identity,
                    .incarnation = row.incarnation,
                    .trigger = trigger,
                    .began = now,
                    .silent_since = now,
                    .shift = StallShift{now}});
  return &cases_.back();
}

void Detector::close(const Case& one) {
  probes_.cancel(*this, one.who->name());
  erase(one);
}

void Detector::erase(const Case& one) { cases_.erase(cases_.begin() + (&one - cases_.data())); }

// --- Triggers

void Detector::check(TimePoint now, MemberIndex member, Trigger trigger) {
  if (Case* const one = open(now, member, trigger)) escalate(now, *one, trigger);
}

void Detector::challenge(TimePoint now, const IdentityRef& who, Incarnation incarnation) {
  const Duration time = context_.config.ack_timeout;
  probes_.start(now, *this, who,
                {.valid_for = time, .accuses_at = incarnation, .repeat_after = time / 2});
}

void Detector::on_incoming_bond_closed(TimePoint now, const IdentityRef& holder) {
  if (closed_bonds_.size() == closed_bonds_max) closed_bonds_.erase(closed_bonds_.begin());
  closed_bonds_.push_back({holder, now});
  Case* const one = find(holder->name());
  if (one != nullptr && one->state == State::unreachable && take_closed_bond(now, *one)) {
    escalate(now, *one, Trigger::bond_closed);
  }
}

bool Detector::take_closed_bond(TimePoint now, const Case& one) {
  // A member also closes its bond when it hears that this node leaves.
  if (!one.was_refused || one.witnessed || context_.leaving) return false;
  return std::erase_if(closed_bonds_, [&](const ClosedBond& bond) {
           return now - bond.at <= closed_bond_time && bond.holder->name() == one.who->name();
         }) > 0;
}

void Detector::on_probe_failed(TimePoint now, const Probe& probe, Incarnation incarnation) {
  const auto member = member_of(*probe.target);
  if (!member || table_[*member].incarnation != incarnation) return;
  const Config& config = context_.config;
  const bool nacked = probe.nacks() > 0;
  if (!config.private_checks && (nacked || !config.self_doubt)) {
    return claims_.suspect(now, *member, {.suspect_at = now, .witnessed = nacked});
  }
  const bool refused = probe.refused && config.refusals;
  const Trigger trigger = refused ? Trigger::refused : Trigger::probe_failed;
  Case* const one = open(now, *member, trigger);
  if (one == nullptr) return;
  if (one->state == State::opened) one->began = std::min(one->began, probe.started);
  one->silent_since = std::min(one->silent_since, probe.started + probe.shifted);
  one->suspect_at = std::min(one->suspect_at, probe.timeout_at);
  one->witnessed = one->witnessed || nacked;
  // An existing suspicion must not expire later than it would in plain SWIM.
  if (table_[*member].state == MemberState::suspect) {
    claims_.suspect(now, *member,
                    {.suspect_at = one->suspect_at,
                     .local = !nacked && config.self_doubt,
                     .witnessed = nacked});
  }
  if (config.private_checks) return escalate(now, *one, trigger);
  if (one->state == State::opened) on_silence(now, *one, *member, true);
}

void Detector::on_probe_answered(TimePoint now, const Probe& probe) {
  const Case* const one = find(probe.target->name());
  if (one == nullptr || probe.started < one->began) return;
  on_alive(now, *one);
}

void Detector::escalate(TimePoint now, Case& one, Trigger trigger) {
  const bool idle = one.state == State::opened || one.state == State::unreachable;
  const bool stronger = trigger > one.trigger && trigger >= Trigger::refused;
  if (idle) context_.reporter.count(Counter::checks);
  one.trigger = std::max(one.trigger, trigger);
  if (stronger) one.dead_at = never;
  if (idle || stronger) start_probe(now, one, State::checking);
}

// --- Probing and waiting

void Detector::start_probe(TimePoint now, Case& one, State state) {
  const Duration ack_timeout = context_.config.ack_timeout;
  const Duration delay = probes_.round_trip() + 4 * context_.lateness;
  const bool sudden = one.trigger >= Trigger::refused || one.was_refused;
  const Duration usual = ack_timeout * 6 / 5;  // memberlist sends its nack after ack_timeout
  // Replies get at least as long as in a probe of the protocol period.
  const Duration rest = one.silent_since + context_.config.indirect_ack_timeout - now;
  const Duration timeout =
      std::max(rest, delay + (sudden ? std::max(usual, quick_timeout_min) : usual));
  if (one.state != State::opened) probes_.stop(one.probe);
  one.state = state;
  one.next_at = never;
  ProbePlan plan{.timeout = timeout,
                 .valid_for = timeout + 2 * ack_timeout,
                 .helpers_after = Duration{0},
                 .helpers = state == State::confirming ? ProbePlan::Helpers::holders
                                                       : ProbePlan::Helpers::witnesses,
                 .stream = true,
                 .buddy = true,
                 .repeat_after = sudden ? quick_repeat + delay : timeout / 4,
                 .repeat_max = timeout,
                 .repeats_all = sudden};
  // While we are isolated only the protocol period keeps trying helpers and streams.
  if (one.trigger == Trigger::silence && context_.isolation.isolated()) {
    plan.helpers_after.reset();
    plan.repeat_after = Duration{0};
  }
  one.probe = probes_.start(now, *this, one.who, plan);
}

void Detector::wait(Case& one, State state, TimePoint until) {
  if (one.state != State::opened) probes_.stop(one.probe);
  one.state = state;
  one.next_at = until;
}

void Detector::advance(TimePoint now, Case& one) {
  const auto member = subject(one);
  if (!member) {
    // The member refuted the suspicion, so the refusals came from a firewall.
    if (one.was_refused && member_of(*one.who)) return on_alive(now, one);
    return close(one);
  }
  switch (one.state) {
    case State::refused:
      return start_probe(now, one, State::checking);
    case State::accused:
      return start_probe(now, one, State::confirming);
    case State::confirmed:
      return declare_dead(now, one, *member);
    case State::unreachable:
      if (table_[*member].state != MemberState::suspect) return close(one);
      if (context_.isolation.is_connected(now) && room() > 0) {
        return escalate(now, one, Trigger::silence);
      }
      one.checks_while_connected = 0;
      one.next_at = now + context_.config.probing_interval;
      return;
    case State::opened:
    case State::checking:
    case State::confirming:
      return;
  }
}

// --- Results of probes

void Detector::on_ack(TimePoint now, const Probe& probe, TimePoint /*arrived*/, Bytes /*payload*/) {
  on_probe_answered(now, probe);
  if (const auto member = member_of(*probe.target)) claims_.answered(now, *member);
}

void Detector::on_evidence(TimePoint now, const Probe& probe) {
  Case* const one = case_of(probe);
  if (one == nullptr) return;
  const auto member = subject(*one);
  if (!member) return advance(now, *one);
  one->witnessed = one->witnessed || probe.nacks() > 0;
  one->was_refused = one->was_refused || probe.refused;
  if (probe.bond_open && one->trigger != Trigger::bond_closed && !one->vetoed) {
    context_.reporter.count(Counter::vetoes);
    one->vetoed = true;
  }
  if (one->state == State::unreachable && one->witnessed) {
    return on_silence(now, *one, *member, probe.listens);  // the nack came late
  }
  const bool probing = one->state == State::checking || one->state == State::confirming;
  if (probing && refusal_counts(now, *one, probe, false)) on_refusal(now, *one, *member);
}

void Detector::on_timeout(TimePoint now, const Probe& probe) {
  Case* const one = case_of(probe);
  if (one == nullptr) return;
  const auto member = subject(*one);
  if (!member) return advance(now, *one);
  if (refusal_counts(now, *one, probe, true)) return on_refusal(now, *one, *member);
  if (one->trigger != Trigger::bond_closed && take_closed_bond(now, *one)) {
    return escalate(now, *one, Trigger::bond_closed);
  }
  // A check that was interrupted by a local stall is inconclusive.
  const TimePoint recent = probe.started - context_.config.probing_interval;
  if (!probe.extended && context_.isolation.answered_since(recent)) ++one->checks_while_connected;
  on_silence(now, *one, *member, probe.listens);
}

// A refusal alone proves nothing: a firewall in front of us would refuse too. It counts if the
// member's kernel has closed our bond, or if helpers cannot reach the member either.
bool Detector::refusal_counts(TimePoint now, const Case& one, const Probe& probe,
                              bool timed_out) const {
  if (!probe.refused || !context_.config.refusals) return false;
  const bool nacked = probe.nacks() > 0;
  if (one.trigger == Trigger::bond_closed) {
    return one.state == State::checking || nacked || probe.helpers.empty() || timed_out;
  }
  if (!nacked || one.vetoed || context_.history.is_exempt(now, one.who->name())) return false;
  if (timed_out || probe.nacks() == probe.helpers.size()) return true;
  // memberlist helpers reply only after their ack timeout, so do not wait for them.
  bool ours_nacked = false;
  for (const Probe::Helper& helper : probe.helpers) {
    const auto member = table_.find(helper.who->name());
    if (!member || !comparison_.is_ours(*member)) continue;
    if (!helper.nacked) return false;
    ours_nacked = true;
  }
  return ours_nacked;
}

// Returns how much longer the refusals must continue.
Duration Detector::refusal_time(TimePoint now, const Case& one) const {
  const Duration shortest = context_.config.refused_timeout;
  if (one.trigger == Trigger::bond_closed) return shortest;
  return std::max<Duration>(shortest, one.silent_since + plain_refusal_time - now);
}

void Detector::on_refusal(TimePoint now, Case& one, MemberIndex member) {
  if (one.state == State::confirming) {
    if (now >= one.dead_at) return declare_dead(now, one, member);
    return wait(one, State::confirmed, one.dead_at);
  }
  if (one.dead_at == never) {
    context_.reporter.count(Counter::refusals);
    const Duration time = refusal_time(now, one);
    one.dead_at = now + time;
    one.suspect_at = std::min(one.suspect_at, now + context_.config.indirect_ack_timeout);
    return wait(one, State::refused, now + std::min(time / 3, context_.config.probing_interval));
  }
  // If the suspicion cannot be sent immediately, allow more time for the refutation.
  if (!transmitter_.can_hurry(now)) {
    one.dead_at = std::max<TimePoint>(one.dead_at, now + refusal_time_when_busy);
  }
  one.dead_at = std::max(one.dead_at, now);
  wait(one, State::accused, one.dead_at - std::min((one.dead_at - now) / 2, confirmation_lead));
  // After a closed bond the verdict does not depend on confirmations, so none is sent.
  if (one.trigger == Trigger::bond_closed && table_[member].state == MemberState::suspect) return;
  claims_.suspect(now, member, finding(now, one, member, false));
}

Finding Detector::finding(TimePoint now, const Case& one, MemberIndex member,
                          bool host_listens) const {
  // Helpers may be unable to send nacks. Then it is enough that other members keep answering.
  // In a cluster of two, the suspect itself is the only member to notify.
  const bool shared = table_.size() == 2 || one.witnessed || one.checks_while_connected >= 2 ||
                      !context_.config.self_doubt;
  // A host that accepts connections is up: its process may only be paused.
  const bool fast = one.witnessed && !host_listens && comparison_.is_ours(member);
  TimePoint suspect_at = one.suspect_at;
  if (suspect_at == never) {
    // An isolated node finds many members at once. Their timeouts start no faster than Lifeguard
    // would probe them, so that a long isolation does not remove more members than it must.
    const auto earlier = shared ? 0 : watched();
    suspect_at = now + earlier * context_.health.stretch(context_.config.probing_interval);
  }
  return {.suspect_at = suspect_at,
          .local = !shared,
          .witnessed = one.witnessed,
          .checked = true,
          .silent_since = one.silent_since,
          .tolerated = fast ? context_.config.witness_timeout : Duration{0}};
}

void Detector::on_silence(TimePoint now, Case& one, MemberIndex member, bool host_listens) {
  claims_.suspect(now, member, finding(now, one, member, host_listens));
  if (!table_[member].local) {
    // It is an ordinary suspect from here on. An ack in flight counts as an ack to a final probe.
    probes_.stop_all(*this, one.who->name(), now + final_probe_validity());
    return erase(one);
  }
  wait(one, State::unreachable, now + context_.config.probing_interval);
  one.trigger = Trigger::silence;
  one.dead_at = never;
  watch(now, one);
}

// Pings a locally suspected member until it answers. Any ack is newer than the suspicion, however
// long it was delayed. The ping interval grows with the number of watched members, except for those
// that failed a regular probe: they are few, and their timeouts expire first.
void Detector::watch(TimePoint now, Case& one) {
  const Config& config = context_.config;
  const bool urgent = one.suspect_at != never;
  const Duration gap = urgent ? config.ack_timeout
                              : (1 + watched() / watched_per_interval) * config.probing_interval;
  if (!one.watch) {
    one.watch = probes_.start(
        now, *this, one.who,
        {.valid_for = Duration::max(), .buddy = true, .repeat_after = gap, .repeat_max = gap});
  } else if (urgent) {
    probes_.hurry(now, *one.watch, gap);
  }
}

std::ptrdiff_t Detector::watched() const {
  return std::ranges::count_if(cases_, [](const Case& one) { return one.watch.has_value(); });
}

// Most members recover with one ping, so postpone the next checks until the acks can arrive.
void Detector::on_reconnected(TimePoint now) {
  for (Case& one : cases_) {
    if (one.watch) probes_.hurry(now, *one.watch, context_.config.probing_interval);
    if (one.state == State::unreachable) one.next_at = now + context_.config.probing_interval;
  }
}

void Detector::on_alive(TimePoint now, const Case& one) {
  context_.reporter.count(Counter::checks_answered);
  if (one.was_refused) {
    context_.reporter.count(Counter::pardons);
    context_.history.add_exemption(now, one.who, one.began);
  }
  if (one.trigger == Trigger::probe_failed) context_.losses.on_sign(now);
  const auto member = member_of(*one.who);
  close(one);
  if (member && table_[*member].local) claims_.answered(now, *member);
}

void Detector::declare_dead(TimePoint now, const Case& one, MemberIndex member) {
  const Evidence evidence =
      one.trigger == Trigger::bond_closed ? Evidence::bond_ended : Evidence::refused;
  const bool witnessed = one.witnessed;
  close(one);
  claims_.conclude_dead(now, member, evidence, witnessed);
}

// --- Time

void Detector::on_deadline(TimePoint now) {
  const auto is_due = [now](const Case& one) { return one.next_at <= now; };
  for (auto due = std::ranges::find_if(cases_, is_due); due != cases_.end();
       due = std::ranges::find_if(cases_, is_due)) {
    advance(now, *due);
  }
  send_final_probes(now);
}

TimePoint Detector::next_deadline() const {
  TimePoint next = never;
  for (const Case& one : cases_) next = std::min(next, one.next_at);
  return next;
}

void Detector::on_stall(TimePoint now, Duration stall) {
  for (Case& one : cases_) {
    const Duration shift = one.shift.add(now, stall);
    for (TimePoint* time : {&one.silent_since, &one.suspect_at, &one.dead_at}) {
      if (*time != never) *time += shift;
    }
    if (one.state == State::confirmed) one.next_at = one.dead_at;
  }
}

}  // namespace gossipod::swim
