// Forwards a C function to the C++ API, blocking or asynchronously. Both forms convert their
// arguments in the same way: from left to right, and the first invalid one is the call's error.
#pragma once

#include <gossipod/assert.h>
#include <gossipod/async.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <type_traits>

#include "capi/failures.h"
#include "capi/node.h"
#include "capi/operations.h"
#include "capi/texts.h"

namespace gossipod::capi {

// An argument that `convert` validates. That may allocate, so it is deferred until an exception
// can be caught.
template <class Convert, class... Raw>
auto checked(Convert convert, Raw... raw) {
  return [=] { return convert(raw...); };
}

// Calls `call` with the arguments, after converting those that come from checked().
template <class Call>
auto with_arguments(const Call& call) {
  return call();
}
template <class Call, class First, class... Rest>
Result<void> with_arguments(const Call& call, const First& first, const Rest&... rest) {
  if constexpr (std::is_invocable_v<First>) {
    const auto value = first();
    return value ? with_arguments(call, *value, rest...) : value.error();
  } else {
    return with_arguments(
        [&](const auto&... others) { return std::invoke(call, first, others...); }, rest...);
  }
}

// A blocking call. `function` returns a Result<void>.
template <class Function, class... Arguments>
gossipod_status call(gossipod_error* error, Function function, Arguments... arguments) noexcept {
  return answer(error, [&] { return with_arguments(function, arguments...); });
}

inline Gossipod* plain(gossipod_node* node) {
  GOSSIPOD_ASSERT(node != nullptr);
  return &node->running();
}

// These complete an operation with its value. Other types have overloads beside their calls.
inline void record(Operation& operation, std::monostate /*nothing*/) { operation.succeed(0); }
inline void record(Operation& operation, Duration time) { operation.succeed(time.count()); }
inline void record(Operation& operation, const JoinReport& report) {
  operation.succeed(static_cast<std::int64_t>(report.contacted()));
}
inline void record(Operation& operation, const Members& members) {
  operation.succeed(static_cast<std::int64_t>(members.size()));
}

struct Completion {
  template <class T>
  void operator()(Result<T> result) const {
    if (!result) return operation->fail(result.error());
    call_or_default([&] { record(*operation, *std::move(result)); });
  }
  std::shared_ptr<Operation> operation;
};

// An asynchronous call. `function` also receives a stop token and a callback, as those of Async do.
// If memory runs out, the destructor of Operation reports the failure. If the Operation itself
// cannot be allocated, the program terminates, because the caller would otherwise wait forever.
template <class Function, class... Arguments>
void begin(gossipod_node* node, std::uint64_t tag, Function function,
           Arguments... arguments) noexcept {
  GOSSIPOD_ASSERT(node != nullptr);
  const auto operation = node->operations()->begin(tag);
  const auto start = [&](const auto* target, const auto&... values) {
    function(*target, values..., operation->cancel(), Completion{operation});
    return Result<void>{};
  };
  call_or_default([&] {
    if (const auto begun = with_arguments(start, arguments...); !begun)
      operation->fail(begun.error());
  });
}

}  // namespace gossipod::capi

// The C functions are defined in the global namespace.
namespace capi = gossipod::capi;
using gossipod::Duration;
using gossipod::Errc;
using gossipod::Error;
using gossipod::Result;
using gossipod::capi::checked;
using gossipod::capi::plain;
