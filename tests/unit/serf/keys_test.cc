// Cluster-wide keyring operations.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "base/key_text.h"
#include "folder.h"
#include "serf/codec.h"
#include "serf/machine.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

class SerfKeys : public VirtualFleet {
 protected:
  using Counts = std::map<std::string, std::size_t>;
  SerfKeys() { config.with_key(key(0)); }
  static std::vector<std::uint8_t> key(int number) {
    std::vector<std::uint8_t> bytes(32, static_cast<std::uint8_t>(number));
    return bytes;
  }
  static std::string text(int number) { return to_base64(key(number)); }
  // Returns the error text, or an empty string on success.
  std::string run(KeyAction action, int number = 0) {
    report = *n(1).keys(action, key(number));
    return report.error ? report.error->detail : "";
  }
  // Delivers a change to member 1, which must have key 9, as if a peer had forwarded it.
  void forward(const char* action, int number, LamportTime ltime, const std::string& source) {
    auto sender = *Gossipod::start(
        *ConfigBuilder{}.with_name("sender").with_addr(address(9)).with_key(key(9)).build(), parts);
    const Endpoint from = sender.local_endpoint();
    const std::string request = encode(KeyRequest{key(number)});
    const Query query{.ltime = ltime,
                      .id = ++forwarded,
                      .address = from.address(),
                      .port = from.port,
                      .source = source,
                      .timeout_ns = 3'000'000'000,
                      .name = action,
                      .payload = as_bytes(request)};
    ASSERT_TRUE(sender.send_to(n(1).node().local_endpoint(), encode(query)));
    pass(10ms);
  }
  // Starts a member and joins it, while member 1 misses the gossip about it.
  void join_unnoticed(int member, int seed) {
    start(member);
    for (const int from : {member, seed})
      loop->cut_datagrams(n(from).node().local_endpoint(), n(1).node().local_endpoint());
    join(member, seed);
    pass(10ms);
    loop->heal_all();
  }
  // Returns the bytes after Serf's fields in member 1's list of keys.
  std::string list_trailer() {
    auto asker = *Gossipod::start(*config.with_name("asker").with_addr(address(9)).build(), parts);
    const Endpoint from = asker.local_endpoint();
    const Query query{.ltime = 1,
                      .address = from.address(),
                      .port = from.port,
                      .source = "asker",
                      .flags = Query::no_broadcast,
                      .timeout_ns = 3'000'000'000,
                      .name = "_serf_list-keys"};
    EXPECT_TRUE(asker.send_to(n(1).node().local_endpoint(), encode(query)));
    pass(10ms);
    std::string trailer;
    while (const auto event = asker.next_event()) {
      if (const auto response = decode<QueryResponse>(as_bytes(event->data)))
        trailer = as_text(decode<KeyResponse>(response->payload).value_or(KeyResponse{}).rest);
    }
    return trailer;
  }
  std::uint32_t forwarded = 0;
  KeyReport report;
};

TEST_F(SerfKeys, AStartReadsTheKeyringFile) {
  const Folder folder;
  options.keyring_path = folder / "keyring";
  write_file(options.keyring_path, "[\"" + text(1) + "\"]");
  start_cluster(1);
  EXPECT_EQ(run(KeyAction::list), "");
  EXPECT_EQ(report.keys, (Counts{{text(1), 1}}));
}

