// Memory that a forked child does not inherit.
#pragma once

#include <cstddef>

namespace gossipod::runtime {

// Makes mmap() pages read as zeros in a forked child. Returns false if that is not supported.
[[nodiscard]] bool wipe_on_fork(void* pages, std::size_t size);

}  // namespace gossipod::runtime
