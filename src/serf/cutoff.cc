#include "serf/cutoff.h"

#include <algorithm>
#include <chrono>

namespace gossipod::serf {
namespace {

// An age excludes the time in transit. TCP's retransmissions can extend that to the stream timeout,
// which is allowed for if the Lamport time also suggests an old message.
constexpr Duration usual_push_pull_delay = std::chrono::seconds{2};
// A join can be retried for long, while other members already count this one as a recipient.
constexpr Duration skip_after_call = std::chrono::seconds{1};

}  // namespace

Cutoff::Cutoff(TimePoint started, bool has_multicast, Duration stream_timeout)
    : started_{started},
      has_multicast_{has_multicast},
      longest_push_pull_delay_{std::max(stream_timeout, usual_push_pull_delay)} {}

void Cutoff::skip_to(LamportTime ltime) { skipped_to_ = std::max(skipped_to_, ltime); }

void Cutoff::skip_multicast_to(TimePoint now, LamportTime ltime) {
  multicast_skipped_to_ = ltime;
  multicast_skipped_at_ = std::min(now, join_called_at_ + skip_after_call);
}

Cutoff::Verdict Cutoff::judge(LamportTime ltime, const Copy& copy) const {
  if (copy.path == Path::local) return Verdict::deliver;
  // Multicast itself drops what was sent before the start.
  if (copy.path == Path::multicast) {
    const bool skipped =
        ltime < multicast_skipped_to_ && copy.age && copy.age->sending.at <= multicast_skipped_at_;
    return skipped ? Verdict::ignore : Verdict::deliver;
  }
  if (ltime < skipped_to_) return Verdict::ignore;
  if (replays_) return Verdict::deliver;
  const bool seen_by_first_peer = ltime < first_clock_.value_or(0);
  if (!copy.age) return seen_by_first_peer ? Verdict::withhold : Verdict::deliver;

  const AgeTrailer& age = *copy.age;
  Duration doubt{};
  if (copy.path == Path::push_pull && has_multicast_) doubt = usual_push_pull_delay;
  if (copy.path == Path::push_pull && seen_by_first_peer) doubt = longest_push_pull_delay_;
  if (age.sending.at < started_ + doubt) return Verdict::withhold;
  const bool comes_by_multicast = age.sending.by_multicast && has_multicast_;
  return age.stale && (comes_by_multicast || seen_by_first_peer) ? Verdict::withhold
                                                                 : Verdict::deliver;
}

}  // namespace gossipod::serf
