#include "capi/members.h"

#include <gossipod/assert.h>

#include "capi/failures.h"
#include "capi/node.h"
#include "capi/texts.h"

using gossipod::Members;
namespace capi = gossipod::capi;

gossipod_members* gossipod_members_take(const gossipod_node* node, int32_t everyone) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::call_or_default([&] {
    return new gossipod_members{node->running().members(), everyone != 0};
  });
}

const gossipod_member* gossipod_members_next(gossipod_members* members) {
  GOSSIPOD_ASSERT(members != nullptr);
  return capi::call_or_default([&]() -> const gossipod_member* {
    if (members->next == members->end) return nullptr;
    members->shown.show(*members->next);
    ++members->next;
    return members->shown.get();
  });
}

const gossipod_member* gossipod_members_find(gossipod_members* members, const char* name,
                                             size_t size) {
  GOSSIPOD_ASSERT(members != nullptr);
  return capi::call_or_default([&]() -> const gossipod_member* {
    const auto wanted = capi::member_of(name, size);
    const gossipod::MemberEntry* const found = wanted ? members->all.find(*wanted) : nullptr;
    if (found == nullptr) return nullptr;
    members->shown.show(*found);
    return members->shown.get();
  });
}

size_t gossipod_members_count(const gossipod_members* members) {
  GOSSIPOD_ASSERT(members != nullptr);
  return members->all.size();
}

uint64_t gossipod_members_epoch(const gossipod_members* members) {
  GOSSIPOD_ASSERT(members != nullptr);
  return members->all.epoch();
}

void gossipod_members_free(gossipod_members* members) { delete members; }

gossipod_status gossipod_wait_members(gossipod_node* node, size_t least, int64_t longest,
                                      gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  const auto enough = [least](const Members& members) { return members.size() >= least; };
  return capi::answer(
      error, [&] { return node->running().wait_until(enough, gossipod::Duration{longest}); });
}
