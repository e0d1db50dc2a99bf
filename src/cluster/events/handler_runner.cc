#include "cluster/events/handler_runner.h"

#include <exception>
#include <optional>
#include <utility>

namespace gossipod::cluster {

template <class Handler, class Queue>
BasicHandlerRunner<Handler, Queue>::BasicHandlerRunner(std::shared_ptr<Handler> handler,
                                                       std::shared_ptr<Queue> queue,
                                                       Executor executor,
                                                       std::function<void(std::string)> on_failure)
    : queue_{std::move(queue)},
      executor_{std::move(executor)},
      on_failure_{std::move(on_failure)},
      handler_{std::move(handler)} {}

template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::start(Node& node) {
  handle(&node);
}

template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::release() {
  {
    const std::scoped_lock lock{mutex_};
    held_ = false;
  }
  if (queue_->size() > 0) wake();
}

template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::wake() {
  {
    const std::scoped_lock lock{mutex_};
    if (stopped_ || scheduled_ || held_) return;
    scheduled_ = true;
  }
  // Without the lock: an executor may run the task at once.
  executor_([self = this->shared_from_this()] { self->run(); });
}

template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::run() {
  std::shared_ptr<Handler> handler;  // stop() lets go of it, perhaps in one of these calls
  {
    const std::scoped_lock lock{mutex_};
    if (stopped_ || taken_over_) return;
    running_on_ = ran_on_ = std::this_thread::get_id();
    handler = handler_;
  }
  handle_some(*handler);
  handler = nullptr;
  {
    const std::scoped_lock lock{mutex_};
    running_on_ = {};
    scheduled_ = false;
    idle_.notify_all();
  }
  // Events may have arrived since this task last checked the queue.
  if (queue_->size() > 0) wake();
}

template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::handle(const auto& event) {
  // stop() lets go of the handler, perhaps in this very call.
  std::shared_ptr<Handler> handler;
  {
    const std::scoped_lock lock{mutex_};
    if (stopped_) return;
    handler = handler_;
  }
  call(*handler, event);
}

template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::handle_some(Handler& handler) {
  std::optional<typename Queue::Value> event;
  for (std::size_t i = 0; i < events_per_task && !stopped_; ++i) {
    queue_->pop_into(event);
    if (!event || stopped_) return;
    call(handler, *event);
  }
}

template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::call(Handler& handler, const auto& event) {
#ifdef __cpp_exceptions
  try {
    if constexpr (std::is_convertible_v<decltype(event), Node*>) {
      handler.on_start(*event);
    } else {
      handler.on_event(event);
    }
  } catch (const std::exception& error) {
    on_failure_(error.what());
  } catch (...) {
    on_failure_("an exception not derived from std::exception");
  }
#else
  call_handler(handler, event);
#endif
}

// A task that is on its way may need this very thread: then it would be waited for in vain.
template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::handle_the_last(std::unique_lock<std::mutex>& lock,
                                                         bool here) {
  const auto until = std::chrono::steady_clock::now() + last_events_longest;
  const auto idle = [&] { return running_on_ == std::thread::id{}; };
  if (!here && ran_on_ != std::this_thread::get_id()) {
    idle_.wait_until(lock, until, [&] { return idle() && queue_->size() == 0; });
    return;
  }
  taken_over_ = true;
  idle_.wait(lock, idle);
  running_on_ = std::this_thread::get_id();
  while (!stopped_ && std::chrono::steady_clock::now() < until) {
    lock.unlock();
    const auto event = queue_->pop();
    if (event) handle(*event);
    lock.lock();
    if (!event) break;
  }
  running_on_ = {};
  idle_.notify_all();
}

template <class Handler, class Queue>
void BasicHandlerRunner<Handler, Queue>::stop(bool here) {
  std::shared_ptr<Handler> handler;  // destroyed without the lock: it is the user's code
  std::unique_lock lock{mutex_};
  const bool from_within = running_on_ == std::this_thread::get_id();
  if (!stopped_ && !from_within && !held_) handle_the_last(lock, here);
  stopped_ = true;
  if (running_on_ != std::this_thread::get_id()) {
    idle_.wait(lock, [&] { return running_on_ == std::thread::id{}; });
  }
  handler = std::move(handler_);
  lock.unlock();
}

template class BasicHandlerRunner<EventHandler, EventQueue>;
template class BasicHandlerRunner<serf::Handler, SerfQueue>;

}  // namespace gossipod::cluster
