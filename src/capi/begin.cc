// The asynchronous calls.
#include "capi/begin.h"

#include <gossipod/assert.h>
#include <gossipod/async.h>

#include <cstdint>
#include <memory>

#include "capi/failures.h"
#include "capi/node.h"
#include "capi/operations.h"
#include "capi/texts.h"

using gossipod::Async;
using gossipod::Duration;
using gossipod::JoinReport;
using gossipod::Result;
using gossipod::capi::begin;
using gossipod::capi::completion;
namespace capi = gossipod::capi;

void gossipod_begin_join(gossipod_node* node, const char* const* seeds, size_t count,
                         uint64_t tag) {
  begin(node, tag, [&](const auto& operation) -> Result<void> {
    const auto copies = capi::seeds_of(seeds, count);
    if (!copies) return copies.error();
    Async::join(node->running(), *copies, {.cancel = operation->cancel()},
                completion<JoinReport>(operation));
    return {};
  });
}

void gossipod_begin_leave(gossipod_node* node, uint64_t tag) {
  begin(node, tag, [&](const auto& operation) -> Result<void> {
    Async::leave(node->running(), operation->cancel(), completion<void>(operation));
    return {};
  });
}

void gossipod_begin_send_reliable(gossipod_node* node, const char* member, size_t size,
                                  const void* data, size_t data_size, uint64_t tag) {
  begin(node, tag, [&](const auto& operation) -> Result<void> {
    const auto name = capi::member_of(member, size);
    if (!name) return name.error();
    const auto message = capi::message_of(data, data_size);
    if (!message) return message.error();
    Async::send_reliable(node->running(), *name, *message, operation->cancel(),
                         completion<void>(operation));
    return {};
  });
}

void gossipod_begin_broadcast_within(gossipod_node* node, const void* data, size_t data_size,
                                     int64_t longest, uint64_t tag) {
  begin(node, tag, [&](const auto& operation) -> Result<void> {
    const auto message = capi::message_of(data, data_size);
    if (!message) return message.error();
    Async::broadcast_within(node->running(), *message, gossipod::Duration{longest},
                            operation->cancel(), completion<void>(operation));
    return {};
  });
}

void gossipod_begin_set_metadata(gossipod_node* node, const void* data, size_t data_size,
                                 uint64_t tag) {
  begin(node, tag, [&](const auto& operation) -> Result<void> {
    const auto metadata = capi::metadata_of(data, data_size);
    if (!metadata) return metadata.error();
    Async::set_metadata(node->running(), *metadata, operation->cancel(),
                        completion<void>(operation));
    return {};
  });
}

void gossipod_begin_ping(gossipod_node* node, const char* member, size_t size, uint64_t tag) {
  begin(node, tag, [&](const auto& operation) -> Result<void> {
    const auto name = capi::member_of(member, size);
    if (!name) return name.error();
    Async::ping(node->running(), *name, operation->cancel(), completion<Duration>(operation));
    return {};
  });
}

void gossipod_begin_wait_for_change(gossipod_node* node, uint64_t epoch, uint64_t tag) {
  begin(node, tag, [&](const auto& operation) -> Result<void> {
    const auto changed = [epoch](const gossipod::Members& now) { return now.epoch() != epoch; };
    Async::wait_until(node->running(), changed, operation->cancel(),
                      completion<gossipod::Members>(operation));
    return {};
  });
}

void gossipod_cancel(gossipod_node* node, uint64_t tag) {
  GOSSIPOD_ASSERT(node != nullptr);
  capi::call_or_default([&] {
    node->operations()->cancel(tag);
    return true;
  });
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
