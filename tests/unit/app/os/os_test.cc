// Child processes and buffered output.
#include <gtest/gtest.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include <chrono>
#include <csignal>
#include <future>
#include <memory>
#include <string>
#include <thread>

#include "app/os/leftovers.h"
#include "app/os/output.h"
#include "app/os/process.h"
#include "app/os/shell_command.h"

namespace gossipod::app {
namespace {

TEST(Process, ChildrenOfDifferentThreadsKeepTheirOwnStatusAndOutput) {
  Process finished;
  ASSERT_EQ(finished.start({"/bin/sh", "-c", "exit 7"}, {}), 0);
  const auto run_many = [](const std::string& word) {
    for (int i = 0; i < 20; ++i) {
      const auto text = Shell{}.run("echo " + word, {std::chrono::minutes{1}, 100});
      EXPECT_EQ(text ? *text : to_string(text.error()), word + "\n");
    }
  };
  auto other = std::async(std::launch::async, run_many, "a");
  run_many("b");
  other.get();
  EXPECT_EQ(finished.exited(true)->code(), 7);
}

TEST(Process, StartingAChildKeepsThePendingSignalOfAnother) {
  std::async(std::launch::async, [] {
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGCHLD);
    pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    ASSERT_EQ(raise(SIGCHLD), 0);
    Process child;
    ASSERT_EQ(child.start({"cat"}, {}), 0);
    sigpending(&signals);
    EXPECT_EQ(sigismember(&signals, SIGCHLD), 1);
  }).get();
}

TEST(Leftovers, ZombiesDoNotCountAsSurvivors) {
  const Leftovers::Command command{"/bin/sh", "-c", "sleep 100 & echo $!; wait"};
  prctl(PR_SET_CHILD_SUBREAPER, 1);  // like an init that does not reap
  auto run = std::make_unique<Process>();
  ASSERT_EQ(run->start(command, {}), 0);
  std::string child;
  while (child.empty() && read_available(run->output().get(), child)) std::this_thread::yield();
  const pid_t shell = run->pid();
  Leftovers runs;
  runs.add(command, std::move(run), false);
  while (kill(shell, 0) == 0) std::this_thread::yield();  // until it is reaped
  siginfo_t info{};
  waitid(P_PID, static_cast<id_t>(std::stoi(child)), &info, WEXITED | WNOWAIT);
  EXPECT_TRUE(runs.survivors(command).empty());
  EXPECT_GT(waitpid(std::stoi(child), nullptr, 0), 0);
  prctl(PR_SET_CHILD_SUBREAPER, 0);
}

TEST(OutputQueue, ReportsDroppedWritesWhereTheyAreMissing) {
  std::string written;
  std::promise<void> reader_ready;
  const std::shared_future<void> ready = reader_ready.get_future();
  {
    OutputQueue queue{[&](std::string_view text) {
                        ready.wait();
                        written += text;
                      },
                      {4, std::nullopt, [](std::size_t count) { return std::to_string(count); }}};
    for (const char* text : {"too long", "aa", "bbb", "ccc", "d"}) queue.write(text);
    reader_ready.set_value();
  }
  EXPECT_EQ(written, "1aa2d");
}

}  // namespace
}  // namespace gossipod::app
