#include "app/checks/command_check.h"

#include <algorithm>
#include <chrono>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "app/os/process_tree.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// The end of a command's stdout and stderr.
class CheckOutput {
 public:
  void read(Process& child) {
    read_tail(child.output(), output_);
    read_tail(child.errors(), errors_);
  }
  // The last line of stderr usually gives the reason for a failure, so it joins the first line.
  [[nodiscard]] CheckResult result(bool passed, std::string text) const {
    std::string_view errors = trimmed(errors_);
    if (!passed && !errors.empty()) {
      const std::size_t last_line = errors.find_last_of('\n') + 1;
      text.append(": ").append(trimmed(errors.substr(last_line)));
      errors = errors.substr(0, last_line);
    }
    for (const std::string_view part : {trimmed(output_), trimmed(errors)}) {
      if (!part.empty()) text.append("\n").append(part);
    }
    return {passed, std::move(text)};
  }

 private:
  static void read_tail(runtime::Fd& pipe, std::string& text) {
    constexpr std::size_t bytes_max = 2000;
    read_or_close(pipe, text);
    text.erase(0, text.size() - std::min(text.size(), bytes_max));
  }

  std::string output_;
  std::string errors_;
};

class CommandRun final : public CheckRun {
 public:
  CommandRun(CheckLoop& loop, const CheckDefinition& check, Done done)
      : leftovers_{loop.leftovers()},
        uses_shell_{check.args.empty()},
        command_{uses_shell_ ? Leftovers::Command{"/bin/sh", "-c", check.target} : check.args},
        timeout_{check.timeout},
        done_{std::move(done)},
        wait_{loop.poller()} {
    await_survivors();
  }
  ~CommandRun() override {
    wait_.cancel();
    if (tree_) leftovers_.add(command_, std::move(*tree_), outcome_);
  }

 private:
  // Polls less often as the run takes longer.
  [[nodiscard]] Poller::Time next_poll() const {
    const auto pause = std::clamp<Duration>((Poller::now() - started_) / 4,
                                            std::chrono::milliseconds{1}, std::chrono::seconds{1});
    return std::min(deadline_, Poller::after(pause));
  }

  void await_survivors() {
    constexpr std::size_t survivors_max = 3;
    // A run that is just dying may still hold a lock or a port.
    constexpr std::chrono::milliseconds dying_time{500};
    const std::vector<pid_t> groups = leftovers_.runs().survivors(command_);
    const bool too_many = groups.size() >= survivors_max;
    if (!groups.empty() &&
        Poller::now() < (too_many ? deadline_ : std::min(deadline_, started_ + dying_time)))
      return wait_.start(next_poll(), {}, [this] { await_survivors(); });
    if (!too_many) return start();
    std::string text = "not started, because earlier runs could not be killed within " +
                       to_text(timeout_) + "; their process groups:";
    for (const pid_t group : groups) text += ' ' + std::to_string(group);
    done_({.passed = false, .output = text, .warning = text});
  }

  void start() {
    auto tree = std::make_unique<ProcessTree>();
    // A check must not be able to report to our service manager.
    const int error =
        tree->start(command_, {.errors = Process::Errors::pipe,
                               .environment = environment_without({"NOTIFY_SOCKET=", "WATCHDOG_"}),
                               .await_exec = uses_shell_});
    if (error != 0) return fail_to_start(error);
    tree_ = std::move(tree);
    tree_->root().input() = {};
    exit_notice_ = open_exit_notice(tree_->root().pid());
    deadline_ = Poller::after(timeout_);
    await_exit();
  }

  void fail_to_start(int error) {
    done_({false,
           "cannot start " + command_.front() + ": " + std::generic_category().message(error)});
  }

  void await_exit() {
    if (const auto exit = tree_->root().exited()) {
      outcome_ = outcome_of(exit);
      if (const int error = tree_->root().exec_error()) return fail_to_start(error);
      deadline_ = std::min(deadline_, Poller::after(late_output_wait));
      return await_output(exit->code());
    }
    output_.read(tree_->root());
    if (Poller::now() >= deadline_) return finish("timed out after " + to_text(timeout_));
    wait_.start(
        std::min(tree_->observe(), exit_notice_ ? deadline_ : next_poll()),
        {{exit_notice_.get()}, {tree_->root().output().get()}, {tree_->root().errors().get()}},
        [this] { await_exit(); });
  }

  // A filter such as tee(1) may still be writing the reason for a failure.
  void await_output(int code) {
    output_.read(tree_->root());
    if (code != 0 && tree_->root().errors() && Poller::now() < deadline_)
      return wait_.start(deadline_, {{tree_->root().errors().get()}},
                         [this, code] { await_output(code); });
    finish("exited with status " + std::to_string(code));
  }

  void finish(std::string summary) {
    CheckResult result =
        output_.result(outcome_ == ProcessTree::Outcome::passed, std::move(summary));
    result.warning = leftovers_.runs().limit_warning(command_);
    if (!result.passed && !result.warning.empty()) result.output += "\nWarning: " + result.warning;
    done_(result);
  }

  Leftovers& leftovers_;
  const bool uses_shell_;
  const Leftovers::Command command_;
  const Duration timeout_;
  const Done done_;
  const Poller::Time started_ = Poller::now();
  Poller::Time deadline_ = Poller::after(timeout_);
  std::unique_ptr<ProcessTree> tree_;
  // Not derived at the end, when the exit of our thread may have killed the shell alone.
  ProcessTree::Outcome outcome_ = ProcessTree::Outcome::aborted;
  runtime::Fd exit_notice_;
  CheckOutput output_;
  Poller::Wait wait_;
};

}  // namespace

std::unique_ptr<CheckRun> start_command_check(CheckLoop& loop, const CheckDefinition& check,
                                              CheckRun::Done done) {
  return std::make_unique<CommandRun>(loop, check, std::move(done));
}

}  // namespace gossipod::app
