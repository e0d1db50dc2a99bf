#include "swim/detector/history.h"

#include <algorithm>
#include <cmath>
#include <cstddef>

namespace gossipod::swim {
namespace {

constexpr std::size_t records_max = 256;
constexpr Duration flap_half_life = std::chrono::minutes{7};
constexpr double factor_per_flap = 1.5;
constexpr double flap_factor_max = 6;
constexpr double flaps_negligible = 0.01;
constexpr Duration exemption_time = std::chrono::minutes{10};
constexpr Duration echo_time = std::chrono::seconds{10};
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

void History::add_exemption(TimePoint now, const IdentityRef& who, TimePoint running_at) {
  const bool renewed = is_exempt(now, who->name());
  find_or_add(who, running_at).exempt_until = now + exemption_time;
  if (!renewed) ask_at(who->name(), now);
}

void History::add_echo(TimePoint now, const IdentityRef& who, TimePoint running_at,
                       Incarnation died) {
  Record& record = find_or_add(who, running_at);
  record.echo_until = now + echo_time;
  record.died = died;
}

void History::on_death(std::string_view name) {
  Record* const record = find(name);
  if (record == nullptr) return;
  record->same_process = false;
  record->exempt_until = record->echo_until = TimePoint::min();
  record->ask_at = never;
}

Duration History::damped(TimePoint now, std::string_view name, Duration usual) const {
  const Record* const record = find(name);
  if (record == nullptr || !record->same_process) return usual;
  const double factor = std::min(flap_factor_max, 1 + factor_per_flap * record->flaps_at(now));
  constexpr int thousand = 1000;  // whole thousandths, so that runs repeat exactly
  return usual * static_cast<Duration::rep>(factor * thousand) / thousand;
}

bool History::is_exempt(TimePoint now, std::string_view name) const {
  const Record* const record = find(name);
  return record != nullptr && record->exempt_until > now;
}

bool History::is_echo(TimePoint now, std::string_view name, Incarnation claimed) const {
  const Record* const record = find(name);
  return record != nullptr && record->echo_until > now && claimed <= record->died;
}

void History::ask_at(std::string_view name, TimePoint at) {
  Record* const record = find(name);
  if (record == nullptr) return;
  record->ask_at = std::min(record->ask_at, at);
  record->queries_left = queries_max;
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
  record->ask_at = never;
  record->same_process = uptime && *uptime >= now - record->running_at;
  const bool restarted = uptime && !record->same_process;
  const bool expired = record->flaps_at(now) < flaps_negligible && record->exempt_until <= now &&
                       record->echo_until <= now;
  if (restarted || expired) records_.erase(record);
}

TimePoint History::next_deadline() const {
  TimePoint next = never;
  for (const Record& record : records_) next = std::min(next, record.ask_at);
  return std::max(next, quiet_until_);
}

}  // namespace gossipod::swim
