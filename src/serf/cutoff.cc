#include "serf/cutoff.h"

#include <algorithm>
#include <chrono>

namespace gossipod::serf {
namespace {

// A join can be retried for long, while other members already count this one as a recipient.
constexpr Duration skip_after_call = std::chrono::seconds{1};

}  // namespace

void Cutoff::on_join_call(TimePoint now) { skippable_until_ = now + skip_after_call; }

void Cutoff::skip_multicast_to(TimePoint now, LamportTime ltime) {
  multicast_skipped_to_ = ltime;
  multicast_skipped_at_ = std::min(now, skippable_until_);
}

Cutoff::Verdict Cutoff::judge(MessageKey key, const Copy& copy) const {
  const LamportTime ltime = key.ltime;
  if (copy.path == Path::local) return Verdict::deliver;
  // Multicast itself drops what was sent before the start.
  if (copy.path == Path::multicast) {
    const bool skipped =
        ltime < multicast_skipped_to_ && copy.age && copy.age->sending.at <= multicast_skipped_at_;
    return skipped ? Verdict::ignore : Verdict::deliver;
  }
  if (skipped_.contains(key)) return Verdict::ignore;
  // Multicast brings nothing from before the start, not even for a replay.
  if (has_multicast_ && copy.is_left_to_multicast() && copy.age &&
      copy.age->sending.at >= started_) {
    return Verdict::defer;
  }
  if (replays_) return Verdict::deliver;
  const bool seen_by_first_peer = ltime < first_clock_.value_or(0);
  if (!copy.age) return seen_by_first_peer ? Verdict::withhold : Verdict::deliver;

  const bool may_be_late = copy.path == Path::push_pull && (has_multicast_ || seen_by_first_peer);
  const TimePoint new_from = started_ + (may_be_late ? push_pull_delay_max_ : Duration{0});
  // Before the first exchange of state, nothing shows that a copy with a stale age is new.
  const bool may_be_known = seen_by_first_peer || !first_clock_;
  const bool is_old = copy.age->sending.at < new_from || (copy.age->stale && may_be_known);
  if (!is_old) return Verdict::deliver;
  return may_be_known || copy.age->sending.at < started_ ? Verdict::withhold : Verdict::defer;
}

}  // namespace gossipod::serf
