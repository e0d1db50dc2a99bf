#include "swim/claims/local_member.h"

#include <bit>
#include <utility>

#include "swim/claims/claim_checks.h"

namespace gossipod::swim {

void LocalMember::begin(TimePoint now, IdentityRef self, Incarnation incarnation) {
  context_.self = table_.add(std::move(self), {MemberState::alive, incarnation}, now);
  report_.remember(now, context_.self);
  if (context_.config.level != Level::basic)
    dissemination_.tell_of_ourselves(context_.self, 0, true);
  context_.reporter.count(Counter::claims_alive);
  context_.reporter.count(Counter::joins);
  report_.emit(Event::Kind::join, context_.self);
}

void LocalMember::announce(TimePoint now, IdentityRef identity, OperationId operation) {
  const Row& own = table_[context_.self];
  const bool changed = !std::ranges::equal(own.identity->metadata(), identity->metadata());
  table_.set_identity(context_.self, std::move(identity));
  table_.set_incarnation(context_.self, next_of_ours(own.incarnation));
  report_.remember(now, context_.self);
  gossip_self(operation);
  context_.reporter.count(Counter::claims_alive);
  if (!changed) return;
  report_.log(now, Fact::Id::updated, context_.self);
  report_.emit(Event::Kind::update, context_.self);
}

// Changes this node's address. memberlist treats a live name at another address as a conflict, so
// the node first gossips a leave message with its old incarnation. After that has spread, it
// announces the new address with the next incarnation. A member that missed the leave receives
// both, in that order, with the next push-pull.
//
// Locally, the node stays alive throughout.
void LocalMember::move(TimePoint now, IdentityRef identity, OperationId operation) {
  const Row& own = table_[context_.self];
  former_ = Former{own.identity, own.incarnation};
  const std::size_t live = table_.live();
  context_.moving = live > 1;
  arrive_at_ = never;
  if (context_.moving) dissemination_.tell_farewell(context_.self, operation);
  table_.set_identity(context_.self, std::move(identity));
  table_.set_incarnation(context_.self, next_of_ours(own.incarnation));
  report_.remember(now, context_.self);
  if (!context_.moving) {  // there is no other member to wait for
    for (const OperationId earlier : std::exchange(arriving_, {})) context_.done(earlier);
    context_.done(operation);
    arrive();
  }
  report_.emit(Event::Kind::update, context_.self);
}

bool LocalMember::move_leave_sent() const {
  return context_.moving && !context_.leaving && arrive_at_ == never &&
         table_[context_.self].told == no_slot;
}

// Members queue one update per name, so the next alive message would stop the leave from spreading.
void LocalMember::schedule_arrival(TimePoint now, std::vector<OperationId>& operations) {
  const Config& config = context_.config;
  const Duration round =
      config.gossip_interval > Duration{0} ? config.gossip_interval : config.probing_interval;
  const int doublings = std::bit_width(table_.size());
  const int rounds = config.level == Level::basic ? 0 : doublings;
  arrive_at_ = now + rounds * round;
  arriving_.insert(arriving_.end(), operations.begin(), operations.end());
  operations.clear();
}

void LocalMember::arrive() {
  context_.moving = false;
  arrive_at_ = never;
  if (!context_.leaving) dissemination_.tell_of_ourselves(context_.self);
  for (const OperationId operation : std::exchange(arriving_, {})) {
    if (!dissemination_.wait_for(context_.self, operation)) context_.done(operation);
  }
}

void LocalMember::gossip_self(OperationId operation) {
  if (!context_.moving || context_.leaving) {
    return dissemination_.tell_of_ourselves(context_.self, operation);
  }
  if (operation != 0) arriving_.push_back(operation);
}

bool LocalMember::is_former_self(const Endpoint& at, Incarnation claimed) const {
  return former_ && former_->who->endpoint() == at && claimed <= former_->number;
}

}  // namespace gossipod::swim
