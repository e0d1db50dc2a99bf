// ReorderWindow: when a gap is too new to report.
#include "swim/multicast/reorder_window.h"

#include <gtest/gtest.h>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

TEST(ReorderWindow, OpensOnlyWhileReorderingIsFrequent) {
  ReorderWindow window;
  TimePoint now;
  std::uint16_t number = UINT16_MAX - 10;
  const auto swap_two = [&] {
    number += 2;
    window.on_frame(now += 5ms, number);
    window.on_frame(now += 5ms, static_cast<std::uint16_t>(number - 1));
  };
  swap_two();
  EXPECT_EQ(window.start(now), never);
  for (int i = 0; i < 20; ++i) swap_two();
  EXPECT_EQ(window.start(now), now - 6ms);
  for (int i = 0; i < 40; ++i) window.on_frame(now += 5ms, ++number);
  EXPECT_EQ(window.start(now), never);
}

}  // namespace
}  // namespace gossipod::swim
