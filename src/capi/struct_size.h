// Validates the size of a struct that the caller allocated.
#pragma once

#include <gossipod/error.h>

#include <algorithm>
#include <cstddef>
#include <string>

namespace gossipod::capi {

// The struct's size depends on the header that the caller was compiled with. Fields unknown to this
// library must be 0.
template <class T>
Result<void> check_size(const T& given, const char* argument, const char* type) {
  constexpr std::size_t first_release = sizeof(T);
  constexpr std::size_t sensible = 4096;
  const std::size_t size = given.struct_size;
  if (size < first_release || size > sensible) {
    return Error{Errc::invalid_config, "struct_size",
                 std::to_string(size) + ": must be sizeof(" + type + ")"};
  }
  const auto* const bytes = reinterpret_cast<const unsigned char*>(&given);
  if (std::any_of(bytes + sizeof given, bytes + size,
                  [](unsigned char byte) { return byte != 0; })) {
    return Error{Errc::unsupported, argument, "uses fields that require a newer library"};
  }
  return {};
}

}  // namespace gossipod::capi
