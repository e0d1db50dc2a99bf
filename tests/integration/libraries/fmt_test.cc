#include <gossipod/fmt.h>
#include <gossipod/gossipod.h>
#include <gtest/gtest.h>

#include <fmt/ranges.h>

#include <array>
#include <string>
#include <vector>

namespace gossipod {
namespace {

TEST(Fmt, PrintsEachTypeAsAString) {
  Member member;
  member.name = "anna";
  member.endpoint = *Endpoint::from_ip("10.0.0.1", 7946);
  Event event;
  event.member = member;
  const std::array<Fact::Field, 1> fields{{{"from", "{}"}}};
  const Fact fact{Fact::Level::info, Fact::Id::joined, {}, fields};
  EXPECT_EQ(fmt::format("{}", member), "anna 10.0.0.1:7946 alive");
  EXPECT_EQ(fmt::format("{}", member.endpoint), "10.0.0.1:7946");
  EXPECT_EQ(fmt::format("{}", member.state), "alive");
  EXPECT_EQ(fmt::format("{}", event), "join anna 10.0.0.1:7946");
  EXPECT_EQ(fmt::format("{}", event.kind), "join");
  EXPECT_EQ(fmt::format("{}", Cause::own_probe), "own_probe");
  EXPECT_EQ(fmt::format("{}", Errc::timed_out), "timed_out");
  EXPECT_EQ(fmt::format("{}", Error{Errc::timed_out, "join", "5 s"}), "join: 5 s");
  EXPECT_EQ(fmt::format("{}", fact), "info joined from={}");
  EXPECT_EQ(fmt::format("{} {}", fact.level, fact.id), "info joined");
  EXPECT_EQ(fmt::format("{}", Counter::drop_empty), "drop_empty");
  EXPECT_EQ(fmt::format("{}", *Prefix::parse("10.0.0.0/8")), "10.0.0.0/8");
}

TEST(Fmt, SupportsWidthAndFill) {
  EXPECT_EQ(fmt::format("[{:>8}]", MemberState::alive), "[   alive]");
  EXPECT_EQ(fmt::format("[{:*^9}]", MemberState::alive), "[**alive**]");
  EXPECT_EQ(fmt::format("[{:{}.3}]", Cause::suspicion, 5), "[sus  ]");
  const std::vector<MemberState> states{MemberState::alive, MemberState::left};
  EXPECT_EQ(fmt::format("{}", fmt::join(states, " ")), "alive left");
}

}  // namespace
}  // namespace gossipod
