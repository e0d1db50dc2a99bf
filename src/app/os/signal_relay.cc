#include "app/os/signal_relay.h"

#include <sys/eventfd.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include <chrono>
#include <csignal>

#include "app/os/signal_watch.h"

namespace gossipod::app {
namespace {

constexpr std::chrono::milliseconds same_signal{300};

std::uint64_t bit_of(int signal) { return std::uint64_t{1} << static_cast<unsigned>(signal); }

// The kernel itself sends what is typed, to the whole group in the foreground.
bool has_got(pid_t process, const signalfd_siginfo& signal) {
  return signal.ssi_code == SI_KERNEL && getpgid(process) == getpgrp();
}

}  // namespace

SignalRelay::SignalRelay(pid_t to)
    : to_{to}, signals_{open_stop_signals()}, stop_{eventfd(0, EFD_CLOEXEC)}, thread_{[this] {
        relay();
      }} {}

SignalRelay::~SignalRelay() {
  const std::uint64_t one = 1;
  // An eventfd takes the first value it is given, always.
  [[maybe_unused]] const ssize_t written = write(stop_, &one, sizeof one);
  thread_.join();
  close(stop_);
  close(signals_);
}

bool SignalRelay::has_passed(int signal) {
  std::unique_lock lock{mutex_};
  return changed_.wait_for(lock, same_signal, [&] { return (passed_ & bit_of(signal)) != 0; });
}

void SignalRelay::relay() {
  while (const auto info = next_stop_signal(signals_, stop_)) {
    const int signal = static_cast<int>(info->ssi_signo);
    if (!has_got(to_, *info)) kill(to_, signal);
    {
      const std::lock_guard lock{mutex_};
      passed_ |= bit_of(signal);
    }
    changed_.notify_all();
  }
}

}  // namespace gossipod::app
