#include "swim/gossip/dissemination.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <algorithm>
#include <array>
#include <limits>
#include <type_traits>

#include "swim/gossip/broadcast_number.h"

namespace gossipod::swim {
namespace {

std::array<std::uint8_t, 6> bytes_of(const Versions& versions) {
  return {versions.protocol_min, versions.protocol_max, versions.protocol_current,
          versions.delegate_min, versions.delegate_max, versions.delegate_current};
}

}  // namespace

wire::Alive Dissemination::alive_of(const Item& item) const {
  return wire::Alive{.incarnation = item.incarnation,
                     .node = item.ref->name(),
                     .address = item.ref->address(),
                     .port = item.ref->endpoint().port,
                     .metadata = item.ref->metadata(),
                     .versions = {}};
}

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
  wire::Alive message = alive_of(item);
  const auto versions = bytes_of(item.ref->versions());
  if (item.ref->knows_versions()) message.versions = versions;
  item.length = static_cast<std::uint16_t>(wire::encoded_size(message));
  queue(std::move(item), {}, operation);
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

void Dissemination::queue_accusation(MemberIndex about, Kind kind, Rank rank,
                                     const IdentityRef& from, OperationId operation) {
  const Row& row = table_[about];
  queue_accusation({.ref = from,
                    .about = about.value(),
                    .incarnation = row.incarnation,
                    .kind = kind,
                    .rank = rank,
                    .removed = row.removed},
                   operation);
}

void Dissemination::forward_leave(MemberIndex about, Incarnation incarnation) {
  queue_accusation({.ref = table_[about].identity,
                    .about = about.value(),
                    .incarnation = incarnation,
                    .kind = Kind::dead,
                    .rank = Rank::claim,
                    .removed = wire::Dead::unchecked},
                   0);
}

void Dissemination::queue_accusation(Item item, OperationId operation) {
  // Both kinds have the same shape, and so the same length.
  const wire::Dead message{.incarnation = item.incarnation,
                           .node = table_[MemberIndex{item.about}].identity->name(),
                           .from = item.ref->name(),
                           .removed = item.removed};
  item.length = static_cast<std::uint16_t>(wire::encoded_size(message));
  queue(std::move(item), {}, operation);
}

std::optional<Dissemination::Ticket> Dissemination::tell_user(Bytes payload, std::size_t bytes_max,
                                                              std::int64_t broadcast,
                                                              std::uint8_t told,
                                                              const Provenance& provenance) {
  if (user_bytes_ + payload.size() > bytes_max) return std::nullopt;
  if (users_live_ >= limits::user_broadcasts_max) return std::nullopt;  // they may be empty
  user_bytes_ += payload.size();
  ++users_live_;
  Item item{.told = told, .kind = Kind::user, .rank = Rank::user};
  item.length = static_cast<std::uint16_t>(
      payload.size() + (broadcast == 0 ? 1 : broadcast_overhead) + provenance.id_bytes());
  Extra& extra = extra_of(item);
  extra.broadcast = broadcast;
  extra.provenance = provenance;
  extra.short_mark = broadcast != 0 && has_short_mark(broadcast, payload);
  const std::uint32_t slot = queue(std::move(item), payload, 0);
  return Ticket{slot, items_[slot].id};
}

bool Dissemination::tell_more_often(const Ticket& ticket) {
  if (!is_queued(ticket)) return false;
  items_[ticket.slot].often = true;
  return true;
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
  if (direct_) {
    if (waiting_.front() == slot) place_ = 0;
    std::erase(waiting_, slot);
    return finish(slot);
  }
  take_out(slot);
  finish(slot);
}

bool Dissemination::wait_for(MemberIndex about, OperationId operation) {
  const std::uint32_t slot = table_[about].told;
  if (slot == no_slot) return false;
  extra_of(items_[slot]).operations.push_back(operation);
  return true;
}

void Dissemination::release(MemberIndex about) {
  const std::uint32_t slot = table_[about].told;
  if (slot == no_slot || items_[slot].extra == no_slot) return;
  std::vector<OperationId>& operations = extras_[items_[slot].extra].operations;
  finished_.insert(finished_.end(), operations.begin(), operations.end());
  operations.clear();
}

Dissemination::Extra& Dissemination::extra_of(Item& item) {
  if (item.extra == no_slot && free_extras_.empty()) {
    item.extra = static_cast<std::uint32_t>(extras_.size());
    extras_.emplace_back();
  } else if (item.extra == no_slot) {
    item.extra = free_extras_.back();
    free_extras_.pop_back();
  }
  return extras_[item.extra];
}

std::uint32_t Dissemination::queue(Item item, Bytes payload, OperationId operation) {
  if (item.kind != Kind::user) forget(MemberIndex{item.about});
  item.id = next_id_++;
  item.hashed = table_.slots() > 64;
  fresh_ = true;
  if (item.kind == Kind::user) extra_of(item).payload.assign(payload.begin(), payload.end());
  if (operation != 0) extra_of(item).operations.push_back(operation);
  std::uint32_t slot = static_cast<std::uint32_t>(items_.size());
  if (free_.empty()) {
    items_.push_back(std::move(item));
  } else {
    slot = free_.back();
    free_.pop_back();
    items_[slot] = std::move(item);
  }
  if (items_[slot].kind != Kind::user) table_.row(MemberIndex{items_[slot].about}).told = slot;
  ++live_;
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
    table_.row(MemberIndex{item.about}).told = no_slot;
  } else {
    --users_live_;
  }
  if (item.extra != no_slot) {
    Extra& extra = extras_[item.extra];
    finished_.insert(finished_.end(), extra.operations.begin(), extra.operations.end());
    user_bytes_ -= extra.payload.size();
    extra = Extra{};
    free_extras_.push_back(item.extra);
  }
  item = Item{};
  free_.push_back(slot);
  --live_;
}

