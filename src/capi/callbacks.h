// Adapts the callbacks in gossipod_handlers to EventHandler and Observer.
//
// Ownership: both adapters share one Callbacks, whose destructor calls on_end.
#pragma once

#include <gossipod/c.h>
#include <gossipod/event.h>
#include <gossipod/observer.h>

#include <atomic>
#include <memory>

namespace gossipod::capi {

class Callbacks {
 public:
  explicit Callbacks(const gossipod_handlers& given) noexcept : given_{given} {}
  ~Callbacks() {
    if (given_.on_end != nullptr) given_.on_end(given_.user);
  }
  Callbacks(const Callbacks&) = delete;
  Callbacks& operator=(const Callbacks&) = delete;

  [[nodiscard]] const gossipod_handlers& given() const { return given_; }

  // Events are held back until the caller has the node handle, which on_event may use.
  void begin() noexcept {
    begun_ = true;
    begun_.notify_all();
  }
  void await_begin() const noexcept { begun_.wait(false); }

 private:
  const gossipod_handlers given_;
  std::atomic<bool> begun_{false};
};

class EventCallback final : public EventHandler {
 public:
  explicit EventCallback(std::shared_ptr<Callbacks> callbacks) : callbacks_{std::move(callbacks)} {}
  void on_event(const Event& event) override;

 private:
  const std::shared_ptr<Callbacks> callbacks_;
};

// Logs to stderr if on_log is not set.
class LogCallback final : public Observer {
 public:
  explicit LogCallback(std::shared_ptr<Callbacks> callbacks) : callbacks_{std::move(callbacks)} {}
  [[nodiscard]] Fact::Level level() const noexcept override;
  void on_fact(const Fact& fact) noexcept override;

 private:
  const std::shared_ptr<Callbacks> callbacks_;
};

}  // namespace gossipod::capi
