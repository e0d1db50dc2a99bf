#include "swim/sync/seeds.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossipod::swim {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

// Intervals between rounds: while alone (unless configured) and after a change, and how long the
// latter applies.
constexpr Duration alone_interval = seconds{5};
constexpr Duration fast_interval = seconds{6};
constexpr Duration fast_period = minutes{1};
// Exponential backoff between queries to the seed sources while nothing changes.
constexpr Duration ask_interval_max = minutes{5};
constexpr int ask_growth = 3;
// Larger clusters share the queries among their members, up to a maximum interval.
constexpr std::size_t sharing_from = 8;
constexpr Duration shared_interval_max = std::chrono::hours{1};
// Seeds are tried in batches with a pause, because one response may make the rest unnecessary.
constexpr std::size_t batch_max = 8;
constexpr Duration batch_pause = std::chrono::milliseconds{500};
// Longer than any join takes, including its retries.
constexpr Duration join_timeout = minutes{4};

}  // namespace

bool Seeds::alone() const { return table_.live() <= 1; }

// Returns 0 if seeds are not retried.
Duration Seeds::interval(TimePoint now) const {
  const Duration usual = context_.config.reconnect_interval;
  const Duration retry = context_.config.join_retry;
  if (alone() && retry > Duration{0}) return usual == Duration{0} ? retry : std::min(retry, usual);
  if (alone()) return std::min(usual, alone_interval);
  return is_fast(now) ? std::min(usual, fast_interval * share()) : usual;
}

std::int64_t Seeds::share() const {
  const std::size_t live = table_.count(MemberState::alive);
  return static_cast<std::int64_t>(std::max<std::size_t>(1, live / sharing_from));
}

TimePoint Seeds::next_deadline() const {
  if (context_.leaving || (seeds_.empty() && !sourced_)) return never;
  return std::min(timer_.deadline(), batch_at_);
}

void Seeds::hurry(TimePoint now) {
  if (seeds_.empty() && !sourced_) return;
  fast_until_ = now + fast_period;
  ask_interval_ = fast_interval;
  const std::int64_t sharers = share();
  ask_at_ =
      std::min(ask_at_, sharers == 1 ? now : now + context_.rng.below(fast_interval * sharers));
  timer_.start(now, interval(now), context_.rng);
}

void Seeds::on_join(TimePoint now, const Endpoint& seed) {
  auto known = std::ranges::find(seeds_, seed, &Seed::endpoint);
  if (known == seeds_.end()) {
    if (seeds_.size() >= limits::seeds_tried_max) return;
    known = seeds_.insert(seeds_.end(), {.endpoint = seed});
  }
  known->named = true;
  known->free_at = now + join_timeout;
  hurry(now);
}

void Seeds::on_end(TimePoint now, const Endpoint& seed, bool answered) {
  const auto known = std::ranges::find(seeds_, seed, &Seed::endpoint);
  if (known == seeds_.end()) return;
  // A seed that is not a member's address, such as a load balancer, may lead to other members next
  // time. Each response is a full state sync, though, so wait before trying it again.
  known->free_at = answered ? now + context_.config.reconnect_interval : now;
}

void Seeds::on_named(TimePoint now, std::span<const Endpoint> all) {
  std::vector<Seed> before = std::exchange(seeds_, {});
  bool has_new = false;
  const auto add = [&](const Endpoint& endpoint) {
    if (seeds_.size() >= limits::seeds_tried_max) return;
    if (std::ranges::find(seeds_, endpoint, &Seed::endpoint) != seeds_.end()) return;
    const auto known = std::ranges::find(before, endpoint, &Seed::endpoint);
    Seed seed = known != before.end() ? *known : Seed{.endpoint = endpoint};
    seed.named = true;
    if (known == before.end() && !has_member_at(endpoint)) seed.due = has_new = true;
    seeds_.push_back(seed);
  };
  // If there are too many, prefer addresses without a known member.
  for (const bool living : {false, true}) {
    for (const Endpoint& endpoint : all) {
      if (has_member_at(endpoint) == living) add(endpoint);
    }
  }
  for (Seed& seed : before) {
    if (seeds_.size() >= limits::seeds_tried_max) break;
    if (std::ranges::find(seeds_, seed.endpoint, &Seed::endpoint) != seeds_.end()) continue;
    seed.named = seed.due = false;
    seeds_.push_back(seed);
  }
  if (!std::exchange(sourced_, true) || has_new) hurry(now);
  if (has_new) batch_at_ = now;
}

void Seeds::watch(TimePoint now, std::size_t lost) {
  const bool changed = alone() != was_alone_;
  if (changed) was_alone_ = !was_alone_;
  if (changed || lost > lost_) hurry(now);
  lost_ = lost;
}

bool Seeds::has_member_at(const Endpoint& endpoint) const {
  return std::ranges::any_of(table_.order(), [&](MemberIndex member) {
    const Row& row = table_[member];
    return !is_gone(row.state) && row.identity->endpoint() == endpoint;
  });
}

bool Seeds::is_tried(TimePoint now, const Seed& seed) const {
  return seed.named && seed.free_at <= now && !has_member_at(seed.endpoint);
}

void Seeds::begin_round(TimePoint now) {
  if (!timer_.repeat(now, interval(now), context_.rng)) return;
  ask_sources(now);
  const bool all = is_fast(now);
  for (std::size_t i = 0; i < seeds_.size(); ++i) {
    Seed& seed = seeds_[next_seed_++ % seeds_.size()];
    seed.due = is_tried(now, seed);
    if (seed.due) batch_at_ = std::min(batch_at_, now);
    if (seed.due && !all) break;
  }
}

void Seeds::ask_sources(TimePoint now) {
  if (!sourced_ || (ask_at_ > now && !alone())) return;
  asks_ = true;
  if (!is_fast(now)) ask_interval_ = std::min(ask_interval_ * ask_growth, ask_interval_max);
  const Duration span = std::min(ask_interval_ * share(), shared_interval_max);
  ask_at_ = now + span - span / 10;  // the next round may be slightly early
}

std::optional<Endpoint> Seeds::poll(TimePoint now) {
  if (next_deadline() > now) return std::nullopt;
  if (timer_.deadline() <= now) begin_round(now);
  if (batch_at_ > now) return std::nullopt;
  for (Seed& seed : seeds_) {
    if (!seed.due) continue;
    if (batch_ == batch_max) {
      batch_ = 0;
      batch_at_ = now + batch_pause;
      return std::nullopt;
    }
    seed.due = false;
    if (!is_tried(now, seed)) continue;
    ++batch_;
    seed.free_at = now + join_timeout;
    return seed.endpoint;
  }
  batch_ = 0;
  batch_at_ = never;
  return std::nullopt;
}

bool Seeds::poll_sources() { return std::exchange(asks_, false) && !context_.leaving; }

}  // namespace gossipod::swim
