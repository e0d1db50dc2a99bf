#include "app/checks/detached_thread.h"

#include <malloc.h>
#include <pthread.h>

#include <cstddef>
#include <memory>
#include <utility>

namespace gossipod::app {
namespace {

void* run_detached_work(void* argument) {
  const std::unique_ptr<std::function<void()>> work{static_cast<std::function<void()>*>(argument)};
  (*work)();
  return nullptr;
}

}  // namespace

// By default, each thread would take 8 MiB of address space for its stack and 64 MiB for a heap of
// its own.
int start_detached_thread(std::function<void()> work) {
  constexpr std::size_t stack_bytes = std::size_t{256} * 1024;
#ifdef M_ARENA_MAX
  mallopt(M_ARENA_MAX, 4);
#endif
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, stack_bytes);
  pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
  auto* const argument = new std::function<void()>{std::move(work)};
  pthread_t thread{};
  const int error = pthread_create(&thread, &attributes, run_detached_work, argument);
  pthread_attr_destroy(&attributes);
  if (error != 0) delete argument;
  return error;
}

}  // namespace gossipod::app
