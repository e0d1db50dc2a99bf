// CommandCheck: runs a program or a shell command, and passes if it exits with 0. A timeout or a
// cancellation kills its process group.
#include <algorithm>
#include <asio/posix/stream_descriptor.hpp>
#include <chrono>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/checks/check_run.h"
#include "app/os/process.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

class CommandCheck final : public CheckRun {
 public:
  using CheckRun::CheckRun;

 private:
  // A descriptor that the run waits for but does not own.
  struct Watched {
    explicit Watched(asio::io_context& io) : descriptor{io} {}

    void read() {
      constexpr std::size_t bytes_max = 2000;
      at_end = !read_available(descriptor.native_handle(), tail);
      tail.erase(0, tail.size() - std::min(tail.size(), bytes_max));
    }

    asio::posix::stream_descriptor descriptor;
    bool at_end = false;
    std::string tail;
  };

  void begin() override {
    constexpr std::size_t survivors_max = 3;
    // A run that is just dying may still hold a lock or a port.
    constexpr std::chrono::milliseconds dying_time{500};
    const std::vector<pid_t> groups = loop_.leftovers().survivors(command_);
    const bool too_many = groups.size() >= survivors_max;
    if (!groups.empty() && time_left() > Duration{} && (too_many || elapsed() < dying_time))
      return after(poll_pause(), [this] { begin(); });
    if (!too_many) return spawn();
    std::string text = "not started, because earlier runs could not be killed within " +
                       to_text(check_.timeout) + "; their process groups:";
    for (const pid_t group : groups) text += ' ' + std::to_string(group);
    finish({.output = text, .warning = text});
  }

  void stop() override {
    for (Watched* each : {&output_, &errors_, &exit_}) each->descriptor.release();
    exit_notice_ = {};
    if (process_) loop_.leftovers().add(command_, std::move(process_), exited_);
  }

  void spawn() {
    auto process = std::make_unique<Process>();
    // A check must not be able to report to our service manager.
    const int error = process->start(
        command_, {.errors = Process::Errors::pipe,
                   .environment = environment_without({"NOTIFY_SOCKET=", "WATCHDOG_"}),
                   .await_exec = check_.args.empty()});
    if (error != 0) return fail_to_start(error);
    process_ = std::move(process);
    process_->input() = {};
    exit_notice_ = open_exit_notice(process_->pid());
    std::error_code failure;
    if (output_.descriptor.assign(process_->output().get(), failure) ||
        errors_.descriptor.assign(process_->errors().get(), failure))
      return fail_to_start(failure.value());
    watch(output_);
    watch(errors_);
    if (exit_notice_ && !exit_.descriptor.assign(exit_notice_.get(), failure)) watch(exit_);
    set_timeout(check_.timeout);
    advance();
  }

  void fail_to_start(int error) {
    finish({.output = "cannot start " + command_.front() + ": " +
                      std::generic_category().message(error)});
  }

  void watch(Watched& watched) {
    watched.descriptor.async_wait(asio::posix::descriptor_base::wait_read,
                                  step([this, &watched](std::error_code error, std::size_t) {
                                    advance();
                                    if (process_ && !error && !watched.at_end) watch(watched);
                                  }));
  }

  void advance() {
    const auto exit = process_->exited();
    if (exit && !std::exchange(exited_, true)) {
      exit_.at_end = true;
      if (const int error = process_->exec_error()) return fail_to_start(error);
      set_timeout(std::min<Duration>(time_left(), late_output_wait));
    }
    output_.read();
    errors_.read();
    const bool late = time_left() <= Duration{};
    // A filter such as tee(1) may still be writing the reason for a failure.
    if (exit && (exit->code() == 0 || errors_.at_end || late))
      return report(exit->code() == 0, "exited with status " + std::to_string(exit->code()));
    if (late) return report(false, timeout_text());
    after(exit_.descriptor.is_open() ? time_left() : poll_pause(), [this] { advance(); });
  }

  // The last line of stderr usually gives the reason for a failure, so it joins the first line.
  void report(bool passed, std::string text) {
    std::string_view errors = trimmed(errors_.tail);
    if (!passed && !errors.empty()) {
      const std::size_t last_line = errors.find_last_of('\n') + 1;
      text.append(": ").append(trimmed(errors.substr(last_line)));
      errors = errors.substr(0, last_line);
    }
    for (const std::string_view part : {trimmed(output_.tail), trimmed(errors)}) {
      if (!part.empty()) text.append("\n").append(part);
    }
    finish({.passed = passed, .output = std::move(text)});
  }

  const Leftovers::Command command_ =
      check_.args.empty() ? Leftovers::Command{"/bin/sh", "-c", check_.target} : check_.args;
  std::unique_ptr<Process> process_;
  bool exited_ = false;  // not asked at the end, when our thread's exit may have killed the shell
  runtime::Fd exit_notice_;
  Watched output_{loop_.io()}, errors_{loop_.io()}, exit_{loop_.io()};
};

}  // namespace

std::shared_ptr<CheckRun> make_command_check(CheckLoop& loop, const CheckDefinition& check) {
  return std::make_shared<CommandCheck>(loop, check);
}

}  // namespace gossipod::app
