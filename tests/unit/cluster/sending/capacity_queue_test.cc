// Sends that wait for capacity.
#include "cluster/sending/capacity_queue.h"

#include <gtest/gtest.h>

#include <map>
#include <memory>
#include <vector>

namespace gossipod::cluster {
namespace {

using namespace std::chrono_literals;

class WaitingSends : public testing::Test {
 protected:
  void add(int id, Duration timeout) {
    const auto pending = std::make_shared<Pending<void>>([this, id](const Result<void>& result) {
      results[id] = result ? Errc{} : result.error().code;
    });
    queue.add(pending, TimePoint{} + timeout, [this, id]() -> Result<void> {
      if (busy) return Error{Errc::busy, {}, {}};
      sent.push_back(id);
      return {};
    });
  }

  CapacityQueue queue;
  bool busy = true;
  std::vector<int> sent;
  std::map<int, Errc> results;
};

TEST_F(WaitingSends, GoOutInOrder) {
  add(1, 1s);
  busy = false;
  add(2, 1s);
  EXPECT_TRUE(sent.empty());
  queue.retry(TimePoint{} + 2ms);
  EXPECT_EQ(sent, (std::vector{1, 2}));
  EXPECT_TRUE(queue.empty());
}

TEST_F(WaitingSends, AreNotSentAfterTheirTimeout) {
  add(1, 1s);
  add(2, 9s);
  busy = false;
  queue.retry(TimePoint{} + 5s);  // the loop was stalled
  EXPECT_EQ(sent, std::vector{2});
  EXPECT_EQ(results, (std::map<int, Errc>{{1, Errc::busy}, {2, Errc{}}}));
}

}  // namespace
}  // namespace gossipod::cluster
