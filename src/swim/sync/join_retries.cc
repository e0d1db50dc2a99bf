#include "swim/sync/join_retries.h"

#include <algorithm>
#include <utility>

namespace gossipod::swim {
namespace {

// Exponential backoff while a seed closes connections. Each wait is randomly up to twice as long.
constexpr Duration closed_first_wait = std::chrono::milliseconds{100};
constexpr std::uint32_t closed_doublings = 4;
constexpr std::uint32_t closed_retries_unanswered = 4;  // 1.5 to 3 s
constexpr Duration closed_timeout = std::chrono::seconds{60};

// Multiplied by the number of waiting joins, so that their total rate is constant.
constexpr Duration name_wait = std::chrono::milliseconds{250};
// Covers failure detection, and the time for which memberlist keeps a dead member's name.
constexpr Duration name_timeout = std::chrono::minutes{3};
// A namesake that answers may be leaving, and the seed may not know that yet.
constexpr Duration leave_propagation = std::chrono::seconds{1};

}  // namespace

bool JoinRetries::retry_closed(TimePoint now, const PushPullRequest& join) {
  if (join.operation == 0 || context_.leaving || now - join.since > closed_timeout) return false;
  if (!has_answered(join.to, join.since)) {
    if (join.tries >= closed_retries_unanswered) return false;
    ping(now, join.to, join.peer);
  }
  PushPullRequest next = join;
  ++next.tries;
  schedule(now, closed_first_wait * (1 << std::min(join.tries, closed_doublings)), std::move(next));
  return true;
}

bool JoinRetries::retry_name(TimePoint now, const PushPullRequest& join, const Namesake& namesake) {
  if (context_.leaving || now - join.since > name_timeout) return false;
  if (join.operation == 0 && !retries_.empty()) return false;  // one background join is enough
  if (namesake.alive) {
    const bool reachable = context_.config.allows(namesake.endpoint);
    const bool lives =
        !reachable || namesake.endpoint == join.to || has_answered(namesake.endpoint, join.since);
    if (lives && now - join.since >= leave_propagation) return false;
    if (!lives) ping(now, namesake.endpoint, local_identity());
  }
  schedule(now, name_wait * static_cast<std::int64_t>(retries_.size() + 2), join);
  return true;
}

void JoinRetries::schedule(TimePoint now, Duration wait, PushPullRequest join) {
  retries_.push_back({now + wait + context_.rng.below(wait), std::move(join)});
}

std::optional<PushPullRequest> JoinRetries::poll(TimePoint now) {
  const auto due =
      std::ranges::find_if(retries_, [now](const Retry& one) { return one.at <= now; });
  if (due == retries_.end()) return std::nullopt;
  PushPullRequest join = std::move(due->join);
  retries_.erase(due);
  return join;
}

void JoinRetries::ping(TimePoint now, const Endpoint& to, const IdentityRef& expected) {
  std::erase_if(pinged_, [&](const Pinged& old) { return now - old.sent_at > name_timeout; });
  auto known = std::ranges::find(pinged_, to, &Pinged::endpoint);
  if (known == pinged_.end()) {
    known = pinged_.insert(known, {.endpoint = to, .sequence = transmitter_.next_sequence()});
  }
  known->sent_at = now;
  transmitter_.queue(now, {.kind = Intention::Kind::plain_ping,
                           .to = to,
                           .peer = expected,
                           .subject = expected,
                           .sequence = known->sequence});
}

bool JoinRetries::on_ack(TimePoint now, SequenceNumber sequence) {
  const auto known = std::ranges::find(pinged_, sequence, &Pinged::sequence);
  if (known == pinged_.end()) return false;
  known->answered_at = now;
  return true;
}

bool JoinRetries::has_answered(const Endpoint& endpoint, TimePoint since) const {
  const auto known = std::ranges::find(pinged_, endpoint, &Pinged::endpoint);
  return known != pinged_.end() && known->answered_at >= since;
}

}  // namespace gossipod::swim
