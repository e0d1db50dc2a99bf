// What a node does with the packet connections of clients that are not its members.
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "support/quiet_sink.h"
#include "wire/codec.h"
#include "wire/packet_frame.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;

class PacketConnectionGuards : public testing::Test, public test::QuietSink {
 protected:
  using Kind = wire::PacketFrame::Kind;

  Gossipod start(const std::string& ip) {
    Components components;
    components.loop = network;
    config.with_packet_transport(PacketTransport::tcp).with_name(ip).with_addr(ip);
    return *Gossipod::start(*config.build(), components);
  }

  // Connects from that address, and sends one frame in the name of 10.0.0.2:7946.
  void send(const char* from, const Gossipod& node, Kind kind, Bytes payload) {
    LargeBytes bytes{wire::framing_mark};
    wire::append_frame(bytes, {kind, "10.0.0.2:7946", payload, 1});
    send_bytes(from, node, std::move(bytes));
  }

  void send_bytes(const char* from, const Gossipod& node, LargeBytes bytes) {
    client.reset();
    is_closed = false;
    client = *network->attach({Endpoint::from_ip(from, 0).value_or(Endpoint{})}, *this);
    client->open(StreamId{1}, {node.local_endpoint(), {}});
    client->write(StreamId{1}, std::make_shared<const LargeBytes>(std::move(bytes)));
    network->run_for(100ms);
  }

  void on_stream_bytes(TimePoint /*now*/, StreamId /*stream*/, Bytes bytes) noexcept override {
    received += as_text(bytes);
  }
  void on_stream_peer_finished(TimePoint /*now*/, StreamId /*stream*/) noexcept override {
    is_closed = true;
  }
  void on_stream_closed(TimePoint /*now*/, StreamId /*stream*/,
                        const Error* /*why*/) noexcept override {
    is_closed = true;
  }

  const LargeBytes ping = wire::encoded_bytes(wire::Ping{.sequence = SequenceNumber{1}});
  std::shared_ptr<VirtualLoop> network = std::make_shared<VirtualLoop>();
  ConfigBuilder config;
  std::unique_ptr<Link> client;
  std::string received;
  bool is_closed = false;
};

TEST_F(PacketConnectionGuards, AValidPacketFromTheSendersAddressIsAnsweredOnItsConnection) {
  const Gossipod node = start("10.0.0.1");
  send("10.0.0.2", node, Kind::packet, ping);
  EXPECT_NE(received.find("SeqNo"), std::string::npos);
  network->run_for(1min);
  EXPECT_FALSE(is_closed);
}

TEST_F(PacketConnectionGuards, AClientAtAnotherAddressDoesNotGetTheSendersPackets) {
  const Gossipod node = start("10.0.0.1");
  send("10.0.0.9", node, Kind::packet, ping);
  EXPECT_EQ(node.stats()[Counter::messages_received], 1U);
  EXPECT_EQ(received, "");
}

TEST_F(PacketConnectionGuards, AClientWithoutTheKeyGetsNoPacketsAndIsDisconnected) {
  config.with_key(as_bytes("1111111111111111"));
  Gossipod node = start("10.0.0.1");
  const Gossipod member = start("10.0.0.2");
  ASSERT_TRUE(node.join("10.0.0.2", 5s));
  send("10.0.0.2", node, Kind::packet, ping);
  network->run_for(11s);
  EXPECT_EQ(received, "");
  EXPECT_TRUE(is_closed);
}

TEST_F(PacketConnectionGuards, AnEchoDoesNotRevealTheAdvertisedAddress) {
  const Gossipod node = start("10.0.0.1");
  send("10.0.0.9", node, Kind::echo_request, as_bytes("12345678"));
  EXPECT_NE(received.find("12345678"), std::string::npos);
  EXPECT_EQ(received.find("10.0.0.1"), std::string::npos);
}

TEST_F(PacketConnectionGuards, TheAllowlistAppliesToTheRealAddress) {
  config.with_allowed("10.0.0.0/24");
  const Gossipod node = start("10.0.0.1");
  send("192.168.0.9", node, Kind::packet, ping);
  EXPECT_TRUE(is_closed);
  EXPECT_EQ(node.stats()[Counter::packets_received], 0U);
  EXPECT_EQ(node.stats()[Counter::stream_drop_source], 1U);
}

TEST_F(PacketConnectionGuards, AnInvalidFrameEndsTheConnection) {
  const Gossipod node = start("10.0.0.1");
  send_bytes("10.0.0.9", node, {wire::framing_mark, 0, 0, 2, 0});
  EXPECT_TRUE(is_closed);
  EXPECT_EQ(node.stats()[Counter::stream_drop_limit], 1U);

  LargeBytes bytes{wire::framing_mark};
  wire::append_frame(bytes, {Kind::packet, "host.example:7946", ping});
  send_bytes("10.0.0.9", node, bytes);
  EXPECT_TRUE(is_closed);
  EXPECT_EQ(node.stats()[Counter::stream_drop_malformed], 1U);
  EXPECT_EQ(node.stats().packet_connections, 0U);
}

}  // namespace
}  // namespace gossipod
