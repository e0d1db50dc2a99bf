// Replicated state through crashes, restarts, partitions and broken TCP connections.
#include <gossipod/gossipod.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <string_view>

#include "integration/cluster/faulty_network.h"
#include "integration/cluster/state_support.h"

namespace gossipod::test {
namespace {

ConfigBuilder detecting(std::string_view name) {
  return quick(name).with_state(true).with_reconnect_interval(100ms);
}

TEST(StateFaults, AMapDisappearsWhenItsOwnerCrashes) {
  Gossipod owner = started(built(detecting("owner")));
  const Gossipod b = joined_to(owner, detecting("b"));
  const Gossipod c = joined_to(owner, detecting("c"));
  const Contents expected{{"key", "value"}};
  ASSERT_TRUE(owner.update_state(replace_with(expected)));
  ASSERT_TRUE(reads(b, "owner", expected) && reads(c, "owner", expected));

  owner.stop();
  EXPECT_TRUE(reads(b, "owner", std::nullopt));
  EXPECT_TRUE(reads(c, "owner", std::nullopt));
  EXPECT_TRUE(reads(b, "c", Contents{}));
}

// The owner restarts on its port, and the readers never declare it dead.
class StateRestart : public testing::Test {
 protected:
  static ConfigBuilder owner_config() { return with_state("owner").with_addr(own_ip()); }

  void SetUp() override {
    ASSERT_TRUE(owner.update_state(replace_with(old_map)));
    ASSERT_TRUE(all_read(old_map));
    old_stamp = stamp_of(b.state("owner"));
  }
  void restart(ConfigBuilder config) {
    config.with_port(owner.local_endpoint().port);
    owner.stop();
    owner = joined_to(b, config);
  }
  [[nodiscard]] bool all_read(const std::optional<Contents>& expected) const {
    return reads(b, "owner", expected) && reads(c, "owner", expected);
  }

  const Contents old_map{{"old", "1"}};
  const Contents new_map{{"new", "2"}};
  Gossipod b = started(built(with_state("b")));
  Gossipod c = joined_to(b, with_state("c"));
  Gossipod owner = joined_to(b, owner_config().with_state_generation(1000));
  Stamp old_stamp;
};

TEST_F(StateRestart, ReplacesTheMapWithAnEmptyOne) {
  ASSERT_TRUE(b.update_state(replace_with(new_map)));
  ASSERT_TRUE(reads(owner, "b", new_map));
  restart(owner_config());
  ASSERT_TRUE(all_read(Contents{}));
  EXPECT_GT(stamp_of(b.state("owner")).generation, old_stamp.generation);
  EXPECT_TRUE(reads(owner, "b", new_map));
  ASSERT_TRUE(owner.update_state(replace_with(new_map)));
  EXPECT_TRUE(all_read(new_map));
}

TEST_F(StateRestart, WithoutTheFeatureRemovesTheMap) {
  restart(owner_config().with_state(false));
  ASSERT_TRUE(all_read(std::nullopt));
  EXPECT_EQ(b.members().size(), 3U);

  restart(owner_config());
  ASSERT_TRUE(owner.update_state(replace_with(new_map)));
  EXPECT_TRUE(all_read(new_map));
}

TEST_F(StateRestart, WithALowerGenerationRefutesTheOldMap) {
  restart(owner_config().with_state_generation(1));
  ASSERT_TRUE(owner.update_state(replace_with(new_map)));
  ASSERT_TRUE(all_read(new_map));
  EXPECT_GT(stamp_of(b.state("owner")), old_stamp);
  EXPECT_EQ(contents(owner.state("owner")), new_map);
  EXPECT_TRUE(eventually([&] { return owner.stats()[Counter::state_refutations] > 0; }));
}

TEST(StateFaults, WritesDuringAShortPartitionArriveAfterIt) {
  FaultyNetwork network;
  Gossipod a = started(built(with_state("a")), network.parts());
  Gossipod b = joined_to(a, with_state("b"), network.parts());
  const Contents before{{"erased", "1"}};
  ASSERT_TRUE(a.update_state(replace_with(before)));
  ASSERT_TRUE(reads(b, "a", before));

  network.isolate(b);
  ASSERT_TRUE(a.erase_state("erased"));
  for (int i = 1; i <= 100; ++i) ASSERT_TRUE(a.set_state("count", std::to_string(i)));
  ASSERT_TRUE(sees(b, Event::Kind::suspect, "a"));
  EXPECT_EQ(contents(b.state("a")), before);

  network.heal();
  EXPECT_TRUE(reads(b, "a", Contents{{"count", "100"}}));
}

TEST(StateFaults, MapsReturnAfterAPartitionThatOutlastsFailureDetection) {
  FaultyNetwork network;
  Gossipod a = started(built(detecting("a")), network.parts());
  Gossipod b = joined_to(a, detecting("b"), network.parts());
  Gossipod c = joined_to(a, detecting("c"), network.parts());
  const Contents before{{"erased", "1"}};
  const Contents after{{"added", "2"}};
  for (Gossipod* node : {&a, &b, &c}) ASSERT_TRUE(node->update_state(replace_with(before)));
  ASSERT_TRUE(reads(a, "c", before) && reads(b, "c", before));
  ASSERT_TRUE(reads(c, "a", before) && reads(c, "b", before));

  network.isolate(c);
  ASSERT_TRUE(reads(a, "c", std::nullopt) && reads(b, "c", std::nullopt));
  ASSERT_TRUE(a.update_state(replace_with(after)));

  network.heal();
  EXPECT_TRUE(reads(c, "a", after));
  EXPECT_TRUE(reads(c, "b", before));
  // The stamp of this map has not changed since the readers dropped it.
  EXPECT_TRUE(reads(a, "c", before) && reads(b, "c", before));
}

TEST(StateFaults, ATruncatedTransferChangesNothingAndIsRepeated) {
  FaultyNetwork network;
  Gossipod a = started(built(with_state("a").with_stream_timeout(patience)), network.parts());
  Gossipod b = joined_to(a, with_state("b").with_stream_timeout(patience), network.parts());
  const Contents before{{"key", "value"}};
  ASSERT_TRUE(a.update_state(replace_with(before)));
  ASSERT_TRUE(reads(b, "a", before));

  network.truncate_streams();
  const Contents large = full_map(64, 1);
  ASSERT_TRUE(a.update_state(replace_with(large)));
  ASSERT_TRUE(eventually(
      [&] { return network.truncated() > 0 && b.stats()[Counter::state_pulls_failed] > 0; }));
  EXPECT_EQ(error_of(b.sync_state(patience)), Errc::connection_failed);
  EXPECT_EQ(contents(b.state("a")), before);

  network.heal();
  EXPECT_TRUE(reads(b, "a", large));
}

}  // namespace
}  // namespace gossipod::test
