// IdentitySlab: contiguous memory for small identities. All nodes of a loop read every identity,
// and on the general heap each would lie in a page of its own, among the nodes' tables. Freed
// blocks are reused, and the total is bounded; beyond that the caller uses the heap.
//
// Threads: not thread-safe.
#pragma once

#include <array>
#include <cstddef>
#include <cstring>
#include <vector>

// Lets AddressSanitizer detect the use of a freed block. The macros do nothing in other builds.
#if __has_include(<sanitizer/asan_interface.h>)
#include <sanitizer/asan_interface.h>
#else
#define ASAN_POISON_MEMORY_REGION(address, size)
#define ASAN_UNPOISON_MEMORY_REGION(address, size)
#endif

namespace gossipod::swim {

class IdentitySlab {
 public:
  // Returns null if the size is too large or the slab is full.
  [[nodiscard]] void* allocate(std::size_t size) {
    if (size > block_bytes_max) return nullptr;
    const std::size_t bytes = rounded(size);
    if (void*& first = free_[bytes / granule]; first != nullptr) {
      void* const block = first;
      ASAN_UNPOISON_MEMORY_REGION(block, bytes);
      std::memcpy(static_cast<void*>(&first), block, sizeof(void*));
      return block;
    }
    if (chunks_.empty() || used_ + bytes > chunk_bytes) {
      if (chunks_.size() == chunks_max) return nullptr;
      chunks_.emplace_back(chunk_bytes);
      used_ = 0;
    }
    used_ += bytes;
    return &chunks_.back()[used_ - bytes];
  }

  void deallocate(void* block, std::size_t size) noexcept {
    const std::size_t bytes = rounded(size);
    void*& first = free_[bytes / granule];
    std::memcpy(block, static_cast<const void*>(&first), sizeof(void*));
    first = block;
    ASAN_POISON_MEMORY_REGION(block, bytes);
  }

 private:
  static constexpr std::size_t granule = 16;
  static constexpr std::size_t block_bytes_max = 256;
  static constexpr std::size_t chunk_bytes = 16 << 10;
  static constexpr std::size_t chunks_max = 512;

  [[nodiscard]] static std::size_t rounded(std::size_t size) {
    return (size + granule - 1) / granule * granule;
  }

  std::vector<std::vector<std::byte>> chunks_;
  std::size_t used_ = 0;                                     // of the last chunk
  std::array<void*, block_bytes_max / granule + 1> free_{};  // linked lists, by size
};

}  // namespace gossipod::swim