TEST_F(SerfKeys, RotationUpdatesAllMembersAndTheKeyringFile) {
  const Folder folder;
  start_cluster(2);
  options.keyring_path = folder / "keyring";
  start(3);
  join(3);
  const auto file = [&] { return read_file(options.keyring_path); };
  const TimePoint begun = loop->now();
  EXPECT_EQ(run(KeyAction::install, 1), "");
  EXPECT_EQ(file(), "[\n  \"" + text(0) + "\",\n  \"" + text(1) + "\"\n]");
  EXPECT_EQ(std::filesystem::status(options.keyring_path).permissions(),
            std::filesystem::perms{0600});
  EXPECT_EQ(run(KeyAction::list), "");
  EXPECT_EQ(report.keys, (Counts{{text(0), 3}, {text(1), 3}}));
  EXPECT_EQ(report.primary_keys, (Counts{{text(0), 3}}));
  EXPECT_EQ(run(KeyAction::use, 1), "");
  EXPECT_EQ(file(), "[\n  \"" + text(1) + "\",\n  \"" + text(0) + "\"\n]");
  EXPECT_EQ(run(KeyAction::remove, 0) + run(KeyAction::remove, 0), "");
  EXPECT_EQ(file(), "[\n  \"" + text(1) + "\"\n]");
  EXPECT_LT(loop->now() - begun, 20ms);
  pass(1min);
  EXPECT_EQ(events_of(2), Texts{"member-join n3"});
  EXPECT_EQ(n(2).node().keys(), std::vector<std::vector<std::uint8_t>>{key(1)});
}

TEST_F(SerfKeys, AJoinerDoesNotReplayChangesThatLaterOnesHaveUndone) {
  start_cluster(2);
  for (int round = 1; round <= 6; ++round) {
    const int last = 2 * round;
    for (const int number : {last - 1, last}) {
      Serf& member = n(1 + number % 2);
      ASSERT_FALSE(member.keys(KeyAction::install, key(number))->error);
      ASSERT_FALSE(member.keys(KeyAction::use, key(number))->error);
      ASSERT_FALSE(member.keys(KeyAction::remove, key(number - 1))->error);
    }
    pass(10ms);
    config = ConfigBuilder{};
    config.with_key(key(last));
    start(3);
    join(3);
    pass(10s);
    ASSERT_EQ(n(3).node().keys(), std::vector<std::vector<std::uint8_t>>{key(last)}) << round;
  }
}

TEST_F(SerfKeys, AClusterThatMergesAfterARotationDoesNotReplayIt) {
  for (int round = 0; round < 100; ++round) {
    nodes.clear();
    config = ConfigBuilder{}.with_key(key(0));
    start_cluster(2);
    config = ConfigBuilder{}.with_key(key(2));
    start(3);
    start(4);
    join(4, 3);
    pass(10s);
    for (const int number : {1, 2}) {
      ASSERT_EQ(run(KeyAction::install, number), "");
      ASSERT_EQ(run(KeyAction::use, number), "");
      ASSERT_EQ(run(KeyAction::remove, number - 1), "");
    }
    join(3);
    pass(10s);
    for (const int member : {3, 4}) {
      // Of the eight queries, the install and the use of key 1 are reversed.
      EXPECT_LE(n(member).stats().queries, 6U) << round;
      EXPECT_EQ(n(member).node().keys(), n(1).node().keys()) << round;
    }
  }
}

// Serf also gossips the changes that later ones have reversed.
TEST_F(SerfKeys, ChangesHaveTheSameResultInEveryOrder) {
  const std::vector<std::pair<const char*, int>> changes{
      {"_serf_install-key", 1}, {"_serf_use-key", 1}, {"_serf_remove-key", 0},
      {"_serf_install-key", 2}, {"_serf_use-key", 2}, {"_serf_remove-key", 1}};
  std::array<std::size_t, 6> order{0, 1, 2, 3, 4, 5};
  do {
    for (const int first_key : {0, 2}) {
      nodes.clear();
      config = ConfigBuilder{}.with_key(key(first_key)).with_key(key(9));
      start(1);
      for (const std::size_t index : order) {
        const auto [action, number] = changes[index];
        forward(action, number, 10 + index, "serf");
      }
      ASSERT_EQ(n(1).node().keys(), (std::vector{key(2), key(9)}))
          << first_key << testing::PrintToString(order);
    }
  } while (std::ranges::next_permutation(order).found);
}

TEST_F(SerfKeys, ALowLamportTimeIsOutdatedOnlyIfTheMemberRecentlySkippedIt) {
  config.with_key(key(9));
  start(1);
  forward("_serf_remove-key", 1, 20, "a");
  forward("_serf_install-key", 1, 19, "b");
  EXPECT_EQ(n(1).node().keys().size(), 2U);
  forward("_serf_install-key", 1, 19, "c");
  EXPECT_EQ(n(1).node().keys().size(), 3U);
  pass(10s);
  forward("_serf_remove-key", 1, 21, "a");
  EXPECT_EQ(n(1).node().keys().size(), 2U);
  forward("_serf_install-key", 1, 1, "a");
  EXPECT_EQ(n(1).node().keys().size(), 3U);
}

