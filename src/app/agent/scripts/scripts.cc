#include "app/agent/scripts/scripts.h"

#include <fcntl.h>
#include <fmt/format.h>

#include <asio/posix/stream_descriptor.hpp>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <csignal>
#include <deque>
#include <utility>

#include "app/os/process.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::size_t queued_events_max = 4096;
constexpr std::chrono::seconds slow_script{1};
constexpr std::chrono::seconds kill_grace_period{2};

// Keeps the tail of a script's stdout and stderr. It reads on after the shell has exited, so that
// background processes of the script get no SIGPIPE.
struct ScriptOutput : std::enable_shared_from_this<ScriptOutput> {
  static constexpr std::size_t bytes_max = 8192;

  explicit ScriptOutput(asio::io_context& io) : readable{io} {}

  void watch() {
    readable.async_wait(asio::posix::descriptor_base::wait_read,
                        [self = shared_from_this()](std::error_code error) {
                          if (!error && self->read()) self->watch();
                        });
  }

  bool read() {  // returns false at end of file
    const bool open = read_available(readable.native_handle(), text);
    if (text.size() > bytes_max) {
      text = text.substr(text.size() - bytes_max);
      truncated = true;
    }
    return open;
  }

  asio::posix::stream_descriptor readable;
  std::string text;
  bool truncated = false;
};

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
    const auto exit = run_->process.exited();
    if (!exit) return;
    owner_.hooks_.ran(command_, std::chrono::steady_clock::now() - run_->began);
    run_->output->read();
    if (run_->timed_out) {
      run_->process.signal_group(SIGKILL);
      finish("killed at its time limit; see script_timeout");
    } else {
      const char* const cause = exit->signalled ? "signal" : "exit status";
      finish(exit->number == 0 ? "" : fmt::format("{} {}", cause, exit->number));
    }
    run_next();
  }

 private:
  struct Run {
    explicit Run(asio::io_context& io)
        : output{std::make_shared<ScriptOutput>(io)}, slow{io}, limit{io} {}
    Process process;
    std::shared_ptr<ScriptOutput> output;
    bool timed_out = false;
    asio::steady_timer slow;
    asio::steady_timer limit;
    std::chrono::steady_clock::time_point began = std::chrono::steady_clock::now();
  };

  void run_next() {
    while (!run_ && !events_.empty()) {
      const serf::Event& event = *events_.front();
      run_ = std::make_shared<Run>(owner_.io_);
      const std::string failure = start(event);
      owner_.hooks_.started(event);
      if (failure.empty()) return start_timers();
      finish(failure);
    }
  }

  // Returns why the script could not be started, or an empty string.
  std::string start(const serf::Event& event) {
    auto environment = script_environment(event, owner_.hooks_.self());
    for (const std::string& pair : environment) {
      // A name truncated at the zero byte could be mistaken for another event's name.
      if (pair.find('\0') == std::string::npos) continue;
      return pair.substr(0, pair.find('=')) + ": contains a zero byte";
    }
    const std::string input = script_input(event);
    const int error =
        run_->process.start({"/bin/sh", "-c", command_}, {.input = input,
                                                          .merge_stderr = true,
                                                          .environment = std::move(environment),
                                                          .parent_death_signal = 0});
    if (error != 0) return std::generic_category().message(error);
    std::error_code failed;
    run_->output->readable.assign(fcntl(run_->process.output().get(), F_DUPFD_CLOEXEC, 0), failed);
    if (failed) return failed.message();
    run_->output->watch();
    return {};
  }

  void start_timers() {
    if_still_running(run_->slow, slow_script, [this] {
      log_.warn(fmt::format("agent: Script '{}' slow, execution exceeding 1s", command_));
    });
    if (owner_.timeout_ == Duration{}) return;
    if_still_running(run_->limit, owner_.timeout_, [this] {
      run_->timed_out = true;
      run_->process.signal_group(SIGTERM);
      if_still_running(run_->limit, kill_grace_period,
                       [this] { run_->process.signal_group(SIGKILL); });
    });
  }

  void if_still_running(asio::steady_timer& timer, Duration after, std::function<void()> act) {
    timer.expires_after(after);
    timer.async_wait([run = std::weak_ptr{run_}, act = std::move(act)](std::error_code) {
      if (!run.expired()) act();
    });
  }

  void finish(const std::string& failure) {
    const auto output = run_->output;
    const auto event = events_.front();
    events_.pop_front();
    run_.reset();

    const bool failed = !failure.empty();
    if (output->truncated) {
      log_.warn(fmt::format("agent: Script '{}' generated too much output, truncated to {} bytes",
                            command_, output->text.size()));
    }
    log_.write(failed && !output->text.empty() ? Log::Level::warn : Log::Level::debug,
               fmt::format("agent: Event '{}' script output: {}", to_string(event->kind),
                           trimmed(output->text)));
    if (failed) {
      log_.error(fmt::format("agent: Error invoking script '{}': {}", command_, failure));
    } else if (event->kind == serf::Event::Kind::query && !output->text.empty()) {
      owner_.hooks_.respond(*event, output->text);
    }
    if (dropped_ > 0) {
      log_.error(
          fmt::format("agent: Script '{}' missed {} events", command_, std::exchange(dropped_, 0)));
    }
  }

  Scripts& owner_;
  Log& log_;
  std::string command_;
  std::deque<std::shared_ptr<const serf::Event>> events_;  // the first one is being handled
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
  remove_idle_queues();
}

void Scripts::reap() {
  for (const auto& [command, queue] : queues_) queue->reap();
  remove_idle_queues();
}

void Scripts::abandon() {
  for (const auto& [command, queue] : queues_) {
    log_.warn(
        fmt::format("agent: Script '{}' killed with {} events unfinished", command, queue->size()));
  }
  queues_.clear();
}

void Scripts::remove_idle_queues() {
  std::erase_if(queues_, [](const auto& entry) { return entry.second->size() == 0; });
}

}  // namespace gossipod::app::agent
