#include "app/run/unit_relay.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <utility>

#include "app/os/process_status.h"
#include "app/os/shell_command.h"
#include "app/os/signals.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

long number_in(const char* variable) {
  const char* const value = std::getenv(variable);
  return value == nullptr ? 0 : std::strtol(value, nullptr, 10);
}

bool names_us(const char* variable) { return number_in(variable) == getpid(); }

bool is_main_process() {
  if (std::getenv("SYSTEMD_EXEC_PID") != nullptr) return names_us("SYSTEMD_EXEC_PID");
  return std::getenv("INVOCATION_ID") != nullptr && getppid() == 1;  // before systemd 248
}

bool is_descendant(pid_t pid) {
  while (const auto status = process_status(pid)) {
    if (status->parent == getpid()) return true;
    pid = status->parent;
  }
  return false;
}

// A sender that has exited by now is judged by its user.
bool is_of_service(const ucred& sender) {
  return is_descendant(sender.pid) || (!process_status(sender.pid) && sender.uid == getuid());
}

bool is_reaped(pid_t pid) { return kill(pid, 0) != 0 && errno == ESRCH; }

// For our own children, waitid() reports the exit instead.
bool has_vanished(pid_t pid) {
  if (const auto status = process_status(pid)) return status->zombie && status->parent != getpid();
  return is_reaped(pid);
}

// A property of the unit, or an empty string if systemd cannot be asked, as without D-Bus.
std::string read_unit_property(const std::string& name) {
  const auto value = Shell{}.run(
      "unset NOTIFY_SOCKET; exec systemctl ${MANAGERPID:+--user} show --value -p " + name +
          R"sh( -- "$(grep -o '[^/]*[.]service' /proc/self/cgroup | tail -n 1)")sh",
      {.longest = std::chrono::seconds{2}, .bytes_max = 64});
  return value ? std::string{trimmed(*value)} : "";
}

// Sends from a child process, so that systemd applies NotifyAccess= as it would to the real sender.
void notify_as_helper(std::string_view text, std::span<const runtime::Fd> descriptors) {
  constexpr int barrier_timeout_ms = 1000;
  const pid_t child = fork();
  if (child == 0) {
    notify_service_manager(text, descriptors);
    // systemd can find the unit of a process only while it lives; see sd_notify_barrier(3).
    if (std::array<int, 2> ends{}; pipe(ends.data()) == 0) {
      notify_service_manager("BARRIER=1", std::array{runtime::Fd{ends[1]}});
      pollfd closed{ends[0], 0, 0};
      poll(&closed, 1, barrier_timeout_ms);
    }
    _exit(0);
  }
  if (child > 0) waitpid(child, nullptr, 0);
}

}  // namespace

UnitRelay::UnitRelay(Process::Options& options) {
  std::vector<std::string> replaced;
  for (const char* variable : {"LISTEN_PID", "WATCHDOG_PID", "SYSTEMD_EXEC_PID"}) {
    if (!names_us(variable)) continue;
    options.pid_variables.emplace_back(variable);
    replaced.push_back(std::string{variable} + '=');
  }
  if (names_us("LISTEN_PID")) replaced.emplace_back("LISTEN_PIDFDID=");  // identifies us too
  if (is_main_process() && std::getenv("NOTIFY_SOCKET") != nullptr &&
      inbox_.emplace().name().empty())
    inbox_.reset();
  if (inbox_) replaced.emplace_back("NOTIFY_SOCKET=");
  auto& environment = options.environment.emplace(environment_without(replaced));
  if (!inbox_) return;
  environment.push_back("NOTIFY_SOCKET=" + inbox_->name());
  prctl(PR_SET_CHILD_SUBREAPER, 1);  // for the exit status of a later main process
}

void UnitRelay::on_started(pid_t service) {
  make_main(service);
  // Our copies would keep a socket open after the service has closed it. Descriptors that we have
  // opened ourselves are close-on-exec.
  const long sockets = names_us("LISTEN_PID") ? number_in("LISTEN_FDS") : 0;
  for (int at = STDERR_FILENO + 1; at - STDERR_FILENO <= sockets && fcntl(at, F_GETFD) == 0; ++at)
    close(at);
}

Process::Exit UnitRelay::await_exit(std::unique_ptr<Process>& first) {
  if (!inbox_) return first->exited(true).value();
  for (;;) {
    const pid_t before = service_;
    const bool lost = ending_ != 0 ? has_vanished(ending_) : newest_living() == 0;
    update();
    if (const auto exit = reap(first)) return *exit;
    if (const auto exit = lost && service_ == before ? presumed_exit() : std::nullopt) return *exit;
    const runtime::Fd notice = open_exit_notice(service_);
    std::array<pollfd, 2> polled{{{inbox_->descriptor(), POLLIN, 0}, {notice.get(), POLLIN, 0}}};
    poll(polled.data(), polled.size(), notice ? 1000 : 50);
  }
}

