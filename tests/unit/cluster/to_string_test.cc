#include <gossipod/limits.h>
#include <gossipod/to_string.h>
#include <gtest/gtest.h>

#include <string>

#include "unit/cluster/snapshot.h"

namespace gossipod {
namespace {

Event event(Event::Kind kind, std::string name = "anna") {
  Event event;
  event.kind = kind;
  event.member.name = std::move(name);
  event.member.endpoint = *Endpoint::from_ip("10.0.0.1", 7946);
  return event;
}

TEST(Lines, FormatsMembers) {
  Member member = event(Event::Kind::join).member;
  EXPECT_EQ(to_string(member), "anna 10.0.0.1:7946 alive");
  member.state = MemberState::left;
  member.name = "an na\n";
  member.endpoint = *Endpoint::from_ip("::1", 1);
  EXPECT_EQ(to_string(member), "\"an na\\n\" [::1]:1 left");
  const Members members = test::snapshot({{"bert", "meta", MemberState::suspect}});
  EXPECT_EQ(to_string(*members.begin()), "bert 10.0.0.1:7946 suspect");
}

TEST(Lines, FormatsEvents) {
  EXPECT_EQ(to_string(event(Event::Kind::join)), "join anna 10.0.0.1:7946");
  EXPECT_EQ(to_string(event(Event::Kind::update, "")), "update \"\" 10.0.0.1:7946");
  Event dead = event(Event::Kind::dead);
  dead.cause = Cause::suspicion;
  dead.by = "bert";
  dead.accuser = "carl x";
  dead.confirmations = 2;
  EXPECT_EQ(to_string(dead),
            "dead anna 10.0.0.1:7946 cause=suspicion by=bert accuser=\"carl x\" confirmations=2");
  Event refuted = event(Event::Kind::refuted);
  refuted.member.incarnation = Incarnation{7};
  EXPECT_EQ(to_string(refuted), "refuted anna 10.0.0.1:7946 incarnation=7");
  Event conflict = event(Event::Kind::conflict);
  conflict.other = *Endpoint::from_ip("10.0.0.2", 1);
  EXPECT_EQ(to_string(conflict), "conflict anna 10.0.0.1:7946 other=10.0.0.2:1");
}

TEST(Lines, FormatsAMessageOnOneLine) {
  Event message;
  message.kind = Event::Kind::message;
  message.from = *Endpoint::from_ip("10.0.0.1", 7946);
  message.data = "hello";
  EXPECT_EQ(to_string(message), "message from=10.0.0.1:7946 bytes=5 data=hello");
  message.data = "a\nleave anna\x1b[2J";
  EXPECT_EQ(to_string(message),
            "message from=10.0.0.1:7946 bytes=16 data=\"a\\nleave anna\\x1b[2J\"");
  message.data.assign(1'000'000, 'x');
  EXPECT_LT(to_string(message).size(), limits::shown_bytes_max + 100);
}

}  // namespace
}  // namespace gossipod
