#include "swim/sync/push_pull_merger.h"

#include <array>
#include <string>
#include <utility>
#include "swim/sync/compatibility.h"

namespace gossipod::swim {

// gossipod sends its own record first. memberlist sends its records in any order.
std::optional<wire::Record> sender_of(const Endpoint& from, const wire::PushPull& remote) {
  auto first = wire::Records{remote}.next();
  if (!first || remote.sync().level > 0) return first;
  const auto at = Endpoint::from_address(first->address, first->port);
  return at && at->ip == from.ip ? first : std::nullopt;
}

void PushPullMerger::make_room(std::size_t newcomers) {
  const std::size_t room = context_.config.members_max - table_.size();
  if (newcomers <= table_.size() / 8 || newcomers > room) return;
  table_.reserve(table_.size() + newcomers);
  context_.events.reserve(context_.events.size() + newcomers + 1);
}

void PushPullMerger::take_some(wire::Records& records, std::vector<wire::Record>& some) const {
  some.clear();
  std::array<std::string_view, MemberTable::expected_max> names;
  while (some.size() < names.size()) {
    auto record = records.next();
    if (!record) break;
    names[some.size()] = record->name;
    some.push_back(*record);
  }
  table_.expect(std::span{names}.first(some.size()));
}

void PushPullMerger::take(TimePoint now, const Endpoint& from, const wire::Record& record,
                          std::string_view self, std::string_view sender, bool is_own_join) {
  switch (record.state) {
    case static_cast<std::int64_t>(MemberState::alive): {
      const wire::Alive alive{.incarnation = record.incarnation,
                              .node = record.name,
                              .address = record.address,
                              .port = record.port,
                              .metadata = record.metadata,
                              .versions = record.versions};
      // When join() returns, the application expects all members of the seed.
      if (!is_own_join && record.name != sender && forgotten_.defers(now, alive, std::nullopt))
        return;
      return claims_.on_alive(now, from, alive);
    }
    case static_cast<std::int64_t>(MemberState::left): {
      const bool is_own = record.name == sender;
      return claims_.on_dead(
          now,
          {.incarnation = record.incarnation,
           .node = record.name,
           .from = record.name,
           .removed = !is_own},
          is_own ? Endpoint::from_address(record.address, record.port) : std::nullopt);
    }
    case static_cast<std::int64_t>(MemberState::suspect):
      return claims_.on_indirect_suspect(
          now, {.incarnation = record.incarnation, .node = record.name, .from = self});
    case static_cast<std::int64_t>(MemberState::dead):
      return claims_.on_suspect(
          now, {.incarnation = record.incarnation, .node = record.name, .from = self},
          std::nullopt);
    default:
      return;  // a state of the future
  }
}

bool PushPullMerger::is_brief_accusation(const wire::PushPull& request) const {
  constexpr std::size_t brief_records_max = 3;  // the sender, its former address, and this node
  if (request.join() || request.size() > brief_records_max) return false;
  wire::Records records{request};
  while (const auto record = records.next()) {
    const bool accuses = record->state != static_cast<std::int64_t>(MemberState::alive);
    if (accuses && record->name == claims_.self()->name()) return true;
  }
  return false;
}

bool PushPullMerger::is_rejoin_during_leave(const wire::PushPull& request) const {
  if (!request.join() || !claims_.has_doubts()) return false;
  wire::Records records{request};
  while (const auto record = records.next()) {
    if (claims_.defers_leave_of(record->name)) return true;
  }
  return false;
}

std::optional<Error> PushPullMerger::merge(TimePoint now, const Endpoint& from,
                                           const wire::PushPull& remote,
                                           const PushPullRequest* ours) {
  const Versions versions = table_[context_.self].identity->versions();
  if (const auto member = incompatible(versions, remote)) {
    return Error{Errc::protocol, "versions",
                 "incompatible protocol version of member " + *member +
                     std::string{version_remedy(versions, remote)}};
  }
  if (remote.join() && context_.delegate != nullptr) {
    if (std::string reason = context_.delegate->refuse_merge(remote); !reason.empty()) {
      return Error{Errc::vetoed, "merge", std::move(reason)};
    }
  }
  const MassJoin::Merge merging = mass_join_.begin_merge(now, remote, ours);
  if (ours != nullptr && (merging.alone || ours->incremental)) make_room(remote.size());
  const std::string self{claims_.self()->name()};
  const std::string_view sender = sender_of(from, remote).value_or(wire::Record{}).name;
  const bool is_own_join = ours != nullptr && ours->operation != 0;
  wire::Records records{remote};
  std::vector<wire::Record> some;
  some.reserve(MemberTable::expected_max);
  do {
    take_some(records, some);
    for (const wire::Record& record : some) take(now, from, record, self, sender, is_own_join);
  } while (!some.empty());
  mass_join_.end_merge(now, remote, ours, merging);
  if (!remote.user_state().empty() && context_.delegate != nullptr) {
    context_.delegate->merge_remote_state(remote.user_state(), remote.join());
  }
  return std::nullopt;
}

}  // namespace gossipod::swim
