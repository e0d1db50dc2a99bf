#include "app/agent/scripts/script_run.h"

#include <fcntl.h>
#include <gossipod/limits.h>

#include <algorithm>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/write.hpp>
#include <csignal>
#include <format>
#include <utility>

#include "app/agent/scripts/event_script.h"
#include "app/net/on_io.h"
#include "app/os/process_status.h"
#include "base/text.h"

namespace gossipod::app::agent {
namespace {

constexpr std::chrono::seconds slow_script{1};
constexpr std::chrono::seconds kill_grace_period{2};
// How long open output delays the next script. Each event pays this if a handler starts daemons.
constexpr std::chrono::milliseconds next_script_wait{100};
constexpr std::size_t logged_output_max = 8192;
// Longer output is thus refused as a response, and not truncated.
constexpr std::size_t query_output_max = limits::serf_response_bytes_max + 1;

bool is_query_job(const ScriptJob& job) {
  return job.event && job.event->kind == serf::Event::Kind::query;
}

// Moves a pipe end from a Process to Asio.
std::error_code adopt_pipe(asio::posix::stream_descriptor& stream, runtime::Fd pipe) {
  std::error_code error;
  return stream.assign(fcntl(pipe.get(), F_DUPFD_CLOEXEC, 0), error);
}

// Writes as fast as the script reads, and closes the pipe at the end or when no reader is left.
std::error_code feed_script(asio::io_context& io, runtime::Fd pipe, std::string text) {
  const auto stream = std::make_shared<asio::posix::stream_descriptor>(io);
  if (const auto error = adopt_pipe(*stream, std::move(pipe))) return error;
  const auto input = std::make_shared<std::string>(std::move(text));
  asio::async_write(*stream, asio::buffer(*input),
                    [stream, input](std::error_code, std::size_t) {});
  return {};
}

}  // namespace

// Keeps the tail of a script's stdout and stderr. It reads on after the run is complete, so that
// background processes of the script get no SIGPIPE.
struct ScriptRun::Output : std::enable_shared_from_this<Output> {
  Output(asio::io_context& io, std::size_t kept) : readable{io}, bytes_max{kept} {}