TEST_F(SerfKeys, AMemberThatMissedAUseCanChooseAnotherKey) {
  config.with_key(key(1)).with_key(key(9));
  start(1);
  forward("_serf_use-key", 1, 1, "b");
  pass(1s);
  forward("_serf_use-key", 9, 1, "a");
  EXPECT_EQ(n(1).node().keys().front(), key(9));
}

TEST_F(SerfKeys, SimultaneousChangesLeaveOnePrimaryKey) {
  config.with_key(key(1)).with_key(key(2));
  start_cluster(2);
  for (const int member : {1, 2})
    SerfAsync::keys(n(member), KeyAction::force_use, key(member), {}, [](const auto&) {});
  pass(10s);
  for (const int member : {1, 2}) EXPECT_EQ(n(member).node().keys().front(), key(2));
}

TEST_F(SerfKeys, AMemberWhoseClockLagsDoesNotReviveARefusedChange) {
  config.with_key(key(1));
  start(1);
  start(2);
  ASSERT_EQ(run(KeyAction::list), "");
  ASSERT_NE(run(KeyAction::remove, 0), "");
  ASSERT_FALSE(n(2).keys(KeyAction::force_use, key(1))->error);
  join(2);
  pass(10s);
  EXPECT_EQ(n(1).node().keys(), (std::vector{key(1), key(0)}));
}

TEST_F(SerfKeys, AMemberThatMissedARemovalCanInstallTheKeyAgain) {
  start_cluster(3);
  for (const int other : {1, 3})
    loop->cut_both_ways(n(other).node().local_endpoint(), n(2).node().local_endpoint());
  for (const auto& [member, action] : {std::pair{1, KeyAction::install}, {3, KeyAction::remove}}) {
    SerfAsync::keys(n(member), action, key(1), {}, [](const auto&) {});
    pass(10ms);
  }
  loop->heal_all();
  EXPECT_FALSE(n(2).keys(KeyAction::install, key(1))->error);
  pass(10s);
  for (const int member : {1, 2, 3}) EXPECT_EQ(n(member).node().keys().size(), 2U) << member;
}

TEST_F(SerfKeys, ACommandFailsIfAnotherUndoesItWhileItRuns) {
  config.with_key(key(9));
  start_cluster(2);
  loop->stall(n(2).node().local_endpoint(), 500ms);
  SerfAsync::keys(n(1), KeyAction::install, key(1), {},
                  [this](const Result<KeyReport>& done) { report = *done; });
  pass(10ms);
  forward("_serf_remove-key", 1, 2, "a");
  pass(10s);
  EXPECT_EQ(report.error.value_or(Error{}).detail, "conflicts with a concurrent key change");
  EXPECT_EQ(run(KeyAction::list), "");
  EXPECT_EQ(run(KeyAction::install, 1), "");
}

TEST_F(SerfKeys, AnInstallAfterARestartSurvivesTheJoin) {
  for (const int restarted : {1, 2}) {
    nodes.clear();
    start_cluster(2);
    ASSERT_EQ(run(KeyAction::install, 1), "");
    ASSERT_EQ(run(KeyAction::remove, 1), "");
    pass(10ms);
    ASSERT_FALSE(start(restarted).keys(KeyAction::install, key(1))->error);
    join(2);
    pass(10s);
    for (const int member : {1, 2}) EXPECT_EQ(n(member).node().keys().size(), 2U) << restarted;
  }
}

