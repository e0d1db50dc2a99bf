// Cryptographically secure random bytes from the kernel.
#pragma once

#include <gossipod/bytes.h>

#include <cstddef>

namespace gossipod::runtime {

// Returns the number of bytes written, or 0 and sets errno.
[[nodiscard]] std::size_t random_bytes(MutableBytes out);

}  // namespace gossipod::runtime
