// Exchanges: the lifetime of a running exchange.
#include "swim/unicast/exchanges.h"

#include <gtest/gtest.h>

#include <memory>

namespace gossipod::swim {
namespace {

// An owner holds its exchange while its callback opens and ends others.
TEST(Exchanges, OneStaysInPlaceWhileOthersOpenAndEnd) {
  Counters counters;
  const NodeContext given{
      .local = {}, .pool = std::make_shared<IdentityPool>(1), .counters = &counters};
  Context context{Config{}, given};
  const MemberTable table{*context.pool, context.rng};
  const Reconnect reconnect{context};
  History history;
  Exchanges exchanges{{{context, table}, reconnect, history}};
  const auto open = [&] { return exchanges.open(never, {}); };

  const StreamId earlier = open();
  const StreamId stream = open();
  const Exchange* const held = exchanges.find(stream);
  exchanges.take(earlier);
  EXPECT_EQ(exchanges.find(stream), held);
  for (int i = 0; i < 100; ++i) open();
  EXPECT_EQ(exchanges.find(stream), held);
}

}  // namespace
}  // namespace gossipod::swim
