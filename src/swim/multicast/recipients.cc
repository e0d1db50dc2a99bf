#include "swim/multicast/recipients.h"

#include <algorithm>

#include "swim/multicast/addressed_token.h"

namespace gossipod::swim {

Recipients::Recipients(const Context& context, const MemberTable& table, const Reconnect& failed)
    : context_{context}, table_{table} {
  all_.reserve(failed.all().size() + table.size());
  for (const Reconnect::Lost& lost : failed.all()) add(lost.who, {}).on_gone(lost.since);
}

Recipient& Recipients::add(const IdentityRef& member, Recipient::Start start) {
  const Duration initial_timeout =
      std::max<Duration>(context_.config.gossip_interval / 8, std::chrono::milliseconds{10});
  return all_.emplace_back(member, ++last_token_, start, initial_timeout);
}

void Recipients::update(TimePoint now, const SendWindow& window) {
  epoch_ = table_.epoch();
  // Members without multicast get as many past messages as RecentBroadcasts would give them.
  constexpr MessageIndex gossiped_to_newcomers = 16;
  const MessageIndex gossip_from = window.end() - std::min(window.end(), gossiped_to_newcomers);

  tokens_.assign(table_.slots(), 0);
  std::erase_if(all_, [&](Recipient& one) {
    const auto member = table_.find(one.who->name());
    // After a leave it would return as a new member.
    if (one.has_left() || (member && tokens_[member->value()] != 0)) return true;
    if (!member) {
      if (one.is_live()) one.on_gone(now);
      return false;
    }
    tokens_[member->value()] = one.token();
    if (const Row& row = table_[*member]; is_gone(row.state)) {
      if (one.is_live()) one.on_gone(row.changed, row.state == MemberState::left);
      return false;
    }
    one.row = *member;
    one.who = table_[*member].identity;
    if (!one.is_live()) {
      one.on_join(now);
      one.gossip_from = gossip_from;
    }
    return false;
  });

  for (const MemberIndex member : table_.order()) {
    const Row& row = table_[member];
    if (tokens_[member.value()] != 0 || member == context_.self || row.state == MemberState::left)
      continue;
    const MessageIndex from = window.first_accepted_after(row.changed - join_grace);
    Recipient& added = add(row.identity, {from, window.accepted_before(from)});
    tokens_[member.value()] = added.token();
    added.on_join(now);
    if (is_gone(row.state)) added.on_gone(row.changed);
    added.row = member;
    added.gossip_from = gossip_from;
    added.on_row(row);
  }
  live_ = static_cast<std::size_t>(std::ranges::count_if(all_, &Recipient::is_live));
  forget_oldest_dead();
}

void Recipients::forget_oldest_dead() {
  std::size_t dead = all_.size() - live_;
  std::erase_if(all_, [&](const Recipient& one) {
    if (one.is_live() || dead <= limits::lost_members_max) return false;
    --dead;
    return true;
  });
}

Recipient* Recipients::find(std::uint32_t token) {
  const auto found = std::ranges::lower_bound(all_, token, {}, &Recipient::token);
  return found != all_.end() && found->token() == token ? &*found : nullptr;
}

Recipient* Recipients::find_sender(const wire::AckFrame& ack) {
  for (std::uint64_t token = ack.token & token_number_mask; token <= last_token_;
       token += token_number_mask + 1) {
    Recipient* const found = find(static_cast<std::uint32_t>(token));
    if (found != nullptr && found->has_token_of(ack)) return found;
  }
  return nullptr;
}

}  // namespace gossipod::swim
