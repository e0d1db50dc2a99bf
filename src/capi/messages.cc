#include <gossipod/assert.h>

#include <string_view>

#include "capi/calls.h"
#include "capi/packed_messages.h"

using gossipod::Gossipod;

gossipod_status gossipod_send(gossipod_node* node, const char* member, size_t size,
                              const void* data, size_t data_size, gossipod_error* error) {
  return capi::call(error, &Gossipod::send, plain(node), checked(capi::member_of, member, size),
                    checked(capi::message_of, data, data_size));
}

gossipod_status gossipod_send_to(gossipod_node* node, const char* address, const void* data,
                                 size_t data_size, gossipod_error* error) {
  return capi::call(error, &Gossipod::send_to, plain(node), checked(capi::endpoint_of, address),
                    checked(capi::message_of, data, data_size));
}

gossipod_status gossipod_send_reliable(gossipod_node* node, const char* member, size_t size,
                                       const void* data, size_t data_size, int64_t longest,
                                       gossipod_error* error) {
  return capi::call(error, &Gossipod::send_reliable, plain(node),
                    checked(capi::member_of, member, size),
                    checked(capi::message_of, data, data_size), Duration{longest});
}

size_t gossipod_max_broadcast_bytes(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return node->running().max_broadcast_bytes();
}

gossipod_status gossipod_broadcast(gossipod_node* node, const void* data, size_t data_size,
                                   gossipod_error* error) {
  return capi::call(error, &Gossipod::broadcast, plain(node),
                    checked(capi::message_of, data, data_size));
}

gossipod_status gossipod_broadcast_within(gossipod_node* node, const void* data, size_t data_size,
                                          int64_t longest, gossipod_error* error) {
  return capi::call(error, &Gossipod::broadcast_within, plain(node),
                    checked(capi::message_of, data, data_size), Duration{longest});
}

gossipod_status gossipod_broadcast_many(gossipod_node* node, const void* data, const size_t* sizes,
                                        size_t count, size_t* sent, gossipod_error* error) {
  const auto broadcast = [&](Gossipod* self) {
    return capi::send_packed(data, sizes, count, sent,
                             [self](std::string_view message) { return self->broadcast(message); });
  };
  return capi::call(error, broadcast, plain(node));
}

gossipod_status gossipod_set_metadata(gossipod_node* node, const void* data, size_t data_size,
                                      int64_t longest, gossipod_error* error) {
  return capi::call(error, &Gossipod::set_metadata, plain(node),
                    checked(capi::metadata_of, data, data_size), Duration{longest});
}

gossipod_status gossipod_ping(gossipod_node* node, const char* member, size_t size,
                              int64_t* round_trip, gossipod_error* error) {
  const auto ping = [&](Gossipod* self, std::string_view name) {
    return self->ping(name).transform([&](Duration time) {
      if (round_trip != nullptr) *round_trip = time.count();
    });
  };
  return capi::call(error, ping, plain(node), checked(capi::member_of, member, size));
}
