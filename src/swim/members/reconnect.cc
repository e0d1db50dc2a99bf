#include "swim/members/reconnect.h"

#include <gossipod/limits.h>

#include <algorithm>

namespace gossipod::swim {

void Reconnect::begin(TimePoint now) { timer_.start(now, interval(now), context_.rng); }

void Reconnect::on_restart(TimePoint now) { fast_until_ = now + std::chrono::minutes{1}; }

Duration Reconnect::interval(TimePoint now) const {
  const Duration usual = context_.config.reconnect_interval;
  return now < fast_until_ ? std::min<Duration>(usual, std::chrono::seconds{1}) : usual;
}

TimePoint Reconnect::next_deadline() const { return lost_.empty() ? never : timer_.deadline(); }

void Reconnect::on_lost(TimePoint now, const IdentityRef& who, Incarnation incarnation,
                        bool own_verdict) {
  timer_.start(now, interval(now), context_.rng);
  on_found(who->name());
  if (lost_.size() >= limits::lost_members_max) {
    // Evict at random, so that no pattern of failures evicts one whole side of a partition.
    lost_[context_.rng.below(static_cast<std::uint32_t>(lost_.size()))] = std::move(lost_.back());
    lost_.pop_back();
    context_.reporter.count(Counter::lost_forgotten);
  }
  lost_.push_back(
      {.who = who, .incarnation = incarnation, .since = now, .own_verdict = own_verdict});
}

void Reconnect::on_found(std::string_view name) {
  std::erase_if(lost_, [&](const Lost& lost) { return lost.who->name() == name; });
}

const Reconnect::Lost* Reconnect::find(std::string_view name) const {
  const auto found =
      std::ranges::find_if(lost_, [&](const Lost& lost) { return lost.who->name() == name; });
  return found == lost_.end() ? nullptr : &*found;
}

IdentityRef Reconnect::poll(TimePoint now) {
  if (timer_.deadline() > now) return {};
  if (!timer_.repeat(now, interval(now), context_.rng) || context_.leaving) return {};
  forget_old(now);
  return choose();
}

bool Reconnect::has_recent_loss(TimePoint now) const {
  return std::ranges::any_of(lost_, [&](const Lost& lost) {
    return now - lost.since <= context_.config.reconnect_timeout;
  });
}

IdentityRef Reconnect::choose() {
  if (lost_.empty()) return {};
  auto chosen = std::ranges::find(lost_, false, &Lost::tried);
  if (chosen == lost_.end()) {
    chosen = lost_.begin() + context_.rng.below(static_cast<std::uint32_t>(lost_.size()));
  }
  chosen->tried = true;
  return chosen->who;
}

void Reconnect::forget_old(TimePoint now) {
  std::erase_if(lost_, [&](const Lost& lost) {
    return now - lost.since > context_.config.reconnect_timeout;
  });
}

}  // namespace gossipod::swim