  void watch(std::weak_ptr<ScriptRun> owner) {
    readable.async_wait(
        asio::posix::descriptor_base::wait_read,
        [self = shared_from_this(), owner = std::move(owner)](std::error_code error) {
          if (error) return;
          if (self->read()) return self->watch(owner);
          const auto run = owner.lock();
          if (run && run->state_ != State::running) run->advance_to(State::complete);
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
  std::size_t bytes_max;
  std::string text;
  bool truncated = false;
};

ScriptRun::ScriptRun(asio::io_context& io, Log& log, ScriptJob job, std::function<void()> on_change)
    : io_{io},
      log_{log},
      job_{std::move(job)},
      on_change_{std::move(on_change)},
      output_{
          std::make_shared<Output>(io, is_query_job(job_) ? query_output_max : logged_output_max)},
      short_timer_{io},
      long_timer_{io} {}

void ScriptRun::start(const serf::Member& self, Duration timeout) {
  failure_ = spawn(self);
  if (failure_.empty()) return limit_time(timeout);
  state_ = State::complete;
}

// Returns why the script could not be started, or an empty string.
std::string ScriptRun::spawn(const serf::Member& self) {
  auto environment = job_.event ? script_environment(*job_.event, self)
                                : service_script_environment(job_.services, self);
  for (const std::string& pair : environment) {
    // A name truncated at the zero byte could be mistaken for another event's name.
    if (!pair.contains('\0')) continue;
    return pair.substr(0, pair.find('=')) + ": contains a zero byte";
  }
  process_ = std::make_unique<Process>();
  const int error =
      process_->start({"/bin/sh", "-c", job_.command}, {.errors = Process::Errors::output,
                                                        .environment = std::move(environment),
                                                        .await_kill = false});
  if (error != 0) return std::generic_category().message(error);
  auto failed = adopt_pipe(output_->readable, std::move(process_->output()));
  std::string input = job_.event ? script_input(*job_.event) : service_script_input(job_.services);
  if (!failed) failed = feed_script(io_, std::move(process_->input()), std::move(input));
  if (failed) return failed.message();
  output_->watch(weak_from_this());
  return {};
}

void ScriptRun::limit_time(Duration timeout) {
  after(short_timer_, slow_script, [this] {
    log_.warn(std::format("agent: Script '{}' slow, execution exceeding 1s", job_.command));
  });
  if (timeout == Duration{}) return;
  after(long_timer_, timeout, [this] {
    timed_out_ = true;
    process_->signal_group(SIGTERM);
    after(long_timer_, kill_grace_period, [this] {
      if (process_) kill();
    });
  });
}

void ScriptRun::kill() {
  process_->abandon();
  after(long_timer_, kill_grace_period, [this, group = process_->pid()] {
    log_.error(
        std::format("agent: Script '{}' could not be killed; its events wait for process group {}",
                    job_.command, group));
  });
}

std::optional<Duration> ScriptRun::reap() {
  const auto exit = state_ == State::running && process_ ? process_->exited() : std::nullopt;
  if (!exit) return std::nullopt;
  if (timed_out_) {
    kill();
    failure_ = "killed at its time limit; see script_timeout";
    await_group(process_->pid(), std::chrono::milliseconds{1});
  } else {
    if (exit->number != 0)
      failure_ = std::format("{} {}", exit->signalled ? "signal" : "exit status", exit->number);
    finish();
  }
  process_.reset();
  return std::chrono::steady_clock::now() - began_;
}

// The shell's children may survive it, and must not pile up.
void ScriptRun::await_group(pid_t group, Duration pause) {
  after(short_timer_, pause, [this, group, pause] {
    if (!group_has_ended(group))
      return await_group(group, std::min<Duration>(2 * pause, std::chrono::seconds{1}));
    finish();
    on_change_();
  });
}

void ScriptRun::finish() {
  state_ = output_->read() ? State::exited : State::complete;
  if (state_ == State::exited) await_output();
}

void ScriptRun::await_output() {
  Duration longest = late_output_wait;
  // The response to a query must still arrive in time.
  const Duration remaining = job_.event ? job_.event->remaining : Duration{};
  const Duration left = remaining - (std::chrono::steady_clock::now() - job_.received);
  if (left > Duration{}) longest = std::min(longest, left / 2);
  after(short_timer_, next_script_wait, [this] { advance_to(State::lingering); });
  after(long_timer_, longest, [this] {
    output_->read();
    advance_to(State::complete);
  });
}

void ScriptRun::advance_to(State state) {
  if (state <= state_) return;
  state_ = state;
  on_change_();
}

void ScriptRun::after(asio::steady_timer& timer, Duration delay, std::function<void()> act) {
  const bool was_running = state_ == State::running;
  call_after(timer, delay, [weak = weak_from_this(), was_running, act = std::move(act)] {
    // A timer that has already expired cannot be cancelled, so compare the state too.
    const auto run = weak.lock();
    if (run && was_running == (run->state_ == State::running)) act();
  });
}

std::string ScriptRun::report() {
  // Background processes may keep the Output for long, and need no large buffer.
  std::string text = std::exchange(output_->text, {});
  output_->bytes_max = logged_output_max;
  const bool failed = !failure_.empty();
  const bool responds = !failed && is_query_job(job_);
  const std::string_view tail =
      std::string_view{text}.substr(text.size() - std::min(text.size(), logged_output_max));
  if (!responds && (output_->truncated || tail.size() < text.size())) {
    log_.warn(std::format(
        "agent: Script '{}' generated too much output, truncated to {} bytes in the log",
        job_.command, tail.size()));
  }
  log_.write(failed && !text.empty() ? Log::Level::warn : Log::Level::debug,
             std::format("agent: Event '{}' script output: {}",
                         job_.event ? to_string(job_.event->kind) : service_event, trimmed(tail)));
  if (failed) {
    log_.error(std::format("agent: Error invoking script '{}': {}", job_.command, failure_));
    return {};
  }
  if (!responds) text.clear();
  return text;
}

}  // namespace gossipod::app::agent
