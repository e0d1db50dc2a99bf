// rendezvous.h and leader.h. Members of different releases must compute the same results.
#include <gossipod/leader.h>
#include <gossipod/rendezvous.h>

#include "virtual_cluster.h"

namespace {

using namespace gossipod;
using namespace std::chrono_literals;
using Sharing = released::VirtualCluster;

std::string initials(const std::vector<const MemberEntry*>& members) {
  std::string text;
  for (const MemberEntry* member : members) text += member->name().front();
  return text;
}

TEST_F(Sharing, rendezvous) {
  const Gossipod anna = *Gossipod::start(config("anna", "10.0.0.1:1"), parts);
  Gossipod bert = *Gossipod::start(config("bert", "10.0.0.2:1"), parts);
  CHECK(bert.join("10.0.0.1:1", 5s));
  static_assert(Rendezvous::weight_max == 1000);
  static_assert(Rendezvous::slack_max == 1000);
  CHECK(Rendezvous::score("anna", "customer 17") == 0xb69d86ff26bc2871);
  CHECK(Rendezvous::score("anna", "customer 17", 1) == 0xee35a0232d3353e9);
  const Rendezvous equal{bert.members()};
  CHECK(equal.owner("customer 17") == equal.owners("customer 17", 1).at(0));
  CHECK(initials(equal.owners("customer 17", 3)) == "ab");
  CHECK(initials(equal.partitions(24)) == "aaaabababaaaaaabbaaabbbb");
  const Rendezvous::Weigh weigh = [](const MemberEntry& member) {
    return member.name() == "anna" ? 3U : 1U;
  };
  const Rendezvous weighted{bert.members(), weigh};
  CHECK(initials(weighted.partitions(24, 0)) == "aaaabababaaaaaaaaaaaabbb");
}

TEST_F(Sharing, leader) {
  Gossipod anna = *Gossipod::start(config("anna", "10.0.0.1:1"), parts);
  std::string leader;
  const LeaderHandler::Change note = [&](const std::optional<Member>& first) {
    leader = first ? first->name : "";
  };
  static_assert(requires { LeaderHandler{note, parts.handler}; });
  parts.handler = std::make_shared<LeaderHandler>(note);
  Gossipod bert = *Gossipod::start(config("bert", "10.0.0.2:1"), parts);
  CHECK(bert.join("10.0.0.1:1", 5s) && !leader_hint(bert.members()));
  CHECK(candidacy(bert.members(), std::chrono::system_clock::time_point{7s}) == "candidate=7000");
  CHECK(bert.set_metadata("web candidate=7000", 5s));
  CHECK(anna.set_metadata(candidacy(anna.members()), 5s));
  CHECK(leader == "bert" && leader_hint(anna.members()).value().name == "bert");
}

}  // namespace