// The seed's gossip can overtake its reply to the join.
TEST_F(SerfKeys, AnInstallSurvivesARemovalThatArrivesDuringTheJoin) {
  for (int round = 0; round < 50; ++round) {
    nodes.clear();
    start(1);
    start(2);
    join(2);
    ASSERT_EQ(run(KeyAction::install, 1), "");
    ASSERT_EQ(run(KeyAction::remove, 1), "");
    pass(round * 10ms);
    ASSERT_FALSE(start(3).keys(KeyAction::install, key(1))->error);
    join(3);
    pass(10s);
    for (const int member : {1, 2, 3}) ASSERT_EQ(n(member).node().keys().size(), 2U) << round;
  }
}

// A rotation takes milliseconds, so it can be over before gossip announces the new member.
TEST_F(SerfKeys, ARotationReachesAMemberThatOnlyItsSeedKnows) {
  for (int round = 0; round < 50; ++round) {
    nodes.clear();
    start(1);
    for (const int member : {2, 3}) {
      start(member);
      join(member, member - 1);
    }
    pass(round * 100us);
    ASSERT_EQ(run(KeyAction::install, 1), "") << round;
    ASSERT_EQ(run(KeyAction::use, 1), "") << round;
    ASSERT_EQ(run(KeyAction::remove, 0), "") << round;
    pass(10s);
    ASSERT_EQ(n(3).node().keys(), std::vector<std::vector<std::uint8_t>>{key(1)}) << round;
  }
}

TEST_F(SerfKeys, UseIsRefusedIfAMemberThatOnlyItsSeedKnowsLacksTheKey) {
  for (int round = 0; round < 50; ++round) {
    nodes.clear();
    start_cluster(2);
    ASSERT_EQ(run(KeyAction::install, 1), "");
    pass(10s + round * 20ms);
    join_unnoticed(3, 2);
    ASSERT_NE(run(KeyAction::use, 1).find("would cut off n3:"), std::string::npos) << round;
    ASSERT_EQ(n(1).node().keys().front(), key(0)) << round;
  }
}

// The seeds know equally many members, but not the same ones.
TEST_F(SerfKeys, ARotationReachesMembersThatHaveJustJoinedThroughDifferentSeeds) {
  disable_fallback();
  for (int round = 0; round < 20; ++round) {
    nodes.clear();
    start_cluster(7);
    for (int member = 8; member <= 13; ++member) start(member);
    for (const auto& [from, sender] : nodes) {
      for (const auto& [to, receiver] : nodes)
        loop->cut_datagrams(sender.node().local_endpoint(), receiver.node().local_endpoint());
    }
    for (int member = 8; member <= 13; ++member) join(member, member - 6);
    pass(round * 10ms);
    loop->heal_all();
    ASSERT_EQ(run(KeyAction::install, 1), "") << round;
    ASSERT_EQ(report.responses, 13U) << round;
    ASSERT_EQ(run(KeyAction::use, 1), "") << round;
    ASSERT_EQ(run(KeyAction::remove, 0), "") << round;
    for (const auto& [member, serf] : nodes)
      ASSERT_EQ(serf.node().keys(), std::vector<std::vector<std::uint8_t>>{key(1)}) << member;
  }
}

// All members, even its seed, list it as left until its refutation arrives.
TEST_F(SerfKeys, ARotationReachesAMemberThatHasJustReturned) {
  disable_fallback();
  for (const int last : {2, 3}) {
    nodes.clear();
    start_cluster(last);
    ASSERT_TRUE(n(last).leave(5s));
    nodes.erase(last);
    pass(10s);
    start(last);
    for (int other = 1; other < last; ++other)
      loop->cut_datagrams(n(last).node().local_endpoint(), n(other).node().local_endpoint());
    join(last, last - 1);
    pass(10ms);
    loop->heal_all();
    ASSERT_EQ(run(KeyAction::install, 1), "");
    EXPECT_EQ(report.responses, nodes.size());
    ASSERT_EQ(run(KeyAction::use, 1), "");
    ASSERT_EQ(run(KeyAction::remove, 0), "");
    EXPECT_EQ(n(last).node().keys(), std::vector<std::vector<std::uint8_t>>{key(1)});
  }
}

