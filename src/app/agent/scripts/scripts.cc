#include "app/agent/scripts/scripts.h"

#include <fmt/format.h>

#include <asio/steady_timer.hpp>
#include <chrono>
#include <csignal>
#include <deque>
#include <utility>

#include "app/os/script_process.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::size_t queued_events_max = 4096;
constexpr std::chrono::seconds slow_script{1};
constexpr std::chrono::seconds from_term_to_kill{2};

}  // namespace

class Scripts::Queue {
 public:
  Queue(Scripts& owner, std::string command)
      : owner_{owner}, log_{owner.log_}, command_{std::move(command)} {}

  [[nodiscard]] std::size_t size() const { return events_.size(); }

  void push(const std::shared_ptr<const serf::Event>& event) {
    if (events_.size() < queued_events_max) {
      events_.push_back(event);
      run_next();
    } else if (dropped_++ == 0) {
      log_.error(fmt::format("agent: Script '{}' is {} events behind, dropping new ones", command_,
                             events_.size()));
    }
  }

  void reap() {
    const auto outcome = run_->process.reap();
    if (!outcome) return;
    owner_.hooks_.ran(command_, std::chrono::steady_clock::now() - run_->began);
    finish(*outcome);
    run_next();
  }

 private:
  struct Run {
    explicit Run(asio::io_context& io) : slow{io}, limit{io} {}
    ScriptProcess process;
    asio::steady_timer slow;
    asio::steady_timer limit;
    std::chrono::steady_clock::time_point began = std::chrono::steady_clock::now();
  };

  void run_next() {
    while (!run_ && !events_.empty()) {
      const serf::Event& event = *events_.front();
      run_ = std::make_shared<Run>(owner_.io_);
      const auto started =
          run_->process.start(owner_.io_, command_, script_environment(event, owner_.hooks_.self()),
                              script_input(event));
      owner_.hooks_.started(event);
      if (started) return watch_time();
      finish({to_string(started.error()), ""});
    }
  }

  void watch_time() {
    if_still_running(run_->slow, slow_script, [this] {
      log_.warn(fmt::format("agent: Script '{}' slow, execution exceeding 1s", command_));
    });
    if (owner_.timeout_ == Duration{}) return;
    if_still_running(run_->limit, owner_.timeout_, [this] {
      run_->process.end(SIGTERM);
      if_still_running(run_->limit, from_term_to_kill, [this] { run_->process.end(SIGKILL); });
    });
  }

  void if_still_running(asio::steady_timer& timer, Duration after, std::function<void()> act) {
    timer.expires_after(after);
    timer.async_wait([run = std::weak_ptr{run_}, act = std::move(act)](std::error_code) {
      if (!run.expired()) act();
    });
  }

  void finish(const ScriptProcess::Outcome& outcome) {
    const auto event = events_.front();
    events_.pop_front();
    run_.reset();

    const bool failed = !outcome.failure.empty();
    if (outcome.truncated) {
      log_.warn(fmt::format("agent: Script '{}' generated too much output, truncated to {} bytes",
                            command_, outcome.output.size()));
    }
    log_.write(failed && !outcome.output.empty() ? Log::Level::warn : Log::Level::debug,
               fmt::format("agent: Event '{}' script output: {}", to_string(event->kind),
                           trimmed(outcome.output)));
    if (failed) {
      log_.error(fmt::format("agent: Error invoking script '{}': {}", command_, outcome.failure));
    } else if (event->kind == serf::Event::Kind::query && !outcome.output.empty()) {
      owner_.hooks_.respond(*event, outcome.output);
    }
    if (dropped_ > 0) {
      log_.error(
          fmt::format("agent: Script '{}' missed {} events", command_, std::exchange(dropped_, 0)));
    }
  }

  Scripts& owner_;
  Log& log_;
  std::string command_;
  std::deque<std::shared_ptr<const serf::Event>> events_;  // the first one runs
  std::shared_ptr<Run> run_;
  std::size_t dropped_ = 0;
};

Scripts::Scripts(asio::io_context& io, Log& log, Hooks hooks)
    : io_{io}, log_{log}, hooks_{std::move(hooks)} {}

void Scripts::configure(const Settings& settings) {
  scripts_ = parse_event_scripts(settings.event_handlers);
  timeout_ = settings.script_timeout;
}

void Scripts::on_event(const serf::Event& event) {
  std::shared_ptr<const serf::Event> shared;
  for (const EventScript& script : scripts_) {
    if (!script.filter.matches(event)) continue;
    if (!shared) shared = std::make_shared<serf::Event>(event);
    auto& queue = queues_[script.command];
    if (!queue) queue = std::make_shared<Queue>(*this, script.command);
    queue->push(shared);
  }
  forget_idle();
}

void Scripts::reap() {
  for (const auto& [command, queue] : queues_) queue->reap();
  forget_idle();
}

void Scripts::abandon() {
  for (const auto& [command, queue] : queues_) {
    log_.warn(
        fmt::format("agent: Script '{}' killed with {} events unfinished", command, queue->size()));
  }
  queues_.clear();
}

void Scripts::forget_idle() {
  std::erase_if(queues_, [](const auto& entry) { return entry.second->size() == 0; });
}

}  // namespace gossipod::app::agent
