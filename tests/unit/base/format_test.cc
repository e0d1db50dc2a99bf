// The std::format formatters.
#include <gossipod/format.h>
#include <gtest/gtest.h>

namespace gossipod {
namespace {

TEST(StdFormat, PrintsOurTypesAsStrings) {
  const Endpoint endpoint = *Endpoint::from_ip("10.0.0.1", 7946);
  EXPECT_EQ(std::format("{}", endpoint), "10.0.0.1:7946");
  EXPECT_EQ(std::format("[{:>8}]", MemberState::alive), "[   alive]");
  EXPECT_EQ(std::format("[{:*^9}]", Event::Kind::leave), "[**leave**]");
  EXPECT_EQ(std::format("[{:{}.3}]", Cause::suspicion, 5), "[sus  ]");
  EXPECT_EQ(std::format("{}", Error{Errc::timed_out, "join", "5 s"}), "join: 5 s");
  EXPECT_EQ(std::format("{} {}", Errc::busy, Counter::drop_empty), "busy drop_empty");
}

}  // namespace
}  // namespace gossipod
