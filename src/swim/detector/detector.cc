#include "swim/detector/detector.h"

#include <algorithm>
#include <utility>

#include "swim/common/formulas.h"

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

void Detector::on_incoming_bond_closed(TimePoint now, MemberIndex holder) {
  Case* const one = open(now, holder, Trigger::bond_closed);
  if (one == nullptr) return;
  if (one->state != State::opened) return escalate(now, *one, Trigger::bond_closed);
  wait(*one, State::standby, now + context_.config.refused_timeout + confirmation_lead);
}

void Detector::challenge(TimePoint now, const IdentityRef& who, Incarnation incarnation) {
  const Duration gap = challenge_gap(context_.config);
  probes_.start(now, *this, who,
                {.valid_for = final_probe_validity(*who),
                 .helpers_after = gap,
                 .helpers = ProbePlan::Helpers::silent,
                 .stream = true,
                 .accuses_at = incarnation,
                 .repeat_after = 2 * gap});
}

void Detector::on_probe_failed(TimePoint now, const Probe& probe, Incarnation incarnation) {
  const auto member = member_of(*probe.target);
  if (!member || table_[*member].incarnation != incarnation) return;
  const Config& config = context_.config;
  const bool nacked = probe.nacks() > 0;
  if (!config.private_checks && (nacked || !config.self_doubt)) {
    return verdicts_.suspect(now, *member, {.suspect_at = now, .witnessed = nacked});
  }
  Case* const one = open(now, *member, Trigger::probe_failed);
  if (one == nullptr) return;
  if (one->state == State::opened) one->began = std::min(one->began, probe.started);
  // A late member's probe counts as if it had started when its ack is overdue.
  const Duration patience = observed_.patience(*probe.target);
  const TimePoint silent_since = probe.started + probe.shifted + patience;
  const bool waits = patience > Duration{0} && one->state <= State::standby;
  if (waits && one->state == State::opened) one->silent_since = silent_since;
  one->silent_since = std::min(one->silent_since, silent_since);
  one->suspect_at = std::min<TimePoint>(one->suspect_at, probe.timeout_at + patience);
  if (one->cluster_size == 0) one->cluster_size = table_.size();
  one->witnessed = one->witnessed || nacked;
  // An existing suspicion must not expire later than it would in plain SWIM.
  if (table_[*member].state == MemberState::suspect) {
    verdicts_.suspect(now, *member,
                      {.suspect_at = one->suspect_at,
                       .local = !nacked && config.self_doubt,
                       .witnessed = nacked});
  }
  if (waits) return wait(*one, State::standby, std::min(std::max(silent_since, now), one->next_at));
  if (config.private_checks) return escalate(now, *one, Trigger::probe_failed);
  if (one->state == State::opened) on_silence(now, *one, *member, true);
}

void Detector::on_probe_answered(TimePoint now, const Probe& probe) {
  if (!is_checking() && !claims_.has_doubts()) return;
  if (const Case* const one = find(probe.target->name())) {
    if (probe.started < one->began) return;
    on_alive(now, *one);
  }
  const auto member = member_of(*probe.target);
  if (!member) return;
  verdicts_.answered(now, *member);
  // Where only TCP works, the challenge has not arrived, and no refutation can come by gossip.
  if (probe.stream_acked && probe.plan.accuses_at) {
    push_pull_.ask(now, *member, probe.plan.accuses_at);
  }
}

void Detector::escalate(TimePoint now, Case& one, Trigger trigger) {
  const bool idle =
      one.state == State::opened || one.state == State::standby || one.state == State::unreachable;
  const bool stronger = trigger > one.trigger && trigger == Trigger::bond_closed;
  if (idle) context_.reporter.count(Counter::checks);
  one.trigger = std::max(one.trigger, trigger);
  if (stronger) one.dead_at = never;
  if (idle || stronger) start_probe(now, one, State::checking);
}

// --- Probing and waiting

