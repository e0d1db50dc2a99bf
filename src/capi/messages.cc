#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <string_view>

#include "capi/failures.h"
#include "capi/node.h"
#include "capi/texts.h"

using gossipod::Duration;
using gossipod::Result;
namespace capi = gossipod::capi;

gossipod_status gossipod_send(gossipod_node* node, const char* member, size_t size,
                              const void* data, size_t data_size, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto name = capi::member_of(member, size);
    if (!name) return name.error();
    const auto message = capi::message_of(data, data_size);
    return message ? node->running().send(*name, *message) : message.error();
  });
}

gossipod_status gossipod_send_to(gossipod_node* node, const char* address, const void* data,
                                 size_t data_size, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto endpoint = capi::endpoint_of(address);
    if (!endpoint) return endpoint.error();
    const auto message = capi::message_of(data, data_size);
    return message ? node->running().send_to(*endpoint, *message) : message.error();
  });
}

gossipod_status gossipod_send_reliable(gossipod_node* node, const char* member, size_t size,
                                       const void* data, size_t data_size, int64_t longest,
                                       gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto name = capi::member_of(member, size);
    if (!name) return name.error();
    const auto message = capi::message_of(data, data_size);
    if (!message) return message.error();
    return node->running().send_reliable(*name, *message, Duration{longest});
  });
}

size_t gossipod_max_broadcast_bytes(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return node->running().max_broadcast_bytes();
}

gossipod_status gossipod_broadcast(gossipod_node* node, const void* data, size_t data_size,
                                   gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto message = capi::message_of(data, data_size);
    return message ? node->running().broadcast(*message) : message.error();
  });
}

gossipod_status gossipod_broadcast_within(gossipod_node* node, const void* data, size_t data_size,
                                          int64_t longest, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto message = capi::message_of(data, data_size);
    if (!message) return message.error();
    return node->running().broadcast_within(*message, Duration{longest});
  });
}

gossipod_status gossipod_set_metadata(gossipod_node* node, const void* data, size_t data_size,
                                      int64_t longest, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto metadata = capi::metadata_of(data, data_size);
    if (!metadata) return metadata.error();
    return node->running().set_metadata(*metadata, Duration{longest});
  });
}

gossipod_status gossipod_ping(gossipod_node* node, const char* member, size_t size,
                              int64_t* round_trip, gossipod_error* error) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::answer(error, [&]() -> Result<void> {
    const auto name = capi::member_of(member, size);
    if (!name) return name.error();
    const auto took = node->running().ping(*name);
    if (!took) return took.error();
    if (round_trip != nullptr) *round_trip = took->count();
    return {};
  });
}
