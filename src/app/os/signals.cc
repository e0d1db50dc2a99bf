#include "app/os/signals.h"

#include <poll.h>
#include <sys/eventfd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <system_error>
#include <utility>

namespace gossipod::app {
namespace {

sigset_t signals_in(Signals::Set set) {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGINT);
  if (set == Signals::Set::interrupt) return signals;
  sigaddset(&signals, SIGTERM);
  // A blocked signal is delivered to a signalfd even if it is ignored.
  struct sigaction hangup {};
  sigaction(SIGHUP, nullptr, &hangup);
  if (hangup.sa_handler != SIG_IGN) sigaddset(&signals, SIGHUP);
  if (set == Signals::Set::stop) return signals;
  if (set == Signals::Set::daemon) {
    for (const int number : {SIGHUP, SIGUSR1, SIGCHLD}) sigaddset(&signals, number);
    return signals;
  }
  // abort() unblocks SIGABRT, so only one that another process sent is forwarded.
  for (const int number : {SIGQUIT, SIGABRT, SIGUSR1, SIGUSR2, SIGALRM, SIGCONT, SIGTSTP, SIGTTIN,
                           SIGTTOU, SIGURG, SIGVTALRM, SIGPROF, SIGWINCH, SIGIO, SIGPWR}) {
    sigaddset(&signals, number);
  }
  for (int number = SIGRTMIN; number <= SIGRTMAX; ++number) sigaddset(&signals, number);
  return signals;
}

sigset_t change_mask(int how, Signals::Set set) {
  sigset_t signals = signals_in(set);
  if (set != Signals::Set::interrupt) sigaddset(&signals, SIGPIPE);
  sigset_t previous;
  pthread_sigmask(how, &signals, &previous);
  return previous;
}

}  // namespace

sigset_t Signals::block(Set set) { return change_mask(SIG_BLOCK, set); }
void Signals::unblock(Set set) { change_mask(SIG_UNBLOCK, set); }

void Signals::ignore_unused() {
  for (const int number : {SIGUSR2, SIGALRM, SIGVTALRM, SIGIO, SIGPWR, SIGXFSZ})
    std::signal(number, SIG_IGN);
}

void Signals::reset_all() {
  for (int number = 1; number < NSIG; ++number) std::signal(number, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  pthread_sigmask(SIG_SETMASK, &none, nullptr);
}

void Signals::raise_unblocked(int number) {
  sigset_t only;
  sigemptyset(&only);
  sigaddset(&only, number);
  if (raise(number) != 0) return;
  pthread_sigmask(SIG_UNBLOCK, &only, nullptr);
  pthread_sigmask(SIG_BLOCK, &only, nullptr);
}

Signals::Signals(Set set) {
  const sigset_t signals = signals_in(set);
  descriptor_ = runtime::Fd{signalfd(-1, &signals, SFD_CLOEXEC | SFD_NONBLOCK)};
  if (descriptor_) block(set);
}

std::optional<signalfd_siginfo> Signals::next() const {
  signalfd_siginfo info{};
  if (read(descriptor(), &info, sizeof info) <= 0) return std::nullopt;
  return info;
}

SignalThread::SignalThread(std::function<void(const signalfd_siginfo&)> handler, Signals::Set set)
    : signals_{set}, stop_{eventfd(0, EFD_CLOEXEC)} {
  if (!stop_) throw std::system_error{errno, std::generic_category(), "event loop"};
  thread_ = std::jthread{[this, handler = std::move(handler)](const std::stop_token& stop) {
    const std::stop_callback wake{stop, [this] { eventfd_write(stop_.get(), 1); }};
    std::array<pollfd, 2> polled{{{signals_.descriptor(), POLLIN, 0}, {stop_.get(), POLLIN, 0}}};
    while (poll(polled.data(), polled.size(), -1) < 0 || polled[1].revents == 0) {
      if (const auto info = signals_.next()) handler(*info);
    }
  }};
}

StopRequests::Kind StopRequests::on_signal() {
  const auto now = std::chrono::steady_clock::now();
  if (first_) return now - *first_ > std::chrono::seconds{1} ? Kind::force : Kind::duplicate;
  first_ = now;
  return Kind::first;
}

}  // namespace gossipod::app
