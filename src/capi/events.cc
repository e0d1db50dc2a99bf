#include <gossipod/assert.h>

#include <utility>

#include "capi/failures.h"
#include "capi/node.h"
#include "capi/views.h"

namespace capi = gossipod::capi;

using FetchedEvent = capi::Fetched<capi::EventView>;

int32_t gossipod_event_descriptor(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return node->running().event_descriptor();
}

gossipod_event* gossipod_next_event(gossipod_node* node, int64_t longest) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::call_or_default([&]() -> gossipod_event* {
    auto event = longest > 0 ? node->running().next_event(gossipod::Duration{longest})
                             : node->running().next_event();
    return event ? new FetchedEvent{*std::move(event)} : nullptr;
  });
}

void gossipod_event_free(gossipod_event* event) { delete static_cast<FetchedEvent*>(event); }