bool Dissemination::before(std::uint32_t a, std::uint32_t b) const {
  const Item& left = items_[a];
  const Item& right = items_[b];
  return left.length != right.length ? left.length > right.length : left.id > right.id;
}

void Dissemination::take(wire::PacketBuilder& packet, std::uint32_t limit, Delegate* delegate,
                         const PacketTrace* trace, const Listener& to) {
  known_seen_ = 0;
  if (live_ == 0 && delegate == nullptr) return;
  taken_.clear();
  if (delegate != nullptr) delegate->begin_packet();
  take_from(Rank::own, packet, packet.room(), trace, to);
  // The claims first, but for what the users have saved up: something long has its turn as well.
  const bool users_wait = users_live_ > 0 || delegate != nullptr;
  users_credit_ = users_wait && live_ > users_live_
                      ? std::min(users_credit_ + packet.room() / users_share, packet.room())
                      : 0;
  take_from(Rank::claim, packet, packet.room() - users_credit_, trace, to);
  std::size_t used = take_from(Rank::user, packet, packet.room(), trace, to);
  if (delegate != nullptr) used += take_from(*delegate, packet, packet.room(), trace);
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
  if (live_ == 0) give_up_memory();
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

std::size_t Dissemination::take_from(Delegate& delegate, wire::PacketBuilder& packet,
                                     std::size_t bytes_max, const PacketTrace* trace) {
  const std::size_t room = packet.room();
  std::size_t used = 0;
  while (used + 1 < bytes_max && packet.room() > 1) {  // one byte is for the type
    const std::size_t most = std::min(packet.room(), bytes_max - used) - 1;
    const Bytes payload = delegate.next_broadcast(most);
    // A delegate that ignores the limit is not listened to.
    if (payload.data() == nullptr || payload.size() > most ||
        !names_.add_own(packet, payload, trace)) {
      break;
    }
    used = std::min(room - packet.room(), bytes_max);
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

std::uint32_t Dissemination::told_about(std::string_view member) const {
  if (live_ == users_live_ || direct_) return no_slot;
  const auto known = table_.find(member);
  return known ? table_[*known].told : no_slot;
}

void Dissemination::on_heard(const Endpoint& from, const wire::Alive& claim, std::uint32_t limit) {
  const std::uint32_t slot = told_about(claim.node);
  if (slot == no_slot || items_[slot].kind != Kind::alive) return;
  if (items_[slot].incarnation == claim.incarnation) note_knowing(slot, from, limit);
}

void Dissemination::on_heard(const Endpoint& from, const wire::Suspect& claim,
                             std::uint32_t limit) {
  const std::uint32_t slot = told_about(claim.node);
  if (slot == no_slot || items_[slot].kind != Kind::suspect) return;
  const Item& item = items_[slot];
  const bool same = item.incarnation == claim.incarnation && item.ref->name() == claim.from;
  if (same) note_knowing(slot, from, limit);
}

void Dissemination::on_heard(const Endpoint& from, const wire::Dead& claim, std::uint32_t limit) {
  const std::uint32_t slot = told_about(claim.node);
  if (slot == no_slot || items_[slot].kind != Kind::dead) return;
  if (items_[slot].incarnation != claim.incarnation) return;
  note_knowing(slot, from, deaths_limit(limit));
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
  if (limit == 0 || item.extra != no_slot || is_farewell(item)) return;
  take_out(slot);
  if (++item.told >= limit) {
    finish(slot);
  } else {
    insert(slot);
  }
}

bool Dissemination::lacks_something(MemberIndex member, bool closely) const {
  constexpr std::size_t long_queue = 16;
  if (live_ > long_queue && !closely) return true;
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
  if (live_ == 0) give_up_memory();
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

std::optional<MemberIndex> Dissemination::tell_next(wire::PacketBuilder& packet, MemberIndex self,
                                                    const PacketTrace* trace) {
  while (!greeted_.empty()) {
    const MemberIndex member = greeted_.back();
    greeted_.pop_back();
    Item us{.ref = table_[self].identity, .incarnation = table_[self].incarnation, .first = true};
    if (!is_gone(table_[self].state) && table_[member].identity &&
        add_directly(packet, us, member, trace)) {
      return member;
    }
  }
  for (; !waiting_.empty(); place_ = 0) {
    const std::uint32_t slot = waiting_.front();
    const bool fits = items_[slot].length <= packet.room();
    dropped_ += fits ? 0 : 1;
    while (fits && place_ < table_.slots()) {
      const MemberIndex member{place_++};
      if (must_hear(member, items_[slot], self) &&
          add_directly(packet, items_[slot], member, trace)) {
        return member;
      }
    }
    waiting_.erase(waiting_.begin());
    finish(slot);
  }
  return std::nullopt;
}

// The accused as well, or it could not answer.
bool Dissemination::must_hear(MemberIndex member, const Item& item, MemberIndex self) const {
  const Row& row = table_[member];
  if (!row.identity || member == self) return false;
  return !is_gone(row.state) || member.value() == item.about;
}

void Dissemination::give_up_memory() {
  constexpr std::size_t items_kept = 16;
  if (items_.capacity() <= items_kept) return;
  const auto give_up = [](auto& vector) {
    std::remove_reference_t<decltype(vector)>{}.swap(vector);
  };
  give_up(items_);  // and not `= {}`, which would keep the memory
  give_up(free_);
  give_up(extras_);
  give_up(free_extras_);
  give_up(taken_);
  for (Tiers& tiers : tiers_) give_up(tiers);
}

bool Dissemination::add_directly(wire::PacketBuilder& packet, const Item& item, MemberIndex to,
                                 const PacketTrace* trace) {
  if (trace == nullptr) return add_to(packet, item, nullptr);
  const PacketTrace known{trace->reporter, trace->now, table_[to].identity->endpoint()};
  return add_to(packet, item, &known);
}

bool Dissemination::add_to(wire::PacketBuilder& packet, const Item& item, const PacketTrace* trace,
                           const Listener& to) {
  switch (item.kind) {
    case Kind::alive: {
      wire::Alive message = alive_of(item);
      const auto versions = bytes_of(item.ref->versions());
      if (item.ref->knows_versions()) message.versions = versions;
      return add_traced(packet, message, trace, item.first);
    }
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
    case Kind::user: {
      const Extra& extra = extras_[item.extra];
      // Both or neither: the item's length leaves room for the two.
      if (packet.parts() + 2 > limits::compound_parts_max) return false;
      if (extra.broadcast == 0) return names_.add_own(packet, extra.payload, trace);
      return names_.add_broadcast(
          packet, extra.broadcast,
          mark_of(extra.broadcast, to.compares && extra.short_mark, to.now, extra.provenance),
          extra.payload, trace);
    }
  }
  return false;
}

std::uint32_t Dissemination::limit_of(const Item& item, std::uint32_t claims_limit,
                                      const Listener& to) const {
  const bool broadcast =
      item.kind == Kind::user && item.extra != no_slot && extras_[item.extra].broadcast != 0;
  const bool death = item.kind == Kind::dead && item.rank == Rank::claim;
  if (death && to.repairs_quickly) return deaths_limit(claims_limit);
  if (!broadcast) return claims_limit;
  return to.repairs_quickly && !item.often ? told_where_mended : claims_limit + claims_limit / 2;
}

Dissemination::Tier& Dissemination::tier_of(const Item& item) {
  Tiers& tiers = tiers_[static_cast<std::size_t>(item.rank)];
  if (tiers.size() <= item.told) tiers.resize(item.told + std::size_t{1});
  return tiers[item.told];
}

void Dissemination::take_out(std::uint32_t slot) {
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
