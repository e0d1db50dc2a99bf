// DrainInbox: takes the drain messages out of a node's events, and passes the other events on.
//
// Threads: any. The listener runs on the thread that delivers events.
#pragma once

#include <gossipod/gossipod.h>

#include <functional>
#include <memory>
#include <mutex>
#include <utility>

#include "app/services/drain_message.h"

namespace gossipod::app {

class DrainInbox final : public EventHandler {
 public:
  using Listener = std::function<void(const DrainMessage& message, bool by_stream)>;

  explicit DrainInbox(std::shared_ptr<EventHandler> next) : next_{std::move(next)} {}

  // Waits for a running call of the previous listener. Without one, messages are dropped.
  void set_listener(Listener listener) {
    const std::scoped_lock lock{mutex_};
    listener_ = std::move(listener);
  }

  void on_event(const Event& event) override {
    const auto message = decode_drain_message(event.data);
    if (!message) return next_->on_event(event);
    const std::scoped_lock lock{mutex_};
    if (listener_) listener_(*message, event.reliable);
  }

 private:
  const std::shared_ptr<EventHandler> next_;
  std::mutex mutex_;
  Listener listener_;
};

}  // namespace gossipod::app
