// Library threads never consume a signal that the application waits for.
#include <poll.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "integration/cluster/world.h"

namespace gossipod::test {
namespace {

constexpr std::array faults{SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGSYS};

constexpr std::uint64_t bit(int signal) { return std::uint64_t{1} << (signal - 1); }

// The signal masks of all threads except this one and io_uring's kernel workers.
std::vector<std::uint64_t> blocked_by_others() {
  std::vector<std::uint64_t> masks;
  for (const auto& thread : std::filesystem::directory_iterator{"/proc/self/task"}) {
    if (thread.path().filename() == std::to_string(::gettid())) continue;
    std::ifstream status{thread.path() / "status"};
    std::string name;
    for (std::string line; std::getline(status, line);) {
      if (line.starts_with("Name:")) name = line;
      if (!line.starts_with("SigBlk:") || name.contains("iou-")) continue;
      masks.push_back(std::stoull(line.substr(7), nullptr, 16));
    }
  }
  return masks;
}

TEST(Signals, AreBlockedInLibraryThreads) {
  const std::size_t before = blocked_by_others().size();
  const auto handler = std::make_shared<Recorder>();
  Parts parts;
  parts.handler = handler;
  Host host = hosted();
  auto one = host.start(built(quick("one")), parts);
  ASSERT_TRUE(one);
  const Gossipod two = started(built(quick("two")));
  ASSERT_TRUE(one->join({address(two)}, patience));
  ASSERT_TRUE(handler->await(Event::Kind::join, "two"));
  const auto masks = blocked_by_others();
  ASSERT_EQ(masks.size(), before + 3);  // two loops, and a thread for handlers
  for (std::size_t i = before; i < masks.size(); ++i) {
    for (const int signal : {SIGTERM, SIGINT, SIGHUP, SIGCHLD, SIGALRM, SIGUSR1, SIGRTMIN}) {
      EXPECT_NE(masks[i] & bit(signal), 0u) << signal;
    }
    for (const int fault : faults) EXPECT_EQ(masks[i] & bit(fault), 0u) << fault;
  }
  if (testing::Test::HasFailure()) return;  // SIGTERM would kill this program

  // Receive a signal as an application with a signalfd would.
  sigset_t wanted;
  sigset_t own;
  ::sigemptyset(&wanted);
  ::sigaddset(&wanted, SIGTERM);
  ASSERT_EQ(::pthread_sigmask(SIG_BLOCK, &wanted, &own), 0);
  const int signals = ::signalfd(-1, &wanted, SFD_CLOEXEC);
  ASSERT_EQ(::kill(::getpid(), SIGTERM), 0);
  pollfd readable{signals, POLLIN, 0};
  EXPECT_EQ(::poll(&readable, 1, 20'000), 1);
  signalfd_siginfo taken{};
  EXPECT_EQ(::read(signals, &taken, sizeof taken), ssize_t{sizeof taken});
  EXPECT_EQ(taken.ssi_signo, std::uint32_t{SIGTERM});
  ::close(signals);
  EXPECT_EQ(::pthread_sigmask(SIG_SETMASK, &own, nullptr), 0);
}

// Starting a node does not change the caller's signal mask.
TEST(Signals, TheCallersMaskIsUnchanged) {
  sigset_t before;
  sigset_t after;
  ASSERT_EQ(::pthread_sigmask(SIG_BLOCK, nullptr, &before), 0);
  const Gossipod node = started(built(quick("one")));
  ASSERT_EQ(::pthread_sigmask(SIG_BLOCK, nullptr, &after), 0);
  for (int signal = 1; signal < SIGRTMAX; ++signal) {
    EXPECT_EQ(::sigismember(&before, signal), ::sigismember(&after, signal)) << signal;
  }
}

}  // namespace
}  // namespace gossipod::test
