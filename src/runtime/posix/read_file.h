// Reads a whole file of bounded size. These functions block on disk I/O, so do not call them on the
// protocol thread.
//
// They leave no copy of a regular file in freed memory, so the caller can wipe a secret. The error
// is Errc::too_large or Errc::system, and its detail is the cause without the path.
#pragma once

#include <gossipod/error.h>

#include <cstddef>
#include <string>

namespace gossipod::runtime {

// Reads up to the end of the input, which may be a pipe.
[[nodiscard]] Result<std::string> read_file(int descriptor, std::size_t bytes_max);
// Refuses pipes and devices, which could block forever.
[[nodiscard]] Result<std::string> read_regular_file(const std::string& path, std::size_t bytes_max);

}  // namespace gossipod::runtime