// The others' record of its leave overrides the join, until the member hears of it and refutes it.
TEST_F(SerfKeys, ARotationReachesAMemberThatHasReturnedThroughASeedThatNeverKnewIt) {
  disable_fallback();
  for (int round = 0; round < 40; ++round) {
    nodes.clear();
    start_cluster(3);
    ASSERT_TRUE(n(3).leave(5s));
    nodes.erase(3);
    pass(2s);
    start(4);
    join(4);
    pass(2s);
    start(3);
    for (const int other : {1, 2, 4})
      loop->cut_datagrams(n(other).node().local_endpoint(), n(3).node().local_endpoint());
    join(3, 4);
    pass(round * 10ms);
    loop->heal_all();
    ASSERT_EQ(run(KeyAction::install, 1), "") << round;
    ASSERT_EQ(report.responses, 4U) << round;
    ASSERT_EQ(run(KeyAction::use, 1), "") << round;
    ASSERT_EQ(run(KeyAction::remove, 0), "") << round;
    ASSERT_EQ(n(3).node().keys(), std::vector<std::vector<std::uint8_t>>{key(1)}) << round;
  }
}

// Serf can take seconds to refute its leave. Until then, only its join intent shows its return.
TEST_F(SerfKeys, ACommandAwaitsALeftMemberThatHasAnnouncedAJoin) {
  start_cluster(3);
  ASSERT_TRUE(n(3).leave(5s));
  nodes.erase(3);
  pass(10s);
  auto seed = *Gossipod::start(*config.with_name("seed").with_addr(address(9)).build(), parts);
  ASSERT_TRUE(seed.send_to(n(1).node().local_endpoint(), encode(JoinIntent{100, "n3"})));
  pass(2s);
  EXPECT_EQ(run(KeyAction::install, 1), "2/3 nodes reported success");
  EXPECT_EQ(report.silent, Texts{"n3"});
  pass(10s);
  EXPECT_EQ(run(KeyAction::install, 1), "");
}

// The member's process ends each time before it refutes its leave.
TEST_F(SerfKeys, AwaitsALeftMemberForTenSecondsAfterItsLatestJoinIntent) {
  start_cluster(3);
  const std::string name = n(3).node().local_member().name;
  ASSERT_TRUE(n(3).leave(5s));
  nodes.erase(3);
  auto sender = *Gossipod::start(*config.with_name("sender").with_addr(address(9)).build(), parts);
  const Endpoint source = n(1).node().local_endpoint();
  ASSERT_TRUE(sender.send_to(source, encode(JoinIntent{.ltime = 100, .node = name})));
  pass(9s);
  ASSERT_TRUE(sender.send_to(source, encode(JoinIntent{.ltime = 200, .node = name})));
  pass(2s);
  EXPECT_NE(run(KeyAction::install, 1), "");
  EXPECT_EQ(report.silent, std::vector{name});
  pass(8s);
  EXPECT_EQ(run(KeyAction::install, 1), "");
}

// They ignore queries whose Lamport time is far behind theirs.
TEST_F(SerfKeys, ARepeatedCommandSucceedsAfterAMergeWithAMuchBusierCluster) {
  start_cluster(2);
  start(3);
  for (int i = 0; i < 600; ++i) ASSERT_FALSE(n(3).keys(KeyAction::list, {})->error);
  pass(10s);
  join(3, 2);
  pass(500ms);
  run(KeyAction::install, 1);
  pass(10ms);
  EXPECT_EQ(run(KeyAction::install, 1), "");
  EXPECT_EQ(report.responses, 3U);
}

