// Rendezvous hashing and the leader hint, for plain and Serf members.
#include <gossipod/assert.h>
#include <gossipod/leader.h>
#include <gossipod/rendezvous.h>
#include <gossipod/serf.h>
#include <gossipod/serf_members.h>

#include <algorithm>
#include <cstring>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "capi/members.h"
#include "capi/serf/arguments.h"
#include "capi/texts.h"
#include "capi/views.h"

using gossipod::MemberEntry;
using gossipod::Members;
using gossipod::Rendezvous;
namespace serf = gossipod::serf;

struct gossipod_rendezvous {
  gossipod_rendezvous(const Members& members, gossipod_weigh weigh, void* user)
      : assignment{members, [&](const MemberEntry& entry) {
                     capi::MemberView& view = views[&entry];
                     view.show(entry);
                     return weigh != nullptr ? weigh(user, view.get()) : 1;
                   }} {}

  [[nodiscard]] const gossipod_member* view_of(const MemberEntry* entry) const {
    return entry != nullptr ? views.at(entry).get() : nullptr;
  }
  void write(const std::vector<const MemberEntry*>& entries, const gossipod_member** to) const {
    std::ranges::transform(entries, to, [this](const auto* entry) { return view_of(entry); });
  }

  std::map<const MemberEntry*, capi::MemberView> views;  // filled while `assignment` is constructed
  Rendezvous assignment;
};

namespace {

// For functions that cannot report an error. NULL counts as empty.
std::string_view string_of(const char* text, std::size_t size) {
  if (text == nullptr) return {};
  return {text, size == GOSSIPOD_TEXT ? std::strlen(text) : size};
}

Result<serf::Member> participant_of(const gossipod_participant& given) {
  const auto name =
      capi::text_of(given.name.data, given.name.size, {"name", gossipod::limits::name_bytes_max});
  if (!name) return name.error();
  serf::Member member{.name = std::string{*name}, .status = serf::Status::alive};
  if (given.tag_count > 0) {
    auto tags = capi::tags_of(given.tags, given.tag_count);
    if (!tags) return tags.error();
    member.tags = *std::move(tags);
    return member;
  }
  const auto metadata = capi::metadata_of(given.metadata.data, given.metadata.size);
  if (!metadata) return metadata.error();
  // In Serf protocol 2, the role is the whole metadata.
  member.versions.delegate_current = 2;
  member.tags.emplace("role", *metadata);
  return member;
}

Result<Members> snapshot_of(std::span<const gossipod_participant> list) {
  std::vector<serf::Member> members;
  std::set<std::string> names;
  for (const gossipod_participant& given : list) {
    auto member = participant_of(given);
    if (!member) return member.error();
    if (!names.insert(member->name).second) {
      return Error{Errc::invalid_config, "name", member->name + " is listed twice"};
    }
    members.push_back(*std::move(member));
  }
  Members snapshot = serf::members_of(members);
  std::size_t index = 0;
  for (const MemberEntry& entry : snapshot) {
    if (list[index].tag_count > 0 && serf::tags_of(entry.metadata()) != members[index].tags) {
      return Error{Errc::too_large, "tags", "do not fit in a member's metadata"};
    }
    ++index;
  }
  return snapshot;
}

}  // namespace

// --- Snapshots

gossipod_members* gossipod_participants_take(const gossipod_node* node) {
  if (gossipod_is_serf(node) == 0) return gossipod_members_take(node, 0);
  return capi::call_or_default([&] {
    return new gossipod_members{serf::members_of(node->serf()->members()), false};
  });
}

gossipod_status gossipod_members_from(const gossipod_participant* list, size_t count,
                                      gossipod_members** members, gossipod_error* error) {
  GOSSIPOD_ASSERT(members != nullptr);
  *members = nullptr;
  return capi::answer(error, [&]() -> Result<void> {
    if (list == nullptr && count > 0)
      return Error{Errc::invalid_config, "list", "the pointer is NULL"};
    auto snapshot = snapshot_of({list, count});
    if (!snapshot) return snapshot.error();
    *members = new gossipod_members{*std::move(snapshot), false};
    return {};
  });
}

int32_t gossipod_member_tag(const gossipod_member* member, const char* key, size_t size,
                            gossipod_bytes* value) {
  GOSSIPOD_ASSERT(member != nullptr);
  return capi::call_or_default([&] {
    const std::string_view metadata{member->metadata.data, member->metadata.size};
    const serf::Tags tags = serf::tags_of(metadata);
    const auto found = tags.find(string_of(key, size));
    if (found == tags.end()) return 0;
    // The encoding stores values verbatim, and any occurrence has the same bytes.
    if (value != nullptr)
      *value = capi::bytes_of(metadata.substr(metadata.find(found->second), found->second.size()));
    return 1;
  });
}

// --- Rendezvous hashing

gossipod_rendezvous* gossipod_rendezvous_new(const gossipod_members* members, gossipod_weigh weigh,
                                             void* user) {
  GOSSIPOD_ASSERT(members != nullptr);
  return capi::call_or_default([&] { return new gossipod_rendezvous{members->all, weigh, user}; });
}

const gossipod_member* gossipod_rendezvous_owner(const gossipod_rendezvous* rendezvous,
                                                 const char* key, size_t size) {
  GOSSIPOD_ASSERT(rendezvous != nullptr);
  return rendezvous->view_of(rendezvous->assignment.owner(string_of(key, size)));
}

size_t gossipod_rendezvous_owners(const gossipod_rendezvous* rendezvous, const char* key,
                                  size_t size, const gossipod_member** owners, size_t room) {
  GOSSIPOD_ASSERT(rendezvous != nullptr && (owners != nullptr || room == 0));
  return capi::call_or_default([&] {
    const auto entries = rendezvous->assignment.owners(string_of(key, size), room);
    rendezvous->write(entries, owners);
    return entries.size();
  });
}

gossipod_status gossipod_rendezvous_partitions(const gossipod_rendezvous* rendezvous,
                                               uint32_t count, uint32_t slack,
                                               const gossipod_member** owners,
                                               gossipod_error* error) {
  GOSSIPOD_ASSERT(rendezvous != nullptr && (owners != nullptr || count == 0));
  return capi::answer(error, [&] {
    rendezvous->write(rendezvous->assignment.partitions(count, slack), owners);
    return Result<void>{};
  });
}

uint64_t gossipod_rendezvous_score(const char* member, size_t size, const char* key,
                                   size_t key_size, uint32_t place) {
  return Rendezvous::score(string_of(member, size), string_of(key, key_size), place);
}

void gossipod_rendezvous_free(gossipod_rendezvous* rendezvous) { delete rendezvous; }

// --- The leader hint

uint64_t gossipod_candidacy(const gossipod_members* members) {
  GOSSIPOD_ASSERT(members != nullptr);
  return capi::call_or_default(
      [&]() -> uint64_t { return std::stoull(gossipod::candidate_tag(members->all)); });
}

const gossipod_member* gossipod_leader_hint(gossipod_members* members) {
  GOSSIPOD_ASSERT(members != nullptr);
  return capi::call_or_default([&]() -> const gossipod_member* {
    const auto leader = gossipod::leader_hint(members->all);
    if (!leader) return nullptr;
    members->shown.show(*members->all.find(leader->name));
    return members->shown.get();
  });
}
