// Replicated state on Serf members, and serf::Event::Kind::state_changed.
#include <gossipod/async.h>
#include <gossipod/serf.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>

#include "support/readable.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class SerfState : public VirtualFleet {
 protected:
  struct Changes final : Handler {
    void on_event(const Event& event) override {
      if (event.kind == Event::Kind::state_changed) texts.push_back(describe(event.state));
    }
    Texts texts;
  };

  SerfState() { config.with_state(true); }

  // For example "n1 key:old>new". An absent value is "-".
  static std::string describe(const StateChanged& change) {
    std::string text = change.member;
    if (!change.before) text += " appeared";
    if (!change.after) text += " disappeared";
    for (const auto& [key, before, after] : change.differences()) {
      text += " " + key + ":" + before.value_or("-") + ">" + after.value_or("-");
    }
    return text;
  }

  Texts changes_at(int member) {
    Changes changes;
    while (const auto event = n(member).next_event()) changes.on_event(*event);
    return changes.texts;
  }

  void write(int member, const StateBatch& batch) {
    EXPECT_TRUE(n(member).update_state(batch));
    pass(50ms);
  }
};

TEST_F(SerfState, ChangesArriveByNextEvent) {
  start_cluster(3);
  write(1, StateBatch{}.set("a", "1").set("b", "2"));
  for (int i = 1; i <= 3; ++i) EXPECT_EQ(changes_at(i), Texts{"n1 a:->1 b:->2"}) << name(i);

  ASSERT_TRUE(n(1).erase_state("a"));
  pass(50ms);
  EXPECT_EQ(changes_at(2), Texts{"n1 a:1>-"});
  EXPECT_EQ(n(2).state("n1").value_or(gossipod::State{}).get("b"), "2");
  EXPECT_EQ(n(2).states().size(), 3U);
}

TEST_F(SerfState, ChangesArriveByHandler) {
  start_cluster(1);
  write(1, StateBatch{}.set("a", "1"));
  const auto changes = std::make_shared<Changes>();
  handler = changes;
  start(2);
  join(2);
  pass(1s);
  write(1, StateBatch{}.set("a", "2"));
  write(1, StateBatch{}.erase("a"));
  EXPECT_EQ(changes->texts, (Texts{"n2 appeared", "n1 appeared a:->1", "n1 a:1>2", "n1 a:2>-"}));
}

TEST_F(SerfState, AJoinerHasEverythingAfterSync) {
  start_cluster(2);
  write(2, StateBatch{}.set("a", "1"));
  start(3);
  join(3);
  ASSERT_TRUE(n(3).sync_state(1s));
  EXPECT_EQ(n(3).state("n2").value_or(gossipod::State{}).get("a"), "1");
}

TEST_F(SerfState, AWriteCompletesAfterItsEventIsQueued) {
  start_cluster(1);
  const int events = n(1).event_descriptor();
  bool queued = false;
  Async::update_state(n(1).node(), StateBatch{}.set("a", "1"), {}, [&](const Result<Stamp>& done) {
    queued = done && gossipod::test::readable(events);
  });
  pass(1s);
  EXPECT_TRUE(queued);
  EXPECT_EQ(changes_at(1), Texts{"n1 a:->1"});
}

TEST_F(SerfState, ASyncCompletesAfterItsEventsAreQueued) {
  start_cluster(2);
  const std::string larger_than_a_packet(10'000, 'v');  // so only the sync's response carries it
  ASSERT_TRUE(n(1).set_state("a", larger_than_a_packet));
  const int events = n(2).event_descriptor();
  ASSERT_FALSE(gossipod::test::readable(events));
  bool queued = false;
  Async::sync_state(n(2).node(), {}, [&](const Result<void>& done) {
    queued = done && gossipod::test::readable(events);
  });
  pass(1s);
  EXPECT_TRUE(queued);
  EXPECT_EQ(changes_at(2), Texts{"n1 a:->" + larger_than_a_packet});
}

TEST_F(SerfState, WaitingEventsAreMergedPerMember) {
  start_cluster(3);
  write(1, StateBatch{}.set("count", "0").set("erased", "x"));
  changes_at(3);
  for (int i = 1; i <= 20; ++i) {
    write(1, StateBatch{}.set("count", std::to_string(i)).erase("erased"));
    write(2, StateBatch{}.set("count", std::to_string(i)));
  }
  EXPECT_EQ(changes_at(3), (Texts{"n1 count:0>20 erased:x>-", "n2 count:->20"}));
}

TEST_F(SerfState, MapsDisappearAfterALeaveAndAFailure) {
  start_cluster(3);
  write(2, StateBatch{}.set("a", "2"));
  write(3, StateBatch{}.set("a", "3"));
  changes_at(1);

  ASSERT_TRUE(n(2).leave(30s));
  EXPECT_EQ(changes_at(1), Texts{"n2 disappeared a:2>-"});
  nodes.erase(3);
  pass(60s);
  EXPECT_EQ(changes_at(1), Texts{"n3 disappeared a:3>-"});
  EXPECT_EQ(n(1).states().size(), 1U);
}

TEST_F(SerfState, AFullEventQueueDoesNotDropStateEvents) {
  config.with_event_queue_bytes(4096);
  start_cluster(3);
  const auto overflow_queue = [&] {
    for (int i = 0; i < 50; ++i) ASSERT_TRUE(n(1).event("filler", std::string(400, 'x')));
    pass(1s);
  };
  const std::string larger_than_the_queue(10'000, 'v');
  write(1, StateBatch{}.set("before", "1"));
  overflow_queue();
  write(2, StateBatch{}.set("during", larger_than_the_queue));
  overflow_queue();

  Changes changes;
  std::uint64_t missed = 0;
  int notices = 0;
  while (const auto event = n(3).next_event()) {
    changes.on_event(*event);
    missed += event->missed;
    notices += event->kind == Event::Kind::missed ? 1 : 0;
  }
  EXPECT_GT(missed, 0U);
  EXPECT_EQ(notices, 1);  // one for each change would grow without bound
  EXPECT_EQ(changes.texts, (Texts{"n1 before:->1", "n2 during:->" + larger_than_the_queue}));
}

}  // namespace
}  // namespace gossipod::serf::test
