// Lost hosts, middleboxes, proxies and TCP keepalive in the virtual network.
#include <gossipod/virtual.h>

#include "integration/conformance/world.h"

namespace gossipod::test {
namespace {

class VirtualFaults : public testing::Test {
 protected:
  VirtualFaults() {
    client = *loop.attach({.bind = client_at}, client_sink);
    server = *loop.attach({.bind = server_at}, server_sink);
  }

  void wait(int seconds) { loop.run_for(std::chrono::seconds{seconds}); }

  // Returns the client's record, one second later.
  Recorder::Stream& connect() {
    outgoing = StreamId{outgoing.value() + 1};
    client->open(outgoing, {server_at, {}});
    wait(1);
    return client_sink[outgoing];
  }
  Recorder::Stream& connect_and_keep() {
    Recorder::Stream& stream = connect();
    EXPECT_TRUE(client->keep(outgoing));
    EXPECT_TRUE(server->keep(server_sink.incoming.back()));
    return stream;
  }
  Recorder::Stream& accepted() { return server_sink[server_sink.incoming.back()]; }
  void write() {
    client->write(outgoing, shared(pattern(10)));
    wait(1);
  }

  static bool failed_with(const Recorder::Stream& stream, std::string_view text) {
    return stream.why && stream.why->code == Errc::connection_failed &&
           stream.why->detail.contains(text);
  }

