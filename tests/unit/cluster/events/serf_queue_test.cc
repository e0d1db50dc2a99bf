// How SerfQueue coalesces membership events, checked against a model of the member list.
#include "cluster/events/serf_queue.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace gossipod::serf {
namespace {

using enum Event::Kind;

constexpr std::size_t merge_above = 16;

class SerfQueueTest : public testing::Test {
 protected:
  using List = std::map<std::string, std::pair<Status, Tags>>;

  // Emits one event about all these members, and applies it to `actual`.
  void emit(Event::Kind kind, const std::vector<std::string>& names) {
    Event event{.kind = kind};
    for (const std::string& name : names) {
      auto& [status, tags] = actual[name];
      if (kind == member_join) status = Status::alive;
      if (kind == member_leave) status = Status::left;
      if (kind == member_failed) status = Status::failed;
      tags = {{"version", std::to_string(++version)}};
      event.members.push_back({.name = name, .tags = tags, .status = status});
      if (kind == member_reap) actual.erase(name);
    }
    EXPECT_TRUE(queue.push(std::make_unique<Event>(std::move(event))));
  }

  // Whether the roster can emit this event for a member of `list`.
  static bool is_possible(Event::Kind kind, const List& list, const std::string& name) {
    const auto found = list.find(name);
    const Status status = found == list.end() ? Status::none : found->second.first;
    if (kind == member_join) return status != Status::alive;
    if (kind == member_leave) return status == Status::alive || status == Status::failed;
    if (kind == member_reap) return status == Status::left || status == Status::failed;
    return status == Status::alive;
  }

  bool read_one() {
    const std::optional<Event> event = queue.pop();
    if (!event) return false;
    EXPECT_FALSE(event->members.empty());
    for (const Member& member : event->members) {
      EXPECT_TRUE(!strict || is_possible(event->kind, replayed, member.name))
          << to_string(event->kind) << " " << member.name;
      replayed[member.name] = {member.status, member.tags};
      if (event->kind == member_reap) replayed.erase(member.name);
    }
    return true;
  }
  void read_all() {
    while (read_one()) {
    }
  }

  cluster::SerfQueue queue{1, merge_above};
  List actual;
  List replayed;
  std::uint64_t version = 0;
  bool strict = true;  // each event must be possible after those that were read before
};

TEST_F(SerfQueueTest, ReplayLeadsToTheMemberListAtAnyReadingSpeed) {
  constexpr std::uint32_t members = 6;
  std::mt19937 random{1};  // NOLINT(cert-msc32-c,cert-msc51-cpp): the test must be repeatable
  for (std::uint32_t round = 0; round < 300; ++round) {
    for (int step = 0; step < 200; ++step) {
      const auto kind = static_cast<Event::Kind>(random() % 5);
      std::vector<std::string> names;
      for (std::uint32_t i = 0; i < members; ++i) {
        const std::string name = std::to_string(i);
        if (random() % 3 == 0 && is_possible(kind, actual, name)) names.push_back(name);
      }
      if (!names.empty()) emit(kind, names);
      ASSERT_LE(queue.size(), 2U * 5 * members);
      if (random() % (round + 2) == 0) read_one();
    }
    read_all();
    ASSERT_EQ(replayed, actual) << "round " << round;
  }
}

TEST_F(SerfQueueTest, EndlessNewNamesDoNotFillAQueueThatNobodyReads) {
  emit(member_join, {"stays", "returns"});
  emit(member_failed, {"returns"});
  read_all();
  // From the queue alone, this looks like a member that the application never knew.
  for (const auto kind : {member_join, member_failed, member_reap}) emit(kind, {"returns"});
  for (int i = 0; i < 5'000; ++i) {
    const std::vector names{"a" + std::to_string(i), "b" + std::to_string(i)};
    // Options::member_coalescing can hide the join of a member that fails at once.
    if (i % 2 == 0) emit(member_join, names);
    emit(member_failed, names);
    emit(member_reap, names);
    ASSERT_LE(queue.size(), merge_above);
  }
  strict = false;
  read_all();
  EXPECT_EQ(replayed, actual);
  EXPECT_EQ(replayed.size(), 1U);
}

TEST_F(SerfQueueTest, CoalescingKeepsOtherEventsAndTheirOrder) {
  emit(member_join, {"a"});
  EXPECT_TRUE(queue.push(std::make_unique<Event>(Event{.kind = user})));
  EXPECT_FALSE(queue.push(std::make_unique<Event>(Event{.kind = user})));
  EXPECT_TRUE(queue.push(std::make_unique<Event>(Event{.kind = name_lost})));
  for (std::size_t i = 0; i < merge_above - 1; ++i) emit(member_update, {"a"});
  EXPECT_TRUE(queue.push(std::make_unique<Event>(Event{.kind = missed, .from = "b", .missed = 5})));
  std::vector<Event::Kind> kinds;
  std::uint64_t count = 0;
  while (const auto event = queue.pop()) {
    kinds.push_back(event->kind);
    count += event->missed;
  }
  EXPECT_EQ(kinds, (std::vector{member_join, user, missed, name_lost, member_update}));
  EXPECT_EQ(count, 6U);
}

}  // namespace
}  // namespace gossipod::serf