// For a main process that was not our child. Returns nullopt if it was never asked to stop.
std::optional<Process::Exit> UnitRelay::presumed_exit() {
  if (ending_ == 0) return Process::Exit{.number = 1};
  if (aborted_) return Process::Exit{.signalled = true, .number = SIGABRT};
  const int status = process_status(ending_).value_or(ProcessStatus{}).wait_status;
  const std::string state = stopping_ ? "" : read_unit_property("SubState");
  if (state == "running" && !stopping_) {
    ending_ = 0;
    return std::nullopt;
  }
  if (WIFSIGNALED(status)) return Process::Exit{.signalled = true, .number = WTERMSIG(status)};
  return Process::Exit{.number = state == "stop-watchdog" ? 1 : WEXITSTATUS(status)};
}

// The children of this thread are the service and its orphans.
std::optional<Process::Exit> UnitRelay::reap(std::unique_ptr<Process>& first) {
  for (;;) {
    siginfo_t info{};
    waitid(P_ALL, 0, &info, WEXITED | WNOHANG | WNOWAIT | __WNOTHREAD);
    if (info.si_pid == 0) return std::nullopt;
    const Process::Exit exit{info.si_code != CLD_EXITED, info.si_status};
    update();  // it may have named a successor
    if (info.si_pid == service_) {
      const pid_t next = candidate_.exchange(0);
      const bool clean = exit.number == (exit.signalled ? SIGTERM : 0);
      if (!clean || stopping_ || next == info.si_pid || !is_descendant(next)) return exit;
      make_main(next);
    }
    if (first && first->pid() == info.si_pid) {
      first.reset();
    } else {
      waitpid(info.si_pid, nullptr, 0);
    }
  }
}

void UnitRelay::update() {
  const pid_t before = service_, living = newest_living();
  forward();  // the last messages of a process count before its end does
  if (service_ == before && living != 0 && ending_ == 0) service_ = living;
}

pid_t UnitRelay::newest_living() {
  std::erase_if(chain_, is_reaped);  // their pids may be reused
  const auto living = std::ranges::find_if_not(chain_, has_vanished);
  return living == chain_.end() ? 0 : *living;
}

void UnitRelay::make_main(pid_t pid) {
  std::erase(chain_, pid);
  chain_.insert(chain_.begin(), pid);
  service_ = pid;
  ending_ = 0;  // a handover disproves what on_signal() has guessed
  if (stopping_ || aborted_) ending_ = pid;
}

void UnitRelay::on_signal(int number, pid_t sender) {
  if (number == SIGABRT) {
    aborted_ = true;
    ending_ = service();
  }
  if (sender != getppid() || ending_ != 0) return;
  // systemd sends SIGCONT along with KillSignal= and WatchdogSignal=. They arrive in either order.
  const auto now = std::chrono::steady_clock::now();
  const ManagerSignal previous = std::exchange(last_signal_, {number, service_, now});
  if ((number == SIGCONT) != (previous.number == SIGCONT) &&
      now - previous.time < std::chrono::seconds{1})
    ending_ = previous.target;
}

void UnitRelay::on_stop() {
  stopping_ = true;
  ending_ = service();
  if (const pid_t other = candidate_; other != service_ && is_descendant(other))
    kill(other, SIGTERM);
}

void UnitRelay::on_exited() const {
  if (inbox_) notify_service_manager("WATCHDOG_USEC=0\nEXTEND_TIMEOUT_USEC=20000000");
}

void UnitRelay::forward() {
  constexpr int messages_max = 1024;  // more than the socket's queue holds
  constexpr std::string_view main_pid = "MAINPID=";
  if (!inbox_) return;
  for (int left = messages_max; left > 0; --left) {
    const auto message = inbox_->receive();
    if (!message) return;
    const pid_t sender = message->sender.pid;  // 0 if it is in another pid namespace
    const bool from_service = sender == service_ || (sender != 0 && sender == newest_living());
    if (!from_service && !is_of_service(message->sender)) continue;
    std::string text;
    for (std::string_view rest = message->text; !rest.empty();) {
      const std::string line{take_until(rest, '\n')};
      if (!line.starts_with(main_pid)) {
        text.append(text.empty() ? "" : "\n").append(line);
      } else if (const pid_t pid = parse_number<pid_t>(line.substr(main_pid.size())).value_or(0);
                 is_descendant(pid)) {
        on_successor(pid, from_service);
      }
    }
    if (text.empty()) continue;
    if (from_service) notify_service_manager(text, message->descriptors);
    if (!from_service) notify_as_helper(text, message->descriptors);
  }
}

void UnitRelay::on_successor(pid_t pid, bool named_by_service) {
  if (pid == service_ && !named_by_service) return;
  if (!named_by_service && !notify_access_) notify_access_ = read_unit_property("NotifyAccess");
  if (named_by_service || notify_access_ == "all") {
    make_main(pid);
  } else if (notify_access_ == "") {
    candidate_ = pid;
  }
}

void UnitRelay::repeat_death(const Process::Exit& exit) {
  if (!exit.signalled || !is_main_process()) return;
  prctl(PR_SET_DUMPABLE, 0);  // the service's core dump is the one that matters
  std::signal(exit.number, SIG_DFL);
  Signals::raise_unblocked(exit.number);
}

}  // namespace gossipod::app
