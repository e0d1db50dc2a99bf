#include "swim/sync/seeds.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossipod::swim {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

// Between two rounds: while alone, if the configuration does not say; after a change, and for how
// long after it.
constexpr Duration alone_interval = seconds{5};
constexpr Duration hurried_interval = seconds{6};
constexpr Duration hurried_time = minutes{1};
// Between two questions to the sources, when all is well: each time longer by the factor.
constexpr Duration ask_longest = minutes{5};
constexpr int ask_growth = 3;
// More members than these share the questions, but nobody waits longer for a turn than that.
constexpr std::size_t sharing_from = 8;
constexpr Duration shared_longest = std::chrono::hours{1};
// So many are asked at once, and the next ones after a pause: one that answers may know the rest.
constexpr std::size_t batch_max = 8;
constexpr Duration batch_pause = std::chrono::milliseconds{500};
// Longer than any answer takes; see PushPull on the busy.
constexpr Duration answer_longest = minutes{2};

}  // namespace

bool Seeds::alone() const { return table_.live() <= 1; }

// 0: never.
Duration Seeds::interval(TimePoint now) const {
  const Duration usual = context_.config.reconnect_interval;
  const Duration retry = context_.config.join_retry;
  if (alone() && retry > Duration{0}) return usual == Duration{0} ? retry : std::min(retry, usual);
  if (alone()) return std::min(usual, alone_interval);
  return hurried(now) ? std::min(usual, hurried_interval * share()) : usual;
}

std::int64_t Seeds::share() const {
  const std::size_t live = table_.count(MemberState::alive);
  return static_cast<std::int64_t>(std::max<std::size_t>(1, live / sharing_from));
}

TimePoint Seeds::next_deadline() const {
  if (context_.leaving || (seeds_.empty() && !sourced_)) return never;
  return std::min(round_at_, batch_at_);
}

void Seeds::hurry(TimePoint now) {
  if (seeds_.empty() && !sourced_) return;
  calm_at_ = now + hurried_time;
  ask_interval_ = hurried_interval;
  const std::int64_t sharers = share();
  ask_at_ =
      std::min(ask_at_, sharers == 1 ? now : now + context_.rng.below(hurried_interval * sharers));
  wake(now);
}

// With nothing to try a round goes by unnoticed; it must not be due in the past.
void Seeds::wake(TimePoint now) {
  const Duration span = interval(now);
  if (span == Duration{0}) {
    round_at_ = never;
  } else if (round_at_ <= now || round_at_ - now > span + span / 20) {
    round_at_ = now + context_.rng.below(span);
  }
}

void Seeds::on_join(TimePoint now, const Endpoint& seed) {
  auto known = std::ranges::find(seeds_, seed, &Seed::endpoint);
  if (known == seeds_.end()) {
    if (seeds_.size() >= limits::seeds_tried_max) return;
    known = seeds_.insert(seeds_.end(), {.endpoint = seed});
  }
  known->named = true;
  known->free_at = now + answer_longest;
  hurry(now);
}

void Seeds::on_end(TimePoint now, const Endpoint& seed, bool answered) {
  const auto known = std::ranges::find(seeds_, seed, &Seed::endpoint);
  if (known == seeds_.end()) return;
  // Where somebody answers who lives elsewhere, behind a balancer perhaps, there may be others the
  // next time; but each answer is everything.
  known->free_at = answered ? now + context_.config.reconnect_interval : now;
}

void Seeds::on_named(TimePoint now, std::span<const Endpoint> all) {
  std::vector<Seed> before = std::exchange(seeds_, {});
  bool news = false;
  const auto add = [&](const Endpoint& endpoint) {
    if (seeds_.size() >= limits::seeds_tried_max) return;
    if (std::ranges::find(seeds_, endpoint, &Seed::endpoint) != seeds_.end()) return;
    const auto known = std::ranges::find(before, endpoint, &Seed::endpoint);
    Seed seed = known != before.end() ? *known : Seed{.endpoint = endpoint};
    seed.named = true;
    if (known == before.end() && !lives_at(endpoint)) seed.due = news = true;
    seeds_.push_back(seed);
  };
  // If they are too many, those that lead to somebody we do not know.
  for (const bool living : {false, true}) {
    for (const Endpoint& endpoint : all) {
      if (lives_at(endpoint) == living) add(endpoint);
    }
  }
  for (Seed& seed : before) {
    if (seeds_.size() >= limits::seeds_tried_max) break;
    if (std::ranges::find(seeds_, seed.endpoint, &Seed::endpoint) != seeds_.end()) continue;
    seed.named = seed.due = false;
    seeds_.push_back(seed);
  }
  if (!std::exchange(sourced_, true) || news) hurry(now);
  if (news) batch_at_ = now;
}

void Seeds::watch(TimePoint now, std::size_t lost) {
  const bool changed = alone() != was_alone_;
  if (changed) was_alone_ = !was_alone_;
  if (changed || lost > lost_) hurry(now);
  lost_ = lost;
}

bool Seeds::lives_at(const Endpoint& endpoint) const {
  return std::ranges::any_of(table_.order(), [&](MemberIndex member) {
    const Row& row = table_[member];
    return !is_gone(row.state) && row.identity->endpoint() == endpoint;
  });
}

bool Seeds::is_tried(TimePoint now, const Seed& seed) const {
  return seed.named && seed.free_at <= now && !lives_at(seed.endpoint);
}

void Seeds::begin_round(TimePoint now) {
  const Duration span = interval(now);
  // A tenth of play, so that two halves do not keep missing each other in step.
  round_at_ = span == Duration{0} ? never : now + span - span / 20 + context_.rng.below(span / 10);
  if (span == Duration{0}) return;
  ask_sources(now);
  const bool all = hurried(now);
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
  if (!hurried(now)) ask_interval_ = std::min(ask_interval_ * ask_growth, ask_longest);
  const Duration span = std::min(ask_interval_ * share(), shared_longest);
  ask_at_ = now + span - span / 10;  // the round that comes then may be a little early
}

std::optional<Endpoint> Seeds::poll(TimePoint now) {
  if (next_deadline() > now) return std::nullopt;
  if (round_at_ <= now) begin_round(now);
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
    seed.free_at = now + answer_longest;
    return seed.endpoint;
  }
  batch_ = 0;
  batch_at_ = never;
  return std::nullopt;
}

bool Seeds::poll_sources() { return std::exchange(asks_, false) && !context_.leaving; }

}  // namespace gossipod::swim
