// Results and errors of the state functions of Gossipod and Async.
#include <gossipod/async.h>
#include <gossipod/gossipod.h>
#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <functional>
#include <future>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "integration/cluster/state_support.h"

namespace gossipod::test {
namespace {

template <class T>
Result<T> outcome_of(const std::function<void(Async::Done<T>)>& call) {
  const auto promise = std::make_shared<std::promise<Result<T>>>();
  auto future = promise->get_future();
  call([promise](Result<T> result) { promise->set_value(std::move(result)); });
  if (future.wait_for(patience) != std::future_status::ready) {
    return Error{Errc::timed_out, "test", {}};
  }
  return future.get();
}

Result<Stamp> update_async(const Gossipod& node, const StateBatch& batch) {
  return outcome_of<Stamp>(
      [&](Async::Done<Stamp> done) { Async::update_state(node, batch, {}, std::move(done)); });
}

Result<void> sync_async(const Gossipod& node) {
  return outcome_of<void>(
      [&](Async::Done<void> done) { Async::sync_state(node, {}, std::move(done)); });
}

void expect_state_calls_fail(Gossipod& node, Errc expected) {
  const StateBatch batch = StateBatch{}.set("key", "new");
  EXPECT_EQ(error_of(node.set_state("key", "new")), expected);
  EXPECT_EQ(error_of(node.erase_state("key")), expected);
  EXPECT_EQ(error_of(node.update_state(batch)), expected);
  EXPECT_EQ(error_of(node.sync_state(patience)), expected);
  EXPECT_EQ(error_of(update_async(node, batch)), expected);
  EXPECT_EQ(error_of(sync_async(node)), expected);
}

TEST(StateCalls, AWriteIsVisibleWhenItReturns) {
  Gossipod node = started(built(with_state("a")));
  EXPECT_EQ(contents(node.state("a")), Contents{});
  Stamp previous = stamp_of(node.state("a"));
  for (int i = 0; i < 100; ++i) {
    const auto stamp = node.set_state("key", std::to_string(i));
    ASSERT_TRUE(stamp);
    ASSERT_EQ(*stamp, (Stamp{previous.generation, previous.version + 1}));
    ASSERT_EQ(contents(node.state("a")), (Contents{{"key", std::to_string(i)}}));
    previous = *stamp;
  }
}

TEST(StateCalls, AWriteThatChangesNothingKeepsTheStamp) {
  Gossipod node = started(built(with_state("a")));
  const Stamp stamp = node.set_state("key", "value").value();
  EXPECT_EQ(node.set_state("key", "value").value(), stamp);
  EXPECT_EQ(node.erase_state("absent").value(), stamp);
  EXPECT_EQ(node.update_state({}).value(), stamp);
  EXPECT_EQ(node.update_state(replace_with({{"key", "value"}})).value(), stamp);
}

TEST(StateCalls, AnInvalidBatchChangesNothing) {
  Gossipod node = started(built(with_state("a")));
  const Stamp stamp = node.set_state("key", "value").value();
  const auto write = [&](const std::string& key, const std::string& value) {
    return error_of(node.update_state(StateBatch{}.erase("key").set(key, value)));
  };
  EXPECT_EQ(write("", "value"), Errc::invalid_config);
  EXPECT_EQ(write(std::string(limits::state_key_bytes_max + 1, 'k'), ""), Errc::too_large);
  EXPECT_EQ(write("large", std::string(limits::state_value_bytes_max + 1, 'v')), Errc::too_large);
  EXPECT_EQ(contents(node.state("a")), (Contents{{"key", "value"}}));
  EXPECT_EQ(stamp_of(node.state("a")), stamp);
}

TEST(StateCalls, ConcurrentWritersGetDistinctStamps) {
  constexpr std::size_t writes = 50;
  Gossipod a = started(built(with_state("a")));
  const Gossipod b = joined_to(a, with_state("b"));
  const auto write = [&](const std::string& prefix) {
    std::set<Stamp> stamps;
    for (std::size_t i = 0; i < writes; ++i) {
      stamps.insert(a.set_state(prefix + std::to_string(i), "value").value());
    }
    return stamps;
  };
  auto other = std::async(std::launch::async, write, "other/");
  std::set<Stamp> stamps = write("main/");
  stamps.merge(other.get());
  EXPECT_EQ(stamps.size(), 2 * writes);
  EXPECT_EQ(a.state("a").value_or(State{}).size(), 2 * writes);
  EXPECT_TRUE(reads(b, "a", contents(a.state("a"))));
}

TEST(StateCalls, AsyncWritesAndSyncs) {
  const Gossipod a = started(built(with_state("a")));
  const Contents expected{{"one", "1"}, {"two", "2"}};
  const auto stamp = update_async(a, replace_with(expected));
  ASSERT_TRUE(stamp);
  EXPECT_EQ(stamp_of(a.state("a")), *stamp);
  EXPECT_EQ(error_of(update_async(a, StateBatch{}.set("", ""))), Errc::invalid_config);

  const Gossipod b = joined_to(a, with_state("b"));
  ASSERT_EQ(error_of(sync_async(b)), Errc{});
  EXPECT_EQ(contents(b.state("a")), expected);
}

TEST(StateCalls, SyncSucceedsIfNoOtherMemberHasTheFeature) {
  Gossipod a = started(built(with_state("a")));
  EXPECT_EQ(error_of(a.sync_state(patience)), Errc{});
  const Gossipod b = joined_to(a, with_state("b").with_state(false));
  ASSERT_TRUE(eventually([&] { return a.members().size() == 2; }));
  EXPECT_EQ(error_of(a.sync_state(patience)), Errc{});
  EXPECT_FALSE(a.state("b"));
}

TEST(StateCalls, AreUnsupportedByDefault) {
  Gossipod a = started(built(with_state("a")));
  ASSERT_TRUE(a.set_state("key", "value"));
  Gossipod off = joined_to(a, quick("off"));
  const Gossipod b = joined_to(off, with_state("b"));
  ASSERT_TRUE(reads(b, "a", Contents{{"key", "value"}}));

  expect_state_calls_fail(off, Errc::unsupported);
  EXPECT_FALSE(off.state("off"));
  EXPECT_TRUE(off.states().empty());
  while (const auto event = off.next_event()) {
    EXPECT_NE(event->kind, Event::Kind::state_changed);
    EXPECT_NE(event->kind, Event::Kind::message);
  }
}

TEST(StateCalls, FailAfterLeave) {
  const Gossipod a = started(built(with_state("a")));
  Gossipod b = joined_to(a, with_state("b"));
  ASSERT_TRUE(b.leave(patience));
  expect_state_calls_fail(b, Errc::left);
}

TEST(StateCalls, FailAfterStopWhileSnapshotsStayValid) {
  const Contents expected{{"key", "value"}};
  States held;
  {
    Gossipod a = started(built(with_state("a")));
    Gossipod b = joined_to(a, with_state("b"));
    ASSERT_TRUE(a.update_state(replace_with(expected)));
    ASSERT_TRUE(reads(b, "a", expected));
    held = b.states();
    b.stop();
    expect_state_calls_fail(b, Errc::stopped);
    EXPECT_FALSE(b.state("a"));
    EXPECT_FALSE(b.state("b"));
    EXPECT_TRUE(b.states().empty());
  }
  EXPECT_EQ(contents(held.at("a")), expected);
}

}  // namespace
}  // namespace gossipod::test
