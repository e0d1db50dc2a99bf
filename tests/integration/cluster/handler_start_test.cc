// on_start gives a handler its node before any event, on real sockets and on the virtual network.
#include <gossipod/serf.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <thread>
#include <vector>

#include "integration/cluster/world.h"

namespace gossipod {
namespace {

using Calls = std::vector<std::string>;

// It has no lock, because calls must not overlap.
template <class Base, class Node, class NodeEvent>
struct Tracer final : Base {
  void on_start(Node& started) override {
    node = &started;
    thread = std::this_thread::get_id();
    if (at_start) at_start(started);
    calls.emplace_back("start");
  }
  void on_event(const NodeEvent& /*event*/) override {
    static_cast<void>(node->members());
    calls.emplace_back("event");
  }

  std::function<void(Node&)> at_start;
  Node* node = nullptr;
  std::thread::id thread;
  Calls calls;
};
using NodeTracer = Tracer<EventHandler, Gossipod, Event>;

class HandlerStart : public testing::TestWithParam<bool> {
 protected:
  HandlerStart() {
    if (GetParam()) plain.loop = handled.loop = std::make_shared<VirtualLoop>();
    handled.handler = tracer;
  }

  std::shared_ptr<NodeTracer> tracer = std::make_shared<NodeTracer>();
  Components plain;
  Components handled;
  Config config = test::built(test::quick("a"));
};

TEST_P(HandlerStart, EventsWaitUntilItReturns) {
  const Gossipod seed = test::started(test::built(test::quick("seed")), plain);
  tracer->at_start = [&](Gossipod& node) {
    EXPECT_TRUE(node.join(test::address(seed), test::patience));
  };
  Gossipod node = test::started(config, handled);  // moves the node
  EXPECT_EQ(tracer->thread, std::this_thread::get_id());
  node.stop();
  tracer->calls.resize(3);
  EXPECT_EQ(tracer->calls, (Calls{"start", "event", "event"}));
  EXPECT_EQ(tracer->node->broadcast("x").error().code, Errc::stopped);
}

TEST_P(HandlerStart, ItMayStopTheNode) {
  tracer->at_start = [](Gossipod& node) { node.stop(); };
  EXPECT_FALSE(test::started(config, handled).is_running());
  EXPECT_EQ(tracer->calls, Calls{"start"});
}

TEST_P(HandlerStart, AnExceptionIsCounted) {
  tracer->at_start = [](Gossipod&) { throw std::runtime_error{"expected"}; };
  Gossipod node = test::started(config, handled);
  EXPECT_TRUE(node.broadcast("waits for the loop"));
  EXPECT_EQ(node.stats()[Counter::handler_exceptions], 1U);
}

TEST_P(HandlerStart, BothHandlersOfASerfMemberGetItAndAreReleased) {
  const auto upper = std::make_shared<Tracer<serf::Handler, Serf, serf::Event>>();
  upper->at_start = [&](Serf& node) {
    EXPECT_EQ(node.local_member().name, "a");
    EXPECT_EQ(tracer->calls, Calls{"start"});
  };
  EXPECT_TRUE(Serf::start(config, {}, upper, handled)->event("deploy", ""));
  EXPECT_EQ(upper->calls, (Calls{"start", "event", "event"}));
  EXPECT_EQ(tracer->calls, (Calls{"start", "event"}));
  handled.handler = nullptr;
  EXPECT_EQ(upper.use_count() + tracer.use_count(), 2);
}

INSTANTIATE_TEST_SUITE_P(RealAndVirtual, HandlerStart, testing::Bool());

}  // namespace
}  // namespace gossipod
