// Validates the arguments of the C functions for Serf members.
#pragma once

#include <gossipod/c.h>
#include <gossipod/serf.h>

#include <cstddef>
#include <string_view>

#include "capi/begin.h"
#include "capi/failures.h"
#include "capi/node.h"

namespace gossipod::capi {

// Fails with unsupported for a plain node.
[[nodiscard]] Result<Serf*> serf_of(const gossipod_node* node);

[[nodiscard]] Result<serf::Tags> tags_of(const gossipod_tag* tags, std::size_t count);

// The name and payload of an event or a query.
struct NamedPayload {
  std::string_view name;
  std::string_view payload;
};
[[nodiscard]] Result<NamedPayload> named_payload_of(const char* name, std::size_t size,
                                                    const void* payload, std::size_t payload_size);

// Like answer() and begin(), for a `call` that takes the Serf as its first argument.
template <class Call>
gossipod_status answer_serf(const gossipod_node* node, gossipod_error* error, Call call) noexcept {
  return answer(error, [&]() -> Result<void> {
    const auto member = serf_of(node);
    return member ? call(**member) : member.error();
  });
}
template <class Call>
void begin_serf(gossipod_node* node, std::uint64_t tag, Call call) noexcept {
  begin(node, tag, [&](const std::shared_ptr<Operation>& operation) -> Result<void> {
    const auto member = serf_of(node);
    return member ? call(**member, operation) : member.error();
  });
}

// Returns a callback that passes a value to `convert`, which completes the operation.
// If memory runs out, the destructor of Operation reports that.
template <class T, class Convert>
Async::Done<T> completion_with(const std::shared_ptr<Operation>& operation, Convert convert) {
  return [operation, convert](Result<T> result) {
    if (!result) return operation->fail(result.error());
    call_or_default([&] {
      convert(*operation, *std::move(result));
      return true;
    });
  };
}

}  // namespace gossipod::capi
