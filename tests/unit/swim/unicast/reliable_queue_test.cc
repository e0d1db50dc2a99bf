// The queue of reliable messages, while peers do not read them.
#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

class ReliableQueue : public testing::Test {
 protected:
  // Returns the error if the message is refused at once.
  std::optional<Error> send(std::uint8_t peer, std::size_t size = limits::user_message_max) {
    const std::string name = "n" + std::to_string(peer);
    bench.node.send_reliable(bench.now, ++operation, {endpoint_of(peer), name},
                             as_bytes(payload).first(size));
    const std::vector<Event> done = completed();
    return done.empty() ? std::nullopt : done.front().error;
  }
  std::vector<Event> completed() {
    bench.collect();
    std::erase_if(bench.events, [](const Event& event) { return event.operation == 0; });
    return std::exchange(bench.events, {});
  }
  // Ends the newest connection to that peer, and returns the operations that this completes.
  std::vector<Event> close(std::uint8_t peer, const Error* why = nullptr) {
    StreamId newest;
    for (const StreamOrder& order : bench.orders) {
      if (order.kind == StreamOrder::Kind::open && order.peer.endpoint == endpoint_of(peer)) {
        newest = order.stream;
      }
    }
    bench.node.on_stream_closed(bench.now, newest, why);
    return completed();
  }

  MachineBench bench;
  const std::string payload = std::string(limits::user_message_max, 'x');
  OperationId operation = 0;
};

TEST_F(ReliableQueue, MoreThanTheQueueHoldsIsRefused) {
  for (int i = 0; i < 3; ++i) ASSERT_FALSE(send(2));
  const std::optional<Error> refused = send(2);
  ASSERT_TRUE(refused);
  EXPECT_EQ(refused->code, Errc::busy);
  EXPECT_TRUE(refused->detail.starts_with("the queue of reliable messages is full: 6291"))
      << refused->detail;
  EXPECT_TRUE(refused->detail.ends_with(" bytes wait for this member and 0 for others"));

  ASSERT_EQ(close(2).size(), 1U);
  EXPECT_FALSE(send(2));
}

TEST_F(ReliableQueue, FourStalledPeersLeaveRoomForTheLargestMessage) {
  for (std::uint8_t stalled = 2; stalled < 6; ++stalled) {
    for (std::size_t size = limits::user_message_max; size > 0; size /= 4) {
      while (!send(stalled, size)) continue;
    }
  }
  ASSERT_FALSE(send(9));
  const std::vector<Event> done = close(9);
  ASSERT_EQ(done.size(), 1U);
  EXPECT_EQ(done[0].operation, operation);
  EXPECT_FALSE(done[0].error);
}

TEST_F(ReliableQueue, TheBacklogOfADeadMemberFailsTogether) {
  const Error stalled{Errc::timed_out, {}, "stalled"};
  bench.hear_alive("n2", 2, 1);
  for (int i = 0; i < 4; ++i) ASSERT_FALSE(send(2, 10));
  EXPECT_EQ(close(2, &stalled).size(), 1U);  // a live member gets the next one

  bench.hear_dead("n2", 1, "n2");
  const std::vector<Event> done = close(2, &stalled);
  EXPECT_EQ(done.size(), 3U);
  for (const Event& event : done) EXPECT_EQ(event.error.value_or(Error{}).detail, "stalled");
}

// An event loop's clock starts at zero.
TEST_F(ReliableQueue, AResetMessageIsNotRetriedLikeAJoinInTheFirstMinuteOfTheClock) {
  const TimePoint early{10s};
  const Error reset{Errc::busy, {}, "reset"};
  Node node{bench.config, {.local = endpoint_of(1), .pool = bench.pool}, early};
  while (node.poll_event()) continue;
  node.send_reliable(early, 1, {endpoint_of(2), "b"}, as_bytes("once"));
  node.on_stream_closed(early, node.poll_stream().value_or(StreamOrder{}).stream, &reset);
  const Event outcome = node.poll_event().value_or(Event{});
  EXPECT_EQ(outcome.kind, Event::Kind::done);
  EXPECT_EQ(outcome.error.value_or(Error{}).detail, "reset");
}

}  // namespace
}  // namespace gossipod::swim::test
