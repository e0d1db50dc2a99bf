#include "app/checks/check_loop.h"

#include <malloc.h>
#include <pthread.h>

#include <tuple>

#include "app/net/on_io.h"

namespace gossipod::app {

// A run has up to four descriptors.
CheckLoop::CheckLoop(asio::io_context& io) : io_{io}, runs_max_{share_of_descriptors(6)} {}

CheckLoop::Lookup CheckLoop::look_up(const std::string& host) {
#ifdef M_ARENA_MAX  // without the limit, each lookup's thread takes 64 MiB of address space
  if (!std::exchange(has_looked_up_, true)) mallopt(M_ARENA_MAX, 4);
#endif
  std::erase_if(lookups_, [](const auto& each) {
    return each.second.wait_for(Duration{}) == std::future_status::ready;
  });
  if (lookups_.contains(host)) return lookups_[host];
  using Task = std::packaged_task<Result<std::vector<SocketAddress>>()>;
  auto task = std::make_unique<Task>([host] { return SocketAddress::resolve("[" + host + "]:0"); });
  const Lookup lookup = task->get_future();
  const auto run = [](void* argument) -> void* {
    (*std::unique_ptr<Task>{static_cast<Task*>(argument)})();
    return nullptr;
  };
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  pthread_attr_setstacksize(&attributes, std::size_t{256} * 1024);  // instead of 8 MiB
  pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
  if (pthread_t thread{}; pthread_create(&thread, &attributes, run, task.get()) == 0)
    std::ignore = task.release();
  pthread_attr_destroy(&attributes);
  return task ? Lookup{} : lookups_[host] = lookup;
}

void CheckLoop::acquire(const void* owner, std::function<void()> start) {
  waiting_.emplace_back(owner, std::move(start));
  start_next();
}

void CheckLoop::release(const void* owner) {
  if (running_.erase(owner) == 0)
    waiting_.remove_if([&](const auto& request) { return request.first == owner; });
  if (!waiting_.empty()) call_after(next_, {}, [this] { start_next(); });
}

void CheckLoop::start_next() {
  while (!waiting_.empty() && running_.size() < runs_max_) {
    const auto [owner, start] = std::move(waiting_.front());
    waiting_.pop_front();
    running_.insert(owner);
    start();
  }
}

}  // namespace gossipod::app
