#include "app/checks/leftovers.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "app/os/process_table.h"

namespace gossipod::app {

void Leftovers::add_finished(const Command& command, Process& process, Duration took) {
  constexpr int finished_max = 4;
  const auto is_same = [&](const Run& run) { return run.command == command; };
  const bool stuck = took >= shortest_inner_timeout && job_is_stuck(process.pid());
  const bool piped = process.output() || process.errors();
  if (!stuck && (!piped || std::ranges::count_if(runs_, is_same) >= finished_max)) return;
  const auto run = add(command, process);
  run->finished = true;
  if (stuck) run->killed_job = process.pid();
  update(run);
}

void Leftovers::kill(const Command& command, std::unique_ptr<Process> process) {
  process->abandon();
  const auto run = add(command, *process);
  run->killed_job = process->pid();
  run->process = std::move(process);
  update(run);
}

std::vector<pid_t> Leftovers::survivors(const Command& command) const {
  std::vector<pid_t> jobs;
  for (const Run& run : runs_) {
    if (run.killed_job != 0 && run.command == command) jobs.push_back(run.killed_job);
  }
  return jobs;
}

Leftovers::Place Leftovers::add(const Command& command, Process& process) {
  const auto run = runs_.emplace(runs_.end(), poller_);
  run->command = command;
  run->output = std::move(process.output());
  run->errors = std::move(process.errors());
  if (runs_.size() > piped_max_) {
    run->output = {};
    run->errors = {};
  }
  return run;
}

void Leftovers::update(Place run) {
  std::string discarded;
  read_or_close(run->output, discarded);
  read_or_close(run->errors, discarded);
  if (run->process && run->process->exited()) run->process.reset();
  if (run->finished && run->killed_job != 0 && !job_is_stuck(run->killed_job)) run->killed_job = 0;
  const bool killed = run->killed_job != 0;
  // An open pipe also reveals a process that has left the session, as under sudo(8).
  if (!run->process && !run->output && !run->errors &&
      !(killed && job_is_running(run->killed_job))) {
    runs_.erase(run);
    return;
  }
  const auto pause = std::clamp<Duration>((Poller::now() - run->since) / 2,
                                          std::chrono::milliseconds{5}, std::chrono::seconds{5});
  run->wait.start(killed ? Poller::after(pause) : Poller::Time::max(),
                  {{run->output.get()}, {run->errors.get()}}, [this, run] { update(run); });
}

}  // namespace gossipod::app
