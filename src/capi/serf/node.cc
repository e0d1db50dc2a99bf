// Starts a Serf member, and reads its members and events.
#include "capi/node.h"

#include <gossipod/assert.h>
#include <gossipod/serf.h>

#include <algorithm>
#include <deque>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "capi/callbacks.h"
#include "capi/config.h"
#include "capi/serf/arguments.h"
#include "capi/serf/views.h"
#include "capi/views.h"

using gossipod::Serf;
namespace serf = gossipod::serf;

struct gossipod_serf_members {
  std::vector<serf::Member> members;
  std::deque<capi::SerfMemberView> views;
  std::size_t next = 0;
};

using SerfCallback = capi::EventCallback<serf::Handler, capi::SerfEventView>;
using FetchedSerfEvent = capi::Fetched<capi::SerfEventView>;

gossipod_status gossipod_serf_start(const gossipod_config* config,
                                    const gossipod_handlers* handlers,
                                    gossipod_serf_callback on_serf_event, gossipod_node** node,
                                    gossipod_error* error) {
  GOSSIPOD_ASSERT(config != nullptr && node != nullptr);
  *node = nullptr;
  const auto starter = [config, on_serf_event](const gossipod::Config& built,
                                               const gossipod::Parts& parts, const auto& callbacks,
                                               gossipod_node& made) -> Result<void> {
    std::shared_ptr<serf::Handler> handler;
    if (on_serf_event != nullptr)
      handler = std::make_shared<SerfCallback>(callbacks, on_serf_event);
    const auto storage = std::make_shared<std::optional<Serf>>();
    auto started =
        Serf::start(built, config->serf.value_or(serf::Options{}), std::move(handler), parts);
    if (!started) return started.error();
    Serf& member = storage->emplace(*std::move(started));
    made.begin({storage, &member}, member.node());
    return {};
  };
  gossipod_handlers none{};
  none.struct_size = sizeof none;
  return capi::answer(error, [&] {
    return capi::start(*config, handlers != nullptr ? handlers : &none, node, starter);
  });
}

int32_t gossipod_is_serf(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return node->serf() != nullptr ? 1 : 0;
}

// --- Members

gossipod_serf_members* gossipod_serf_members_take(const gossipod_node* node) {
  if (gossipod_is_serf(node) == 0) return nullptr;
  return capi::call_or_default([&] {
    auto cursor = std::make_unique<gossipod_serf_members>();
    cursor->members = node->serf()->members();
    for (const serf::Member& member : cursor->members) cursor->views.emplace_back(member);
    return cursor.release();
  });
}

const gossipod_serf_member* gossipod_serf_members_next(gossipod_serf_members* members) {
  GOSSIPOD_ASSERT(members != nullptr);
  return members->next < members->views.size() ? &members->views[members->next++] : nullptr;
}

const gossipod_serf_member* gossipod_serf_members_find(const gossipod_serf_members* members,
                                                       const char* name, size_t size) {
  GOSSIPOD_ASSERT(members != nullptr);
  return capi::call_or_default([&]() -> const gossipod_serf_member* {
    const auto wanted = capi::member_of(name, size);
    if (!wanted) return nullptr;
    const auto found = std::ranges::find(members->members, *wanted, &serf::Member::name);
    if (found == members->members.end()) return nullptr;
    return &members->views[static_cast<std::size_t>(found - members->members.begin())];
  });
}

void gossipod_serf_members_free(gossipod_serf_members* members) { delete members; }

gossipod_status gossipod_rtt(const gossipod_node* node, const char* member, size_t size,
                             const char* other, size_t other_size, int64_t* round_trip,
                             gossipod_error* error) {
  const auto estimate = [&](const Serf* self, std::string_view first, std::string_view second) {
    return self->rtt(first, second).transform([&](Duration time) {
      if (round_trip != nullptr) *round_trip = time.count();
    });
  };
  return capi::call(error, estimate, checked(capi::serf_of, node),
                    checked(capi::member_of, member, size),
                    checked(capi::member_of, other, other_size));
}

// --- Events

int32_t gossipod_serf_event_descriptor(const gossipod_node* node) {
  return gossipod_is_serf(node) != 0 ? node->serf()->event_descriptor() : -1;
}

gossipod_serf_event* gossipod_next_serf_event(gossipod_node* node, int64_t longest) {
  if (gossipod_is_serf(node) == 0) return nullptr;
  return capi::call_or_default([&]() -> gossipod_serf_event* {
    auto event = node->serf()->next_event(Duration{longest});
    return event ? new FetchedSerfEvent{*std::move(event)} : nullptr;
  });
}

void gossipod_serf_event_free(gossipod_serf_event* event) {
  delete static_cast<FetchedSerfEvent*>(event);
}
