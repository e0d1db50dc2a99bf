#include "app/checks/leftovers.h"

#include <algorithm>
#include <chrono>
#include <ctime>
#include <string>
#include <utility>

namespace gossipod::app {
namespace {

constexpr std::chrono::seconds inspection_pause_max{5};

Duration thread_cpu_time() {
  timespec time{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return std::chrono::seconds{time.tv_sec} + std::chrono::nanoseconds{time.tv_nsec};
}

}  // namespace

void Leftovers::add(const Command& command, ProcessTree tree, ProcessTree::Outcome outcome) {
  keep_pipes(command, tree.root());
  if (!runs_.add(command, std::move(tree), outcome)) return;
  last_added_ = Poller::now();
  inspect_later();
}

void Leftovers::keep_pipes(const Command& command, Process& root) {
  runtime::Fd output = std::move(root.output()), errors = std::move(root.errors());
  if ((!output && !errors) || pipes_.size() >= piped_max_ ||
      std::ranges::count(pipes_, command, &Pipes::command) >= piped_runs_max)
    return;
  const auto pipes = pipes_.emplace(pipes_.end(), poller_);
  pipes->command = command;
  pipes->output = std::move(output);
  pipes->errors = std::move(errors);
  discard(pipes);
}

void Leftovers::discard(std::list<Pipes>::iterator pipes) {
  std::string text;
  read_or_close(pipes->output, text);
  read_or_close(pipes->errors, text);
  if (!pipes->output && !pipes->errors) {
    pipes_.erase(pipes);
    return;
  }
  const auto again = [this, pipes] { discard(pipes); };
  if (!text.empty()) return pipes->wait.start(Poller::after(discard_pause), {}, again);
  pipes->wait.start(Poller::Time::max(), {{pipes->output.get()}, {pipes->errors.get()}}, again);
}

// The pause after it grows with its cost, so that many processes do not delay the checks.
void Leftovers::inspect() {
  const Duration before = thread_cpu_time();
  const bool runs_remain = runs_.inspect();
  earliest_inspection_ =
      Poller::after(std::min<Duration>(100 * (thread_cpu_time() - before), inspection_pause_max));
  next_inspection_ = Poller::Time::max();
  if (runs_remain) inspect_later();
}

void Leftovers::inspect_later() {
  const auto pause = std::clamp<Duration>((Poller::now() - last_added_) / 2,
                                          std::chrono::milliseconds{5}, inspection_pause_max);
  next_inspection_ =
      std::min(next_inspection_, std::max(earliest_inspection_, Poller::after(pause)));
  wait_.start(next_inspection_, {}, [this] { inspect(); });
}

}  // namespace gossipod::app
