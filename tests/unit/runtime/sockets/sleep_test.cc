// A suspended machine stops the steady clock while other members keep running. On resume the loop's
// clock includes the suspended time, so that expired deadlines are recognized as late.
#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <vector>

#include "runtime/sockets/socket_loop.h"
#include "support/quiet_sink.h"

namespace gossipod::runtime {
namespace {

using namespace std::chrono_literals;
using std::chrono::steady_clock;

class Asked final : public Reactor {
 public:
  Result<std::unique_ptr<Watch>> watch(int, Waiter&) override {
    return Error{Errc::unsupported, "descriptor", "nothing is watched here"};
  }
  void wake_at(steady_clock::time_point at) override { wakes.push_back(at); }
  std::vector<steady_clock::time_point> wakes;
};

class Sleeper final : public SocketLoop {
 public:
  using SocketLoop::SocketLoop;
  Duration asleep = 5h;  // suspended before the loop started
  mutable int asked = 0;

 private:
  [[nodiscard]] Duration slept() const override {
    ++asked;
    return asleep;
  }
};

struct Waiting final : test::QuietSink {
  void on_turn(TimePoint now, bool) noexcept override { turns.push_back(now); }
  [[nodiscard]] TimePoint next_deadline() const noexcept override { return deadline; }
  TimePoint deadline = never;
  std::vector<TimePoint> turns;
};

struct Sleep : testing::Test {
  void SetUp() override { loop->on_timer(); }
  void TearDown() override {
    turns->detach();
    loop->shut();
  }
  void wait_until(TimePoint deadline) {
    sink.deadline = deadline;
    loop->reschedule(sink);
  }
  Asked reactor;
  std::shared_ptr<Sleeper> loop = std::make_shared<Sleeper>(reactor);
  Waiting sink;
  std::shared_ptr<Turnable> turns = loop->drive(sink);
};

TEST_F(Sleep, AdvancesTheLoopClock) {
  const TimePoint due = loop->now();
  wait_until(due);
  loop->asleep += 8h;
  loop->on_timer();
  ASSERT_EQ(sink.turns.size(), 1u);
  EXPECT_GE(sink.turns[0] - due, 8h);
  EXPECT_LT(sink.turns[0] - due, 8h + 10min);  // on any machine
  EXPECT_GE(loop->now(), sink.turns[0]);
}

TEST_F(Sleep, TimersUseTheSteadyClock) {
  wait_until(loop->now());
  loop->asleep += 8h;
  loop->on_timer();
  wait_until(loop->now() + 1h);
  EXPECT_LE(reactor.wakes.back(), steady_clock::now() + 1h);
  EXPECT_GT(reactor.wakes.back(), steady_clock::now() + 50min);
}

TEST_F(Sleep, IsLookedUpOnlyWhenSomethingIsDue) {
  wait_until(loop->now() + 10h);
  const int before = loop->asked;
  for (int i = 0; i < 10; ++i) loop->on_timer();
  EXPECT_EQ(loop->asked, before);
}

TEST_F(Sleep, ClocksAgreeWithoutSuspend) {
  const auto real = std::make_shared<SocketLoop>(reactor);
  const TimePoint before = real->now();
  const auto steady = steady_clock::now();
  real->on_timer();
  EXPECT_LT(real->now() - before, steady_clock::now() - steady + 1s);
}

}  // namespace
}  // namespace gossipod::runtime
