// Exchanges: the lifetime of a running exchange.
#include "swim/unicast/exchanges.h"

#include <gtest/gtest.h>

#include <memory>

namespace gossipod::swim {
namespace {

// The handler of a response holds its exchange while a merge opens and ends others.
TEST(Exchanges, OneStaysInPlaceWhileOthersOpenAndEnd) {
  Counters counters;
  const NodeContext given{
      .local = {}, .pool = std::make_shared<IdentityPool>(1), .counters = &counters};
  Context context{Config{}, given};
  const MemberTable table{*context.pool, context.rng};
  const Reconnect reconnect{context};
  Exchanges exchanges{context, table, reconnect};
  const auto open = [&] { return exchanges.open(never, {.kind = Exchange::Kind::push_pull}); };

  const StreamId earlier = open();
  const StreamId stream = open();
  const Exchange* const held = exchanges.find(stream);
  exchanges.end(TimePoint{}, earlier);
  EXPECT_EQ(exchanges.find(stream), held);
  for (int i = 0; i < 100; ++i) open();
  EXPECT_EQ(exchanges.find(stream), held);
}

}  // namespace
}  // namespace gossipod::swim