// Serf's response does not say whether it has accepted a join that gossip has yet to announce.
TEST_F(SerfKeys, ACommandWaitsForGossipIfAResponseHasNoDigest) {
  start_cluster(2);
  auto serf = *Gossipod::start(
      *configure(*config.with_name("serf").with_addr(address(9)).build(), options), parts);
  ASSERT_TRUE(serf.join(address(1), 5s));
  pass(10s);
  const auto begin = [&](KeyAction action) {
    report = {};
    SerfAsync::keys(n(1), action, key(1), {},
                    [this](const Result<KeyReport>& done) { report = *done; });
    pass(10ms);
    while (const auto event = serf.next_event()) {
      const auto query = decode<Query>(as_bytes(event->data));
      if (!query) continue;
      const std::string result = encode(KeyResponse{.result = true});
      const QueryResponse response{query->ltime, query->id, "serf", 0, as_bytes(result)};
      ASSERT_TRUE(serf.send_to(n(1).node().local_endpoint(), encode(response)));
    }
    pass(10ms);
  };
  begin(KeyAction::list);
  EXPECT_EQ(report.responses, 0U);
  pass(1s);
  EXPECT_EQ(report.responses, 3U);
  begin(KeyAction::install);
  pass(900ms);
  EXPECT_EQ(report.responses, 0U);
  start(3);
  join(3, 2);
  pass(100ms);
  EXPECT_FALSE(report.error);
  EXPECT_EQ(report.responses, 4U);
  EXPECT_EQ(n(3).node().keys().size(), 2U);
}

TEST_F(SerfKeys, AResponseEndsWithTheDigestOfTheLiveMembers) {
  start_cluster(2);
  EXPECT_EQ(list_trailer(), std::string("\xcf\x73\x0f\xed\x91\x00\x13\xe1\x89", 9));
}

TEST_F(SerfKeys, AListNamesFailedMembersAndThoseThatLeftWithSeveralKeys) {
  using Names = std::set<std::string>;
  start_cluster(4);
  const auto leave = [&](int member) {
    ASSERT_TRUE(n(member).leave(5s));
    nodes.erase(member);
    pass(1min);
  };
  leave(2);
  EXPECT_EQ(run(KeyAction::install, 1), "");
  nodes.erase(4);
  leave(3);
  EXPECT_TRUE(list_trailer().ends_with("\xa2n4\xa0\xa2n3"));
  start(5);
  join(5);
  pass(10s);
  for (const int member : {1, 5}) {
    const KeyReport listing = *n(member).keys(KeyAction::list);
    EXPECT_EQ(listing.failed, Names{"n4"});
    EXPECT_EQ(listing.left, Names{"n3"});
  }
  EXPECT_EQ(run(KeyAction::remove, 1) + run(KeyAction::list), "");
  EXPECT_EQ(report.left, Names{});
}

TEST_F(SerfKeys, AUseThatFailsOnSomeMembersSaysThatTheOthersMayHaveChanged) {
  start(2);
  config.with_key(key(1));
  start(1);
  join(2);
  EXPECT_EQ(run(KeyAction::force_use, 1),
            "1/2 nodes reported failure; the other members may have changed their primary key");
}

TEST_F(SerfKeys, ACommandWaitsForAMemberThatJoinsWhileItRuns) {
  start_cluster(2);
  loop->stall(n(2).node().local_endpoint(), 20ms);
  SerfAsync::keys(n(1), KeyAction::install, key(1), {},
                  [this](const Result<KeyReport>& done) { report = *done; });
  pass(10ms);
  start(3);
  join(3);
  loop->stall(n(3).node().local_endpoint(), 500ms);
  pass(10s);
  EXPECT_FALSE(report.error);
  EXPECT_EQ(report.responses, 3U);
}

// By gossip alone it could arrive after the next command, and undo it.
TEST_F(SerfKeys, AChangeFromBeforeAJoinReachesAllMembersAtOnce) {
  start_cluster(30);
  ASSERT_FALSE(start(31).keys(KeyAction::install, key(1))->error);
  join(31);
  pass(1500us);  // one hop
  for (int member = 1; member <= 30; ++member)
    ASSERT_EQ(n(member).node().keys().size(), 2U) << member;
}

TEST_F(SerfKeys, ClustersThatMergeDuringTheirRotationsKeepAllKeys) {
  config.with_key(key(1)).with_key(key(2));
  start_cluster(2);
  start(3);
  start(4);
  join(4, 3);
  pass(10s);
  ASSERT_EQ(run(KeyAction::list), "");  // raises the Lamport time of the earlier change
  ASSERT_EQ(run(KeyAction::use, 1), "");
  ASSERT_FALSE(n(3).keys(KeyAction::use, key(2))->error);
  join(3);
  pass(10s);
  EXPECT_EQ(run(KeyAction::list), "");
  EXPECT_EQ(report.keys, (Counts{{text(0), 4}, {text(1), 4}, {text(2), 4}}));
  EXPECT_FALSE(report.primary_keys.contains(text(0)));
}

