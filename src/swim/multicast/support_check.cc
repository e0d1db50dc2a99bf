#include "swim/multicast/support_check.h"

#include <algorithm>
#include <utility>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr Duration support_retry = 500ms;

}  // namespace

void SupportCheck::on_overdue_ack(TimePoint now, Recipient& recipient, MessageIndex end) {
  if (!recipient.is_live() || recipient.lacks_multicast()) return;
  if (recipient.is_confirmed() && !recipient.is_silent()) return;
  if (recipient.timeouts() % 2 == 1) {
    ask(now, recipient, end);
  } else if (recipient.route.guess && recipient.is_silent() && recipient.support.exempt_to < end) {
    ask(now, recipient, end, recipient.route.guess);
  }
}

TimePoint SupportCheck::recheck(TimePoint now, Recipient& recipient, MessageIndex end) {
  Recipient::Support& support = recipient.support;
  if (!recipient.lacks_multicast() || support.exempt_to == end) return never;
  const auto members = static_cast<Duration::rep>(recipients_.live());
  const Duration interval = std::clamp<Duration>(members * 10ms, support_retry, 2s);
  const TimePoint due = support.asked_at + (support.unanswered > 0 ? support_retry : interval);
  if (now < due) return due;
  if (support.unanswered >= 2) {
    support.is_missing = false;  // which resumes the search for a route
    return never;
  }
  return now + (ask(now, recipient, end) ? support_retry : 50ms);
}

bool SupportCheck::ask(TimePoint now, Recipient& recipient, MessageIndex end,
                       const IdentityRef& relay) {
  rate_.set_rate(burst, Duration{1s} / static_cast<Duration::rep>(
                                           std::max<std::size_t>(recipients_.live(), 500)));
  if (!rate_.take(now)) return false;
  ProbePlan plan{.valid_for = 4 * context_.config.ack_timeout,
                 .owner_data = end,
                 .session = session_,
                 .only_through = relay};
  if (recipient.lacks_multicast()) {  // it has answered before, so silence is probably packet loss
    plan.repeat_after = 100ms;
    plan.repeat_max = 400ms;
  }
  if (!relay) {
    Recipient::Support& support = recipient.support;
    plan.stream =
        support.unanswered > 0 && support.exempt_to < end && take_stream(now, support, end);
    ++support.unanswered;
    support.asked_at = now;
  }
  probes_.start(now, *this, recipient.who, plan);
  return true;
}

bool SupportCheck::take_stream(TimePoint now, Recipient::Support& support, MessageIndex end) {
  constexpr std::uint8_t streams_max = 4;
  if (std::exchange(support.streams_for, end) != end) support.streams = 0;
  if (support.streams == streams_max || !stream_rate_.take(now)) return false;
  ++support.streams;
  return true;
}

void SupportCheck::on_ack(TimePoint now, const Probe& probe, TimePoint /*arrived*/,
                          Bytes /*payload*/) {
  record(now, probe, !probe.plan.only_through);
}

void SupportCheck::on_evidence(TimePoint now, const Probe& probe) { record(now, probe, false); }

void SupportCheck::record(TimePoint now, const Probe& probe, bool is_direct) {
  const auto one = std::ranges::find(recipients_.all(), probe.target, &Recipient::who);
  if (one == recipients_.all().end()) return;
  Recipient::Support& support = one->support;
  if (is_direct) support.unanswered = 0;
  const bool is_certain = probe.support == multicast_unsupported;
  if (probe.support == multicast_supported) {
    support.is_missing = false;
  } else if (one->is_confirmed()) {
    if (!is_certain) return;
    one->on_restart_without_support();
    support.exempt_from = now + 2 * context_.config.gossip_interval;  // for its gossiped copies
  } else if (is_certain || is_direct) {  // on that path, it would also have acknowledged the frames
    support.is_missing = is_direct;
    support.exempt_to = std::max(support.exempt_to, probe.plan.owner_data);
  }
}

}  // namespace gossipod::swim
