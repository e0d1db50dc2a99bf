// StateWatch, when the agent has not yet handled the events of a completed write.
#include "app/agent/rpc/state_watch.h"

#include <gossipod/serf.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <memory>
#include <optional>

namespace gossipod::app::agent::rpc {
namespace {

TEST(StateWatch, ARecordIncludesAWriteThatWasNotReportedYet) {
  Parts parts;
  parts.loop = std::make_shared<VirtualLoop>();
  const auto config = ConfigBuilder{}.with_name("a").with_addr("10.0.0.1").with_state(true).build();
  Serf node = Serf::start(config.value(), {}, nullptr, parts).value();
  StateWatch watch{"a", "", node};

  const Stamp stamp = node.set_state("key", "value").value();
  const StateRecord first = watch.next().value_or(StateRecord{});
  EXPECT_EQ(first.version, stamp.version);
  EXPECT_EQ(first.set.size(), 1U);

  watch.on_changed("a");
  EXPECT_FALSE(watch.next());
}

}  // namespace
}  // namespace gossipod::app::agent::rpc
