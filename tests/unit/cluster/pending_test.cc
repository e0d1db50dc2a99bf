// A command has exactly one result: the first.
#include "cluster/pending.h"

#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <stop_token>
#include <vector>

namespace gossipod {
namespace {

using namespace std::chrono_literals;
using cluster::Pending;

TEST(Pending, CompletesOnce) {
  std::vector<int> reported;
  const auto pending = std::make_shared<Pending<int>>(
      [&](const Result<int>& result) { reported.push_back(*result); });
  EXPECT_FALSE(pending->complete_if([]() -> std::optional<Result<int>> { return std::nullopt; }));
  EXPECT_FALSE(pending->over());
  pending->complete(1);
  pending->complete(2);
  pending->give_up(Errc::cancelled);
  EXPECT_EQ(reported, std::vector<int>{1});
  EXPECT_FALSE(pending->given_up());
}

TEST(Pending, IsCancelledByAToken) {
  std::stop_source source;
  std::optional<Errc> reported;
  int swept = 0;
  const auto pending = std::make_shared<Pending<void>>(
      [&](const Result<void>& result) { reported = result.error().code; });
  pending->cancel_with(source.get_token(), [&] { ++swept; });
  EXPECT_FALSE(reported);
  source.request_stop();
  EXPECT_EQ(reported, Errc::cancelled);
  EXPECT_TRUE(pending->cancelled());
  EXPECT_EQ(swept, 1);
}

TEST(Pending, WaitsInVirtualTime) {
  VirtualLoop loop{VirtualOptions{}};
  const auto answered = std::make_shared<Pending<int>>();
  loop.post([&] { answered->complete(7); });
  EXPECT_EQ(*answered->wait(loop, 1h), 7);
  const TimePoint before = loop.now();
  const auto late = std::make_shared<Pending<int>>();
  EXPECT_EQ(late->wait(loop, 1h).error().code, Errc::timed_out);
  EXPECT_EQ(loop.now() - before, 1h);
  late->complete(7);  // ignored
}

}  // namespace
}  // namespace gossipod
