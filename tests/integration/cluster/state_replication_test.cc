// Replicated state reaches other members, in plaintext and encrypted. Both use a label.
#include <gossipod/gossipod.h>
#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "integration/cluster/state_support.h"

namespace gossipod::test {
namespace {

class StateReplication : public testing::TestWithParam<bool> {
 protected:
  static ConfigBuilder member(std::string_view name) {
    ConfigBuilder builder = with_state(name);
    builder.with_stream_timeout(patience);
    const std::vector<std::uint8_t> key(32, 7);
    if (GetParam()) builder.with_key(Bytes{key});
    return builder;
  }

  Gossipod a = started(built(member("a")));
  Gossipod b = joined_to(a, member("b"));
};

INSTANTIATE_TEST_SUITE_P(, StateReplication, testing::Bool(),
                         [](const auto& run) { return run.param ? "encrypted" : "plaintext"; });

TEST_P(StateReplication, EveryMemberReadsEveryMap) {
  Gossipod c = joined_to(a, member("c"));
  const std::vector<Gossipod*> nodes{&a, &b, &c};
  for (Gossipod* owner : nodes) {
    const std::string name = owner->local_member().name;
    const auto stamp = owner->set_state("name", name);
    ASSERT_TRUE(stamp);
    for (const Gossipod* reader : nodes) {
      ASSERT_TRUE(reads(*reader, name, Contents{{"name", name}}));
      EXPECT_EQ(stamp_of(reader->state(name)), *stamp);
    }
  }
  for (const Gossipod* reader : nodes) EXPECT_EQ(reader->states().size(), 3U);
  EXPECT_FALSE(a.state("unknown"));
}

TEST_P(StateReplication, SetEraseAndClearArriveAndLeaveSnapshotsUnchanged) {
  ASSERT_TRUE(reads(b, "a", Contents{}));
  const std::string binary{"\0\xff\n", 3};
  const Contents first{{binary, binary}, {"empty", ""}, {"key", "1"}};
  ASSERT_TRUE(a.update_state(replace_with(first)));
  ASSERT_TRUE(reads(b, "a", first));
  const auto snapshot = b.state("a");

  ASSERT_TRUE(a.erase_state(binary));
  ASSERT_TRUE(a.set_state("key", "2"));
  ASSERT_TRUE(reads(b, "a", Contents{{"empty", ""}, {"key", "2"}}));
  ASSERT_TRUE(a.update_state(StateBatch{}.clear().set("only", "3")));
  ASSERT_TRUE(reads(b, "a", Contents{{"only", "3"}}));
  EXPECT_EQ(contents(snapshot), first);
}

TEST_P(StateReplication, ValuesAroundTheDatagramSizeArrive) {
  const std::size_t packet = built(member("a")).packet_bytes;
  for (std::size_t size = packet - 200; size <= packet; size += 5) {
    const Contents expected{{"key", incompressible(size, static_cast<unsigned>(size))}};
    ASSERT_TRUE(a.update_state(replace_with(expected)));
    ASSERT_TRUE(reads(b, "a", expected)) << size;
  }
}

TEST_P(StateReplication, AFullMapArrivesAndCannotGrow) {
  for (const std::size_t keys : {std::size_t{4}, limits::state_keys_max}) {
    const Contents full = full_map(keys, 1);
    const auto written = a.update_state(replace_with(full));
    ASSERT_TRUE(written);
    ASSERT_TRUE(reads(b, "a", full));
    EXPECT_EQ(b.state("a").value_or(State{}).bytes(), limits::state_map_bytes_max);
    EXPECT_EQ(error_of(a.set_state("x", "")), Errc::too_large);
    EXPECT_EQ(stamp_of(a.state("a")), *written);
  }
}

TEST_P(StateReplication, AJoinerHasEverythingAfterSync) {
  const Contents large = full_map(64, 1);
  const Contents small{{"key", "value"}};
  ASSERT_TRUE(a.update_state(replace_with(large)));
  ASSERT_TRUE(b.update_state(replace_with(small)));
  ASSERT_TRUE(reads(a, "b", small));
  ASSERT_TRUE(reads(b, "a", large));

  Gossipod joiner = joined_to(a, member("joiner"));
  ASSERT_EQ(error_of(joiner.sync_state(patience)), Errc{});
  EXPECT_TRUE(contents(joiner.state("a")) == large);
  EXPECT_EQ(contents(joiner.state("b")), small);
}

TEST_P(StateReplication, AJoinerReceivesMoreThanOneResponseHolds) {
  const Contents full = full_map(8, 1);
  std::vector<Gossipod> owners;
  while (owners.size() * limits::state_map_bytes_max <= limits::state_response_bytes_max) {
    owners.push_back(joined_to(a, member("owner" + std::to_string(owners.size()))));
    ASSERT_TRUE(owners.back().update_state(replace_with(full)));
  }
  // The joiner may ask any member, so all of them must have every map.
  for (const Gossipod& owner : owners) {
    const std::string name = owner.local_member().name;
    ASSERT_TRUE(reads(a, name, full) && reads(b, name, full));
    for (const Gossipod& reader : owners) ASSERT_TRUE(reads(reader, name, full));
  }

  Gossipod joiner = joined_to(a, member("joiner"));
  ASSERT_EQ(error_of(joiner.sync_state(patience)), Errc{});
  for (const Gossipod& owner : owners) {
    const std::string name = owner.local_member().name;
    EXPECT_TRUE(contents(joiner.state(name)) == full) << name;
  }
}

// Each batch replaces all keys. Every tenth is larger than a datagram.
Contents contents_of_round(unsigned round) {
  const std::string number = std::to_string(round);
  return {{"first", number},
          {"only/" + number, incompressible(round % 10 == 0 ? 4000 : 10, round)},
          {"second", number}};
}

TEST_P(StateReplication, ConcurrentReadersSeeWholeBatchesInOrder) {
  const auto start = a.update_state(replace_with(contents_of_round(0)));
  ASSERT_TRUE(start);
  ASSERT_TRUE(reads(b, "a", contents_of_round(0)));

  std::atomic<unsigned> rounds_read = 0;
  const auto read_continuously = [&](const std::stop_token& stop, const Gossipod* node) {
    Stamp previous;
    for (; !stop.stop_requested(); std::this_thread::yield()) {
      const auto state = node->state("a");
      const Stamp stamp = stamp_of(state);
      if (stamp == previous) continue;
      ASSERT_GT(stamp, previous);
      const auto round = static_cast<unsigned>(stamp.version - start->version);
      ASSERT_EQ(contents(state), contents_of_round(round));
      previous = stamp;
      if (round % 25 == 0 && round > 0) ++rounds_read;
    }
  };
  std::vector<std::jthread> readers;
  for (const Gossipod* node : {&a, &b, &b}) readers.emplace_back(read_continuously, node);

  for (unsigned round = 1; round <= 200; ++round) {
    ASSERT_TRUE(a.update_state(replace_with(contents_of_round(round))));
    if (round % 25 != 0) continue;
    ASSERT_TRUE(eventually([&] { return rounds_read == round / 25 * readers.size(); }));
  }
}

}  // namespace
}  // namespace gossipod::test