TEST_F(SerfKeys, AChangeThatCouldNotBeStoredIsNotRetried) {
  const Folder folder;
  std::filesystem::create_directory(folder / "keys");
  options.keyring_path = folder / "keys/keyring";
  start(1);
  ASSERT_EQ(run(KeyAction::install, 1), "");
  std::filesystem::rename(folder / "keys", folder / "moved");
  ASSERT_NE(run(KeyAction::use, 1), "");
  std::filesystem::rename(folder / "moved", folder / "keys");
  ASSERT_EQ(run(KeyAction::install, 1), "");
  pass(10s);
  EXPECT_EQ(n(1).node().keys().front(), key(0));
}

TEST_F(SerfKeys, AMemberThatRestartsDuringAChangeGetsIt) {
  start_cluster(2);
  pass(10s);
  loop->cut_both_ways(n(2).node().local_endpoint(), n(1).node().local_endpoint());
  SerfAsync::keys(n(1), KeyAction::install, key(1), {},
                  [this](const Result<KeyReport>& done) { report = *done; });
  pass(100ms);
  start(2);
  loop->heal_all();
  join(2);
  pass(10s);
  EXPECT_EQ(report.responses, 2U);
  EXPECT_EQ(n(2).node().keys().size(), 2U);
}

// Otherwise, the removal of the old key would cut off the restarted member.
TEST_F(SerfKeys, AUseJustAfterARestartReachesTheCluster) {
  config.with_key(key(1));
  start_cluster(3);
  ASSERT_FALSE(start(3).keys(KeyAction::use, key(1))->error);
  join(3);
  pass(2s);
  for (const int member : {1, 2, 3}) EXPECT_EQ(n(member).node().keys().front(), key(1)) << member;
}

TEST_F(SerfKeys, AMemberThatTheSourceDidNotKnowGetsTheChanges) {
  start_cluster(2);
  start(3);
  ASSERT_EQ(run(KeyAction::install, 1), "");
  ASSERT_EQ(run(KeyAction::install, 2), "");
  pass(10ms);
  join(3, 2);
  pass(10s);
  EXPECT_EQ(n(3).node().keys().size(), 3U);
}

TEST_F(SerfKeys, ARefusedChangeDoesNotTakeEffectOnAJoiner) {
  start_cluster(2);
  const auto expect_same_keys_after_join = [this] {
    pass(10ms);
    config = ConfigBuilder{};
    for (const auto& one : n(1).node().keys()) config.with_key(one);
    start(3);
    join(3);
    pass(10s);
    EXPECT_EQ(n(3).node().keys(), n(1).node().keys());
  };
  ASSERT_NE(run(KeyAction::force_use, 1), "");
  ASSERT_EQ(run(KeyAction::install, 1), "");
  expect_same_keys_after_join();
  ASSERT_NE(run(KeyAction::remove, 0), "");
  ASSERT_EQ(run(KeyAction::use, 1), "");
  expect_same_keys_after_join();
}

TEST_F(SerfKeys, AChangeThatIsStillRunningReachesAJoiner) {
  start_cluster(2);
  loop->stall(n(2).node().local_endpoint(), 500ms);
  SerfAsync::keys(n(1), KeyAction::install, key(1), {},
                  [this](const Result<KeyReport>& done) { report = *done; });
  pass(100ms);
  start(3);
  join(3);
  pass(10s);
  EXPECT_FALSE(report.error);
  EXPECT_EQ(report.responses, 3U);
  EXPECT_EQ(n(3).node().keys().size(), 2U);
}

