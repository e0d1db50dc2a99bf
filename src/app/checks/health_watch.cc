#include "app/checks/health_watch.h"

#include <algorithm>
#include <utility>

#include "app/checks/check_connection.h"
#include "app/checks/command_check.h"
#include "app/checks/http_check.h"
#include "app/checks/https_check.h"

namespace gossipod::app {
namespace {

std::unique_ptr<CheckRun> start_run(CheckLoop& loop, const CheckDefinition& check,
                                    const CheckRun::Done& done) {
#ifdef GOSSIPOD_WITH_TLS
  if (check.uses_tls()) return start_https_check(loop, check, done);
#endif
  if (check.kind == CheckDefinition::Kind::http) return start_http_check(loop, check, done);
  if (check.kind == CheckDefinition::Kind::tcp) return start_tcp_check(loop, check, done);
  return start_command_check(loop, check, done);
}

}  // namespace

HealthWatch::HealthWatch(CheckLoop& loop, CheckDefinition check, const Options& options,
                         OnResult on_result)
    : loop_{loop},
      check_{std::move(check)},
      on_result_{std::move(on_result)},
      thresholds_{check_, options.initial},
      interval_{std::min(options.startup_interval.value_or(check_.interval), check_.interval)},
      wait_{loop.poller()} {
  schedule(Poller::now());
}

HealthWatch::~HealthWatch() { loop_.release(this); }

void HealthWatch::schedule(Poller::Time time) {
  wait_.start(time, {}, [this] { loop_.acquire(this, [this] { start(); }); });
}

void HealthWatch::start() {
  started_ = Poller::now();
  run_ = start_run(loop_, check_, [this](const CheckResult& result) {
    wait_.start(Poller::now(), {}, [this, result] { finish(result); });
  });
}

void HealthWatch::finish(CheckResult result) {
  run_.reset();
  loop_.release(this);
  if (result.passed) interval_ = check_.interval;
  schedule(Poller::after(interval_, started_));
  interval_ += std::min(interval_ / 10, check_.interval - interval_);
  result.output.resize(std::min(result.output.size(), check_output_bytes_max));
  if (std::exchange(last_warning_, result.warning) == result.warning) result.warning.clear();
  on_result_(thresholds_.on_check(result.passed), result);
}

}  // namespace gossipod::app
