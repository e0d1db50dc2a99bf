// Final probes (Config::last_calls): a suspect is pinged again before its suspicion expires.
//
// Under packet loss a member may miss every copy of a refutation. Starting shortly before the
// earliest expiry, the suspect therefore gets pings that carry the suspicion, every second one also
// through helpers. Members that have checked it themselves, and a few others, also use TCP. A live
// suspect refutes with its ack.
//
// An ack without a refutation still proves liveness (memberlist refutes a suspicion only once, and
// that message may have been lost). The suspicion then restarts, and we request the suspect's
// state. If few members confirm, the others may have newer state, so one of them is occasionally
// asked too.
//
// A few of the members that only received the suspicion run a full check as their first probe.
// Every member runs one if confirmations are still missing after the earliest expiry, because the
// others may have declared the suspect dead long ago.
//
// Otherwise nothing is sent if others confirm and no packet was lost lately, unless we have checked
// the suspect ourselves and so may be the first to declare it dead.
#include "swim/detector/detector.h"

namespace gossipod::swim {
namespace {

// The fourth probe is the last before the earliest expiry, when all confirmations have arrived.
// From then on one probe in eight also requests state, about five times until the latest expiry.
constexpr std::uint32_t calls_before_sync = 3;
constexpr std::uint32_t calls_per_sync = 8;
constexpr std::uint32_t first_call_after_expiry = 4;  // the earliest expiry
// Expected number of members, cluster-wide, that probe a suspect over TCP at a time.
constexpr std::uint32_t stream_callers = 8;
// Expected number of members, cluster-wide, that verify a suspicion received from a peer.
constexpr std::uint32_t verifiers = 3;

bool requests_state(const Suspicions::Call& call) {
  return call.number % calls_per_sync == calls_before_sync;
}

}  // namespace

void Detector::send_final_probes(TimePoint now) {
  while (const auto call = verdicts_.poll_call(now)) {
    const Row& row = table_[call->member];
    claims_.reveal_suspicion(now, call->member);
    if (verifies(now, *call)) {
      check(now, call->member, Trigger::peer_suspicion);
      continue;
    }
    if (!context_.config.last_calls) continue;
    const bool lossy = observed_.losses.lossy(now);
    if (!lossy && !call->alone && !call->checked) continue;
    const bool syncs = lossy && !row.local;
    if (syncs && call->doubtful && requests_state(*call)) push_pull_.ask_for_an_opinion(now);
    if (!final_probes_.take(now)) continue;
    if (call->answered || (syncs && calls_by_stream(*call))) push_pull_.ask(now, call->member);
    context_.reporter.count(Counter::last_calls);
    ProbePlan plan{.valid_for = final_probe_validity(*row.identity),
                   // Nacks prove that our network works; otherwise the death stays local.
                   .helpers = context_.config.self_doubt ? ProbePlan::Helpers::nacking
                                                         : ProbePlan::Helpers::silent,
                   .stream = call->checked && context_.config.private_checks,
                   .buddy = true};
    if (call->number % 2 == 1 && !row.local) plan.helpers_after = Duration{0};
    probes_.start(now, *this, row.identity, plan);
  }
}

bool Detector::verifies(TimePoint now, const Suspicions::Call& call) {
  if (!context_.config.verification || call.answered) return false;
  const bool is_overdue = call.doubtful && call.number == first_call_after_expiry;
  if (!is_overdue && (call.number > 0 || call.checked)) return false;
  if (room() == 0 || is_checking(table_[call.member].identity->name())) return false;
  if (is_overdue) return true;
  // A suspicion learned from a push-pull carries our own name, and few others may have it.
  if (call.accuser->name() == table_[context_.self].identity->name()) return true;
  const auto ours = static_cast<std::uint32_t>(comparison_.comparing(now));
  return ours <= verifiers || context_.rng.below(ours) < verifiers;
}

bool Detector::calls_by_stream(const Suspicions::Call& call) const {
  if (call.number != 1 && !requests_state(call)) return false;
  if (!context_.config.stream_fallback || !push_pull_.is_regular()) return false;
  const auto members = table_.live();
  return context_.rng.below(static_cast<std::uint32_t>(members)) < stream_callers;
}

}  // namespace gossipod::swim