TEST_F(SerfKeys, AChangeThatIsStillRunningDoesNotUndoALaterOne) {
  disable_fallback();
  start_cluster(2);
  loop->cut_datagrams(n(2).node().local_endpoint(), n(1).node().local_endpoint());
  SerfAsync::keys(n(1), KeyAction::install, key(1), {},
                  [this](const Result<KeyReport>& done) { report = *done; });
  pass(100ms);
  loop->heal_all();
  start(3);
  join(3);
  pass(1s);
  ASSERT_FALSE(n(2).keys(KeyAction::remove, key(1))->error);
  pass(10s);
  EXPECT_EQ(report.silent, Texts{"n2"});
  for (const int member : {1, 2, 3}) EXPECT_EQ(n(member).node().keys().size(), 1U);
}

TEST_F(SerfKeys, AFailedMemberThatReturnsSoonGetsTheCurrentKeys) {
  start_cluster(3);
  for (const int other : {1, 2})
    loop->cut_both_ways(n(3).node().local_endpoint(), n(other).node().local_endpoint());
  pass(2min);
  ASSERT_EQ(seen(1, 3).status, Status::failed);
  ASSERT_EQ(run(KeyAction::install, 1), "");
  ASSERT_EQ(run(KeyAction::install, 2), "");
  pass(600ms);  // so that the changes differ in their transmissions
  ASSERT_EQ(run(KeyAction::remove, 2), "");
  loop->heal_all();
  join(3);
  pass(10s);
  EXPECT_EQ(n(3).node().keys().size(), 2U);
}

TEST_F(SerfKeys, AChangeReachesAMemberFromAClusterWithAHigherClock) {
  start_cluster(2);
  start(3);
  for (int i = 0; i < 30; ++i) ASSERT_TRUE(n(3).query("q", ""));
  pass(10s);
  start(4);
  join(4, 3);
  join(4, 2);
  pass(500ms);
  EXPECT_EQ(run(KeyAction::install, 1), "");
  EXPECT_EQ(n(4).node().keys().size(), 2U);
}

TEST_F(SerfKeys, UseNamesTheMembersThatLackTheKey) {
  start(2);
  config.with_key(key(1));
  start(1);
  join(2);
  EXPECT_NE(run(KeyAction::use, 1).find("would cut off n2:"), std::string::npos);
  EXPECT_EQ(n(1).node().keys().front(), key(0));
  run(KeyAction::force_use, 1);
  EXPECT_EQ(n(1).node().keys().front(), key(1));
}

TEST_F(SerfKeys, FailuresNameTheMemberAndTheReason) {
  disable_fallback();
  const Folder folder;
  options.keyring_path = folder / "absent/keyring";
  start_cluster(2);
  EXPECT_EQ(run(KeyAction::use, 7), "2/2 nodes reported failure");
  EXPECT_EQ(report.messages["n2"], "requested key is not in the keyring");
  run(KeyAction::remove, 0);
  EXPECT_EQ(report.messages["n2"], "removing the primary key is not allowed");
  run(KeyAction::install, 1);
  EXPECT_TRUE(
      report.messages["n2"].starts_with("Failed to write keyring file: " + options.keyring_path));
  EXPECT_EQ(n(2).node().keys().size(), 1U);
  EXPECT_EQ(n(1).keys(KeyAction::install, as_bytes("short"))->messages["n2"],
            "key size must be 16, 24 or 32 bytes");
  loop->cut_datagrams(seen(1, 2).endpoint, seen(1, 1).endpoint);
  EXPECT_EQ(run(KeyAction::list), "1/2 nodes reported success");
  EXPECT_EQ(report.messages["n2"], "no response");
  n(2).stop();  // it is declared dead before the query times out
  EXPECT_EQ(run(KeyAction::list), "1/2 nodes reported success");
  config = {};
  start(1);
  run(KeyAction::use, 1);
  EXPECT_EQ(report.messages["n1"], "No keyring to modify (encryption not enabled)");
}

TEST_F(SerfKeys, LongKeyListIsNotTruncated) {
  for (int i = 1; i < 50; ++i) config.with_key(key(i));
  start_cluster(2);
  EXPECT_EQ(run(KeyAction::list), "");
  EXPECT_EQ(report.keys[text(49)], 2U);
  EXPECT_TRUE(report.messages.empty());
}

}  // namespace
}  // namespace gossipod::serf::test
