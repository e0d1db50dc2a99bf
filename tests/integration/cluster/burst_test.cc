// Calls in quick succession are admitted on the caller's thread. They must behave like any other.
#include <gossipod/serf.h>
#include <gtest/gtest.h>

#include <atomic>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "integration/cluster/faulty_network.h"
#include "world.h"

namespace gossipod::test {
namespace {

class Tally final : public EventHandler {
 public:
  void on_message(const Endpoint& /*from*/, std::string_view data) override {
    const auto until = std::chrono::steady_clock::now() + work;
    while (std::chrono::steady_clock::now() < until) {
    }
    sum += std::stoull(std::string{data});
    ++messages;
  }
  void on_missed(const Endpoint& /*from*/, std::uint64_t count) override { missed += count; }

  Duration work{};  // per message
  std::atomic<std::uint64_t> messages = 0;
  std::atomic<std::uint64_t> sum = 0;
  std::atomic<std::uint64_t> missed = 0;
};

// Once asked, it blocks the protocol thread in its next iteration.
class LoopBlocker final : public Observer {
 public:
  [[nodiscard]] Fact::Level level() const noexcept override { return Fact::Level::trace; }
  void on_log_record(const Fact& /*fact*/) noexcept override {
    if (!blocks) return;
    is_blocked = true;
    blocks.wait(true);
    is_blocked = false;
  }
  void release() {
    blocks = false;
    blocks.notify_all();
  }
  std::atomic<bool> blocks = false;
  std::atomic<bool> is_blocked = false;
};

ConfigBuilder unhurried(std::string_view name) {
  return quick(name).with_suspicious_timeout(patience).with_broadcast_bandwidth(1'000'000'000);
}

std::string numbered(std::uint64_t number, std::size_t size = 100) {
  std::string data = std::to_string(number);
  data.resize(size, ' ');
  return data;
}

class Burst : public testing::Test {
 protected:
  void start(const ConfigBuilder& sending, const ConfigBuilder& receiving = unhurried("b"),
             const Parts& sender_parts = {}) {
    // A new member may get a port to which the previous ones still gossip. It would learn their
    // names, which are also the new ones.
    sender.reset();
    receiver.reset();
    Parts parts;
    parts.handler = tally;
    sender = std::make_unique<Gossipod>(started(built(sending), sender_parts));
    receiver = std::make_unique<Gossipod>(started(built(receiving), parts));
    ASSERT_TRUE(receiver->join(address(*sender), patience));
    ASSERT_TRUE(eventually([&] { return sender->members().size() == 2; }));
  }
  // The messages are numbered from 0.
  void expect_exactly(std::uint64_t count) {
    EXPECT_TRUE(eventually([&] { return tally->messages + tally->missed >= count; }));
    EXPECT_EQ(tally->messages, count);
    EXPECT_EQ(tally->sum, count * (count - 1) / 2);
    EXPECT_EQ(tally->missed, 0U);
  }

  std::shared_ptr<Tally> tally = std::make_shared<Tally>();
  std::unique_ptr<Gossipod> sender;
  std::unique_ptr<Gossipod> receiver;
};

TEST_F(Burst, EveryMessageOfSeveralThreadsArrivesOnceWithOrWithoutAKey) {
  for (const bool keyed : {false, true}) {
    tally = std::make_shared<Tally>();
    ConfigBuilder sending = unhurried("a");
    ConfigBuilder receiving = unhurried("b").with_event_queue_bytes(256 << 20);
    for (ConfigBuilder* one : {&sending, &receiving}) {
      if (keyed) one->with_key(std::string(32, 'a'));
    }
    start(sending, receiving);
    constexpr std::uint64_t count = 60'000;
    std::atomic<std::uint64_t> next = 0;
    std::vector<std::jthread> threads(3);
    for (std::jthread& thread : threads) {
      thread = std::jthread{[&] {
        for (std::uint64_t number = next++; number < count; number = next++) {
          ASSERT_TRUE(sender->broadcast_within(numbered(number, 10 + number % 300), patience));
        }
      }};
    }
    threads.clear();
    EXPECT_EQ(sender->stats()[Counter::user_messages_sent], count);
    expect_exactly(count);
    EXPECT_EQ(receiver->stats()[Counter::drop_malformed], 0U);
  }
}

TEST_F(Burst, ACallNeedsNoAnswerOfTheProtocolThread) {
  const auto blocker = std::make_shared<LoopBlocker>();
  Parts parts;
  parts.observer = blocker;
  start(unhurried("a"), unhurried("b"), parts);
  std::uint64_t sent = 0;
  // On a busy machine, the burst may have ended before the thread is blocked.
  EXPECT_TRUE(eventually([&] {
    std::atomic<bool> stops = false;
    std::atomic<int> while_blocked = 0;
    std::jthread caller{[&] {
      for (int i = 0; !stops; ++i) {
        if (i == 100) blocker->blocks = true;
        const bool was_blocked = blocker->is_blocked;
        ASSERT_TRUE(sender->broadcast_within(numbered(sent++), patience));
        if (was_blocked && blocker->is_blocked) ++while_blocked;
        if (i > 100) std::this_thread::yield();
      }
    }};
    const bool returned = eventually([&] { return while_blocked >= 3; }, 200ms);
    stops = true;
    eventually([&] { return blocker->blocks.load(); }, 1s);
    blocker->release();
    return returned;
  }));
  expect_exactly(sent);
}

// The time of the protocol thread stands still while it is blocked.
TEST_F(Burst, AMemberThatStartsWhileTheSenderIsBlockedGetsTheMessagesAfterThat) {
  for (int round = 0; round < 50; ++round) {
    const auto blocker = std::make_shared<LoopBlocker>();
    Parts parts;
    parts.observer = blocker;
    start(unhurried("a"), unhurried("b"), parts);
    // In a stream of messages, a timer takes them from the queue, late in an iteration.
    const std::jthread caller{[&] {
      for (int i = 0; i <= 2000 || (blocker->blocks && !blocker->is_blocked); ++i) {
        if (i == 2000) blocker->blocks = true;
        EXPECT_TRUE(sender->broadcast_within("0", patience));
        if (i % 16 == 0) std::this_thread::yield();
      }
    }};
    EXPECT_TRUE(eventually([&] { return blocker->is_blocked.load(); }));
    std::this_thread::sleep_for(3ms);  // ages are rounded to milliseconds

    const auto late = std::make_shared<Tally>();
    parts = {};
    parts.handler = late;
    Gossipod newcomer = started(built(unhurried("c")), parts);
    // It returns only if there is credit.
    const auto sent = std::async(std::launch::async, [&] { EXPECT_TRUE(sender->broadcast("1")); });
    static_cast<void>(sent.wait_for(3ms));
    blocker->release();
    sent.wait();
    ASSERT_TRUE(newcomer.join(address(*sender), patience));
    ASSERT_TRUE(eventually([&] { return late->sum == 1; }, 3s)) << round;
  }
}

TEST(DatagramBurst, EachCallWaitsForTheProtocolThreadWhileTheSendBufferOverflows) {
  FaultyNetwork network;
  const auto blocker = std::make_shared<LoopBlocker>();
  Parts parts = network.parts();
  parts.observer = blocker;
  Gossipod sender = started(built(unhurried("a")), parts);
  const Gossipod receiver = started(built(unhurried("b")));
  ASSERT_TRUE(sender.join(address(receiver), patience));
  network.fill_send_buffers();

  std::atomic<int> while_blocked = 0;
  std::jthread caller{[&](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      const bool was_blocked = blocker->is_blocked;
      if (sender.send("b", "x") && was_blocked && blocker->is_blocked) ++while_blocked;
      std::this_thread::yield();
    }
  }};
  EXPECT_TRUE(eventually([&] { return sender.stats()[Counter::packets_not_sent] >= 100; }));
  blocker->blocks = true;
  EXPECT_TRUE(eventually([&] { return blocker->is_blocked.load(); }));
  EXPECT_FALSE(eventually([&] { return while_blocked > 0; }, 100ms));
  blocker->release();
}

TEST_F(Burst, BusyComesExactlyWhenTheWindowIsFull) {
  const auto blocker = std::make_shared<LoopBlocker>();
  Parts parts;
  parts.observer = blocker;
  parts.handler = tally;
  Gossipod a = started(built(unhurried("a")));
  Gossipod b = started(built(unhurried("b").with_event_queue_bytes(64 << 20)), parts);
  ASSERT_TRUE(b.join(address(a), patience));
  ASSERT_TRUE(a.broadcast(numbered(0)));
  ASSERT_TRUE(eventually([&] { return tally->messages == 1; }));
  blocker->blocks = true;
  ASSERT_TRUE(eventually([&] { return blocker->is_blocked.load(); }));

  constexpr std::size_t size = 1'000;
  std::uint64_t sent = 1;
  Result<void> outcome;
  while ((outcome = a.broadcast(numbered(sent, size)))) ++sent;
  blocker->release();
  EXPECT_EQ(outcome.error().code, Errc::busy);
  EXPECT_EQ(sent - 1, limits::multicast_window_bytes / (size + 96));
  expect_exactly(sent);
}

TEST_F(Burst, TheBandwidthBudgetHolds) {
  constexpr std::uint32_t budget = 200'000;
  start(unhurried("a").with_broadcast_bandwidth(budget));
  const auto began = std::chrono::steady_clock::now();
  std::uint64_t sent = 0;
  while (sender->broadcast(numbered(sent))) ++sent;
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  EXPECT_GE(sent, budget / 108);
  EXPECT_LE(static_cast<double>(sent), (1 + took.count()) * budget / 108 + 1);
  expect_exactly(sent);
}

TEST_F(Burst, InvalidCallsAreStillRefused) {
  start(unhurried("a"));
  const std::string too_long(sender->max_broadcast_bytes() + 1, '0');
  for (int round = 0; round < 5; ++round) {
    const auto after_burst = [&](const auto& call) {
      for (int i = 0; i < 40; ++i) EXPECT_TRUE(sender->broadcast("0") && sender->send("b", "0"));
      const Result<void> outcome = call();
      return outcome ? Errc{} : outcome.error().code;
    };
    EXPECT_EQ(after_burst([&] { return sender->broadcast(too_long); }), Errc::too_large);
    EXPECT_EQ(after_burst([&] { return sender->send("b", too_long + too_long); }), Errc::too_large);
    EXPECT_EQ(after_burst([&] { return sender->send("c", "0"); }), Errc::unknown_member);
    EXPECT_EQ(after_burst([&] { return sender->send_to({}, "0"); }), Errc::invalid_address);
  }
}

TEST_F(Burst, AMemberIsUnknownToSendOnceItsLeaveIsVisible) {
  start(unhurried("a"));
  for (int i = 0; i < 100; ++i) ASSERT_TRUE(sender->send("b", "0"));
  auto left = std::async([&] { return receiver->leave(patience); });
  while (sender->members().size() == 2) {
    static_cast<void>(sender->send("b", "0"));
    std::this_thread::yield();
  }
  EXPECT_EQ(sender->send("b", "0").error().code, Errc::unknown_member);
  EXPECT_TRUE(left.get());
}

TEST_F(Burst, ALeaveDeliversAllOfIt) {
  start(unhurried("a"), unhurried("b").with_event_queue_bytes(64 << 20));
  constexpr std::uint64_t count = 20'000;
  for (std::uint64_t number = 0; number < count; ++number) {
    ASSERT_TRUE(sender->broadcast(numbered(number)));
  }
  ASSERT_TRUE(sender->leave(patience));
  sender->stop();
  expect_exactly(count);
}

TEST_F(Burst, StopSendsTheQueuedDatagramsAndRefusesLaterCalls) {
  start(unhurried("a"));
  constexpr std::uint64_t count = 150;  // they fit into any socket buffer
  for (std::uint64_t number = 0; number < count; ++number) {
    ASSERT_TRUE(sender->send("b", numbered(number)));
  }
  sender->stop();
  EXPECT_EQ(sender->send("b", "0").error().code, Errc::stopped);
  EXPECT_EQ(sender->broadcast("0").error().code, Errc::stopped);
  expect_exactly(count);
}

TEST_F(Burst, AHandlerThatIsSlowerThanTheSenderMissesNothing) {
  tally->work = 4us;
  start(unhurried("a"), unhurried("b").with_event_queue_bytes(4 << 20));
  constexpr std::uint64_t count = 25'000;
  for (std::uint64_t number = 0; number < count; ++number) {
    ASSERT_TRUE(sender->broadcast_within(numbered(number, 400), patience));
  }
  expect_exactly(count);
}

int count_events(Serf& node) {
  int count = 0;
  while (const auto event = node.next_event()) count += event->kind == serf::Event::Kind::user;
  return count;
}

// A single member gets no credit, so each call takes a round trip.
TEST(SerfBurst, TheSenderFindsAnEventThatWasNotQueuedAtOnce) {
  Serf alone = *Serf::start(built(unhurried("a")));
  for (int i = 0; i < 5000; ++i) {
    ASSERT_TRUE(alone.event_within("e", "x", false, patience));
    ASSERT_EQ(count_events(alone), 1) << i;
  }
}

TEST(SerfBurst, TheSenderFindsEachOfItsEventsAtOnceAndLimitsHold) {
  Serf a = *Serf::start(built(unhurried("a")));
  Serf b = *Serf::start(built(unhurried("b")));
  ASSERT_TRUE(b.join(address(a.node()), patience));
  constexpr int rounds = 50;
  constexpr int each = 100;
  for (int round = 0; round < rounds; ++round) {
    for (int i = 0; i < each; ++i) ASSERT_TRUE(a.event_within("e", "x", false, patience));
    ASSERT_EQ(count_events(a), each);
    // Around the limit, which applies to the encoded event.
    for (std::size_t size = 450; size < 520; size += 7) {
      const Result<void> sent = a.event("big", std::string(size, 'x'));
      ASSERT_TRUE(sent || sent.error().code == Errc::too_large);
      ASSERT_EQ(count_events(a), sent ? 1 : 0);
    }
    ASSERT_EQ(a.node().broadcast("\3reserved").error().code, Errc::invalid_config);
  }
  int received = 0;
  const auto sent = static_cast<int>(a.stats().events);
  EXPECT_TRUE(eventually([&] { return (received += count_events(b)) >= sent; }));
  EXPECT_EQ(received, sent);
}

}  // namespace
}  // namespace gossipod::test
