// The asynchronous calls.
#include <gossipod/assert.h>
#include <gossipod/async.h>

#include <cstdint>

#include "capi/calls.h"

using gossipod::Async;

void gossipod_begin_join(gossipod_node* node, const char* const* seeds, size_t count,
                         uint64_t tag) {
  const auto join = [](const auto& self, const auto& copies, const auto& cancel, const auto& done) {
    Async::join(self, copies, {.cancel = cancel}, done);
  };
  capi::begin(node, tag, join, plain(node), checked(capi::seeds_of, seeds, count));
}

void gossipod_begin_leave(gossipod_node* node, uint64_t tag) {
  capi::begin(node, tag, &Async::leave, plain(node));
}

void gossipod_begin_send_reliable(gossipod_node* node, const char* member, size_t size,
                                  const void* data, size_t data_size, uint64_t tag) {
  capi::begin(node, tag, &Async::send_reliable, plain(node), checked(capi::member_of, member, size),
              checked(capi::message_of, data, data_size));
}

void gossipod_begin_broadcast_within(gossipod_node* node, const void* data, size_t data_size,
                                     int64_t longest, uint64_t tag) {
  capi::begin(node, tag, &Async::broadcast_within, plain(node),
              checked(capi::message_of, data, data_size), Duration{longest});
}

void gossipod_begin_set_metadata(gossipod_node* node, const void* data, size_t data_size,
                                 uint64_t tag) {
  capi::begin(node, tag, &Async::set_metadata, plain(node),
              checked(capi::metadata_of, data, data_size));
}

void gossipod_begin_ping(gossipod_node* node, const char* member, size_t size, uint64_t tag) {
  capi::begin(node, tag, &Async::ping, plain(node), checked(capi::member_of, member, size));
}

void gossipod_begin_wait_for_change(gossipod_node* node, uint64_t epoch, uint64_t tag) {
  const auto changed = [epoch](const gossipod::Members& now) { return now.epoch() != epoch; };
  capi::begin(node, tag, &Async::wait_until, plain(node), changed);
}

void gossipod_cancel(gossipod_node* node, uint64_t tag) {
  GOSSIPOD_ASSERT(node != nullptr);
  capi::call_or_default([&] { node->operations()->cancel(tag); });
}

int32_t gossipod_done_descriptor(const gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::guarded([&] { return node->operations()->descriptor(); },
                       [](const char*) { return -1; });
}

gossipod_done* gossipod_next_done(gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return capi::call_or_default(
      [&]() -> gossipod_done* { return node->operations()->next().release(); });
}

void gossipod_done_free(gossipod_done* done) { delete static_cast<capi::Outcome*>(done); }
