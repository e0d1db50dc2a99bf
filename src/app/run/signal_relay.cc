#include "app/run/signal_relay.h"

#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <utility>

#include "app/os/output.h"

namespace gossipod::app {
namespace {

// True if a terminal sent the signal to our whole process group.
bool is_from_terminal(const signalfd_siginfo& signal) {
  if (signal.ssi_code != SI_KERNEL) return false;
  switch (signal.ssi_signo) {
    case SIGINT:
    case SIGQUIT:
    case SIGTSTP:
    case SIGTTIN:
    case SIGTTOU:
    case SIGWINCH:
      return true;
    case SIGHUP:
    case SIGCONT:
      return getsid(0) != getpid();  // a hangup reaches only the session leader
    default:
      return false;
  }
}

// A shell waits for us, not for the service, to stop. Sent by a process, SIGTTIN and SIGTTOU are
// no job control: some servers change their number of workers on them.
bool suspends_the_job(const signalfd_siginfo& signal) {
  const auto number = signal.ssi_signo;
  return number == SIGTSTP ||
         ((number == SIGTTIN || number == SIGTTOU) && is_from_terminal(signal));
}

bool is_stop_signal(int number) { return number == SIGTERM || number == SIGINT; }

}  // namespace

SignalRelay::SignalRelay(const std::function<pid_t()>& service, OnSignal on_signal)
    : on_signal_{std::move(on_signal)},
      thread_{[this, service](const signalfd_siginfo& signal) { forward(service(), signal); },
              Signals::Set::forwarded} {}

bool SignalRelay::explains(int exit_code) {
  const int signal = exit_code - Process::Exit::signal_base;
  if (!is_stop_signal(signal)) return false;
  std::unique_lock lock{mutex_};
  return changed_.wait_for(lock, std::chrono::milliseconds{300},
                           [&] { return received_.contains(signal); });
}

void SignalRelay::forward(pid_t service, const signalfd_siginfo& signal) {
  const int number = static_cast<int>(signal.ssi_signo);
  on_signal_(number, static_cast<pid_t>(signal.ssi_pid), is_stop_signal(number));
  const bool has_it = is_from_terminal(signal) && getpgid(service) == getpgrp();
  if (!has_it && kill(service, number) != 0 && errno == EPERM)
    print_error(
        "cannot forward a signal: the service has changed its user, so gossipod needs CAP_KILL");
  if (suspends_the_job(signal)) Signals::raise_unblocked(number);
  const std::scoped_lock lock{mutex_};
  received_.insert(number);
  changed_.notify_all();
}

}  // namespace gossipod::app
