// Last calls: a suspect is pinged again before its suspicion can end.
//
// Under packet loss a member may miss every copy of a refutation. So from shortly before the
// earliest end of a suspicion, the suspect gets pings that carry the accusation, every second one
// through helpers too. A few members also ask by stream. A live suspect refutes with its ack.
//
// An ack without a refutation still proves life (memberlist refutes an accusation only once, and
// that may have been lost). The suspicion then restarts, and we ask the suspect for its state.
// If few members confirm, the others may know better, so now and then one of them is asked too.
//
// For a few of the members that only heard of the suspicion, the first call is a full check.
//
// Otherwise nothing is sent if others confirm and no packet was lost lately, unless we have checked
// the suspect ourselves and so may be the first to declare it dead.
#include "swim/detector/detector.h"

namespace gossipod::swim {
namespace {

// Enough for what a lossy network causes, and little when half of the cluster is cut off.
constexpr std::size_t calls_per_ack_timeout = 16;
// The fourth call is the last one before the earliest end of a suspicion, when all confirmations
// are in. After it one call in eight asks for more, about five until the latest end.
constexpr std::uint32_t calls_before_an_opinion = 3;
constexpr std::uint32_t calls_per_opinion = 8;
// So many members of the whole cluster call a suspect by stream at a time.
constexpr std::uint32_t stream_callers = 8;
// So many members of the whole cluster check a suspect that they only heard of.
constexpr std::uint32_t verifiers = 3;

bool asks_more(const Suspicions::Call& call) {
  return call.number % calls_per_opinion == calls_before_an_opinion;
}

}  // namespace

void Detector::make_last_calls(TimePoint now) {
  while (const auto call = claims_.poll_call(now)) {
    const Row& row = table_[call->member];
    if (row.local) continue;  // its case pings it
    if (verifies(now, *call)) {
      check(now, call->member, Trigger::hearsay);
      continue;
    }
    if (!context_.config.last_calls) continue;
    const bool lossy = context_.losses.lossy(now);
    if (!lossy && !call->alone && !call->checked) continue;
    if (lossy && call->doubtful && asks_more(*call)) push_pull_.ask_for_an_opinion(now);
    if (!may_call(now)) continue;
    if (call->answered || (lossy && calls_by_stream(*call))) push_pull_.ask(now, call->member);
    context_.reporter.count(Counter::last_calls);
    ProbePlan plan{.valid_for = last_call_validity(),
                   // Nacks show that our own network works, without which the verdict stays local.
                   .helpers = context_.config.self_doubt ? ProbePlan::Helpers::nacking
                                                         : ProbePlan::Helpers::silent,
                   .buddy = true};
    if (call->number % 2 == 1) plan.helpers_after = Duration{0};
    probes_.start(now, *this, row.identity, plan);
  }
}

bool Detector::verifies(TimePoint now, const Suspicions::Call& call) {
  if (!context_.config.verification || call.number > 0 || call.checked || call.answered)
    return false;
  if (room() == 0 || is_checking(table_[call.member].identity->name())) return false;
  // A suspicion from a push-pull is in our own name. Few others may have heard of it.
  if (call.accuser->name() == table_[context_.self].identity->name()) return true;
  const auto ours = static_cast<std::uint32_t>(comparison_.comparing(now));
  return ours <= verifiers || context_.rng.below(ours) < verifiers;
}

bool Detector::may_call(TimePoint now) {
  if (now - context_.config.ack_timeout >= calls_since_) {
    calls_since_ = now;
    calls_ = 0;
  }
  return calls_++ < calls_per_ack_timeout;
}

bool Detector::calls_by_stream(const Suspicions::Call& call) const {
  if (call.number != 1 && !asks_more(call)) return false;
  if (!context_.config.stream_fallback || !push_pull_.is_regular()) return false;
  const auto members = table_.live();
  return context_.rng.below(static_cast<std::uint32_t>(members)) < stream_callers;
}

}  // namespace gossipod::swim
