// Calls through Serf::node(), and sharing work among Serf members.
#include <gossipod/leader.h>
#include <gossipod/rendezvous.h>
#include <gtest/gtest.h>

#include "base/key_text.h"
#include "folder.h"
#include "virtual_fleet.h"

namespace gossipod::serf::test {
namespace {

using SerfNode = VirtualFleet;

Texts messages_at(Serf& member) {
  Texts all;
  while (const auto event = member.node().next_event()) all.push_back(event->data);
  return all;
}

Texts names_in(const std::vector<const MemberEntry*>& entries) {
  Texts names;
  for (const MemberEntry* entry : entries) names.emplace_back(entry->name());
  return names;
}

TEST_F(SerfNode, MessagesArriveOnceWithoutAHandler) {
  start_cluster(3);
  EXPECT_TRUE(n(1).node().send("n2", "datagram"));
  pass(1s);
  EXPECT_TRUE(n(1).node().send_reliable("n2", "stream", 5s));
  pass(1s);
  EXPECT_TRUE(n(1).node().broadcast("gossip"));
  pass(5s);
  EXPECT_EQ(messages_at(n(2)), (Texts{"datagram", "stream", "gossip"}));
  EXPECT_EQ(messages_at(n(3)), Texts{"gossip"});
  EXPECT_TRUE(n(1).node().ping("n2"));
}

TEST_F(SerfNode, RefusesWhatWouldCorruptTheSerfLayer) {
  options.tags = {{"role", "web"}};
  start_cluster(2);
  Gossipod& node = n(1).node();
  for (const std::string_view data : {"", "\x03"}) {
    EXPECT_EQ(node.send("n2", data).error().code, Errc::invalid_config);
    EXPECT_EQ(node.send_to(seen(1, 2).endpoint, data).error().code, Errc::invalid_config);
    EXPECT_EQ(node.broadcast(data).error().code, Errc::invalid_config);
  }
  EXPECT_EQ(node.set_metadata("candidate=1", 5s).error().code, Errc::unsupported);
  EXPECT_EQ(n(1).local_member().tags, options.tags);
}

TEST_F(SerfNode, SeedsReuniteTheSidesOfAPartitionAfterAForceLeave) {
  start_cluster(2);
  EXPECT_TRUE(n(2).node().set_seeds(Texts{address(1)}));
  loop->set_group(seen(1, 2).endpoint, 1);
  pass(30s);
  EXPECT_TRUE(n(1).node().remove("n2"));
  EXPECT_TRUE(n(2).node().remove("n1"));
  pass(5min);
  loop->heal_all();
  pass(45s);
  EXPECT_EQ(seen(1, 2).status, Status::alive);
  EXPECT_EQ(seen(2, 1).status, Status::alive);
}

TEST_F(SerfNode, JoinRemoveAndLeaveFollowSerf) {
  start_cluster(2);
  EXPECT_TRUE(n(1).event("old", ""));
  pass(10s);
  EXPECT_TRUE(start(3).node().join(address(1), 5s));
  pass(1min);
  EXPECT_EQ(events_of(3).size(), 3U);  // the joins, without the old event
  n(3).node().stop();
  EXPECT_FALSE(n(3).is_running());
  pass(1min);
  EXPECT_EQ(seen(2, 3).status, Status::failed);
  EXPECT_TRUE(n(1).node().remove("n3"));
  EXPECT_EQ(n(1).node().remove("nobody").error().code, Errc::unknown_member);
  pass(1s);
  EXPECT_EQ(seen(2, 3).status, Status::left);
  const LamportTime before = n(1).stats().member_time;
  EXPECT_TRUE(n(2).node().leave(15s));
  EXPECT_EQ(seen(1, 2).status, Status::left);
  EXPECT_GT(n(1).stats().member_time, before);  // only a leave intent advances it
}

TEST_F(SerfNode, LocalKeyChangesReachTheKeyringFile) {
  const Folder folder;
  const std::vector<std::uint8_t> first(32, 1), second(32, 2);
  config.with_key(first);
  options.keyring_path = folder / "keyring";
  Gossipod& node = start(1).node();
  EXPECT_TRUE(node.add_key(second) && node.use_key(second) && node.remove_key(first));
  EXPECT_EQ(read_file(options.keyring_path), "[\n  \"" + to_base64(second) + "\"\n]");
}

TEST_F(SerfNode, BothMemberListsShareWorkAlike) {
  for (int i = 1; i <= 5; ++i) {
    options.tags = {{"weight", std::to_string(i - 1)}};
    start(i);
    if (i > 1) join(i);
  }
  pass(10s);
  EXPECT_TRUE(n(2).leave(15s));
  n(3).stop();
  pass(1min);
  const auto by_tag = [](const Member& member) { return std::stoi(member.tags.at("weight")); };
  const auto by_metadata = [](const MemberEntry& entry) {
    return static_cast<std::uint32_t>(std::stoi(tags_of(entry.metadata()).at("weight")));
  };
  const Rendezvous all{n(1).members()};
  const Rendezvous weighted{n(1).members(), by_tag};
  EXPECT_EQ(all.owners("key", 9).size(), 3U);
  EXPECT_EQ(weighted.owners("key", 9).size(), 2U);
  EXPECT_EQ(names_in(all.partitions(64)),
            names_in(Rendezvous{n(1).node().members()}.partitions(64)));
  const Texts expected = names_in(weighted.partitions(64));
  EXPECT_EQ(expected, names_in(Rendezvous{n(1).node().members(), by_metadata}.partitions(64)));
  EXPECT_EQ(expected, names_in(Rendezvous{n(1).members(), by_metadata}.partitions(64)));
}

TEST_F(SerfNode, OnlyAliveMembersOfALongListTakePart) {
  std::vector<Member> members;
  members.reserve(200);
  for (int i = 0; i < 200; ++i) {
    members.push_back({.name = name(i),
                       .tags = {{"candidate", std::to_string((i + 3) % 200)}},
                       .status = static_cast<Status>(i % 5)});
  }
  EXPECT_EQ(Rendezvous{members}.owners("key", 200).size(), 40U);
  EXPECT_EQ(leader_hint(members).value().name, "n1");
  EXPECT_EQ(Rendezvous{std::vector<Member>{}}.owner("key"), nullptr);
}

TEST_F(SerfNode, TheCandidateTagOrATokenInAValueElectsALeader) {
  Texts leaders;
  parts.handler = std::make_shared<LeaderHandler>(
      [&](const auto& leader) { leaders.push_back(leader ? leader->name : "none"); });
  options.tags = {
      {"note", "ex-candidate=1"}, {"candidate=2", ""}, {"x.candidate", "3"}, {"candidate", "4x"}};
  start(1);
  parts.handler = nullptr;
  for (int i = 2; i <= 3; ++i) {
    start(i);
    join(i);
  }
  pass(10s);
  EXPECT_FALSE(leader_hint(n(1).members()) || leader_hint(n(1).node().members()));
  EXPECT_TRUE(n(3).set_tags({{"candidate", "9000000000000"}, {"zone", "a"}}));
  EXPECT_EQ(candidate_tag(n(2).members()), "9000000000001");
  EXPECT_EQ(candidacy(n(2).node().members()), "candidate=9000000000001");
  EXPECT_TRUE(n(2).set_tags({{"note", "web " + candidacy(n(2).members())}}));
  EXPECT_EQ(leader_hint(n(1).members()).value().tags.at("zone"), "a");
  EXPECT_EQ(leader_hint(n(1).node().members()).value().name, "n3");
  EXPECT_TRUE(n(3).leave(15s));
  EXPECT_EQ(leader_hint(n(1).members()).value().name, "n2");
  EXPECT_EQ(leaders, (Texts{"n3", "n2"}));
  n(1).stop();  // its handler refers to `leaders`
}

}  // namespace
}  // namespace gossipod::serf::test
