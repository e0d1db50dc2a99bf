// The C++ API over TCP and TLS, on real sockets.
#include <gossipod/gossipod.h>
#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "test_authority.h"
#include "world.h"

namespace gossipod::test {
namespace {

class Transports : public testing::TestWithParam<PacketTransport> {
 protected:
  // The timeouts are long, so that a busy machine causes no failure.
  ConfigBuilder member(const std::string& name) {
    ConfigBuilder builder = quick(name).with_suspicious_timeout(1min).with_stream_timeout(patience);
    return GetParam() == PacketTransport::tls ? authority.secure(builder, name)
                                              : builder.with_packet_transport(GetParam());
  }

  static std::string next_message(Gossipod& node) {
    while (const auto event = node.next_event(patience)) {
      if (event->kind == Event::Kind::message) return event->data;
    }
    return "none";
  }

  TestAuthority authority;
};

TEST_P(Transports, CarryEveryBroadcastOfABurstOnce) {
  constexpr std::size_t count = 5000;
  Gossipod anna = started(built(member("anna")));
  Gossipod bert = started(built(member("bert")));
  ASSERT_TRUE(bert.join(address(anna), patience));
  for (std::size_t i = 0; i < count; ++i) {
    ASSERT_TRUE(bert.broadcast_within(std::to_string(i) + std::string(200, 'x'), patience));
  }
  ASSERT_TRUE(bert.leave(patience));
  std::set<std::string> received;
  for (std::size_t i = 0; i < count; ++i) ASSERT_TRUE(received.insert(next_message(anna)).second);
  EXPECT_FALSE(received.contains("none"));
}

TEST_P(Transports, CarryTheLargestPacketAndALargeReliableMessage) {
  const auto large = [&](const char* name) {
    return built(member(name).with_packet_bytes(65'507).with_compression(false));
  };
  Gossipod anna = started(large("anna"));
  Gossipod bert = started(large("bert"));
  ASSERT_TRUE(bert.join(address(anna), patience));
  ASSERT_TRUE(ping_is_answered(bert, "anna"));
  std::string data(60'000, 'p');
  ASSERT_TRUE(bert.send("anna", data));
  EXPECT_TRUE(next_message(anna) == data);
  data.clear();
  while (data.size() < 5'000'000) data += std::to_string(data.size());
  ASSERT_TRUE(bert.send_reliable("anna", data, patience));
  EXPECT_TRUE(next_message(anna) == data);
}

TEST_P(Transports, KeepOneConnectionPerPairAndNoticeACrashByAWatchConnection) {
  std::vector<Gossipod> nodes;
  for (const char* name : {"anna", "bert", "cora"}) {
    nodes.push_back(started(built(member(name))));
    if (nodes.size() > 1) {
      ASSERT_TRUE(nodes.back().join(address(nodes.front()), patience));
    }
  }
  for (const Gossipod& node : nodes) {
    ASSERT_TRUE(eventually([&] {
      const Stats stats = node.stats();
      return stats.packet_connections == 2 && stats.bonds == 2;
    }));
  }
  nodes.back().stop();
  EXPECT_TRUE(eventually([&] { return nodes.front().members().size() == 2; }, 30s));
}

TEST_P(Transports, ReplicateState) {
  Gossipod anna = started(built(member("anna").with_state(true)));
  Gossipod bert = started(built(member("bert").with_state(true)));
  ASSERT_TRUE(bert.join(address(anna), patience));
  for (const std::string& value : {std::string{"small"}, std::string(50'000, 'v')}) {
    ASSERT_TRUE(anna.set_state("key", value));
    EXPECT_TRUE(eventually([&] {
      const auto map = bert.state("anna");
      return map && map->get("key") == value;
    }));
  }
}

// Otherwise a custom link would silently send plaintext.
TEST_P(Transports, ApplyToACustomLinkToo) {
  Parts parts;
  parts.link_factory = [](Loop& loop, const LinkOptions& options, Sink& sink) {
    EXPECT_FALSE(options.datagrams);
    return loop.attach(options, sink);
  };
  Gossipod anna = started(built(member("anna")));
  Gossipod bert = started(built(member("bert")), parts);
  ASSERT_TRUE(bert.join(address(anna), patience));
  ASSERT_TRUE(bert.broadcast("hello"));
  EXPECT_EQ(next_message(anna), "hello");
}

INSTANTIATE_TEST_SUITE_P(WithoutUdp, Transports,
                         testing::Values(PacketTransport::tcp, PacketTransport::tls));

}  // namespace
}  // namespace gossipod::test
