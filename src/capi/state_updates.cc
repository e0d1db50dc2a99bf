// The calls that write or synchronize replicated state, each blocking and asynchronous.
#include <gossipod/assert.h>
#include <gossipod/async.h>
#include <gossipod/limits.h>
#include <gossipod/state.h>

#include <cstddef>
#include <span>
#include <string>

#include "capi/calls.h"
#include "capi/state_views.h"

using gossipod::Async;
using gossipod::Gossipod;
using gossipod::Stamp;
using gossipod::StateBatch;

namespace {

Result<void> add_state_edit(StateBatch& batch, const gossipod_state_edit& edit) {
  if (edit.action == GOSSIPOD_STATE_CLEAR) {
    batch.clear();
    return {};
  }
  if (edit.action != GOSSIPOD_STATE_SET && edit.action != GOSSIPOD_STATE_ERASE) {
    return Error{Errc::invalid_config, "action",
                 std::to_string(edit.action) + ": must be a GOSSIPOD_STATE_ constant"};
  }
  const auto key = capi::text_of(edit.key.data, edit.key.size,
                                 {.field = "key", .most = gossipod::limits::state_key_bytes_max});
  if (!key) return key.error();
  if (edit.action == GOSSIPOD_STATE_ERASE) {
    batch.erase(*key);
    return {};
  }
  const auto value =
      capi::text_of(edit.value.data, edit.value.size,
                    {.field = "value", .most = gossipod::limits::state_value_bytes_max});
  if (!value) return value.error();
  batch.set(*key, *value);
  return {};
}

Result<StateBatch> state_batch_of(const gossipod_state_edit* edits, std::size_t count) {
  if (edits == nullptr && count != 0) {
    return Error{Errc::invalid_config, "edits", "the pointer is NULL"};
  }
  StateBatch batch;
  for (const gossipod_state_edit& edit : std::span{edits, count}) {
    if (const auto added = add_state_edit(batch, edit); !added) return added.error();
  }
  return batch;
}

}  // namespace

namespace gossipod::capi {

static void record(Operation& operation, Stamp stamp) {
  operation.attachment().stamp = stamp_of(stamp);
  operation.succeed(0);
}

}  // namespace gossipod::capi

gossipod_status gossipod_update_state(gossipod_node* node, const gossipod_state_edit* edits,
                                      size_t count, gossipod_stamp* stamp, gossipod_error* error) {
  const auto update = [&](Gossipod* self, const StateBatch& batch) {
    return self->update_state(batch).transform([&](Stamp written) {
      if (stamp != nullptr) *stamp = capi::stamp_of(written);
    });
  };
  return capi::call(error, update, plain(node), checked(state_batch_of, edits, count));
}

gossipod_status gossipod_set_state(gossipod_node* node, const char* key, size_t size,
                                   const void* value, size_t value_size, gossipod_stamp* stamp,
                                   gossipod_error* error) {
  const gossipod_state_edit edit{.action = GOSSIPOD_STATE_SET,
                                 .key = {key, size},
                                 .value = {static_cast<const char*>(value), value_size}};
  return gossipod_update_state(node, &edit, 1, stamp, error);
}

gossipod_status gossipod_erase_state(gossipod_node* node, const char* key, size_t size,
                                     gossipod_stamp* stamp, gossipod_error* error) {
  const gossipod_state_edit edit{.action = GOSSIPOD_STATE_ERASE, .key = {key, size}, .value = {}};
  return gossipod_update_state(node, &edit, 1, stamp, error);
}

gossipod_status gossipod_sync_state(gossipod_node* node, int64_t longest, gossipod_error* error) {
  return capi::call(error, &Gossipod::sync_state, plain(node), gossipod::Duration{longest});
}

void gossipod_begin_update_state(gossipod_node* node, const gossipod_state_edit* edits,
                                 size_t count, uint64_t tag) {
  capi::begin(node, tag, &Async::update_state, plain(node), checked(state_batch_of, edits, count));
}

void gossipod_begin_sync_state(gossipod_node* node, uint64_t tag) {
  capi::begin(node, tag, &Async::sync_state, plain(node));
}

const gossipod_stamp* gossipod_done_stamp(const gossipod_done* done) {
  GOSSIPOD_ASSERT(done != nullptr);
  const auto& stamp = static_cast<const capi::Outcome*>(done)->attachment.stamp;
  return stamp ? &*stamp : nullptr;
}