void Detector::start_probe(TimePoint now, Case& one, State state) {
  const Duration ack_timeout = context_.config.ack_timeout;
  const Duration delay = observed_.round_trip + 4 * context_.lateness;
  const bool sudden = one.trigger == Trigger::bond_closed;
  const Duration usual = ack_timeout * 6 / 5;  // memberlist sends its nack after ack_timeout
  // Replies get at least as long as in a probe of the protocol period.
  const Duration rest = one.silent_since + context_.config.indirect_ack_timeout - now;
  const Duration slowness = observed_.history.round_trip(one.who->name());
  const Duration timeout =
      std::max(rest, delay + (sudden ? std::max(usual, quick_timeout_min) : usual)) + slowness;
  if (one.probe) probes_.stop(*one.probe);
  one.state = state;
  one.next_at = never;
  // Each witness would open a connection through the queue that delays a late member's acks.
  const bool is_late = !sudden && observed_.patience(*one.who) > Duration{0};
  ProbePlan plan{.timeout = timeout,
                 .valid_for = timeout + 2 * ack_timeout + slowness,  // TCP takes two round trips
                 .helpers_after = Duration{0},
                 .helpers = is_late ? ProbePlan::Helpers::nacking : ProbePlan::Helpers::witnesses,
                 .stream = true,
                 .buddy = true,
                 .repeat_after = sudden ? quick_repeat + delay : std::min(timeout / 4, ack_timeout),
                 .repeat_max = ack_timeout,
                 .repeats_all = sudden};
  // While we are isolated only the protocol period keeps trying helpers and streams.
  if (one.trigger == Trigger::silence && observed_.isolation.isolated()) {
    plan.helpers_after.reset();
    plan.stream = false;
    plan.repeat_after = Duration{0};
  }
  one.probe = probes_.start(now, *this, one.who, plan);
}

void Detector::wait(Case& one, State state, TimePoint until) {
  if (one.probe) probes_.stop(*one.probe);
  one.state = state;
  one.next_at = until;
}

