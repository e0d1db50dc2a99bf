#include "app/os/signals.h"

#include <sys/signalfd.h>
#include <unistd.h>

#include <csignal>
#include <utility>

namespace gossipod::app {
namespace {

sigset_t heeded_signals() {
  sigset_t set;
  sigemptyset(&set);
  for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGUSR1, SIGCHLD}) sigaddset(&set, number);
  return set;
}

}  // namespace

void Signals::block() {
  std::signal(SIGPIPE, SIG_IGN);
  std::signal(SIGCHLD, SIG_DFL);  // if it were ignored, scripts would leave no exit status
  const sigset_t set = heeded_signals();
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
}

Signals::Signals(asio::io_context& io, std::function<void(int)> handler)
    : descriptor_{io}, handler_{std::move(handler)} {
  const sigset_t set = heeded_signals();
  descriptor_.assign(signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK));
  wait();
}

void Signals::wait() {
  descriptor_.async_wait(asio::posix::descriptor_base::wait_read, [this](std::error_code error) {
    if (error) return;
    signalfd_siginfo info{};
    if (::read(descriptor_.native_handle(), &info, sizeof info) > 0)
      handler_(static_cast<int>(info.ssi_signo));
    wait();
  });
}

}  // namespace gossipod::app
