#include "swim/sync/push_pull_schedule.h"

#include "swim/common/formulas.h"

namespace gossipod::swim {

void PushPullSchedule::begin(TimePoint now) {
  const Duration interval = context_.config.push_pull_interval;
  if (interval == Duration{0} || context_.config.level == Level::basic) return;
  next_at_ = now + context_.rng.below(interval) + interval_by_size();
}

void PushPullSchedule::on_deadline(TimePoint now) {
  if (next_at_ > now) return;
  next_at_ = now + interval_by_size();
  const IdentityRef fallback = std::exchange(still_pinging_, IdentityRef{});
  const auto partner = peers_.select_one(Peers::alive);
  if (!partner && fallback) {
    if (const auto member = table_.find(fallback->name()))
      push_pull_.dial(now, {table_[*member].identity});
  } else if (partner && !is_needless(now, *partner)) {
    push_pull_.dial(now, {table_[*partner].identity});
  }
}

void PushPullSchedule::on_ping(TimePoint now, const Endpoint& from, const wire::Ping& ping) {
  if (table_.count(MemberState::alive) > 1 || ping.node != local_identity()->name()) return;
  const auto member = table_.find(ping.source_node);
  if (!member || table_[*member].state != MemberState::left) return;
  // A member that leaves pings for an acknowledgement. Its next process must not be contacted.
  if (now - table_[*member].changed < context_.config.probing_interval) return;
  if (table_[*member].identity->endpoint() == from) still_pinging_ = table_[*member].identity;
}

// A member with the same digest has nothing new, unless a delegate has state. Some push-pulls run
// anyway, because a digest omits dead members and two may be equal by chance.
bool PushPullSchedule::is_needless(TimePoint now, MemberIndex partner) {
  const bool needless = left_out_ < left_out_most && encoder_.user_state(false).empty() &&
                        comparison_.agrees(now, partner);
  left_out_ = needless ? left_out_ + 1 : 0;
  return needless;
}

void PushPullSchedule::compare_all(TimePoint now, MemberIndex member) {
  if (is_regular() && is_in(Peers::alive, member)) push_pull_.dial(now, {table_[member].identity});
}

Duration PushPullSchedule::interval_by_size() const {
  return context_.config.push_pull_interval * push_pull_scale(table_.size());
}

void PushPullSchedule::ask_for_an_opinion(TimePoint now) {
  if (!is_regular() || now < opinion_at_) return;
  // Where one way is closed, streams do not get through either. Once: the next time it may have
  // become unreachable as well.
  const IdentityRef reached = std::exchange(reached_, IdentityRef{});
  auto partner = reached ? table_.find(reached->name()) : std::nullopt;
  if (!partner || !is_in(Peers::alive, *partner)) partner = peers_.select_one(Peers::alive);
  if (!partner) return;
  opinion_at_ = now + interval_by_size() / opinions_per_interval;
  context_.reporter.count(Counter::opinions_asked);
  ask(now, *partner);
}

}  // namespace gossipod::swim
