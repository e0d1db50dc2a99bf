#include <gossipod/member_monitor.h>

#include <algorithm>
#include <bit>
#include <utility>

namespace gossipod::inline v0 {
namespace {

Histogram round_trip_buckets() {
  using namespace std::chrono_literals;
  return {100us, 250us, 500us, 1ms, 2500us, 5ms, 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 1s, 2500ms};
}

Histogram suspicion_buckets() {
  using namespace std::chrono_literals;
  return {100ms, 500ms, 1s, 2500ms, 5s, 10s, 25s, 60s};
}

}  // namespace

MemberMonitor::MemberMonitor(std::shared_ptr<Observer> next)
    : next_{std::move(next)},
      round_trips_{round_trip_buckets()},
      suspicions_refuted_{suspicion_buckets()},
      suspicions_dead_{suspicion_buckets()} {}

std::optional<MemberStats> MemberMonitor::find(std::string_view member) const {
  const std::scoped_lock lock{mutex_};
  const auto row = rows_.find(member);
  if (row == rows_.end()) return std::nullopt;
  return row->second.stats;
}

Fact::Level MemberMonitor::level() const noexcept {
  return next_ ? std::min(next_->level(), Fact::Level::debug) : Fact::Level::debug;
}

void MemberMonitor::on_log_record(const Fact& fact) noexcept {
  if (fact.id == Fact::Id::state_changed) {
    on_state(fact);
  } else if (fact.id == Fact::Id::probe_answered || fact.id == Fact::Id::probe_failed) {
    on_probe(fact);
  } else if (fact.id == Fact::Id::started) {
    const std::scoped_lock lock{mutex_};
    rows_[std::string{fact.text("name")}].stats.since = std::chrono::system_clock::now();
  } else if (fact.id == Fact::Id::forgotten) {
    const std::scoped_lock lock{mutex_};
    rows_.erase(std::string{fact.text("member")});
  }
  if (next_ && fact.level >= next_->level()) next_->on_log_record(fact);
}

void MemberMonitor::on_state(const Fact& fact) {
  const auto state = static_cast<MemberState>(fact.number("state"));
  const std::scoped_lock lock{mutex_};
  Row& row = rows_[std::string{fact.text("member")}];
  const Duration lasted = fact.at - std::exchange(row.changed, fact.at);
  if (std::exchange(row.stats.state, state) == MemberState::suspect) {
    if (state == MemberState::alive) suspicions_refuted_.observe(lasted);
    if (state == MemberState::dead) suspicions_dead_.observe(lasted);
  }
  row.stats.since = std::chrono::system_clock::now();
  row.stats.by = fact.text("by");
  row.stats.cause = static_cast<Cause>(fact.number("cause"));
}

void MemberMonitor::on_probe(const Fact& fact) {
  constexpr std::uint32_t probes_kept = 32;
  const bool direct = fact.number("direct") == 1;
  const std::scoped_lock lock{mutex_};
  const auto found = rows_.find(fact.text("member"));
  if (found == rows_.end()) return;
  Row& row = found->second;
  row.losses = row.losses << 1U | (direct ? 0U : 1U);
  row.stats.lost = static_cast<std::uint32_t>(std::popcount(row.losses));
  row.stats.probes = std::min(row.stats.probes + 1, probes_kept);
  row.stats.probed = std::chrono::system_clock::now();
  if (fact.id == Fact::Id::probe_answered) row.stats.answered = row.stats.probed;
  if (!direct) return;
  row.stats.round_trip = Duration{fact.number("took_ns")};
  round_trips_.observe(*row.stats.round_trip);
}

}  // namespace gossipod::inline v0
