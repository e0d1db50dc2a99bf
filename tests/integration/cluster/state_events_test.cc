// Event::Kind::state_changed, by next_event() and by handler.
#include <gossipod/async.h>
#include <gossipod/gossipod.h>
#include <gtest/gtest.h>

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "integration/cluster/state_support.h"

namespace gossipod::test {
namespace {

using Differences = std::vector<StateDifference>;

// Skips all other events.
StateChanged next_change(Gossipod& node, std::string_view member) {
  while (const auto event = node.next_event(patience)) {
    if (event->kind != Event::Kind::state_changed || event->state.member != member) continue;
    EXPECT_EQ(event->member.name, member);
    return event->state;
  }
  ADD_FAILURE() << "no state_changed for " << member;
  return {};
}

std::vector<StateChanged> recorded_changes(const Recorder& recorder, std::string_view member) {
  std::vector<StateChanged> changes;
  for (const Event& event : recorder.events()) {
    if (event.kind == Event::Kind::state_changed && event.state.member == member) {
      changes.push_back(event.state);
    }
  }
  return changes;
}

TEST(StateEvents, ListAdditionsChangesAndDeletes) {
  Gossipod a = started(built(with_state("a")));
  const Contents first{{"changed", "1"}, {"erased", "2"}, {"kept", "3"}};
  ASSERT_TRUE(a.update_state(replace_with(first)));
  Gossipod b = joined_to(a, with_state("b"));
  const StateChanged appeared = next_change(b, "a");
  EXPECT_FALSE(appeared.before);
  EXPECT_EQ(contents(appeared.after), first);

  ASSERT_TRUE(a.update_state(StateBatch{}.set("added", "4").set("changed", "5").erase("erased")));
  const StateChanged change = next_change(b, "a");
  EXPECT_EQ(change.differences(), (Differences{{"added", std::nullopt, "4"},
                                               {"changed", "1", "5"},
                                               {"erased", "2", std::nullopt}}));
  EXPECT_EQ(stamp_of(b.state("a")), stamp_of(change.after));
}

TEST(StateEvents, ReportLocalWrites) {
  Gossipod a = started(built(with_state("a")));
  EXPECT_EQ(contents(next_change(a, "a").after), Contents{});
  ASSERT_TRUE(a.set_state("key", "value"));
  EXPECT_EQ(next_change(a, "a").differences(), (Differences{{"key", std::nullopt, "value"}}));
}

TEST(StateEvents, AreQueuedWhenAWriteReturns) {
  Gossipod a = started(built(with_state("a")));
  ASSERT_TRUE(next_change(a, "a").after);
  for (int i = 0; i < 1000; ++i) {
    const Stamp stamp = a.set_state("count", std::to_string(i)).value();
    ASSERT_EQ(stamp_of(a.next_event().value_or(Event{}).state.after), stamp) << i;
  }
}

TEST(StateEvents, AWriteJustBeforeStopCompletesAndIsReported) {
  const auto recorder = std::make_shared<Recorder>();
  Parts parts;
  parts.handler = recorder;
  Gossipod a = started(built(with_state("a")), parts);
  std::atomic<bool> written = false;
  Async::update_state(a, StateBatch{}.set("key", "value"), {},
                      [&](const Result<Stamp>& stamp) { written = stamp.has_value(); });
  a.stop();
  EXPECT_TRUE(written);
  EXPECT_EQ(contents(recorded_changes(*recorder, "a").back().after), (Contents{{"key", "value"}}));
}

TEST(StateEvents, AMapDisappearsWhenItsOwnerLeaves) {
  Gossipod a = started(built(with_state("a")));
  ASSERT_TRUE(a.set_state("key", "value"));
  Gossipod b = joined_to(a, with_state("b"));
  ASSERT_TRUE(next_change(b, "a").after);

  ASSERT_TRUE(a.leave(patience));
  const StateChanged gone = next_change(b, "a");
  EXPECT_FALSE(gone.after);
  EXPECT_EQ(gone.differences(), (Differences{{"key", "value", std::nullopt}}));
  EXPECT_FALSE(b.state("a"));
  EXPECT_FALSE(b.states().contains("a"));
}

TEST(StateEvents, AreMergedWhileTheHandlerIsBlocked) {
  std::atomic<bool> released = false;
  const auto recorder = std::make_shared<Recorder>();
  recorder->then = [&](const Event& event) {
    if (event.kind != Event::Kind::state_changed || event.state.member != "a") return;
    EXPECT_TRUE(eventually([&] { return released.load(); }));
  };
  Parts parts;
  parts.handler = recorder;
  Gossipod a = started(built(with_state("a")));
  ASSERT_TRUE(a.set_state("erased", "value"));
  Gossipod b = joined_to(a, with_state("b"), parts);
  ASSERT_TRUE(recorder->await(Event::Kind::state_changed, "a"));

  for (int i = 1; i <= 20; ++i) {
    const Contents next{{"count", std::to_string(i)}};
    ASSERT_TRUE(a.update_state(replace_with(next)));
    ASSERT_TRUE(reads(b, "a", next));
  }
  // A snapshot is visible before its event is queued, so reading it is not enough.
  ASSERT_TRUE(b.sync_state(patience));
  released = true;
  ASSERT_TRUE(recorder->await(Event::Kind::state_changed, "a", 2));
  const auto changes = recorded_changes(*recorder, "a");
  ASSERT_EQ(changes.size(), 2U);
  EXPECT_EQ(stamp_of(changes[1].before), stamp_of(changes[0].after));
  EXPECT_EQ(changes[1].differences(),
            (Differences{{"count", std::nullopt, "20"}, {"erased", "value", std::nullopt}}));
}

TEST(StateEvents, EachStartsWhereThePreviousEnded) {
  const auto recorder = std::make_shared<Recorder>();
  Parts parts;
  parts.handler = recorder;
  Gossipod a = started(built(with_state("a")));
  const Gossipod b = joined_to(a, with_state("b"), parts);
  for (int i = 0; i < 300; ++i) {
    const Stamp stamp = a.set_state("count", std::to_string(i)).value();
    if (i % 50 != 0) continue;
    ASSERT_TRUE(eventually([&] {
      const auto changes = recorded_changes(*recorder, "a");
      return !changes.empty() && stamp_of(changes.back().after) == stamp;
    }));
  }
  ASSERT_TRUE(a.leave(patience));
  ASSERT_TRUE(eventually([&] { return !recorded_changes(*recorder, "a").back().after; }));

  std::optional<State> previous;
  for (const StateChanged& change : recorded_changes(*recorder, "a")) {
    EXPECT_EQ(contents(change.before), contents(previous));
    EXPECT_EQ(stamp_of(change.before), stamp_of(previous));
    EXPECT_TRUE(!change.after || stamp_of(change.after) > stamp_of(previous));
    previous = change.after;
  }
}

TEST(StateEvents, AHandlerMayWrite) {
  struct Mirror final : EventHandler {
    void on_state_changed(const StateChanged& change) override {
      if (change.member != "a") return;
      for (const StateDifference& difference : change.differences()) {
        written = node.load()->set_state(difference.key, difference.after.value_or("")).has_value();
      }
    }
    std::atomic<Gossipod*> node = nullptr;
    std::atomic<bool> written = false;
  };
  const auto mirror = std::make_shared<Mirror>();
  Parts parts;
  parts.handler = mirror;
  Gossipod a = started(built(with_state("a")));
  Gossipod b = joined_to(a, with_state("b"), parts);
  mirror->node = &b;
  ASSERT_TRUE(a.set_state("key", "value"));
  EXPECT_TRUE(reads(a, "b", Contents{{"key", "value"}}));
  EXPECT_TRUE(eventually([&] { return mirror->written.load(); }));
}

}  // namespace
}  // namespace gossipod::test