  const Endpoint client_at = loopback(1);
  const Endpoint server_at = loopback(2);
  VirtualLoop loop;
  Recorder client_sink;
  Recorder server_sink;
  std::unique_ptr<Link> client;
  std::unique_ptr<Link> server;
  StreamId outgoing{0};
};

TEST_F(VirtualFaults, AKilledProcessClosesKeptStreamsInOrder) {
  const auto& stream = connect_and_keep();
  loop.kill(server_at);
  wait(1);
  EXPECT_TRUE(stream.peer_finished);
  EXPECT_FALSE(stream.why);
  EXPECT_TRUE(failed_with(connect(), "refused"));
}

TEST_F(VirtualFaults, ADestroyedLinkClosesKeptStreamsInOrder) {
  connect_and_keep();
  client.reset();
  wait(1);
  EXPECT_TRUE(accepted().peer_finished);
  EXPECT_FALSE(accepted().why);
}

TEST_F(VirtualFaults, KeepaliveEndsAKeptStreamToALostHost) {
  const auto& plain = connect();
  const auto& kept = connect_and_keep();
  loop.lose_host(server_at);
  EXPECT_EQ(loop.kept_streams(client_at).stale, 1U);
  EXPECT_EQ(loop.kept_streams(client_at).not_kept, 1U);
  EXPECT_EQ(connect().calls, 0U);
  wait(37);
  EXPECT_FALSE(kept.closed || kept.peer_finished);
  wait(3);
  EXPECT_TRUE(failed_with(kept, "timed out"));
  EXPECT_FALSE(plain.closed);
}

TEST_F(VirtualFaults, ARebootedHostResetsOldConnectionsAndRefusesNewOnes) {
  const auto& kept = connect_and_keep();
  const auto& plain = connect();
  loop.lose_host(server_at);
  write();
  loop.boot_host(server_at);
  wait(2);
  EXPECT_TRUE(failed_with(plain, "reset"));
  EXPECT_TRUE(failed_with(connect(), "refused"));
  EXPECT_FALSE(kept.closed);
  wait(22);
  EXPECT_TRUE(failed_with(kept, "reset"));
}

TEST_F(VirtualFaults, ANewLinkBootsALostHost) {
  loop.lose_host(server_at);
  server = *loop.attach({.bind = server_at}, server_sink);
  EXPECT_TRUE(connect().opened);
}

TEST_F(VirtualFaults, AForgottenFlowTimesOutAtBothEnds) {
  const auto& stream = connect_and_keep();
  loop.forget_flows(server_at, VirtualUnknownFlow::drop);
  write();
  EXPECT_TRUE(accepted().bytes.empty());
  wait(40);
  EXPECT_TRUE(failed_with(stream, "timed out"));
  EXPECT_TRUE(failed_with(accepted(), "timed out"));
  EXPECT_TRUE(connect().opened);
}

TEST_F(VirtualFaults, AForgottenFlowHidesAKill) {
  const auto& stream = connect_and_keep();
  loop.forget_flows(client_at, VirtualUnknownFlow::drop);
  loop.kill(server_at);
  wait(20);
  EXPECT_FALSE(stream.closed || stream.peer_finished);
}

TEST_F(VirtualFaults, KeepaliveRefreshesAFlowThatWouldExpire) {
  loop.set_flow_timeout(server_at, std::chrono::seconds{30}, VirtualUnknownFlow::reset);
  const auto& kept = connect_and_keep();
  const auto& plain = connect();
  wait(300);
  write();
  EXPECT_TRUE(failed_with(plain, "reset"));
  EXPECT_FALSE(accepted().closed);
  EXPECT_FALSE(kept.closed);
  EXPECT_EQ(loop.kept_streams(client_at).opened, 1U);
  EXPECT_EQ(loop.kept_streams(server_at).accepted, 1U);
}

TEST_F(VirtualFaults, KeptStreamsSurviveAShortCut) {
  const auto& stream = connect_and_keep();
  loop.cut_both_ways(client_at, server_at);
  wait(32);
  loop.heal_all();
  wait(100);
  EXPECT_FALSE(stream.closed || accepted().closed);
}

TEST_F(VirtualFaults, AFirewallRejectsOldAndNewConnections) {
  const auto& stream = connect();
  loop.reject_streams(client_at, server_at);
  write();
  EXPECT_TRUE(failed_with(stream, "reset"));
  EXPECT_FALSE(accepted().closed);
  EXPECT_TRUE(failed_with(connect(), "refused"));
  server->open(StreamId{1}, {client_at, {}});
  wait(1);
  EXPECT_TRUE(server_sink[StreamId{1}].opened);
  loop.heal(client_at, server_at);
  EXPECT_TRUE(connect().opened);
}

TEST_F(VirtualFaults, DatagramsPassWhereOnlyStreamsAreCut) {
  loop.cut_streams(client_at, server_at);
  const std::array batch{TxDatagram{{server_at, {}}, as_bytes("ping")}};
  EXPECT_EQ(client->send(batch), 1U);
  EXPECT_FALSE(connect().opened);
  EXPECT_EQ(server_sink.packets.size(), 1U);
}

TEST_F(VirtualFaults, NatChangesTheSourceOfDatagramsAndPassesReplies) {
  const Endpoint outside = *Endpoint::from_ip("192.0.2.1", 40000);
  loop.set_nat(server_at, outside);
  for (const Endpoint& to : {server_at, outside}) {
    const std::array request{TxDatagram{{to, {}}, as_bytes("ping")}};
    EXPECT_EQ(client->send(request), 1U);
  }
  const std::array reply{TxDatagram{{client_at, {}}, as_bytes("ack")}};
  EXPECT_EQ(server->send(reply), 1U);
  wait(1);
  EXPECT_EQ(server_sink.packets.size(), 2U);
  ASSERT_EQ(client_sink.packets.size(), 1U);
  EXPECT_EQ(client_sink.packets[0].arrival.from, outside);
}

TEST_F(VirtualFaults, AProxyAcceptsForADeadProcess) {
  loop.set_proxy(server_at, VirtualProxy::accept_and_close);
  EXPECT_FALSE(connect().peer_finished);
  loop.kill(server_at);
  const auto& closed = connect();
  EXPECT_TRUE(closed.opened && closed.peer_finished);

  loop.set_proxy(server_at, VirtualProxy::accept_and_ignore);
  loop.lose_host(server_at);
  const auto& ignored = connect();
  write();
  wait(60);
  EXPECT_TRUE(ignored.opened);
  EXPECT_FALSE(ignored.peer_finished || ignored.closed);
}

}  // namespace
}  // namespace gossipod::test
