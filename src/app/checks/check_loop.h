// CheckLoop: the event loop and the limited resources that all checks of a process share.
//
// Threads: the one that runs poller().
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <memory>
#include <set>
#include <utility>

#include "app/checks/host_lookup.h"
#include "app/checks/leftovers.h"
#include "app/os/poller.h"

namespace gossipod::app {

class HttpsContext;

class CheckLoop {
 public:
  CheckLoop();

  [[nodiscard]] Poller& poller() { return poller_; }
  [[nodiscard]] HostLookups& lookups() { return lookups_; }
  [[nodiscard]] Leftovers& leftovers() { return leftovers_; }
  // Null until the first HTTPS check sets it.
  [[nodiscard]] std::shared_ptr<HttpsContext>& https_context() { return https_context_; }

  // Calls `start`, in the order of the requests, once one more run leaves enough descriptors for
  // the rest of the process.
  void acquire(const void* owner, std::function<void()> start);
  // Ends the run of `owner`, or cancels its request.
  void release(const void* owner);

 private:
  void start_next();

  Poller poller_;
  HostLookups lookups_;
  Leftovers leftovers_;
  std::shared_ptr<HttpsContext> https_context_;
  const std::size_t runs_max_;
  std::set<const void*> running_;
  std::list<std::pair<const void*, std::function<void()>>> waiting_;
  Poller::Wait next_{poller_};
};

}  // namespace gossipod::app
