#include "app/agent/view/contact_test.h"

#include <gossipod/async.h>

#include <algorithm>
#include <chrono>

#include "app/net/on_io.h"

namespace gossipod::app::agent {

void ContactTest::start() {
  if (state_ != State::idle) return;
  state_ = State::testing;
  rounds_ = 0;
  // The previous test's timer limits the rate during a mass failure.
  const Duration pause = timer_.expiry() - std::chrono::steady_clock::now();
  call_after(timer_, std::max(pause, Duration{}), [this] { run_round(); });
}

void ContactTest::run_round() {
  constexpr int rounds_per_interval = 4, rounds_max = 6;
  constexpr std::size_t hosts_per_round = 3;
  if (state_ == State::idle) return;
  if (state_ == State::testing && ++rounds_ > rounds_max) on_verdict_(state_ = State::cut_off);
  call_after(timer_,
             config_.probing_interval / (state_ == State::testing ? rounds_per_interval : 1),
             [this] { run_round(); });
  // Some networks pass only TCP. A connection alone proves nothing: a proxy may have accepted it.
  for (const std::string& name : hosts_.next_remote(hosts_per_round)) {
    const auto done =
        on_io<Duration>(io_, [this](const Result<Duration>& time) { on_result(time.has_value()); });
    rounds_ == 1 ? Async::ping(node_, name, {}, done) : Async::probe(node_, name, {}, done);
  }
}

void ContactTest::on_result(bool responded) {
  if (responded && state_ != State::idle) on_verdict_(state_ = State::idle);
}

}  // namespace gossipod::app::agent
