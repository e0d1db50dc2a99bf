// Validates the arguments of the C functions for Serf members.
#pragma once

#include <gossipod/c.h>
#include <gossipod/limits.h>
#include <gossipod/serf.h>

#include <cstddef>

#include "capi/calls.h"

namespace gossipod::capi {

// Fails with unsupported for a plain node.
[[nodiscard]] Result<Serf*> serf_of(const gossipod_node* node);

[[nodiscard]] Result<serf::Tags> tags_of(const gossipod_tag* tags, std::size_t count);

// The name and payload of an event or a query.
inline auto name_argument(const char* name, std::size_t size) {
  return checked(text_of, name, size, TextRule{"name", limits::user_message_max});
}
inline auto payload_argument(const void* payload, std::size_t size) {
  return checked(text_of, payload, size, TextRule{"payload", limits::user_message_max});
}

}  // namespace gossipod::capi
