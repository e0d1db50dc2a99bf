// Moving: our address has changed. For memberlist a living name at another address is a conflict,
// so the others are told a goodbye first, with the number that we had at the old address, and when
// they have passed that on, that we live at the new one, with the next number. Whoever missed the
// goodbye gets both, in that order, with the next push-pull.
//
// To ourselves we never left.
#include <bit>
#include <utility>

#include "swim/members/claim_checks.h"
#include "swim/members/claims.h"

namespace gossipod::swim {

void Claims::move(TimePoint now, IdentityRef identity, OperationId operation) {
  const Row& own = table_[context_.self];
  former_ = Former{own.identity, own.incarnation};
  const std::size_t live = table_.live();
  context_.moving = live > 1;
  arrive_at_ = never;
  if (context_.moving) dissemination_.tell_farewell(context_.self, operation);
  table_.set_identity(context_.self, std::move(identity));
  table_.set_incarnation(context_.self, next_of_ours(own.incarnation));
  remember(now, context_.self);
  if (!context_.moving) {  // and nobody to wait for
    for (const OperationId earlier : std::exchange(arriving_, {})) context_.done(earlier);
    context_.done(operation);
    arrive();
  }
  tell(Event::Kind::update, context_.self);
}

bool Claims::said_goodbye() const {
  return context_.moving && !context_.leaving && arrive_at_ == never &&
         table_[context_.self].told == no_slot;
}

// Members keep one claim about a name, so what we say next stops the goodbye wherever it arrives.
void Claims::let_it_spread(TimePoint now, std::vector<OperationId>& operations) {
  const Config& config = context_.config;
  const Duration round =
      config.gossip_interval > Duration{0} ? config.gossip_interval : config.probing_interval;
  const auto doublings = static_cast<int>(std::bit_width(table_.size()));
  const int rounds = config.level == Level::basic ? 0 : doublings;
  arrive_at_ = now + rounds * round;
  arriving_.insert(arriving_.end(), operations.begin(), operations.end());
  operations.clear();
}

void Claims::arrive() {
  context_.moving = false;
  arrive_at_ = never;
  if (!context_.leaving) dissemination_.tell_of_ourselves(context_.self);
  for (const OperationId operation : std::exchange(arriving_, {})) {
    if (!dissemination_.wait_for(context_.self, operation)) context_.done(operation);
  }
}

void Claims::speak_up(OperationId operation) {
  if (!context_.moving || context_.leaving) {
    return dissemination_.tell_of_ourselves(context_.self, operation);
  }
  if (operation != 0) arriving_.push_back(operation);
}

bool Claims::is_our_past(const Endpoint& at, Incarnation claimed) const {
  return former_ && former_->who->endpoint() == at && claimed <= former_->number;
}

}  // namespace gossipod::swim
