// Starts an asynchronous call and records its result.
#pragma once

#include <gossipod/assert.h>
#include <gossipod/async.h>

#include <cstdint>
#include <memory>
#include <type_traits>

#include "capi/failures.h"
#include "capi/node.h"
#include "capi/operations.h"

namespace gossipod::capi {

inline std::int64_t number_of(const JoinReport& report) {
  return static_cast<std::int64_t>(report.contacted());
}
inline std::int64_t number_of(const Members& members) {
  return static_cast<std::int64_t>(members.size());
}
inline std::int64_t number_of(Duration round_trip) { return round_trip.count(); }

// Returns a callback that records the operation's result.
template <class T>
Async::Done<T> completion(const std::shared_ptr<Operation>& operation) {
  return [operation](const Result<T>& result) {
    if (!result) return operation->fail(result.error());
    if constexpr (std::is_void_v<T>) {
      operation->succeed(0);
    } else {
      operation->succeed(number_of(*result));
    }
  };
}

// `call` starts the operation or returns an argument error. If it runs out of memory, the
// destructor of Operation reports the failure. If the Operation itself cannot be allocated, the
// program terminates, because the caller would otherwise wait forever.
template <class Call>
void begin(gossipod_node* node, std::uint64_t tag, Call call) noexcept {
  GOSSIPOD_ASSERT(node != nullptr);
  const auto operation = node->operations()->begin(tag);
  call_or_default([&] {
    if (const Result<void> begun = call(operation); !begun) operation->fail(begun.error());
    return true;
  });
}

}  // namespace gossipod::capi
