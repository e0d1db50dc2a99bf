// std::thread and Asio throw when the process has run out of threads or descriptors.
#pragma once

#include <gossipod/error.h>

#include <system_error>

namespace gossipod::cluster {

// `call` returns a Result.
template <class Call>
[[nodiscard]] auto catch_system_error(Call call) -> decltype(call()) {
#ifdef __cpp_exceptions
  try {
    return call();
  } catch (const std::system_error& error) {
    return Error{Errc::system, {}, std::string{"out of threads or descriptors: "} + error.what()};
  }
#else
  return call();
#endif
}

}  // namespace gossipod::cluster
