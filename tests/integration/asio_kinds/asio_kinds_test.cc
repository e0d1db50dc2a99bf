// One node on standalone Asio and one on Boost.Asio form a cluster within one program.
#include <gtest/gtest.h>

#include <chrono>
#include <functional>
#include <memory>

#include "integration/asio_kinds/side.h"
#include "integration/cluster/world.h"

namespace gossipod::test {
namespace {

struct AsioKinds : testing::Test {
  bool turn_until(const std::function<bool()>& holds) const {
    const auto until = std::chrono::steady_clock::now() + patience;
    while (!holds() && std::chrono::steady_clock::now() < until) {
      anna->turn();
      bert->turn();
    }
    return holds();
  }
  [[nodiscard]] std::string outcome(Side& side) const {
    turn_until([&] { return !side.done.empty(); });
    return std::exchange(side.done, {});
  }

  std::unique_ptr<Side> anna = standalone_side(built(quick("anna")));
  std::unique_ptr<Side> bert = boost_side(built(quick("bert")));
};

TEST_F(AsioKinds, FormOneCluster) {
  bert->join(anna->address());
  ASSERT_EQ(outcome(*bert), "ok");
  ASSERT_TRUE(turn_until([&] { return anna->members() == 2 && bert->members() == 2; }));

  anna->send("bert", "from anna");
  EXPECT_EQ(outcome(*anna), "ok");
  bert->send("anna", "from bert");
  EXPECT_EQ(outcome(*bert), "ok");
  EXPECT_TRUE(turn_until([&] { return !anna->received().empty() && !bert->received().empty(); }));
  EXPECT_EQ(anna->received(), "from bert");
  EXPECT_EQ(bert->received(), "from anna");

  for (Side* side : {anna.get(), bert.get()}) {
    side->wait_forever();
    anna->turn();
    bert->turn();
    EXPECT_EQ(side->done, "");
    side->cancel();
    EXPECT_EQ(outcome(*side), "cancelled");
  }
  bert->leave();
  EXPECT_EQ(outcome(*bert), "ok");
  EXPECT_TRUE(turn_until([&] { return anna->members() == 1; }));
}

}  // namespace
}  // namespace gossipod::test
