// The commands of a Serf member that return no value, each blocking and asynchronous.
#include <gossipod/serf.h>

#include "capi/begin.h"
#include "capi/serf/arguments.h"
#include "capi/texts.h"

using gossipod::Duration;
using gossipod::JoinReport;
using gossipod::Result;
using gossipod::Serf;
using gossipod::SerfAsync;
namespace capi = gossipod::capi;
namespace serf = gossipod::serf;

gossipod_status gossipod_join_replaying(gossipod_node* node, const char* const* seeds, size_t count,
                                        int64_t longest, gossipod_status* each,
                                        gossipod_error* error) {
  return capi::join(
      seeds, count, each, error, [node, longest](const auto& copies) -> Result<JoinReport> {
        const auto self = capi::serf_of(node);
        if (!self) return self.error();
        return (*self)->join(copies, {.longest = Duration{longest}}, serf::Replay::yes);
      });
}

void gossipod_begin_join_replaying(gossipod_node* node, const char* const* seeds, size_t count,
                                   uint64_t tag) {
  capi::begin_serf(node, tag, [&](const Serf& self, const auto& operation) -> Result<void> {
    const auto copies = capi::seeds_of(seeds, count);
    if (!copies) return copies.error();
    SerfAsync::join(self, *copies, {.cancel = operation->cancel()}, serf::Replay::yes,
                    capi::completion<JoinReport>(operation));
    return {};
  });
}

gossipod_status gossipod_leave_for_restart(gossipod_node* node, int64_t longest,
                                           gossipod_error* error) {
  return capi::answer_serf(node, error, [&](Serf& self) -> Result<void> {
    return self.leave_for_restart(Duration{longest});
  });
}

void gossipod_begin_leave_for_restart(gossipod_node* node, uint64_t tag) {
  capi::begin_serf(node, tag, [&](const Serf& self, const auto& operation) -> Result<void> {
    SerfAsync::leave_for_restart(self, operation->cancel(), capi::completion<void>(operation));
    return {};
  });
}

gossipod_status gossipod_force_leave(gossipod_node* node, const char* member, size_t size,
                                     int32_t prune, gossipod_error* error) {
  return capi::answer_serf(node, error, [&](Serf& self) -> Result<void> {
    const auto name = capi::member_of(member, size);
    if (!name) return name.error();
    return self.force_leave(*name, prune != 0);
  });
}

void gossipod_begin_force_leave(gossipod_node* node, const char* member, size_t size, int32_t prune,
                                uint64_t tag) {
  capi::begin_serf(node, tag, [&](const Serf& self, const auto& operation) -> Result<void> {
    const auto name = capi::member_of(member, size);
    if (!name) return name.error();
    SerfAsync::force_leave(self, *name, prune != 0, operation->cancel(),
                           capi::completion<void>(operation));
    return {};
  });
}

gossipod_status gossipod_set_tags(gossipod_node* node, const gossipod_tag* tags, size_t count,
                                  gossipod_error* error) {
  return capi::answer_serf(node, error, [&](Serf& self) -> Result<void> {
    const auto copies = capi::tags_of(tags, count);
    if (!copies) return copies.error();
    return self.set_tags(*copies);
  });
}

void gossipod_begin_set_tags(gossipod_node* node, const gossipod_tag* tags, size_t count,
                             uint64_t tag) {
  capi::begin_serf(node, tag, [&](const Serf& self, const auto& operation) -> Result<void> {
    const auto copies = capi::tags_of(tags, count);
    if (!copies) return copies.error();
    SerfAsync::set_tags(self, *copies, operation->cancel(), capi::completion<void>(operation));
    return {};
  });
}

gossipod_status gossipod_send_event(gossipod_node* node, const char* name, size_t size,
                                    const void* payload, size_t payload_size, int32_t coalesce,
                                    gossipod_error* error) {
  return capi::answer_serf(node, error, [&](Serf& self) -> Result<void> {
    const auto event = capi::named_payload_of(name, size, payload, payload_size);
    if (!event) return event.error();
    return self.event(event->name, event->payload, coalesce != 0);
  });
}

void gossipod_begin_send_event(gossipod_node* node, const char* name, size_t size,
                               const void* payload, size_t payload_size, int32_t coalesce,
                               uint64_t tag) {
  capi::begin_serf(node, tag, [&](const Serf& self, const auto& operation) -> Result<void> {
    const auto event = capi::named_payload_of(name, size, payload, payload_size);
    if (!event) return event.error();
    SerfAsync::event(self, event->name, event->payload, coalesce != 0, operation->cancel(),
                     capi::completion<void>(operation));
    return {};
  });
}

gossipod_status gossipod_send_event_within(gossipod_node* node, const char* name, size_t size,
                                           const void* payload, size_t payload_size,
                                           int32_t coalesce, int64_t longest,
                                           gossipod_error* error) {
  return capi::answer_serf(node, error, [&](Serf& self) -> Result<void> {
    const auto event = capi::named_payload_of(name, size, payload, payload_size);
    if (!event) return event.error();
    return self.event_within(event->name, event->payload, coalesce != 0,
                             gossipod::Duration{longest});
  });
}

void gossipod_begin_send_event_within(gossipod_node* node, const char* name, size_t size,
                                      const void* payload, size_t payload_size, int32_t coalesce,
                                      int64_t longest, uint64_t tag) {
  capi::begin_serf(node, tag, [&](const Serf& self, const auto& operation) -> Result<void> {
    const auto event = capi::named_payload_of(name, size, payload, payload_size);
    if (!event) return event.error();
    SerfAsync::event_within(self, event->name, event->payload, coalesce != 0,
                            gossipod::Duration{longest}, operation->cancel(),
                            capi::completion<void>(operation));
    return {};
  });
}

gossipod_status gossipod_respond(gossipod_node* node, uint64_t query, const void* payload,
                                 size_t payload_size, gossipod_error* error) {
  return capi::answer_serf(node, error, [&](Serf& self) -> Result<void> {
    const auto data = capi::message_of(payload, payload_size);
    if (!data) return data.error();
    return self.respond(query, *data);
  });
}

void gossipod_begin_respond(gossipod_node* node, uint64_t query, const void* payload,
                            size_t payload_size, uint64_t tag) {
  capi::begin_serf(node, tag, [&](const Serf& self, const auto& operation) -> Result<void> {
    const auto data = capi::message_of(payload, payload_size);
    if (!data) return data.error();
    SerfAsync::respond(self, query, *data, operation->cancel(), capi::completion<void>(operation));
    return {};
  });
}
