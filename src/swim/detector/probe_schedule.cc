#include "swim/detector/probe_schedule.h"

#include <algorithm>
#include <utility>

#include "swim/common/digest.h"
#include "swim/members/merge_rule.h"

namespace gossipod::swim {

void ProbeSchedule::on_wall_clock(Duration ahead) {
  const Duration step = std::max<Duration>(context_.config.probing_interval / steps, Duration{1});
  ahead_ = ahead - ahead % step;
}

bool ProbeSchedule::holds() const {
  return ahead_ && !phase_.catching_up && context_.config.staggered_probes &&
         context_.config.probe_order == ProbeOrder::round_robin;
}

void ProbeSchedule::refresh(TimePoint now) {
  if (table_.passages() == seen_ || now < refresh_at_) return;
  // Sort large tables less often.
  constexpr std::size_t sorted_at_once = 512;
  refresh_at_ = now + context_.config.probing_interval * (table_.size() / sorted_at_once);
  seen_ = table_.passages();
  struct Place {
    std::uint64_t hash = 0;
    MemberIndex member;
  };
  std::vector<Place> places;
  places.reserve(table_.size());
  for (std::uint32_t slot = 0; slot < table_.slots(); ++slot) {
    const MemberIndex member{slot};
    if (!table_[member].identity || is_gone(table_[member].state)) continue;
    places.push_back({common_hash(table_[member].identity->name()), member});
  }
  std::ranges::sort(places, [&](const Place& a, const Place& b) {
    if (a.hash != b.hash) return a.hash < b.hash;
    return table_[a.member].identity->name() < table_[b.member].identity->name();
  });
  ring_.clear();
  ring_.reserve(places.size());
  for (const Place& place : places) {
    if (place.member == context_.self) rank_ = ring_.size();
    ring_.push_back(place.member);
  }
}

Duration ProbeSchedule::phase() const {
  if (ring_.empty()) return Duration{0};
  const std::size_t at = std::size_t{steps} * rank_ / ring_.size();
  return context_.config.probing_interval / steps * static_cast<int>(at);
}

std::size_t ProbeSchedule::interval_at(TimePoint now) const {
  const Duration interval = context_.config.probing_interval;
  const Duration since = now.time_since_epoch() + *ahead_ + interval - phase();
  return static_cast<std::size_t>(std::max<Duration>(since, Duration{0}) / interval);
}

std::optional<MemberIndex> ProbeSchedule::next_target(TimePoint now) {
  refresh(now);
  const std::size_t size = ring_.size();
  if (++asked_in_round_ >= size) end_round();
  asked_.resize(table_.slots());
  while (!left_out_.empty()) {
    const MemberIndex member = left_out_.back();
    left_out_.pop_back();
    if (!is_in(Peers::live, member) || asked_[member.value()]) continue;
    asked_[member.value()] = true;
    return member;
  }
  if (size < 2) return std::nullopt;
  // Move one position back per interval, so that the next member in the ring probes this target
  // next. Stretched probes and stalls skip intervals, and the probes would hit the same member
  // repeatedly if they followed the clock.
  const Duration gap = now - std::exchange(probed_at_, now).value_or(now);
  const bool has_skipped = gap > context_.config.probing_interval * 3 / 2;  // see next_turn()
  turn_ = observed_.health.score() > 0 || has_skipped ? turn_ + 1 : interval_at(now);
  const std::size_t first = rank_ + 2 * size - 1 - turn_ % (size - 1);
  for (std::size_t back = 0; back < size; ++back) {
    const MemberIndex member = ring_[(first - back) % size];
    if (!is_in(Peers::live, member)) continue;
    asked_[member.value()] = true;
    return member;
  }
  return std::nullopt;
}

void ProbeSchedule::end_round() {
  asked_in_round_ = 0;
  second_round_ = !second_round_;
  if (second_round_) return;
  left_out_.clear();
  for (const MemberIndex member : ring_) {
    const bool asked = member.value() < asked_.size() && asked_[member.value()];
    if (!asked && is_in(Peers::live, member)) left_out_.push_back(member);
  }
  asked_.assign(table_.slots(), false);
}

TimePoint ProbeSchedule::next_turn(TimePoint now) const {
  const Duration interval = context_.config.probing_interval;
  // Our rank may have changed, so keep at least half an interval between probes.
  const TimePoint earliest = now + interval / 2;
  const Duration over = (earliest.time_since_epoch() + *ahead_ - phase()) % interval;
  return over <= Duration{0} ? earliest - over : earliest + (interval - over);
}

}  // namespace gossipod::swim
