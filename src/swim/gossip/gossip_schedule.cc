#include "swim/gossip/gossip_schedule.h"

#include <algorithm>
#include "swim/common/formulas.h"

namespace gossipod::swim {

void GossipSchedule::begin(TimePoint now) {
  at_once_.begin_empty(now);  // many may start together: they learn more than they can tell
  const Duration interval = context_.config.gossip_interval;
  if (context_.gossips()) {
    // Anywhere in the interval: nodes started together do not tick together.
    gossip_at_ = tick_after(now, context_.rng.below(interval), interval);
  }
}

void GossipSchedule::skip_to(TimePoint now) {
  if (gossip_at_ > now) return;
  const Duration interval = context_.config.gossip_interval;
  gossip_at_ += interval * ((now - gossip_at_) / interval + 1);
}

void GossipSchedule::on_input(TimePoint now) {
  if (piggyback_.has_gossip() && table_.size() > 1) return;
  skip_to(now);
  // It was no deadline meanwhile, so we are not late for it.
  if (context_.delegate != nullptr) hurry_at_ = std::max(hurry_at_, now);
}

void GossipSchedule::on_deadline(TimePoint now) {
  if (hurry_at_ <= now) {
    hurry(now);
  }
  if (gossip_at_ > now) return;
  skip_to(now);
  // What has just been told at once was this interval's share.
  const bool told = told_at_ > now - context_.config.gossip_interval && !context_.leaving;
  if (piggyback_.has_gossip() && !told) choose_listeners(now);
}

bool GossipSchedule::hears_gossip(TimePoint now, MemberIndex member) const {
  const Row& row = table_[member];
  if (member == context_.self || !row.identity) return false;
  // All others have left as well, lately perhaps: who leaves with us may still wait for our
  // goodbye.
  const bool last = context_.leaving && table_.live() == 0;
  if (last) return true;
  // If we were wrongly accused and all others seem to have left, that may be wrong too. Nobody else
  // could hear our refutation, and they would never contact us again.
  if (row.state == MemberState::left) {
    return !context_.leaving && table_.count(MemberState::alive) == 1 &&
           context_.refuted_at > now - context_.config.gossip_to_the_dead;
  }
  // The dead are told for a while, so that those who are not dead hear of it and refute.
  return row.state != MemberState::dead || now - row.changed <= context_.config.gossip_to_the_dead;
}

// Mostly those who do not compare: they never notice what they have missed. One of the others, who
// meet few to compare with where most do not.
template <class Lacks>
void GossipSchedule::choose_who_lacks(Lacks lacks) {
  const std::uint32_t count = context_.config.gossip_nodes;
  // In a mass start all members compare, but finding one that is known to would take O(n) draws.
  if (comparison_.repairs_quickly() || phase_.mass_start) {
    return choose(lacks);
  }
  const auto compares = [&](MemberIndex member) { return comparison_.compares(member); };
  const auto& others = comparing_.select(count, Peers::listed,
                                         [&](MemberIndex m) { return lacks(m) && compares(m); });
  choose([&](MemberIndex m) { return lacks(m) && !compares(m); });
  if (!others.empty() && gossip_to_.size() == count) gossip_to_.pop_back();
  for (const MemberIndex member : others) {
    if (gossip_to_.size() < count) gossip_to_.push_back(member);
  }
}

void GossipSchedule::choose_listeners(TimePoint now) {
  const auto hears = [&](MemberIndex member) { return hears_gossip(now, member); };
  if (!context_.config.eager_gossip) return choose(hears);
  const auto lacks = [&](MemberIndex member) {
    return hears(member) && dissemination_.lacks_something(member, all_knew_);
  };
  // What is in a delegate's queue we cannot see: so anybody may lack some of it.
  gossip_to_.clear();
  if (!piggyback_.delegate_waits()) choose_who_lacks(lacks);
  if (gossip_to_.empty() && !dissemination_.empty()) {
    // Few are left, if any: they are not found by chance.
    const auto& all = table_.order();
    const auto last = std::ranges::find_if(all, lacks);
    if (last != all.end()) {
      gossip_to_.push_back(*last);
    } else if (std::ranges::any_of(all, hears)) {  // else who comes next will be told
      dissemination_.finish_what_all_know(comparison_.repairs_quickly());
      if (!dissemination_.empty()) choose_who_lacks(lacks);
    }
  }
  if (piggyback_.delegate_waits()) choose(hears);
}

void GossipSchedule::tell_at_once(TimePoint now, std::uint32_t urgent) {
  if (urgent > 0) {
    hurries_ = std::max(hurries_, urgent);
    if (now - told_at_ > calm) breath_ = breath;
    if (hurry_at_ == never) hurry_at_ = std::max(now, told_at_ + breath_);
    if (hurry_at_ <= now) hurry(now);
  } else if (now - told_at_ >= context_.config.gossip_interval && dissemination_.size() <= few) {
    // Where very much happens the ticks pack it into few packets.
    choose_who_hears_at_once(now, at_once_);
  }
}

void GossipSchedule::hurry(TimePoint now) {
  choose_who_hears_at_once(now, urgent_);
  --hurries_;
  hurry_at_ = hurries_ > 0 && !gossip_to_.empty() ? now + breath_ : never;
  // Where many die the packets get fewer and fuller.
  breath_ = std::min<Duration>(2 * breath_, context_.config.gossip_interval);
}

void GossipSchedule::choose_who_hears_at_once(TimePoint now, TokenBucket& credit) {
  if (!credit.covers(now, told_at_once)) return;
  const auto lacks = [&](MemberIndex member) {
    return delegate_news_ || dissemination_.lacks_something(member);
  };
  gossip_to_ = peers_.select(told_at_once, Peers::live, lacks);
  credit.spend(now, static_cast<std::uint32_t>(gossip_to_.size()));
  if (!gossip_to_.empty()) told_at_ = now;
}

TimePoint GossipSchedule::next_deadline() const {
  if (table_.size() == 1) return never;  // there is nobody to gossip to
  return piggyback_.has_gossip() ? std::min(gossip_at_, hurry_at_) : never;
}

void GossipSchedule::check_for_news(TimePoint now) {
  const std::uint32_t urgent = dissemination_.take_urgent();
  if (context_.delegate != nullptr) {
    on_input(now);
    delegate_news_ = piggyback_.ask_delegate();
  }
  const bool fresh = dissemination_.take_fresh() || delegate_news_;
  if (fresh && context_.config.eager_gossip && context_.gossips()) {
    if (gossip_to_.empty()) tell_at_once(now, urgent);
  }
}

std::optional<MemberIndex> GossipSchedule::poll() {
  if (gossip_to_.empty()) return std::nullopt;
  const MemberIndex member = gossip_to_.back();
  gossip_to_.pop_back();
  return member;
}

}  // namespace gossipod::swim
