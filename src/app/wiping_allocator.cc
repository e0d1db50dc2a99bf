// Replaces the command's global allocator with one that zeroes memory when it is freed. Keys pass
// through JSON parsers, RPC and HTTP buffers, queries and their responses; this removes all such
// copies, including those that libraries make.
#include <malloc.h>

#include <cstdlib>
#include <new>

#include "base/secret.h"

void* operator new(std::size_t size) {
  void* const memory = std::malloc(size == 0 ? 1 : size);
  if (memory == nullptr) throw std::bad_alloc{};
  return memory;
}

void operator delete(void* memory) noexcept {
  if (memory == nullptr) return;
  gossipod::wipe({static_cast<std::uint8_t*>(memory), malloc_usable_size(memory)});
  std::free(memory);
}

void operator delete(void* memory, std::size_t) noexcept { operator delete(memory); }
