// Pending: a node command that awaits its result. It is completed exactly once, by the node, by
// cancellation or by a timeout. The caller either passes a callback or blocks in wait().
//
// Threads: thread-safe. The callback runs without the lock.
#pragma once

#include <gossipod/error.h>
#include <gossipod/loop.h>
#include <gossipod/time.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>

namespace gossipod::cluster {

[[nodiscard]] inline Error node_stopped() { return {Errc::stopped, {}, "the node has stopped"}; }

// Clamps a timeout so that adding it to the current time cannot overflow.
[[nodiscard]] inline Duration bounded(Duration timeout) {
  return std::clamp(timeout, Duration{0}, Duration{std::chrono::hours{24 * 365}});
}

// The remaining part of a timeout. A loop that is driven by its callers supplies the clock, and the
// waiting caller must run it.
class TimeLeft {
 public:
  TimeLeft(Loop& loop, Duration timeout) : loop_{loop}, turned_by_caller_{loop.turned_by_caller()} {
    if (turned_by_caller_) loop.turn(Duration{0});  // refresh the loop's clock, which may be stale
    until_ = now() + bounded(timeout);
  }
  [[nodiscard]] Duration get() const { return until_ - now(); }
  [[nodiscard]] bool turned_by_caller() const { return turned_by_caller_; }
  // Runs a caller-driven loop until done() is true or the timeout expires.
  template <class Done>
  void turn_until(Done done) const {
    while (!done() && get() > Duration{0}) loop_.turn(get());
  }

 private:
  [[nodiscard]] Duration now() const {
    return turned_by_caller_ ? loop_.now().time_since_epoch()
                             : Duration{std::chrono::steady_clock::now().time_since_epoch()};
  }

  Loop& loop_;
  const bool turned_by_caller_;
  Duration until_{};
};

template <class T>
class Pending : public std::enable_shared_from_this<Pending<T>> {
 public:
  using Done = std::function<void(Result<T>)>;

  // Without a callback, the caller must call wait().
  explicit Pending(Done done = {}) : done_{std::move(done)} {}
  virtual ~Pending() = default;
  Pending(const Pending&) = delete;
  Pending& operator=(const Pending&) = delete;

  void complete(Result<T> result) {
    complete_if([&] { return std::optional{std::move(result)}; });
  }
  // Calls make() under the lock unless the command is already complete. Returns false if make() has
  // no result yet.
  template <class Make>
  bool complete_if(Make make) {
    std::unique_lock lock{mutex_};
    if (over_) return true;
    std::optional<Result<T>> result = make();
    if (!result) return false;
    over_ = true;
    if (done_) {
      const Done done = std::exchange(done_, nullptr);
      lock.unlock();
      done(*std::move(result));
    } else {
      result_ = std::move(result);
      completed_.notify_all();
    }
    return true;
  }
  // Sets the error's detail in case the command ends early.
  void explain(std::string_view why) {
    const std::scoped_lock lock{mutex_};
    explanation_ = why;
  }
  // Completes the command early with timed_out, cancelled or stopped.
  void give_up(Errc reason) {
    complete_if([&] {
      given_up_ = reason;
      return std::optional{unfinished(reason)};
    });
  }
  // Cancels the command when the token is triggered, then runs `after`. Call at most once, before
  // sharing this object.
  void cancel_with(const std::stop_token& token, std::function<void()> after) {
    on_stop_.emplace(token, [weak = this->weak_from_this(), after = std::move(after)] {
      const auto self = weak.lock();
      if (self == nullptr) return;
      self->give_up(Errc::cancelled);
      after();
    });
  }

  [[nodiscard]] bool over() const {
    const std::scoped_lock lock{mutex_};
    return over_;
  }
  [[nodiscard]] bool given_up() const { return given_up_ != not_given_up; }
  [[nodiscard]] bool cancelled() const { return given_up_ == Errc::cancelled; }

  // Blocks for the result, or gives up on timeout. Call once, from one thread.
  [[nodiscard]] Result<T> wait(Loop& loop, Duration timeout) {
    if (!over()) await(TimeLeft{loop, timeout});
    give_up(Errc::timed_out);
    return *std::exchange(result_, std::nullopt);
  }

 protected:
  // The result of a command that ends early. Called with the lock held.
  [[nodiscard]] virtual Result<T> unfinished(Errc reason) {
    return Error{
        reason, {}, explanation_.empty() ? "the operation may still complete" : explanation_};
  }

 private:
  void await(const TimeLeft& left) {
    if (left.turned_by_caller()) return left.turn_until([this] { return over(); });
    std::unique_lock lock{mutex_};
    completed_.wait_for(lock, left.get(), [this] { return over_; });
  }

  mutable std::mutex mutex_;
  std::condition_variable completed_;
  Done done_;                        // empty if the caller uses wait()
  std::optional<Result<T>> result_;  // for wait()
  std::string explanation_;
  static constexpr Errc not_given_up{0};
  std::atomic<Errc> given_up_{not_given_up};
  bool over_ = false;
  // Not accessed again until destruction: it may run during its construction, on any thread.
  std::optional<std::stop_callback<std::function<void()>>> on_stop_;
};

template <class T>
using PendingPointer = std::shared_ptr<Pending<T>>;

}  // namespace gossipod::cluster
