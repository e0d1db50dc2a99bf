// What makes no sense is refused, by the name of the field, its value, and why.
#include <gossipod/config.h>
#include <gtest/gtest.h>

#include <string>

#include "unit/base/configured.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;
using test::build;
using test::Fill;

struct Bad {
  const char* field;
  const char* detail;
  Fill fill;
};

void expect_bad(std::initializer_list<Bad> rows) {
  for (const Bad& row : rows) {
    const auto config = build(row.fill);
    ASSERT_FALSE(config) << row.field << " " << row.detail;
    EXPECT_EQ(config.error().code, Errc::invalid_config);
    EXPECT_EQ(config.error().field, row.field);
    EXPECT_EQ(config.error().detail, row.detail);
  }
}

TEST(ConfigErrors, Transports) {
  expect_bad({
      {"accept_transports", "\"quic\": must be udp, tcp or tls",
       [](auto& b) { b.with_accept_transports("udp,quic"); }},
      {"tls_ca_file", "missing: TLS needs it",
       [](auto& b) { b.with_packet_transport(PacketTransport::tls); }},
      {"tls_key_file", "missing: TLS needs it",
       [](auto& b) {
         b.with_accept_transports("tls").with_tls_ca_file("a").with_tls_cert_file("b");
       }},
      {"packet_transport",
       "must be tls, or accept_transports must list tls, because tls_cert_file is set",
       [](auto& b) { b.with_tls_cert_file("a.pem"); }},
      {"tls_server_name", "must not begin with a dot",
       [](auto& b) {
         b.with_packet_transport(PacketTransport::tls).with_tls_server_name(".example");
         b.with_tls_ca_file("a").with_tls_cert_file("b").with_tls_key_file("c");
       }},
      {"tls_ca_file", "must not have control characters",
       [](auto& b) { b.with_tls_ca_file("ca.pem\r"); }},
  });
}

TEST(ConfigErrors, Identity) {
  const auto nameless = ConfigBuilder{}.build();
  ASSERT_FALSE(nameless);
  EXPECT_EQ(to_string(nameless.error()), "name: missing: every member needs a unique name");
  expect_bad({
      {"name", "missing: every member needs a unique name", [](auto& b) { b.with_name(""); }},
      {"name", "256 bytes: must be at most 255",
       [](auto& b) { b.with_name(std::string(256, 'n')); }},
      {"name", "\"a\\nb\": must not have control characters", [](auto& b) { b.with_name("a\nb"); }},
      {"name", "\"\\x7f\": must not have control characters", [](auto& b) { b.with_name("\x7f"); }},
      // CSI in one character
      {"name", "\"a\\xc2\\x9b\": must not have control characters",
       [](auto& b) { b.with_name("a\xC2\x9B"); }},
      {"metadata", "513 bytes: must be at most 512",
       [](auto& b) { b.with_metadata(std::string(513, 'm')); }},
      {"protocol_version", "0: must be from 1 to 5", [](auto& b) { b.with_protocol_version(0); }},
      {"protocol_version", "6: must be from 1 to 5", [](auto& b) { b.with_protocol_version(6); }},
      {"delegate_versions", "1: must be from 2 to 3",
       [](auto& b) { b.with_delegate_versions(2, 3, 1); }},
      {"delegate_versions", "4: must be from 2 to 3",
       [](auto& b) { b.with_delegate_versions(2, 3, 4); }},
      {"delegate_versions", "2: must be from 3 to 2",
       [](auto& b) { b.with_delegate_versions(3, 2, 2); }},
  });
}

