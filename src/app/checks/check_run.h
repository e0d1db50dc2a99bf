// CheckRun: one run of a health check. Each kind of check is a subclass.
//
// Threads: the loop's. Ownership: shared with its pending operations, so create it with
// make_shared. Once it has finished or is cancelled, it no longer uses the CheckLoop.
#pragma once

#include <algorithm>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <system_error>
#include <utility>

#include "app/checks/check.h"
#include "app/checks/check_loop.h"
#include "app/net/on_io.h"
#include "base/text.h"

namespace gossipod::app {

class CheckRun : public std::enable_shared_from_this<CheckRun> {
 public:
  using Done = std::function<void(CheckResult)>;

  // `check` must have passed validate_check().
  CheckRun(CheckLoop& loop, CheckDefinition check)
      : loop_{loop}, check_{std::move(check)}, timer_{loop.io()} {}
  virtual ~CheckRun() = default;

  // Calls `done` once, possibly before it returns, unless the run is cancelled.
  void start(Done done) {
    done_ = std::move(done);
    set_timeout(check_.timeout);
    begin();
  }
  void cancel() {
    if (!std::exchange(done_, nullptr)) return;
    timer_.cancel();
    stop();
  }

 protected:
  // The handler of all operations, so that Asio's templates are instantiated only once.
  struct Step {
    void operator()(std::error_code error, std::size_t bytes = 0) const {
      if (run->done_) next(error, bytes);
    }
    std::shared_ptr<CheckRun> run;
    std::function<void(std::error_code, std::size_t)> next;
  };

  virtual void begin() = 0;
  // Cancels the pending operations.
  virtual void stop() = 0;

  void finish(CheckResult result) {
    const Done done = done_;
    cancel();
    done(std::move(result));
  }
  [[nodiscard]] Step step(decltype(Step::next) next) {
    return {.run = shared_from_this(), .next = std::move(next)};
  }
  // Replaces the pending call, even if its time has come.
  void after(Duration delay, std::function<void()> call) {
    call_after(timer_, delay, [run = shared_from_this(), id = ++timer_id_, call = std::move(call)] {
      if (run->done_ && run->timer_id_ == id) call();
    });
  }
  void set_timeout(Duration timeout) {
    started_ = std::chrono::steady_clock::now();
    timeout_ = timeout;
  }
  [[nodiscard]] Duration elapsed() const { return std::chrono::steady_clock::now() - started_; }
  [[nodiscard]] Duration time_left() const { return timeout_ - elapsed(); }
  // Polls less often as the run takes longer.
  [[nodiscard]] Duration poll_pause() const {
    return std::min(time_left(), std::clamp<Duration>(elapsed() / 4, std::chrono::milliseconds{1},
                                                      std::chrono::seconds{1}));
  }
  [[nodiscard]] std::string timeout_text() const {
    return "timed out after " + to_text(check_.timeout);
  }

  CheckLoop& loop_;
  const CheckDefinition check_;

 private:
  Done done_;
  asio::steady_timer timer_;
  std::size_t timer_id_ = 0;
  std::chrono::steady_clock::time_point started_;
  Duration timeout_{};
};

[[nodiscard]] std::shared_ptr<CheckRun> make_command_check(CheckLoop& loop,
                                                           const CheckDefinition& check);
// Defined only in a build with TLS. The first call reads the file of the trust store.
[[nodiscard]] std::shared_ptr<CheckRun> make_https_check(CheckLoop& loop,
                                                         const CheckDefinition& check);

}  // namespace gossipod::app
