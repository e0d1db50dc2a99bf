#include "swim/health/history.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <utility>

namespace gossipod::swim {
namespace {

constexpr std::size_t records_max = 256;
constexpr Duration flap_half_life = std::chrono::minutes{7};
constexpr double factor_per_flap = 1.5;
constexpr double flap_factor_max = 6;
constexpr double flaps_negligible = 0.01;
constexpr std::uint8_t queries_max = 8;
// When a network partition heals, every member has questions for the whole other side.
constexpr int queries_per_retry = 32;

constexpr auto name_in_record = [](const auto& record) { return record.who->name(); };

}  // namespace

double History::Record::flaps_at(TimePoint now) const {
  using Seconds = std::chrono::duration<double>;
  if (flaps == 0) return 0;
  return flaps * std::exp2(-(Seconds{now - flapped_at} / Seconds{flap_half_life}));
}

const History::Record* History::find(std::string_view name) const {
  const auto found = std::ranges::find(records_, name, name_in_record);
  return found == records_.end() ? nullptr : &*found;
}

History::Record* History::find(std::string_view name) {
  const auto found = std::ranges::find(records_, name, name_in_record);
  return found == records_.end() ? nullptr : &*found;
}

History::Record& History::find_or_add(const IdentityRef& who, TimePoint running_at) {
  if (Record* const known = find(who->name())) return *known;
  if (records_.size() == records_max) records_.erase(records_.begin());
  records_.push_back({.who = who, .running_at = running_at});
  return records_.back();
}

void History::add_flap(TimePoint now, const IdentityRef& who, TimePoint running_at) {
  Record& record = find_or_add(who, running_at);
  record.flaps = record.flaps_at(now) + 1;
  record.flapped_at = now;
}

void History::set_round_trip(TimePoint now, const IdentityRef& who, Duration round_trip,
                             bool is_direct) {
  last_delays_ = {is_direct ? round_trip : Duration{0}, last_delays_.front()};
  if (round_trip == Duration{0} && !has(who->name())) return;
  Record& record = find_or_add(who, now - round_trip);
  record.is_direct = is_direct && round_trip > Duration{0};
  const Duration before = std::exchange(record.round_trip, round_trip);
  if (before == Duration{0}) record.slow_since = now;
  record.is_lasting = round_trip > Duration{0} && now - round_trip >= record.slow_since;
  // A process that was only paused answers the next ping promptly.
  if (before == Duration{0} && round_trip > before) ask_at(who->name(), now);
}

void History::on_overdue_ack(std::string_view name) {
  last_delays_ = {};
  if (Record* const record = find(name)) record->is_direct = false;
}

void History::on_death(std::string_view name) {
  Record* const record = find(name);
  if (record == nullptr) return;
  record->same_process.reset();
  record->is_direct = false;
  record->ask_at = never;
}

void History::forget(std::string_view name) {
  std::erase_if(records_, [&](const Record& record) { return record.who->name() == name; });
}

Duration History::damped(TimePoint now, std::string_view name, Duration usual) const {
  const Record* const record = find(name);
  if (record == nullptr || record->same_process != true) return usual;
  const double factor = std::min(flap_factor_max, 1 + factor_per_flap * record->flaps_at(now));
  constexpr int thousand = 1000;  // whole thousandths, so that runs repeat exactly
  return usual * static_cast<Duration::rep>(factor * thousand) / thousand;
}

Duration History::round_trip(std::string_view name) const {
  const Record* const record = find(name);
  return record != nullptr ? record->round_trip : Duration{0};
}

Duration History::lasting_round_trip(std::string_view name) const {
  const Record* const record = find(name);
  return record != nullptr && record->is_lasting ? record->round_trip : Duration{0};
}

Duration History::patience(std::string_view name) const {
  const Record* const record = find(name);
  const bool is_known = record != nullptr && record->is_direct;
  return (is_known ? record->round_trip : std::ranges::min(last_delays_)) * 5 / 4;
}

void History::ask_at(std::string_view name, TimePoint at) {
  Record* const record = find(name);
  if (record == nullptr) return;
  record->ask_at = std::min(record->ask_at, at);
  record->queries_left = queries_max;
}

void History::on_return(TimePoint now, std::string_view name, Duration timeout) {
  Record* const record = find(name);
  if (record == nullptr || record->flaps == 0 || now - record->flapped_at > timeout) return;
  record->round_trip = std::max(record->round_trip, now - record->flapped_at + timeout);
}

IdentityRef History::poll_query(TimePoint now, Duration retry) {
  if (next_deadline() > now) return {};
  const auto due = std::ranges::min_element(records_, {}, &Record::ask_at);
  quiet_until_ = now + retry / queries_per_retry;
  due->ask_at = --due->queries_left > 0 ? now + retry : never;
  return due->who;
}

void History::on_answer(TimePoint now, std::string_view name, std::optional<Duration> uptime) {
  const auto record = std::ranges::find(records_, name, name_in_record);
  if (record == records_.end()) return;
  if (record->round_trip == Duration{0}) record->ask_at = never;  // a late ack may be an old one
  record->same_process = uptime && *uptime >= now - record->running_at;
  const bool restarted = uptime && record->same_process == false;
  const bool expired =
      record->flaps_at(now) < flaps_negligible && record->round_trip == Duration{0};
  if (restarted || expired) records_.erase(record);
}

TimePoint History::next_deadline() const {
  TimePoint next = never;
  for (const Record& record : records_) next = std::min(next, record.ask_at);
  return std::max(next, quiet_until_);
}

}  // namespace gossipod::swim
