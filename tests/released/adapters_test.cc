// fmt.h, format.h and spdlog.h.
#include <gossipod/fmt.h>
#include <gossipod/format.h>
#include <gossipod/spdlog.h>
#include <gtest/gtest.h>

namespace {

using namespace gossipod;

template <class... Types>
constexpr bool printable = (Printable<Types> && ...);
static_assert(printable<Cause, Counter, Endpoint, Errc, Error, Event, Event::Kind, Fact, Fact::Id,
                        Fact::Level, Member, MemberEntry, MemberState, Prefix>);

TEST(Adapters, formatters) {
  EXPECT_EQ(fmt::format("{:>6}", MemberState::alive), " alive");
#if defined(__cpp_lib_format)
  EXPECT_EQ(std::format("{:>6}", MemberState::alive), " alive");
#endif
}

TEST(Adapters, spdlog) {
  const auto logger = std::make_shared<spdlog::logger>("test");
  logger->set_level(spdlog::level::warn);
  EXPECT_EQ(SpdlogObserver(logger).level(), Fact::Level::warning);
  EXPECT_EQ(SpdlogObserver(logger, Fact::Level::debug).level(), Fact::Level::debug);
}

}  // namespace
