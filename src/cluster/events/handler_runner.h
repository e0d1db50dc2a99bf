// HandlerRunner: calls one node's handler, one event after another, on whatever runs its tasks: the
// dispatcher's thread, the user's executor, or the end of the turn of a loop without a thread.
//
// At most one task of a runner is on its way at any time: that keeps the events in order and the
// handler to one call at a time, whatever the executor does. A task handles a bounded number of
// events and then makes room for other nodes.
//
// Threads: any. Tasks keep the runner, the runner keeps handler and queue.
#pragma once

#include <gossipod/event.h>
#include <gossipod/serf.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <type_traits>

#include "cluster/events/event_queue.h"
#include "cluster/events/serf_queue.h"

namespace gossipod::cluster {

using Executor = std::function<void(std::function<void()>)>;

// A call of the application's code, for a library that was built without exceptions: if the handler
// throws, the program ends here. Without this the exception would pass through our frames unseen,
// to whoever runs the task, and a lock that is still held or a mark that is still set would be
// waited for without end. Its source is compiled with exceptions even there: otherwise `noexcept`
// would promise it, and not keep it.
void call_handler(EventHandler& handler, const Event& event) noexcept;
void call_handler(serf::Handler& handler, const serf::Event& event) noexcept;
void call_handler(EventHandler& handler, Gossipod* node) noexcept;
void call_handler(serf::Handler& handler, Serf* node) noexcept;

template <class Handler, class Queue>
class BasicHandlerRunner : public std::enable_shared_from_this<BasicHandlerRunner<Handler, Queue>> {
 public:
  // `on_failure` receives the text of a handler's exception, on the handler's thread.
  BasicHandlerRunner(std::shared_ptr<Handler> handler, std::shared_ptr<Queue> queue,
                     Executor executor, std::function<void(std::string)> on_failure);

  // Events wait from hold() to release(). In between, start() calls on_start on this thread.
  using Node = std::conditional_t<std::is_same_v<Handler, EventHandler>, Gossipod, Serf>;
  void hold() { held_ = true; }
  void start(Node& node);
  void release();

  // Something is in the queue.
  void wake();
  // No call begins after this returns, and none goes on but the one it is called from. What waits
  // is handled first, our own goodbye above all; but not for longer than last_events_longest, and
  // not if it is called by the handler. `here`: this thread is the one that runs the tasks.
  void stop(bool here = false);

 private:
  static constexpr std::size_t events_per_task = 64;
  static constexpr std::chrono::seconds last_events_longest{1};
  void handle_the_last(std::unique_lock<std::mutex>& lock, bool here);
  void run();
  void handle(const auto& event);
  void call(Handler& handler, const auto& event);
  void handle_some(Handler& handler);

  const std::shared_ptr<Queue> queue_;
  const Executor executor_;
  const std::function<void(std::string)> on_failure_;
  std::mutex mutex_;
  std::condition_variable idle_;
  std::shared_ptr<Handler> handler_;
  std::thread::id running_on_;  // none: nowhere
  std::thread::id ran_on_;      // the last task
  bool held_ = false;
  bool scheduled_ = false;
  bool taken_over_ = false;           // by stop(): tasks do nothing any more
  std::atomic<bool> stopped_{false};  // changed only under the lock
};

using HandlerRunner = BasicHandlerRunner<EventHandler, EventQueue>;
using SerfHandlerRunner = BasicHandlerRunner<serf::Handler, SerfQueue>;

}  // namespace gossipod::cluster
