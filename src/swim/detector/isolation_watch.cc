#include "swim/detector/isolation_watch.h"

#include <algorithm>
#include <string_view>

namespace gossipod::swim {
namespace {

// Members checked per probing interval.
constexpr std::size_t checked_in_doubt = 3;
constexpr std::size_t checked_when_isolated = 8;

}  // namespace

bool IsolationWatch::has_others() const { return table_.live() > (context_.leaving ? 0U : 1U); }

void IsolationWatch::update(TimePoint now) {
  if (!context_.config.self_doubt) return;
  Isolation& isolation = observed_.isolation;
  // Failed members are expected to return, unlike those that left or were removed.
  if (context_.has_left() || (!has_others() && !reconnect_.has_recent_loss(now))) {
    if (isolation.isolated()) end(now);
    return isolation.stop();
  }
  // During a mass join, all responses are slow.
  const bool busy = phase_.catching_up && !isolation.isolated();
  if (isolation.next_deadline() == never || busy) isolation.restart(now);
  if (isolation.is_answered() && has_others()) end(now);
}

void IsolationWatch::on_deadline(TimePoint now) {
  Isolation& isolation = observed_.isolation;
  if (isolation.next_deadline() > now) return;
  if (isolation.step(now) && !isolation.isolated()) begin(now);
  check_others(now, isolation.isolated() ? checked_when_isolated : checked_in_doubt);
}

// Starts with the member that answered last, because few others are reachable in a small partition.
void IsolationWatch::check_others(TimePoint now, std::size_t count) {
  const auto is_unchecked = [&](MemberIndex member) {
    return !detector_.is_checking(table_[member].identity->name());
  };
  // After an address was reused, two members have it.
  for (std::uint32_t place = 0; place < table_.slots(); ++place) {
    const MemberIndex member{place};
    if (!is_in(Peers::alive, member)) continue;
    if (table_[member].identity->endpoint() == observed_.isolation.answered_by() &&
        is_unchecked(member)) {
      detector_.check(now, member, Detector::Trigger::silence);
    }
  }
  count = std::min(count, detector_.room());
  for (const MemberIndex member : peers_.select(count, Peers::alive, is_unchecked)) {
    detector_.check(now, member, Detector::Trigger::silence);
  }
}

void IsolationWatch::begin(TimePoint now) {
  observed_.isolation.begin(now);
  const auto last = table_.find(observed_.isolation.answered_by());
  const std::string_view name = last ? table_[*last].identity->name() : std::string_view{};
  context_.reporter.tell(now, Fact::Level::warning, Fact::Id::isolated,
                         {{"member", name}, {"silence", std::uint64_t{1}}});
  emit(Event::Kind::isolated);
}

void IsolationWatch::end(TimePoint now) {
  const Duration lasted = observed_.isolation.end(now);
  context_.reporter.tell(now, Fact::Level::info, Fact::Id::reconnected,
                         {{"duration_ns", std::int64_t{lasted.count()}}});
  emit(Event::Kind::reconnected);
  detector_.on_reconnected(now);
  // Members that were declared dead meanwhile must learn of it in order to refute it.
  if (context_.leaving || table_.count(MemberState::dead) == 0) return;
  if (const auto partner = table_.find(observed_.isolation.answered_by())) {
    push_pull_.compare_all(now, *partner);
  }
}

void IsolationWatch::emit(Event::Kind kind) {
  const Row& self = table_[context_.self];
  context_.events.push(
      {.kind = kind, .who = self.identity, .incarnation = self.incarnation, .state = self.state});
}

}  // namespace gossipod::swim
