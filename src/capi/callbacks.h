// Adapts the callbacks in gossipod_handlers to EventHandler and Observer.
//
// Ownership: the node and its event adapters share one Callbacks, whose destructor calls on_end.
#pragma once

#include <gossipod/c.h>
#include <gossipod/event.h>
#include <gossipod/observer.h>

#include <atomic>
#include <memory>

namespace gossipod::capi {

class Callbacks final : public Observer {
 public:
  explicit Callbacks(const gossipod_handlers& given) noexcept : given_{given} {}
  ~Callbacks() override {
    if (given_.on_end != nullptr) given_.on_end(given_.user);
  }
  Callbacks(const Callbacks&) = delete;
  Callbacks& operator=(const Callbacks&) = delete;

  [[nodiscard]] void* user() const { return given_.user; }
  [[nodiscard]] Fact::Level level() const noexcept override;
  // Logs to stderr if on_log is not set.
  void on_log_record(const Fact& fact) noexcept override;

  // Events are held back until the caller has the node handle, which on_event may use.
  void begin() noexcept {
    begun_ = true;
    begun_.notify_all();
  }
  void await_begin() const noexcept {
    if (!begun_) begun_.wait(false);  // wait() alone would register a waiter for each event
  }

 private:
  const gossipod_handlers given_;
  std::atomic<bool> begun_{false};
};

// Passes each event of a `Handler` to a C function, as a `View`.
template <class Handler, class View>
class EventCallback final : public Handler {
 public:
  using Function = void (*)(void* user, const typename View::Struct* event);

  EventCallback(std::shared_ptr<Callbacks> callbacks, Function function)
      : callbacks_{std::move(callbacks)}, function_{function} {}
  void on_event(const View::Source& event) override {
    callbacks_->await_begin();
    const View view{event};
    function_(callbacks_->user(), &view);
  }

 private:
  const std::shared_ptr<Callbacks> callbacks_;
  const Function function_;
};

}  // namespace gossipod::capi
