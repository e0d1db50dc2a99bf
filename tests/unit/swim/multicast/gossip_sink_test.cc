// Where the gossiped copy of a layer's multicast message goes.
#include "swim/multicast/gossip_sink.h"

#include <gtest/gtest.h>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

struct RecordingSink final : GossipSink {
  void add_copy(TimePoint /*now*/, const GossipCopy& copy, std::uint64_t tag) override {
    copies += std::string{as_text(copy.payload)} + "=" + std::to_string(tag) + " ";
  }
  std::string copies;
};

TEST(GossipSink, GetsEachOfItsMessagesOnceWithItsTag) {
  RecordingSink events, queries;
  test::MachineBench bench{test::product_config()};
  bench.hear_alive("b", 2, 1);
  ASSERT_TRUE(bench.node.multicast(bench.now, as_bytes("e"), {.sink = &events, .tag = 7}));
  ASSERT_TRUE(bench.node.multicast(bench.now, as_bytes("q"), {.sink = &queries, .tag = 8}));
  ASSERT_TRUE(bench.node.multicast(bench.now, as_bytes("without a sink"), {}));
  bench.live(5s, /*compares=*/false);
  EXPECT_EQ(events.copies, "e=7 ");
  EXPECT_EQ(queries.copies, "q=8 ");
}

}  // namespace
}  // namespace gossipod::swim
