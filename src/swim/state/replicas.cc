#include "swim/state/replicas.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <utility>

#include "swim/common/digest.h"

namespace gossipod::swim {

// --- Membership

void Replicas::on_live(MemberIndex member) {
  if (member.value() >= slots()) replicas_.resize(std::size_t{member.value()} + 1);
  const Stamp last = retired_.take(table_[member].identity->name());
  const bool had_map = last != Stamp{} && !wire::is_closed(last);
  (*this)[member] = {.live = true,
                     .support = had_map ? Replica::Support::yes : Replica::Support::unknown,
                     .stamp = last,
                     .announced = last};
}

void Replicas::on_gone(MemberIndex member) {
  const Stamp last = (*this)[member].stamp;
  if (last != Stamp{}) retired_.add(table_[member].identity->name(), last);
  replace(member, {last});
  (*this)[member] = {};
}

std::optional<MemberIndex> Replicas::find_peer(const wire::StateSender& sender) const {
  const auto member = table_.find_live(sender.name);
  if (!member || *member == context_.self) return std::nullopt;
  return table_[*member].identity->endpoint() == sender.endpoint ? member : std::nullopt;
}

wire::StateSender Replicas::sender() const {
  const Identity& self = *local_identity();
  return {self.name(), self.endpoint()};
}

// --- Changes

bool Replicas::apply(TimePoint now, MemberIndex member, const wire::StateRecord& record) {
  using Kind = wire::StateRecord::Kind;
  Replica& replica = (*this)[member];
  const bool advances =
      record.stamp.generation >= replica.announced.generation && !wire::is_closed(record.stamp) &&
      (record.stamp > replica.stamp || (record.stamp == replica.stamp && !replica.map));
  const bool continues = record.kind == Kind::delta && replica.map &&
                         record.stamp.generation == replica.stamp.generation &&
                         record.base <= replica.stamp.version;
  if (advances && !fits(replica, record.bytes)) {
    refuse(now, member, record);
  } else if (advances && (continues || record.kind == Kind::snapshot)) {
    const State map = StateEditor::apply(continues ? replica.map.value_or(State{}) : State{},
                                         record.stamp, record.changes);
    if (map.bytes() != record.bytes || map.size() > limits::state_keys_max) return false;
    replace(member, {record.stamp, map});
    if (continues) {
      replica.log.add(map, record.changes);
    } else {
      replica.log.reset(record.stamp.version);
    }
  } else if (advances && replica.refused_bytes) {
    replace(member, {replica.stamp});  // it fits now, so it is wanted again
  }
  announce(member, record.stamp);
  return true;
}

void Replicas::announce(MemberIndex member, Stamp stamp) {
  Replica& replica = (*this)[member];
  if (stamp <= replica.announced || stamp.generation == 0) return;
  replica.announced = stamp;
  replica.support = wire::is_closed(stamp) ? Replica::Support::no : Replica::Support::yes;
  if (!wire::is_closed(stamp)) return;
  replica.doubted = false;
  replace(member, {stamp});
}

void Replicas::set_own(State map, std::optional<std::span<const KeyChange>> changes) {
  Replica& own = (*this)[context_.self];
  const Stamp stamp = map.stamp();
  if (changes) {
    own.log.add(map, *changes);
  } else {
    own.log.reset(stamp.version);
  }
  own.announced = stamp;
  replace(context_.self, {stamp, std::move(map)});
}

bool Replicas::fits(const Replica& replica, std::size_t bytes) const {
  return bytes_ - (replica.map ? replica.map->bytes() : 0) + bytes <= context_.config.state_bytes;
}

void Replicas::refuse(TimePoint now, MemberIndex member, const wire::StateRecord& record) {
  if (!(*this)[member].refused_bytes) {
    context_.reporter.count(Counter::state_maps_refused);
    context_.reporter.tell_limited(
        now, Fact::Level::warning, Fact::Id::state_refused,
        {{"member", record.owner}, {"bytes", std::uint64_t{record.bytes}}});
  }
  replace(member, {record.stamp, std::nullopt, record.bytes});
}

bool Replicas::reconsider_refused() {
  if (!std::exchange(has_shrunk_, false) || refused_ == 0) return false;
  std::size_t promised = 0;
  for (std::uint32_t slot = 0; slot < slots(); ++slot) {
    const Replica& replica = replicas_[slot];
    if (!replica.refused_bytes || !fits(replica, promised + replica.bytes())) continue;
    promised += replica.bytes();
    replace(MemberIndex{slot}, {replica.stamp});
  }
  return promised > 0;
}

void Replicas::replace(MemberIndex member, Content content) {
  Replica& replica = (*this)[member];
  const bool visible = replica.map || content.map;
  if (member != context_.self) {
    const std::size_t before = replica.map ? replica.map->bytes() : 0;
    const std::size_t after = content.map ? content.map->bytes() : 0;
    bytes_ = bytes_ - before + after;
    has_shrunk_ = has_shrunk_ || after < before;
  }
  maps_ = maps_ - (replica.map ? 1 : 0) + (content.map ? 1 : 0);
  refused_ = refused_ - (replica.refused_bytes ? 1 : 0) + (content.refused_bytes ? 1 : 0);
  digest_ -= digest_part(member);
  replica.stamp = content.stamp;
  replica.map = std::move(content.map);
  replica.refused_bytes = content.refused_bytes;
  digest_ += digest_part(member);
  context_.state_digest = digest_;
  replica.fetch_at = replica.detour_at = {};
  replica.detours = 0;
  if (!replica.map) replica.log.reset(0);
  const Row& row = table_[member];
  if (visible) updates_.push({row.identity, row.incarnation, row.reported_state(), replica.map});
}

// Part of the wire format.
std::uint64_t Replicas::digest_part(MemberIndex member) const {
  const Replica& replica = (*this)[member];
  if (!replica.counts()) return 0;
  const std::uint64_t name = common_hash(table_[member].identity->name());
  return split_mix(split_mix(name + replica.stamp.generation) + replica.stamp.version);
}

void Replicas::check_invariants() const {
  std::uint64_t digest = 0;
  std::size_t bytes = 0;
  std::size_t live = 0;
  for (std::uint32_t slot = 0; slot < slots(); ++slot) {
    const MemberIndex member{slot};
    const Replica& replica = replicas_[slot];
    GOSSIPOD_ASSERT(replica.live == (table_[member].identity && !is_gone(table_[member].state)));
    GOSSIPOD_ASSERT(replica.live || (!replica.counts() && !replica.is_wanted()));
    GOSSIPOD_ASSERT(replica.stamp <= replica.announced);
    GOSSIPOD_ASSERT(!replica.map ||
                    (replica.map->stamp() == replica.stamp && !replica.refused_bytes));
    digest += digest_part(member);
    if (replica.map && member != context_.self) bytes += replica.bytes();
    live += replica.live ? 1 : 0;
  }
  GOSSIPOD_ASSERT(digest == digest_ && live == table_.live());
  GOSSIPOD_ASSERT(bytes == bytes_ && bytes <= context_.config.state_bytes);
}

}  // namespace gossipod::swim
