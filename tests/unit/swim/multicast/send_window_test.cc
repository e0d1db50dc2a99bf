// SendWindow: its indices and its bound.
#include "swim/multicast/send_window.h"

#include <gtest/gtest.h>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

TEST(SendWindow, KeepsIndicesAndTimesWhenItDropsAMessage) {
  SendWindow window;
  for (const auto at : {1s, 2s, 3s}) window.push({{.accepted = TimePoint{at}}});
  window.drop_oldest();
  EXPECT_EQ(window.begin(), 1U);
  EXPECT_EQ(window.end(), 3U);
  EXPECT_EQ(window.accepted_before(1), TimePoint{1s});
  EXPECT_EQ(window.first_accepted_after(TimePoint{2s}), 2U);
  EXPECT_EQ(window.first_new({.index = 1, .before_start_ms = 1000}), 2U) << "within the margin";
  EXPECT_EQ(window.first_new({.index = 1, .before_start_ms = 1100}), 3U);
}

TEST(SendWindow, IsBoundedEvenForEmptyMessages) {
  SendWindow window;
  while (window.has_room(0) && window.end() < limits::multicast_window_bytes / 8) window.push({});
  EXPECT_FALSE(window.has_room(0));
  window.drop_oldest();
  EXPECT_TRUE(window.has_room(0));
}

}  // namespace
}  // namespace gossipod::swim
