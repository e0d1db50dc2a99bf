// The commands of a Serf member that return no value, each blocking and asynchronous.
#include <gossipod/serf.h>

#include <string_view>

#include "capi/calls.h"
#include "capi/packed_messages.h"
#include "capi/serf/arguments.h"

using gossipod::JoinReport;
using gossipod::Serf;
using gossipod::SerfAsync;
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
  const auto join = [](const auto& self, const auto& copies, const auto& cancel, const auto& done) {
    SerfAsync::join(self, copies, {.cancel = cancel}, serf::Replay::yes, done);
  };
  capi::begin(node, tag, join, checked(capi::serf_of, node), checked(capi::seeds_of, seeds, count));
}

gossipod_status gossipod_leave_for_restart(gossipod_node* node, int64_t longest,
                                           gossipod_error* error) {
  return capi::call(error, &Serf::leave_for_restart, checked(capi::serf_of, node),
                    Duration{longest});
}

void gossipod_begin_leave_for_restart(gossipod_node* node, uint64_t tag) {
  capi::begin(node, tag, &SerfAsync::leave_for_restart, checked(capi::serf_of, node));
}

gossipod_status gossipod_force_leave(gossipod_node* node, const char* member, size_t size,
                                     int32_t prune, gossipod_error* error) {
  return capi::call(error, &Serf::force_leave, checked(capi::serf_of, node),
                    checked(capi::member_of, member, size), prune != 0);
}

void gossipod_begin_force_leave(gossipod_node* node, const char* member, size_t size, int32_t prune,
                                uint64_t tag) {
  capi::begin(node, tag, &SerfAsync::force_leave, checked(capi::serf_of, node),
              checked(capi::member_of, member, size), prune != 0);
}

gossipod_status gossipod_set_tags(gossipod_node* node, const gossipod_tag* tags, size_t count,
                                  gossipod_error* error) {
  return capi::call(error, &Serf::set_tags, checked(capi::serf_of, node),
                    checked(capi::tags_of, tags, count));
}

void gossipod_begin_set_tags(gossipod_node* node, const gossipod_tag* tags, size_t count,
                             uint64_t tag) {
  capi::begin(node, tag, &SerfAsync::set_tags, checked(capi::serf_of, node),
              checked(capi::tags_of, tags, count));
}

gossipod_status gossipod_send_event(gossipod_node* node, const char* name, size_t size,
                                    const void* payload, size_t payload_size, int32_t coalesce,
                                    gossipod_error* error) {
  return capi::call(error, &Serf::event, checked(capi::serf_of, node),
                    capi::name_argument(name, size), capi::payload_argument(payload, payload_size),
                    coalesce != 0);
}

void gossipod_begin_send_event(gossipod_node* node, const char* name, size_t size,
                               const void* payload, size_t payload_size, int32_t coalesce,
                               uint64_t tag) {
  capi::begin(node, tag, &SerfAsync::event, checked(capi::serf_of, node),
              capi::name_argument(name, size), capi::payload_argument(payload, payload_size),
              coalesce != 0);
}

gossipod_status gossipod_send_event_within(gossipod_node* node, const char* name, size_t size,
                                           const void* payload, size_t payload_size,
                                           int32_t coalesce, int64_t longest,
                                           gossipod_error* error) {
  return capi::call(error, &Serf::event_within, checked(capi::serf_of, node),
                    capi::name_argument(name, size), capi::payload_argument(payload, payload_size),
                    coalesce != 0, Duration{longest});
}

void gossipod_begin_send_event_within(gossipod_node* node, const char* name, size_t size,
                                      const void* payload, size_t payload_size, int32_t coalesce,
                                      int64_t longest, uint64_t tag) {
  capi::begin(node, tag, &SerfAsync::event_within, checked(capi::serf_of, node),
              capi::name_argument(name, size), capi::payload_argument(payload, payload_size),
              coalesce != 0, Duration{longest});
}

gossipod_status gossipod_send_event_many(gossipod_node* node, const char* name, size_t size,
                                         int32_t coalesce, const void* data, const size_t* sizes,
                                         size_t count, size_t* sent, gossipod_error* error) {
  const auto send = [&](Serf* self, std::string_view event) {
    return capi::send_packed(data, sizes, count, sent, [&](std::string_view payload) {
      return self->event(event, payload, coalesce != 0);
    });
  };
  return capi::call(error, send, checked(capi::serf_of, node), capi::name_argument(name, size));
}

gossipod_status gossipod_respond(gossipod_node* node, uint64_t query, const void* payload,
                                 size_t payload_size, gossipod_error* error) {
  return capi::call(error, &Serf::respond, checked(capi::serf_of, node), query,
                    checked(capi::message_of, payload, payload_size));
}

void gossipod_begin_respond(gossipod_node* node, uint64_t query, const void* payload,
                            size_t payload_size, uint64_t tag) {
  capi::begin(node, tag, &SerfAsync::respond, checked(capi::serf_of, node), query,
              checked(capi::message_of, payload, payload_size));
}