TEST(ConfigErrors, Addresses) {
  expect_bad({
      {"addr", "\"\": must be an IP address", [](auto& b) { b.with_addr(""); }},
      {"addr", "\"localhost\": must be an IP address", [](auto& b) { b.with_addr("localhost"); }},
      {"addr", "\"127.0.0.1:80\": must be an IP address",
       [](auto& b) { b.with_addr("127.0.0.1:80"); }},
      {"addr", "\"\\x1b\": must be an IP address", [](auto& b) { b.with_addr("\x1b"); }},
      {"addr", "\"fe80::1%eth0\": link-local addresses are not supported: use a routable address",
       [](auto& b) { b.with_addr("fe80::1%eth0"); }},
      {"bind", "\"[fe80::1]:1\": link-local addresses are not supported: use a routable address",
       [](auto& b) { b.with_bind("[fe80::1]:1"); }},
      {"advertise",
       "\"fe80::1%lo\": link-local addresses are not supported: use a routable address",
       [](auto& b) { b.with_advertise("fe80::1%lo"); }},
      {"addr", "10.0.0.1: conflicts with bind, which has 10.0.0.2",
       [](auto& b) { b.with_addr("10.0.0.1").with_bind("10.0.0.2"); }},
      {"port", "1: conflicts with bind, which has 2",
       [](auto& b) { b.with_port(1).with_bind("10.0.0.2:2"); }},
      {"bind", "\"\": missing host", [](auto& b) { b.with_bind(""); }},
      {"bind", "\":80\": missing host", [](auto& b) { b.with_bind(":80"); }},
      {"bind", "\"localhost\": must be an IP address",
       [](auto& b) { b.with_bind("localhost:80"); }},
      {"bind", "\"1.2.3.4:x\": the port is not a number from 0 to 65535",
       [](auto& b) { b.with_bind("1.2.3.4:x"); }},
      {"bind", "\"b/1.2.3.4\": must not have a name/ prefix",
       [](auto& b) { b.with_bind("b/1.2.3.4"); }},
      {"advertise", "\"example.com\": must be an IP address",
       [](auto& b) { b.with_advertise("example.com:1"); }},
      {"advertise", "\"0.0.0.0:1\": other members cannot connect to this address",
       [](auto& b) { b.with_advertise("0.0.0.0:1"); }},
      {"advertise", "\"::\": other members cannot connect to this address",
       [](auto& b) { b.with_advertise("::"); }},
      {"addr", "224.0.0.1: a multicast or broadcast address",
       [](auto& b) { b.with_addr("224.0.0.1"); }},
      {"bind", "255.255.255.255: a multicast or broadcast address",
       [](auto& b) { b.with_bind("255.255.255.255:7946"); }},
      {"advertise", "ff02::1: a multicast or broadcast address",
       [](auto& b) { b.with_advertise("[ff02::1]:7946"); }},
      {"allowed", Prefix::parse("10.0.0.0/33").error().detail.c_str(),
       [](auto& b) { b.with_allowed("10.0.0.0/33"); }},
      {"allowed", Prefix::parse("10.0.0.0/33").error().detail.c_str(),
       [](auto& b) { b.with_allowed("fd00::/8, 10.0.0.0/33"); }},
      {"allowed", "\" , \": names no network", [](auto& b) { b.with_allowed(" , "); }},
  });
}

TEST(ConfigErrors, Probing) {
  expect_bad({
      {"probing_interval", "0s: must be from 1ms to 24h",
       [](auto& b) { b.with_probing_interval(0s); }},
      {"probing_interval", "-1s: must be from 1ms to 24h",
       [](auto& b) { b.with_probing_interval(-1s); }},
      {"probing_interval", "86401s: must be from 1ms to 24h",
       [](auto& b) { b.with_probing_interval(24h + 1s); }},
      {"ack_timeout", "0s: must be from 1ns to 24h", [](auto& b) { b.with_ack_timeout(0s); }},
      {"indirect_ack_timeout", "0s: must be from 1ns to 24h",
       [](auto& b) { b.with_indirect_ack_timeout(0s); }},
      {"ack_timeout", "1s: the ack_timeout must be less than the probing_interval, 500ms",
       [](auto& b) { b.with_ack_timeout(1s).with_probing_interval(500ms); }},
      {"ack_timeout", "1s: the ack_timeout must be less than the probing_interval, 1s",
       [](auto& b) { b.with_ack_timeout(1s).with_probing_interval(1s); }},
      {"ack_timeout", "1s: the ack_timeout must be less than the indirect_ack_timeout, 1s",
       [](auto& b) { b.with_ack_timeout(1s).with_indirect_ack_timeout(1s); }},
      {"ack_timeout", "24h: the ack_timeout must be less than the probing_interval, 24h",
       [](auto& b) { b.with_ack_timeout(24h); }},
      {"indirect_ack_timeout",
       "1ns: the ack_timeout must be less than the indirect_ack_timeout, 1ns",
       [](auto& b) { b.with_indirect_ack_timeout(1ns); }},
      {"indirect_ack_timeout",
       "3s: must be at most the probing_interval, 2s (it counts from the start of the probe)",
       [](auto& b) { b.with_indirect_ack_timeout(3s).with_probing_interval(2s); }},
      {"indirect_checks", "1025: must be from 0 to 1024",
       [](auto& b) { b.with_indirect_checks(1025); }},
      {"health_max_multiplier", "0: must be from 1 to 255",
       [](auto& b) { b.with_health_max_multiplier(0); }},
      {"health_max_multiplier", "256: must be from 1 to 255",
       [](auto& b) { b.with_health_max_multiplier(256); }},
  });
}

