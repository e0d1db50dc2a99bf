#include "app/checks/health_watch.h"

#include <algorithm>
#include <utility>

#include "app/checks/check_run.h"
#include "app/checks/http_check.h"
#include "app/checks/tcp_check.h"
#include "app/net/on_io.h"

namespace gossipod::app {
namespace {

std::shared_ptr<CheckRun> make_check_run(CheckLoop& loop, const CheckDefinition& check) {
#ifdef GOSSIPOD_WITH_TLS
  if (check.uses_tls()) return make_https_check(loop, check);
#endif
  if (check.kind == CheckDefinition::Kind::http) return std::make_shared<HttpCheck>(loop, check);
  if (check.kind == CheckDefinition::Kind::tcp) return std::make_shared<TcpCheck>(loop, check);
  return make_command_check(loop, check);
}

}  // namespace

ServiceHealth Health::on_check(bool passed) {
  (passed ? failures_ : successes_) = 0;
  int& count = passed ? successes_ : failures_;
  const int needed = passed ? successes_needed_ : failures_needed_;
  if (count < needed) ++count;
  if (count >= needed) health_ = passed ? ServiceHealth::passing : ServiceHealth::failing;
  return health_;
}

HealthWatch::HealthWatch(CheckLoop& loop, CheckDefinition check, const Options& options,
                         OnResult on_result)
    : loop_{loop},
      check_{std::move(check)},
      on_result_{std::move(on_result)},
      thresholds_{check_, options.initial},
      interval_{std::min(options.startup_interval.value_or(check_.interval), check_.interval)},
      timer_{std::make_shared<asio::steady_timer>(loop.io())} {
  schedule({});
}

HealthWatch::~HealthWatch() {
  if (run_) run_->cancel();
  loop_.release(this);
}

void HealthWatch::schedule(Duration delay) {
  call_after(*timer_, delay, [this, timer = std::weak_ptr{timer_}] {
    if (!timer.expired()) loop_.acquire(this, [this] { start(); });
  });
}

void HealthWatch::start() {
  started_ = std::chrono::steady_clock::now();
  const auto run = run_ = make_check_run(loop_, check_);
  run->start([this](CheckResult result) { finish(std::move(result)); });
}

void HealthWatch::finish(CheckResult result) {
  run_.reset();
  loop_.release(this);
  if (result.passed) interval_ = check_.interval;
  schedule(interval_ - (std::chrono::steady_clock::now() - started_));
  interval_ += std::min(interval_ / 10, check_.interval - interval_);
  result.output.resize(std::min(result.output.size(), check_output_bytes_max));
  if (std::exchange(last_warning_, result.warning) == result.warning) result.warning.clear();
  on_result_(thresholds_.on_check(result.passed), result);
}

}  // namespace gossipod::app
