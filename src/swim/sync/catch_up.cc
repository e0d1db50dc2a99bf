#include "swim/sync/catch_up.h"

namespace gossipod::swim {

void CatchUp::on_seed_kept(TimePoint now, std::size_t members) {
  if (active()) return;
  quiet_enough_ = 1;
  begin(now, members);
}

void CatchUp::on_heard(TimePoint now, std::uint64_t heard, std::size_t members) {
  if (heard == heard_before_) return;
  if (members > large_from) {
    heard_before_ = heard;
    if (!is_joiner(now)) return;
    quiet_enough_ = 1;
    if (!active()) return begin(now, members);
    if (!asking_ && !asks_source_) put_off(now, members);
    return;
  }
  if (now > window_start_ + burst_window) {
    window_start_ = now;
    heard_before_ = heard - 1;
  }
  if (heard - heard_before_ <= burst || !is_joiner(now)) return;
  quiet_enough_ = quiet_in_a_burst;
  if (active()) return;
  begin(now, members);
  window_start_ = now;
  heard_before_ = heard;
}

// The limit ends the attempts if the lists differ permanently.
void CatchUp::on_difference(TimePoint now, std::size_t members) {
  if (active() || !is_joiner(now) || restarts_ >= restarts_max) return;
  ++restarts_;
  begin(now, members);
}

void CatchUp::set_source(bool available) {
  if (available == has_source_) return;
  has_source_ = asks_source_ = available;
}

void CatchUp::begin(TimePoint now, std::size_t members) {
  quiet_ = 0;
  turn_to_source(now);
  plan(now, members);
}

void CatchUp::turn_to_source(TimePoint now) {
  asks_source_ = has_source_;
  source_rounds_ = 0;
  source_since_ = now;
}

// When the claims that are on their way will have come, and not all at once.
void CatchUp::plan(TimePoint now, std::size_t members) {
  planned_at_ = now;
  ask_at_ = now + pause(members) + rng_.below(pause(members) / (asks_source_ ? 2 : 1));
}

void CatchUp::put_off(TimePoint now, std::size_t members) {
  const TimePoint planned_at = planned_at_;
  const TimePoint latest = planned_at + put_off_pauses * pause(members);
  plan(now, members);
  planned_at_ = planned_at;
  ask_at_ = std::min(ask_at_, std::max(now, latest));
}

// Less often the larger the answers are.
Duration CatchUp::pause(std::size_t members) const {
  if (asks_source_) return source_pause(members);
  const std::size_t share = members > large_from ? pause_share_of_many : pause_share;
  const auto shares = static_cast<std::int64_t>(members / share);
  return std::max(backoff_, shortest_pause * std::max<std::int64_t>(1, shares));
}

Duration CatchUp::source_pause(std::size_t members) const {
  const auto at_least = [&](std::size_t least) {
    return static_cast<std::int64_t>(std::max(members, least));
  };
  const Duration linear =
      shortest_pause * at_least(source_pause_share) / std::int64_t{source_pause_share};
  const Duration first = linear * at_least(huge_from) / std::int64_t{huge_from};
  const Duration longest = source_pause_per_member_max * at_least(source_pause_share / 2);
  return std::max(backoff_, std::min(first + first * source_rounds_ / 2, longest));
}

void CatchUp::on_asked(TimePoint now, std::uint64_t learned) {
  ask_at_ = never;
  asked_at_ = now;
  learned_asked_ = learned;
  asking_ = true;
}

bool CatchUp::on_answer(TimePoint now, std::uint64_t learned, std::size_t members) {
  asking_ = false;
  backoff_ = now - asked_at_;
  // As long as members keep coming there is more to miss.
  quiet_ = learned == learned_asked_ ? quiet_ + 1 : 0;
  if (learned - learned_asked_ > burst) joined_at_ = now;
  const bool content = quiet_ >= quiet_enough_ || !is_joiner(now);
  if (quiet_ == 0) {
    restarts_ = 0;
    turn_to_source(now);
  }
  if (!content) plan(now, members);
  return content;
}

bool CatchUp::on_source_answer(TimePoint now, std::uint64_t learned, std::size_t members,
                               bool agrees) {
  asking_ = false;
  backoff_ = std::min<Duration>(source_response_times * (now - asked_at_), 2 * longest_backoff);
  source_failures_ = 0;
  if (learned - learned_asked_ > burst) joined_at_ = now;
  if (!is_joiner(now)) return true;
  if (learned != learned_asked_) {
    quiet_ = restarts_ = 0;
    ++source_rounds_;
  } else if (!agrees) {
    // Full responses are requested no more often than without a source.
    asks_source_ = false;
    planned_at_ = now;
    ask_at_ = std::max(now, source_since_ + pause(members)) + rng_.below(pause(members));
    return false;
  } else if (++quiet_ >= (source_rounds_ > 0 && members <= huge_from ? quiet_in_a_burst : 1)) {
    return true;
  }
  plan(now, members);
  return false;
}

void CatchUp::on_no_answer(TimePoint now, std::size_t members) {
  asking_ = false;
  ask_at_ = never;
  backoff_ = std::min(2 * pause(members), longest_backoff);
  if (asks_source_ && ++source_failures_ >= source_failures_max) asks_source_ = false;
  if (is_joiner(now)) plan(now, members);
}

std::size_t CatchUp::oldest_asked(std::size_t places) {
  constexpr std::size_t share = 4;
  // Of many, those heard of last: who was heard of a little earlier came before a thousand others.
  constexpr std::size_t of_many = 3;
  const std::size_t latest =
      places > large_from ? of_many : std::max<std::size_t>(places / share, 1);
  return places - std::min(places, latest);
}

}  // namespace gossipod::swim