void Detector::advance(TimePoint now, Case& one) {
  const auto member = subject(one);
  if (!member) {
    // The member has refuted the suspicion.
    if (one.was_refused && member_of(*one.who)) return on_alive(now, one);
    return close(one);
  }
  switch (one.state) {
    case State::standby:
      observed_.history.on_overdue_ack(one.who->name());
      return escalate(now, one, one.trigger);
    case State::refused:
      return start_probe(now, one, State::checking);
    case State::accused:
      return start_probe(now, one, State::confirming);
    case State::confirmed:
      return declare_dead(now, one, *member);
    case State::unreachable:
      if (table_[*member].state != MemberState::suspect) return close(one);
      if (observed_.isolation.is_connected(now) && room() > 0) {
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
}

void Detector::on_evidence(TimePoint now, const Probe& probe) {
  Case* const one = case_of(probe);
  if (one == nullptr) return;
  const auto member = subject(*one);
  if (!member) return advance(now, *one);
  one->witnessed = one->witnessed || probe.nacks() > 0;
  if (probe.refused && !std::exchange(one->was_refused, true)) {
    context_.reporter.count(Counter::refusals);
  }
  if (probe.bond_open && one->trigger != Trigger::bond_closed && !one->vetoed) {
    context_.reporter.count(Counter::vetoes);
    one->vetoed = true;
  }
  if (one->state == State::unreachable && one->witnessed) {
    return on_silence(now, *one, *member, probe.listens);  // the nack came late
  }
  const bool probing = one->state == State::checking || one->state == State::confirming;
  if (probing && has_crashed(*one, probe, false)) on_refusal(now, *one, *member);
}

void Detector::on_timeout(TimePoint now, const Probe& probe) {
  Case* const one = case_of(probe);
  if (one == nullptr) return;
  const auto member = subject(*one);
  if (!member) return advance(now, *one);
  if (has_crashed(*one, probe, true)) return on_refusal(now, *one, *member);
  // A check that was interrupted by a local stall is inconclusive.
  const TimePoint recent = probe.started - context_.config.probing_interval;
  if (!probe.extended && observed_.isolation.answered_since(recent)) ++one->checks_while_connected;
  on_silence(now, *one, *member, probe.listens);
}

// A refusal alone proves nothing, because proxies and firewalls refuse too. After a direct bond has
// closed, it shows that no new process has taken the port. The last probe waits for a witness, so
// that the death can be gossiped.
bool Detector::has_crashed(const Case& one, const Probe& probe, bool timed_out) const {
  if (one.trigger != Trigger::bond_closed || !probe.refused || !context_.config.refusals) {
    return false;
  }
  return one.state == State::checking || probe.nacks() > 0 || probe.helpers.empty() || timed_out;
}

void Detector::on_refusal(TimePoint now, Case& one, MemberIndex member) {
  if (one.state == State::confirming) {
    if (now >= one.dead_at) return declare_dead(now, one, member);
    return wait(one, State::confirmed, one.dead_at);
  }
  if (one.dead_at == never) {
    const Duration time = context_.config.refused_timeout;
    one.dead_at = now + time;
    one.suspect_at = std::min(one.suspect_at, now + context_.config.indirect_ack_timeout);
    return wait(one, State::refused, now + std::min(time / 3, context_.config.probing_interval));
  }
  // If the suspicion cannot be sent immediately, allow more time for the refutation.
  if (!gossip_.can_hurry(now)) {
    one.dead_at = std::max<TimePoint>(one.dead_at, now + refusal_time_when_busy);
  }
  one.dead_at = std::max(one.dead_at, now);
  wait(one, State::accused, one.dead_at - std::min((one.dead_at - now) / 2, confirmation_lead));
  // The verdict does not depend on confirmations, so none is sent.
  if (table_[member].state == MemberState::suspect) return;
  verdicts_.suspect(now, member, finding(now, one, member, false));
}

Finding Detector::finding(TimePoint now, const Case& one, MemberIndex member,
                          bool host_listens) const {
  // Helpers may be unable to send nacks. Then it is enough that other members keep answering.
  // In a cluster of two, the suspect itself is the only member to notify.
  const bool shared = table_.size_without_left(context_.self) == 2 || one.witnessed ||
                      one.checks_while_connected >= 2 || !context_.config.self_doubt;
  // A host that accepts connections is up: its process may only be paused. A firewall that refuses
  // them may hide such a host, so the member then gets one more probing interval.
  const bool fast = one.witnessed && !host_listens && comparison_.is_ours(member);
  Duration tolerated = fast ? context_.config.witness_timeout : Duration{0};
  if (tolerated > Duration{0} && one.was_refused) tolerated += context_.config.probing_interval;
  TimePoint suspect_at = one.suspect_at;
  if (suspect_at == never) {
    // An isolated node finds many members at once. Their timeouts start no faster than Lifeguard
    // would probe them, so that a long isolation does not remove more members than it must.
    const auto earlier = shared ? 0 : watched();
    suspect_at = now + earlier * observed_.health.stretch(context_.config.probing_interval);
  }
  return {.suspect_at = suspect_at,
          .local = !shared,
          .witnessed = one.witnessed,
          .checked = true,
          .refused = one.was_refused && context_.config.refusals,
          .silent_since = one.silent_since,
          .tolerated = tolerated,
          .cluster_size = one.cluster_size};
}

void Detector::on_silence(TimePoint now, Case& one, MemberIndex member, bool host_listens) {
  verdicts_.suspect(now, member, finding(now, one, member, host_listens));
  if (!table_[member].local) {
    // It is an ordinary suspect from here on. An ack in flight counts as an ack to a final probe.
    probes_.stop_all(*this, one.who->name(), now + final_probe_validity(*one.who));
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
  if (one.was_refused) context_.reporter.count(Counter::pardons);
  if (one.trigger == Trigger::probe_failed) observed_.losses.on_sign(now);
  close(one);
}

void Detector::declare_dead(TimePoint now, const Case& one, MemberIndex member) {
  const bool witnessed = one.witnessed;
  close(one);
  verdicts_.conclude_dead(now, member, Evidence::bond_ended, witnessed);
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
