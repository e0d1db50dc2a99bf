// Messages that wait in one item are still taken, limited and dropped one by one.
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

#include "cluster/events/event_queue.h"

namespace gossipod::cluster {
namespace {

using Texts = std::vector<std::string>;

WaitingEvent packed(const Texts& texts, std::string sender = "s") {
  swim::Event event{.kind = swim::Event::Kind::message, .sender_name = std::move(sender)};
  for (const std::string& text : texts) swim::pack_message(event.payload, as_bytes(text));
  event.packed = static_cast<std::uint32_t>(texts.size());
  return to_waiting(std::move(event));
}

Texts take_all(EventQueue& queue) {
  Texts texts;
  std::optional<Event> event;
  for (queue.pop_into(event); event; queue.pop_into(event)) {
    texts.push_back(event->kind == Event::Kind::missed ? "missed " + std::to_string(event->missed)
                                                       : event->sender_name + ":" + event->data);
  }
  return texts;
}

std::size_t cost_of_one() { return NodeEventPolicy::cost(packed({"1"})); }

TEST(PackedMessages, AreTakenInOrderWithTheirOwnSender) {
  EventQueue queue{1 << 20};
  ASSERT_EQ(queue.push_all(packed({"long one", "", "3"})), 0U);
  ASSERT_EQ(queue.push_all(packed({"4", "5"}, "t")), 0U);
  EXPECT_EQ(take_all(queue), (Texts{"s:long one", "s:", "s:3", "t:4", "t:5"}));
  EXPECT_EQ(queue.size(), 0U);
}

TEST(PackedMessages, ThoseThatDoNotFitAreCounted) {
  EventQueue queue{3 * cost_of_one()};
  EXPECT_EQ(queue.push_all(packed({"1", "2", "3", "4", "5"})), 2U);
  EXPECT_EQ(queue.push_all(packed({"6", "7"})), 2U);
  EXPECT_EQ(take_all(queue), (Texts{"s:1", "s:2", "s:3", "missed 4"}));
}

TEST(PackedMessages, EachOneTakenMakesRoom) {
  EventQueue queue{3 * cost_of_one()};
  ASSERT_EQ(queue.push_all(packed({"1", "2", "3"})), 0U);
  ASSERT_TRUE(queue.pop());
  EXPECT_EQ(queue.push_all(packed({"4"})), 0U);
  EXPECT_EQ(take_all(queue), (Texts{"s:2", "s:3", "s:4"}));
}

TEST(PackedMessages, AllAreKeptAtTheClose) {
  EventQueue queue{1 << 20};
  ASSERT_EQ(queue.push_all(packed({"1", "2", "3"})), 0U);
  ASSERT_TRUE(queue.pop());
  queue.close(/*keep=*/true);
  EXPECT_EQ(take_all(queue), (Texts{"s:2", "s:3"}));
}

TEST(PackedMessages, OnlyAnApplicationThatReadsCanBeBehind) {
  EventQueue queue{6 * cost_of_one()};
  const TimePoint now{std::chrono::hours{1}};
  ASSERT_EQ(queue.push_all(packed({"1", "2", "3", "4", "5"})), 0U);
  EXPECT_FALSE(queue.is_reader_behind(now));
  ASSERT_TRUE(queue.pop());
  EXPECT_TRUE(queue.is_reader_behind(now));
  EXPECT_FALSE(queue.is_reader_behind(now + std::chrono::seconds{1})) << "it has stopped";
  ASSERT_TRUE(queue.pop());
  EXPECT_FALSE(queue.is_reader_behind(now + std::chrono::seconds{2})) << "it has caught up";
}

}  // namespace
}  // namespace gossipod::cluster
