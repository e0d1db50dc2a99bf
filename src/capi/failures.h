// Converts a Result or an exception to a C status and a gossipod_error.
//
// Threads: thread-safe. Nothing here allocates, so it also works when memory is exhausted.
#pragma once

#include <gossipod/c.h>
#include <gossipod/error.h>

#include <exception>
#include <new>
#include <string_view>
#include <utility>

namespace gossipod::capi {

// Copies and NUL-terminates `text`, truncating at a character boundary if necessary.
void copy_text(std::string_view text, char* to, std::size_t room) noexcept;

// Fills in `error` unless it is null, and returns the code.
gossipod_status fail(gossipod_error* error, Errc code, std::string_view field,
                     std::string_view detail) noexcept;

template <class T>
gossipod_status outcome(const Result<T>& result, gossipod_error* error) noexcept {
  if (result) return GOSSIPOD_OK;
  return fail(error, result.error().code, result.error().field, result.error().detail);
}

// Returns call(), or failed(message) if it throws. In a build without exceptions, the program
// terminates instead.
template <class Call, class Failed>
auto guarded(Call call, Failed failed) noexcept -> decltype(call()) {
#ifdef __cpp_exceptions
  try {
    return call();
  } catch (const std::bad_alloc&) {
    return failed("out of memory");
  } catch (const std::exception& problem) {
    return failed(problem.what());
  }
#else
  static_cast<void>(failed);
  return call();
#endif
}

// For functions that return a status: `call` returns a Result.
template <class Call>
gossipod_status answer(gossipod_error* error, Call call) noexcept {
  return guarded([&] { return outcome(call(), error); },
                 [&](const char* why) { return fail(error, Errc::system, {}, why); });
}

// For functions that cannot report an error. Returns a default value if `call` throws.
template <class Call>
auto call_or_default(Call call) noexcept {
  return guarded(std::move(call), [](const char*) { return decltype(call())(); });
}

}  // namespace gossipod::capi
