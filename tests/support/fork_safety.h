// Whether a forked child can allocate if another thread was allocating during the fork.
#pragma once

namespace gossipod::test {

// The sanitizers' allocators do not take their locks around fork(), so such a child may hang.
#if defined(__SANITIZE_THREAD__) || defined(__SANITIZE_ADDRESS__)
constexpr bool allocator_is_fork_safe = false;
#else
constexpr bool allocator_is_fork_safe = true;
#endif

}  // namespace gossipod::test
