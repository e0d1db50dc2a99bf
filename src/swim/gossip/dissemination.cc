#include "swim/gossip/dissemination.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <limits>
#include <type_traits>

#include "swim/common/alive_message.h"

namespace gossipod::swim {
void Dissemination::tell_alive(MemberIndex about, OperationId operation, bool first) {
  queue_alive(about, Rank::claim, operation, first);
}

void Dissemination::tell_of_ourselves(MemberIndex self, OperationId operation, bool first) {
  queue_alive(self, Rank::own, operation, first);
}

void Dissemination::queue_alive(MemberIndex about, Rank rank, OperationId operation, bool first) {
  const Row& row = table_[about];
  Item item{.ref = row.identity,
            .about = about.value(),
            .incarnation = row.incarnation,
            .kind = Kind::alive,
            .rank = rank,
            .first = first};
  item.length =
      static_cast<std::uint16_t>(wire::encoded_size(alive_message(*item.ref, item.incarnation)));
  queue(std::move(item), operation);
}

void Dissemination::tell_accusation(MemberIndex about, MemberState state, const IdentityRef& from,
                                    OperationId operation) {
  const Kind kind = state == MemberState::suspect ? Kind::suspect : Kind::dead;
  queue_accusation(about, kind, Rank::claim, from, operation);
}

void Dissemination::tell_farewell(MemberIndex self, OperationId operation,
                                  const IdentityRef& from) {
  queue_accusation(self, Kind::dead, Rank::own, from ? from : table_[self].identity, operation);
}

void Dissemination::forward_leave(MemberIndex about, Incarnation incarnation) {
  queue_accusation(about, Kind::dead, Rank::claim, table_[about].identity, 0, incarnation);
}

void Dissemination::queue_accusation(MemberIndex about, Kind kind, Rank rank,
                                     const IdentityRef& from, OperationId operation,
                                     std::optional<Incarnation> unchecked) {
  const Row& row = table_[about];
  Item item{.ref = from,
            .about = about.value(),
            .incarnation = unchecked.value_or(row.incarnation),
            .kind = kind,
            .rank = rank,
            .removed = unchecked ? wire::Dead::unchecked : std::uint8_t{row.removed}};
  // Both kinds have the same shape, and so the same length.
  const wire::Dead message{.incarnation = item.incarnation,
                           .node = row.identity->name(),
                           .from = item.ref->name(),
                           .removed = item.removed};
  item.length = static_cast<std::uint16_t>(wire::encoded_size(message));
  queue(std::move(item), operation);
}

std::optional<Dissemination::Ticket> Dissemination::tell_user(Bytes payload, std::size_t bytes_max,
                                                              std::int64_t broadcast,
                                                              std::uint8_t told,
                                                              const Provenance& provenance) {
  const auto user = users_.add(payload, bytes_max, broadcast, provenance);
  if (!user) return std::nullopt;
  Item item{.user = *user, .told = told, .kind = Kind::user, .rank = Rank::user};
  item.length = static_cast<std::uint16_t>(payload.size() +
                                           (broadcast == 0 ? 1 : UserQueue::broadcast_overhead) +
                                           provenance.id_bytes());
  const std::uint32_t slot = queue(std::move(item), 0);
  return Ticket{slot, items_[slot].id};
}

bool Dissemination::tell_more_often(const Ticket& ticket) {
  if (!is_queued(ticket)) return false;
  users_[items_[ticket.slot].user].often = true;
  return true;
}

void Dissemination::withdraw_broadcasts(std::string_view origin_name, const Ticket& first) {
  std::vector<std::uint32_t> withdrawn;
  for (Tier& tier : tiers_[static_cast<std::size_t>(Rank::user)]) {
    std::erase_if(tier, [&](std::uint32_t slot) {
      const Item& item = items_[slot];
      const bool matches = item.kind == Kind::user && item.id >= first.id &&
                           users_[item.user].provenance.origin_name == origin_name;
      if (matches) withdrawn.push_back(slot);
      return matches;
    });
  }
  for (const std::uint32_t slot : withdrawn) finish(slot);
}

bool Dissemination::tells_who_missed(const Ticket& ticket, std::optional<MemberIndex> member) {
  if (!is_queued(ticket)) return false;
  Item& item = items_[ticket.slot];
  if (member) item.knows &= ~bit_of(*member, item);
  return true;
}

void Dissemination::forget(MemberIndex about) {
  const std::uint32_t slot = table_[about].told;
  if (slot == no_slot) return;
  take_out(slot);
  finish(slot);
}

bool Dissemination::wait_for(MemberIndex about, OperationId operation) {
  const std::uint32_t slot = table_[about].told;
  if (slot == no_slot) return false;
  items_[slot].awaited = true;
  waiters_.emplace_back(slot, operation);
  return true;
}

void Dissemination::release(MemberIndex about) {
  const std::uint32_t slot = table_[about].told;
  if (slot == no_slot || !items_[slot].awaited) return;
  std::erase_if(waiters_, [&](const auto& waiter) {
    if (waiter.first == slot) finished_.push_back(waiter.second);
    return waiter.first == slot;
  });
}

std::uint32_t Dissemination::queue(Item item, OperationId operation) {
  if (item.kind != Kind::user) forget(MemberIndex{item.about});
  item.id = next_id_++;
  item.hashed = table_.slots() > 64;
  fresh_ = true;
  const std::uint32_t slot = items_.add(std::move(item));
  if (items_[slot].kind != Kind::user) table_.row(MemberIndex{items_[slot].about}).told = slot;
  if (operation != 0) wait_for(MemberIndex{items_[slot].about}, operation);
  if (direct_) {
    waiting_.push_back(slot);
  } else {
    insert(slot);
  }
  return slot;
}

void Dissemination::finish(std::uint32_t slot) {
  Item& item = items_[slot];
  if (item.kind != Kind::user) {
    release(MemberIndex{item.about});
    table_.row(MemberIndex{item.about}).told = no_slot;
  } else {
    users_.remove(item.user);
  }
  items_.release(slot) = {};
}

bool Dissemination::before(std::uint32_t a, std::uint32_t b) const {
  const Item& left = items_[a];
  const Item& right = items_[b];
  return left.length != right.length ? left.length > right.length : left.id > right.id;
}

void Dissemination::take(wire::PacketBuilder& packet, std::uint32_t limit, Delegate* delegate,
                         const PacketTrace* trace, const Listener& to) {
  known_seen_ = 0;
  if (size() == 0 && delegate == nullptr) return;
  taken_.clear();
  if (delegate != nullptr) delegate->begin_packet();
  take_from(Rank::own, packet, packet.room(), trace, to);
  // The claims first, but for what the users have saved up: something long has its turn as well.
  const bool users_wait = users_.size() > 0 || delegate != nullptr;
  users_credit_ = users_wait && size() > users_.size()
                      ? std::min(users_credit_ + packet.room() / users_share, packet.room())
                      : 0;
  take_from(Rank::claim, packet, packet.room() - users_credit_, trace, to);
  std::size_t used = take_from(Rank::user, packet, packet.room(), trace, to);
  if (delegate != nullptr) used += users_.take_from(*delegate, packet, packet.room(), trace);
  users_credit_ -= std::min(users_credit_, used);
  const std::size_t left = packet.room();
  take_from(Rank::claim, packet, left, trace, to);
  if (used == 0 && packet.room() > left / users_share) users_credit_ = 0;  // there was nothing

  // Only now do they move on, so that nothing is told twice in one packet.
  constexpr std::uint32_t most = std::numeric_limits<std::uint8_t>::max();
  for (const std::uint32_t slot : taken_) {
    Item& item = items_[slot];
    if (++item.told >= std::clamp<std::uint32_t>(limit_of(item, limit, to), 1, most)) {
      finish(slot);
    } else {
      insert(slot);
    }
  }
  if (size() == 0) give_up_memory();
}

std::size_t Dissemination::take_from(Rank rank, wire::PacketBuilder& packet, std::size_t bytes_max,
                                     const PacketTrace* trace, const Listener& to) {
  const std::size_t room = packet.room();
  std::size_t used = 0;
  for (Tier& tier : tiers_[static_cast<std::size_t>(rank)]) {
    // The longest come first: whatever is too long for what is left is passed over at once. In a
    // long queue most packets are full before its end.
    const auto too_long = [&](std::uint32_t slot) {
      return items_[slot].length > std::min(bytes_max - used, packet.room());
    };
    auto kept = tier.end();  // from the first that was taken: where the next that stays goes
    auto seen = tier.begin();
    while (seen != tier.end() && used < bytes_max && !too_long(tier.back()) &&
           known_seen_ < known_most) {
      const auto at = std::partition_point(seen, tier.end(), too_long);
      if (kept != tier.end()) kept = std::move(seen, at, kept);
      seen = at + 1;
      Item& item = items_[*at];
      const std::uint64_t hears = to.member ? bit_of(*to.member, item) : 0;
      const bool known = (item.knows & hears) != 0;
      known_seen_ += known && to.asked_for ? 1 : 0;
      if (!known && add_to(packet, item, trace, to)) {
        item.knows |= hears;
        taken_.push_back(*at);
        used = std::min(room - packet.room(), bytes_max);
        if (kept == tier.end()) kept = at;
      } else if (kept != tier.end()) {
        *kept++ = *at;
      }
    }
    if (kept != tier.end()) tier.erase(kept, seen);
  }
  return used;
}

std::uint64_t Dissemination::bit_of(MemberIndex member, const Item& item) const {
  constexpr std::uint64_t one = 1;
  if (!item.hashed) return member.value() < 64 ? one << member.value() : 0;
  // Each node is the first in its own table.
  std::uint64_t x = item.id + table_[MemberIndex{0}].identity->name_hash();
  x = (x ^ (std::uint64_t{member.value()} << 32)) * golden_ratio;
  return one << ((x ^ (x >> 32)) * golden_ratio >> 58);
}

std::uint32_t Dissemination::find_queued(Kind kind, std::string_view member,
                                         Incarnation incarnation) const {
  if (size() == users_.size() || direct_) return no_slot;
  const auto known = table_.find(member);
  const std::uint32_t slot = known ? table_[*known].told : no_slot;
  if (slot == no_slot) return no_slot;
  return items_[slot].kind == kind && items_[slot].incarnation == incarnation ? slot : no_slot;
}

void Dissemination::on_heard(const Endpoint& from, const wire::Alive& claim, std::uint32_t limit) {
  const std::uint32_t slot = find_queued(Kind::alive, claim.node, claim.incarnation);
  if (slot != no_slot) note_knowing(slot, from, limit);
}

void Dissemination::on_heard(const Endpoint& from, const wire::Suspect& claim,
                             std::uint32_t limit) {
  const std::uint32_t slot = find_queued(Kind::suspect, claim.node, claim.incarnation);
  if (slot != no_slot && items_[slot].ref->name() == claim.from) note_knowing(slot, from, limit);
}

void Dissemination::on_heard(const Endpoint& from, const wire::Dead& claim, std::uint32_t limit) {
  const std::uint32_t slot = find_queued(Kind::dead, claim.node, claim.incarnation);
  if (slot != no_slot) note_knowing(slot, from, deaths_limit(limit));
}

void Dissemination::on_heard(const Ticket& ticket, const Endpoint& from) {
  if (is_queued(ticket)) note_knowing(ticket.slot, from, 0);
}

void Dissemination::note_knowing(std::uint32_t slot, const Endpoint& who, std::uint32_t limit) {
  const auto member = table_.find(who);
  if (!member) return;
  Item& item = items_[slot];
  const std::uint64_t bit = bit_of(*member, item);
  if ((item.knows & bit) != 0) return;
  item.knows |= bit;
  if (limit == 0 || item.awaited || is_farewell(item)) return;
  take_out(slot);
  if (++item.told >= limit) {
    finish(slot);
  } else {
    insert(slot);
  }
}

bool Dissemination::lacks_something(MemberIndex member, bool closely) const {
  constexpr std::size_t long_queue = 16;
  if (size() > long_queue && !closely) return true;
  for (const Tiers& tiers : tiers_) {
    for (const Tier& tier : tiers) {
      for (const std::uint32_t slot : tier) {
        if ((items_[slot].knows & bit_of(member, items_[slot])) == 0) return true;
      }
    }
  }
  return false;
}

void Dissemination::finish_what_all_know(bool repairs_quickly) {
  for (Tiers& tiers : tiers_) {
    for (Tier& tier : tiers) {
      std::erase_if(tier, [&](std::uint32_t slot) {
        if (!repairs_quickly || is_farewell(items_[slot])) {
          items_[slot].knows = 0;
          return false;
        }
        finish(slot);
        return true;
      });
    }
  }
  if (size() == 0) give_up_memory();
}

void Dissemination::drop_longer_than(std::size_t packet_bytes) {
  if (empty()) return;
  for (Tiers& tiers : tiers_) {
    for (Tier& tier : tiers) {
      while (!tier.empty() && items_[tier.front()].length > packet_bytes) {
        const std::uint32_t slot = tier.front();
        tier.erase(tier.begin());
        finish(slot);
        ++dropped_;
      }
    }
  }
}

void Dissemination::finish_oldest(bool dropped) {
  const std::uint32_t slot = waiting_.front();
  take_out(slot);
  finish(slot);
  dropped_ += dropped ? 1 : 0;
}

void Dissemination::give_up_memory() {
  constexpr std::size_t items_kept = 16;
  if (items_.all().size() <= items_kept) return;
  items_ = {};
  users_.give_up_memory();
  taken_ = Tier{};  // and not `= {}`, which would keep the memory
  tiers_ = {};
}

bool Dissemination::add_to(wire::PacketBuilder& packet, const Item& item, const PacketTrace* trace,
                           const Listener& to) {
  switch (item.kind) {
    case Kind::alive:
      return add_traced(packet, alive_message(*item.ref, item.incarnation), trace, item.first);
    case Kind::suspect:
      return add_traced(packet,
                        wire::Suspect{.incarnation = item.incarnation,
                                      .node = table_[MemberIndex{item.about}].identity->name(),
                                      .from = item.ref->name()},
                        trace);
    case Kind::dead:
      return add_traced(packet,
                        wire::Dead{.incarnation = item.incarnation,
                                   .node = table_[MemberIndex{item.about}].identity->name(),
                                   .from = item.ref->name(),
                                   .removed = item.removed},
                        trace);
    case Kind::user:
      return users_.add_to(packet, item.user, trace, to);
  }
  return false;
}

std::uint32_t Dissemination::limit_of(const Item& item, std::uint32_t claims_limit,
                                      const Listener& to) const {
  if (item.kind == Kind::user) return users_.limit_of(item.user, claims_limit, to);
  const bool death = item.kind == Kind::dead && item.rank == Rank::claim;
  if (death && to.repairs_quickly) return deaths_limit(claims_limit);
  return claims_limit;
}

Dissemination::Tier& Dissemination::tier_of(const Item& item) {
  Tiers& tiers = tiers_[static_cast<std::size_t>(item.rank)];
  if (tiers.size() <= item.told) tiers.resize(item.told + std::size_t{1});
  return tiers[item.told];
}

void Dissemination::take_out(std::uint32_t slot) {
  if (direct_) return static_cast<void>(waiting_.erase(std::ranges::find(waiting_, slot)));
  Tier& tier = tier_of(items_[slot]);
  const auto at = std::lower_bound(tier.begin(), tier.end(), slot,
                                   [this](auto a, auto b) { return before(a, b); });
  GOSSIPOD_ASSERT(at != tier.end() && *at == slot);
  tier.erase(at);
}

void Dissemination::insert(std::uint32_t slot) {
  Tier& tier = tier_of(items_[slot]);
  tier.insert(std::lower_bound(tier.begin(), tier.end(), slot,
                               [this](auto a, auto b) { return before(a, b); }),
              slot);
}

}  // namespace gossipod::swim