TEST(ConfigErrors, SuspicionAndDissemination) {
  expect_bad({
      {"suspicious_timeout", "0s: must be from 1ms to 24h",
       [](auto& b) { b.with_suspicious_timeout(0s); }},
      {"suspicion_multiplier", "0: must be from 1 to 100",
       [](auto& b) { b.with_suspicion_multiplier(0); }},
      {"suspicion_max_multiplier", "101: must be from 1 to 100",
       [](auto& b) { b.with_suspicion_max_multiplier(101); }},
      {"retransmit_multiplier", "0: must be from 1 to 255",
       [](auto& b) { b.with_retransmit_multiplier(0); }},
      {"gossip_interval", "-1ns: must be from 0s to 24h",
       [](auto& b) { b.with_gossip_interval(-1ns); }},
      {"gossip_interval", "999us: must be 0, for never, or at least 1ms",
       [](auto& b) { b.with_gossip_interval(999us); }},
      {"gossip_nodes", "1025: must be from 0 to 1024", [](auto& b) { b.with_gossip_nodes(1025); }},
      {"gossip_to_the_dead", "-1s: must be from 0s to 24h",
       [](auto& b) { b.with_gossip_to_the_dead(-1s); }},
      {"dead_reclaim_time", "25h: must be from 0s to 24h",
       [](auto& b) { b.with_dead_reclaim_time(25h); }},
      {"push_pull_interval", "1ns: must be 0, for never, or at least 1ms",
       [](auto& b) { b.with_push_pull_interval(1ns); }},
  });
}

TEST(ConfigErrors, TheWire) {
  expect_bad({
      {"label", "256 bytes: must be at most 255",
       [](auto& b) { b.with_label(std::string(256, 'l')); }},
      {"packet_bytes", "511: must be from 512 to 65507", [](auto& b) { b.with_packet_bytes(511); }},
      {"packet_bytes", "65508: must be from 512 to 65507",
       [](auto& b) { b.with_packet_bytes(65508); }},
      {"packet_bytes",
       "512: too small for this member's name, metadata, label and encryption overhead: "
       "must be at least 598",
       [](auto& b) { b.with_packet_bytes(512).with_metadata(std::string(512, 'm')); }},
      {"packet_bytes",
       "781: too small for this member's name, metadata, label and encryption overhead: "
       "must be at least 782",
       [](auto& b) {
         b.with_packet_bytes(781).with_metadata(std::string(512, 'm'));
         b.with_label(std::string(153, 'l')).with_key(std::string(64, 'a'));
       }},
      {"stream_timeout", "0s: must be from 1ms to 24h", [](auto& b) { b.with_stream_timeout(0s); }},
      {"key", "15 bytes: must be 16, 24 or 32",
       [](auto& b) { b.with_key(Bytes{std::vector<std::uint8_t>(15)}); }},
      {"key", "0 bytes: must be 16, 24 or 32", [](auto& b) { b.with_key(Bytes{}); }},
      {"key", "38 bytes (given as hex): must be 16, 24 or 32",
       [](auto& b) { b.with_key(std::string(76, 'a')); }},
      {"key", "not valid hex or base64 (8 characters)", [](auto& b) { b.with_key("hunter2!"); }},
      {"verify_outgoing", "cannot be off while verify_incoming is on",
       [](auto& b) { b.with_key(std::string(32, 'a')).with_verify_outgoing(false); }},
      {"refuse_encryption_v0", "on, but protocol version 1 encrypts with it",
       [](auto& b) { b.with_refuse_encryption_v0(true).with_protocol_version(1); }},
  });
}

TEST(ConfigErrors, Resources) {
  expect_bad({
      {"members_max", "0: must be from 1 to 1048576", [](auto& b) { b.with_members_max(0); }},
      {"members_max", "1048577: must be from 1 to 1048576",
       [](auto& b) { b.with_members_max((1 << 20) + 1); }},
      {"members_per_source_max", "0: must be from 1 to 1048576",
       [](auto& b) { b.with_members_per_source_max(0); }},
      {"event_queue_bytes", "0: must be from 1 to 1073741824",
       [](auto& b) { b.with_event_queue_bytes(0); }},
      {"socket_buffer_bytes", "0: must be from 2048 to 1073741824",
       [](auto& b) { b.with_socket_buffer_bytes(0); }},
  });
}

TEST(ConfigErrors, OnlyTheFirstIsTold) {
  expect_bad({{"name", "missing: every member needs a unique name",
               [](auto& b) { b.with_name("").with_packet_bytes(1).with_addr("x"); }}});
}
}  // namespace
}  // namespace gossipod
