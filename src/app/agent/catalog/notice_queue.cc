#include "app/agent/catalog/notice_queue.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace gossipod::app::agent {
namespace {

constexpr std::size_t waiting_steps_max = 1 << 16;

std::optional<Step::Kind> step_of(const Fact& fact) {
  switch (fact.id) {
    case Fact::Id::joined:
      return Step::Kind::join;
    case Fact::Id::alive_again:
      return Step::Kind::alive;
    case Fact::Id::probe_failed:
      return Step::Kind::probe_failed;
    case Fact::Id::confirmed:
      return Step::Kind::confirmed;
    case Fact::Id::refuted:
      return Step::Kind::refuted;
    case Fact::Id::conflict:
      return Step::Kind::conflict;
    case Fact::Id::state_changed:
      break;
    default:
      return std::nullopt;
  }
  const auto state = static_cast<MemberState>(fact.number("state"));
  if (state == MemberState::alive) return std::nullopt;
  if (state == MemberState::suspect) return Step::Kind::suspect;
  return state == MemberState::dead ? Step::Kind::dead : Step::Kind::leave;
}

// Log records that are needed although they are not history steps.
bool is_wanted(const Fact& fact) {
  return fact.id == Fact::Id::serf_status || fact.id == Fact::Id::late_turn;
}

}  // namespace

std::vector<Notice> NoticeQueue::take() {
  const std::scoped_lock lock{mutex_};
  return std::exchange(waiting_, {});
}

std::chrono::steady_clock::time_point NoticeQueue::steady_time(TimePoint time) const {
  return std::chrono::steady_clock::time_point{time.time_since_epoch() + clock_offset_.load()};
}

Fact::Level NoticeQueue::level() const noexcept {
  return std::min(next_->level(), Fact::Level::debug);
}

void NoticeQueue::on_log_record(const Fact& fact) noexcept {
  next_->on_log_record(fact);
  // A record arrives after its timestamp, so the smallest difference is the best estimate.
  const Duration offset =
      std::chrono::steady_clock::now().time_since_epoch() - fact.at.time_since_epoch();
  if (offset < clock_offset_.load()) clock_offset_ = offset;
  if (fact.id == Fact::Id::health_changed)
    health_score_ = static_cast<std::uint32_t>(fact.number("score"));

  const auto kind = step_of(fact);
  if (!kind && !is_wanted(fact)) return;
  Notice notice{
      .id = fact.id,
      .member = std::string{fact.text("member")},
      .step = {.kind = kind.value_or(Step::Kind{}),
               .at = std::chrono::system_clock::now(),
               .by = std::string{fact.text(fact.id == Fact::Id::conflict ? "claimed" : "by")},
               .cause = static_cast<Cause>(fact.number("cause")),
               .evidence = static_cast<Evidence>(fact.number("evidence")),
               .confirmations = static_cast<std::uint32_t>(fact.number("confirmations")),
               .health_score = health_score_},
      .status = static_cast<serf::Status>(fact.number("status"))};
  {
    const std::scoped_lock lock{mutex_};
    if (kind && waiting_.size() >= waiting_steps_max) return;
    waiting_.push_back(std::move(notice));
    if (waiting_.size() > 1) return;
  }
  wake_();
}

}  // namespace gossipod::app::agent
