// The forms of calls that take a timeout, in virtual time.
#include <gossipod/async.h>
#include <gossipod/serf.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

namespace gossipod {
namespace {

using namespace std::chrono_literals;

class Timeouts : public testing::Test {
 protected:
  [[nodiscard]] Serf start(const std::string& ip) const {
    Components components;
    components.loop = network;
    ConfigBuilder config;
    config.with_name(ip).with_addr(ip).with_key("00112233445566778899aabbccddeeff");
    return *Serf::start(*config.with_eager_gossip(false).build(), {}, nullptr, components);
  }

  std::shared_ptr<VirtualLoop> network = std::make_shared<VirtualLoop>();
  Serf a = start("10.0.0.1");
  Serf b = start("10.0.0.2");
  const std::vector<std::string> seeds{"10.0.0.2"};
};

TEST(JoinTimeout, SeedsThatWereNeverContactedAreRetried) {
  const auto network = std::make_shared<VirtualLoop>();
  Components components;
  components.loop = network;
  std::vector<Gossipod> nodes;
  for (const char* ip : {"10.0.0.1", "10.0.0.2", "10.0.0.3"}) {
    nodes.push_back(
        *Gossipod::start(*ConfigBuilder{}.with_name(ip).with_addr(ip).build(), components));
  }
  network->set_group(nodes[1].local_endpoint(), 1);
  ASSERT_FALSE(nodes[0].join({"10.0.0.2", "10.0.0.3"}, {.longest = 1s, .at_once = 1}));
  network->run_for(15s);
  EXPECT_EQ(nodes[2].members().size(), 2U);
}

TEST_F(Timeouts, OnlyJoinWithinEndsAtItsTimeout) {
  network->set_group(b.node().local_endpoint(), 1);
  const Errc blocking = a.join(seeds[0], 1s).error().code;
  std::vector<Errc> codes;
  const auto done = [&](const Result<JoinReport>& joined) { codes.push_back(joined.error().code); };
  Async::join(a.node(), seeds, {.longest = 1s}, done);
  Async::join_within(a.node(), seeds, {}, 1s, done);
  SerfAsync::join_within(a, seeds, {}, serf::Replay::no, 1s, done);
  network->run_for(999ms);
  EXPECT_EQ(codes.size(), 0U);
  network->run_for(2ms);
  EXPECT_EQ(codes, std::vector(2, blocking));
  a.stop();
  EXPECT_EQ(codes.size(), 3U);
}

TEST_F(Timeouts, AJoinInTimeCompletesOnce) {
  std::size_t contacted = 0;
  Async::join_within(a.node(), seeds, {}, 1s,
                     [&](const Result<JoinReport>& joined) { contacted += joined->contacted(); });
  network->run_for(5s);
  EXPECT_EQ(contacted, 1U);
}

TEST_F(Timeouts, SerfCallsSucceedOrEndAtTheirTimeout) {
  ASSERT_TRUE(a.join(seeds[0], 1s));
  EXPECT_TRUE(a.set_tags_within({{"role", "db"}}, 10s));
  EXPECT_TRUE(a.keys_within(serf::KeyAction::list, {}, 10s));
  EXPECT_TRUE(a.force_leave_within("gone", false, 10s));
  network->set_group(b.node().local_endpoint(), 1);
  const TimePoint before = network->now();
  EXPECT_EQ(a.set_tags_within({{"role", "web"}}, 1ms).error().code, Errc::timed_out);
  EXPECT_EQ(a.keys_within(serf::KeyAction::list, {}, 1ms).error().code, Errc::timed_out);
  EXPECT_EQ(a.force_leave_within("gone", false, 1ms).error().code, Errc::timed_out);
  EXPECT_EQ(network->now() - before, 3ms);
}

}  // namespace
}  // namespace gossipod
