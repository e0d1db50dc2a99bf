// Every option by name is that of ConfigBuilder, with the same outcome: by text, and by number
// where it is one.
#include <gossipod/c.h>
#include <gossipod/config.h>
#include <gtest/gtest.h>

#include <fstream>
#include <functional>
#include <iterator>
#include <optional>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "capi/config.h"
#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

using namespace std::chrono_literals;

// All of a configuration, as text: two are the same if these are.
std::string described(const Config& config) {
  std::ostringstream out;
  const auto add = [&](const auto&... values) { ((out << values << '|'), ...); };
  const auto number = [](auto value) { return static_cast<int>(value); };
  add(config.name, to_string(config.bind), config.advertise ? to_string(*config.advertise) : "",
      config.metadata, number(config.protocol_version), number(config.delegate_min),
      number(config.delegate_max), number(config.delegate_current));
  add(number(config.level), config.probing_interval.count(), config.ack_timeout.count(),
      config.indirect_ack_timeout.count(), config.indirect_checks, config.stream_fallback,
      config.health_max_multiplier, config.suspicious_timeout.value_or(0ns).count(),
      config.suspicion_multiplier, config.suspicion_max_multiplier, config.buddy_system,
      config.last_calls, number(config.probe_order), number(config.on_own_death),
      config.drain_before_judging, config.excuse_late_turns, config.incarnation_from_clock);
  add(config.adaptive_ack_timeout, config.early_verdict, config.private_checks, config.self_doubt,
      config.refusals, config.refused_timeout.count(), config.bonds, config.witness_timeout.count(),
      config.verification, config.staggered_probes, config.flap_damping);
  add(config.retransmit_multiplier, config.gossip_interval.count(), config.gossip_nodes,
      config.eager_gossip, config.gossip_to_the_dead.count(), config.relay_broadcasts,
      config.broadcast_bandwidth, config.dead_reclaim_time.count(),
      config.push_pull_interval.count(), config.reconnect_interval.count(),
      config.reconnect_timeout.count(), config.join_retry.count());
  for (const Endpoint& server : config.dns_servers) add(to_string(server));
  add(config.state, config.state_bytes, config.state_generation);
  add(config.label, config.skip_inbound_label_check, config.compression, config.packet_bytes,
      config.stream_timeout.count());
  for (const auto& key : config.keys) add(std::string{key.begin(), key.end()});
  add(config.verify_incoming, config.verify_outgoing, config.refuse_encryption_v0);
  for (const Prefix& prefix : config.allowed) add(to_string(prefix));
  add(config.filter_sources, config.answer_members_only, number(config.body), config.members_max,
      config.members_per_source_max, config.event_queue_bytes, config.socket_buffer_bytes);
  for (const PacketTransport transport : config.accept_transports) add(number(transport));
  add(number(config.packet_transport), config.tls_ca_file, config.tls_cert_file,
      config.tls_key_file, config.tls_crl_file, config.tls_server_name);
  return out.str();
}

std::string described(const ConfigBuilder& builder) {
  const auto config = builder.build();
  return config ? described(*config) : to_string(config.error());
}

struct Row {
  const char* option;
  std::string_view text;
  std::function<void(ConfigBuilder&)> same;
  std::optional<std::int64_t> number;
};

const std::string_view key_text = "000102030405060708090a0b0c0d0e0f";

std::vector<Row> rows() {
  using B = ConfigBuilder;
  return {
      {"name", "bert", [](B& b) { b.with_name("bert"); }, {}},
      {"addr", "::1", [](B& b) { b.with_addr("::1"); }, {}},
      {"port", "17946", [](B& b) { b.with_port(17946); }, 17946},
      {"bind", "127.0.0.2:1", [](B& b) { b.with_bind("127.0.0.2:1"); }, {}},
      {"advertise", "10.0.0.1", [](B& b) { b.with_advertise("10.0.0.1"); }, {}},
      {"metadata", " db ", [](B& b) { b.with_metadata(" db "); }, {}},
      {"network_type", "wan", [](B& b) { b.with_network_type(NetworkType::wan); }, {}},
      {"protocol_version", "3", [](B& b) { b.with_protocol_version(3); }, 3},
      {"delegate_versions", "2:5:4", [](B& b) { b.with_delegate_versions(2, 5, 4); }, {}},
      {"level", "infection", [](B& b) { b.with_level(Level::infection); }, {}},
      {"probing_interval", "1.5s", [](B& b) { b.with_probing_interval(1500ms); }, 1'500'000'000},
      {"ack_timeout", "250ms", [](B& b) { b.with_ack_timeout(250ms); }, 250'000'000},
      {"indirect_ack_timeout", "900 ms", [](B& b) { b.with_indirect_ack_timeout(900ms); },
       900'000'000},
      {"indirect_checks", "7", [](B& b) { b.with_indirect_checks(7); }, 7},
      {"stream_fallback", "false", [](B& b) { b.with_stream_fallback(false); }, 0},
      {"health_max_multiplier", "5", [](B& b) { b.with_health_max_multiplier(5); }, 5},
      {"suspicious_timeout", "3s", [](B& b) { b.with_suspicious_timeout(3s); }, 3'000'000'000},
      {"suspicion_multiplier", "9", [](B& b) { b.with_suspicion_multiplier(9); }, 9},
      {"suspicion_max_multiplier", "2", [](B& b) { b.with_suspicion_max_multiplier(2); }, 2},
      {"buddy_system", "off", [](B& b) { b.with_buddy_system(false); }, 0},
      {"final_probes", "no", [](B& b) { b.with_final_probes(false); }, 0},
      {"lha_probe", "0", [](B& b) { b.with_lha_probe(false); }, 0},
      {"lha_suspicion", "false", [](B& b) { b.with_lha_suspicion(false); }, 0},
      {"probe_order", "random", [](B& b) { b.with_probe_order(ProbeOrder::random); }, {}},
      {"on_own_death", "leave", [](B& b) { b.with_on_own_death(OwnDeath::leave); }, {}},
      {"drain_before_judging", "false", [](B& b) { b.with_drain_before_judging(false); }, 0},
      {"excuse_late_turns", "false", [](B& b) { b.with_excuse_late_turns(false); }, 0},
      {"incarnation_from_clock", "true", [](B& b) { b.with_incarnation_from_clock(true); }, 1},
      {"adaptive_ack_timeout", "off", [](B& b) { b.with_adaptive_ack_timeout(false); }, 0},
      {"early_verdict", "off", [](B& b) { b.with_early_verdict(false); }, 0},
      {"confirmation_probes", "off", [](B& b) { b.with_confirmation_probes(false); }, 0},
      {"isolation_detection", "off", [](B& b) { b.with_isolation_detection(false); }, 0},
      {"refusals", "off", [](B& b) { b.with_refusals(false); }, 0},
      {"refused_timeout", "2s", [](B& b) { b.with_refused_timeout(2s); }, 2'000'000'000},
      {"watch_connections", "1", [](B& b) { b.with_watch_connections(1); }, 1},
      {"witness_timeout", "3s", [](B& b) { b.with_witness_timeout(3s); }, 3'000'000'000},
      {"verification", "off", [](B& b) { b.with_verification(false); }, 0},
      {"staggered_probes", "off", [](B& b) { b.with_staggered_probes(false); }, 0},
      {"flap_damping", "off", [](B& b) { b.with_flap_damping(false); }, 0},
      {"memberlist_detector", "on", [](B& b) { b.with_memberlist_detector(true); }, 1},
      {"retransmit_multiplier", "6", [](B& b) { b.with_retransmit_multiplier(6); }, 6},
      {"gossip_interval", "0", [](B& b) { b.with_gossip_interval(0s); }, 0},
      {"gossip_nodes", "5", [](B& b) { b.with_gossip_nodes(5); }, 5},
      {"gossip_to_the_dead", "1m", [](B& b) { b.with_gossip_to_the_dead(1min); }, 60'000'000'000},
      {"dead_reclaim_time", "1h", [](B& b) { b.with_dead_reclaim_time(1h); }, 3'600'000'000'000},
      {"eager_gossip", "off", [](B& b) { b.with_eager_gossip(false); }, 0},
      {"broadcast_bandwidth", "65536", [](B& b) { b.with_broadcast_bandwidth(65536); }, 65536},
      {"relay_broadcasts", "false", [](B& b) { b.with_relay_broadcasts(false); }, 0},
      {"push_pull_interval", "1500us", [](B& b) { b.with_push_pull_interval(1500us); }, 1'500'000},
      {"reconnect_interval", "2s", [](B& b) { b.with_reconnect_interval(2s); }, 2'000'000'000},
      {"reconnect_timeout", "2s", [](B& b) { b.with_reconnect_timeout(2s); }, 2'000'000'000},
      {"join_retry", "2s", [](B& b) { b.with_join_retry(2s); }, 2'000'000'000},
      {"dns_servers",
       "10.0.0.53, [::1]:5353",
       [](B& b) { b.with_dns_servers("10.0.0.53, [::1]:5353"); },
       {}},
      {"state", "on", [](B& b) { b.with_state(true); }, 1},
      {"state_bytes", "65536", [](B& b) { b.with_state_bytes(65536); }, 65536},
      {"state_generation", "5000000000", [](B& b) { b.with_state_generation(5'000'000'000); },
       5'000'000'000},
      {"label", "blue", [](B& b) { b.with_label("blue"); }, {}},
      {"skip_inbound_label_check", "1", [](B& b) { b.with_skip_inbound_label_check(true); }, 1},
      {"compression", "false", [](B& b) { b.with_compression(false); }, 0},
      {"packet_bytes", "9000", [](B& b) { b.with_packet_bytes(9000); }, 9000},
      {"stream_timeout", "2s", [](B& b) { b.with_stream_timeout(2s); }, 2'000'000'000},
      {"key", key_text, [](B& b) { b.with_key(key_text); }, {}},
      {"verify_incoming", "false", [](B& b) { b.with_verify_incoming(false); }, 0},
      {"verify_outgoing", "false", [](B& b) { b.with_verify_outgoing(false); }, 0},
      {"refuse_encryption_v0", "yes", [](B& b) { b.with_refuse_encryption_v0(true); }, 1},
      {"allowed", "10.0.0.0/8", [](B& b) { b.with_allowed("10.0.0.0/8"); }, {}},
      {"filter_sources", "false", [](B& b) { b.with_filter_sources(false); }, 0},
      {"answer_members_only", "on", [](B& b) { b.with_answer_members_only(true); }, 1},
      {"packet_transport", "tcp", [](B& b) { b.with_packet_transport(PacketTransport::tcp); }, {}},
      {"accept_transports", "udp,tcp", [](B& b) { b.with_accept_transports("udp, tcp"); }, {}},
      {"tls_ca_file", "ca.pem", [](B& b) { b.with_tls_ca_file("ca.pem"); }, {}},
      {"tls_cert_file", "a.pem", [](B& b) { b.with_tls_cert_file("a.pem"); }, {}},
      {"tls_key_file", "a.key", [](B& b) { b.with_tls_key_file("a.key"); }, {}},
      {"tls_crl_file", "crl.pem", [](B& b) { b.with_tls_crl_file("crl.pem"); }, {}},
      {"tls_server_name", "a.test", [](B& b) { b.with_tls_server_name("a.test"); }, {}},
      {"io_backend", "asio", [](B& b) { b.with_io_backend(Body::asio); }, {}},
      {"io_backend", "asio", [](B& b) { b.with_io_backend(Body::asio); }, {}},
      {"watch_connections", "1", [](B& b) { b.with_watch_connections(1); }, 1},
      {"final_probes", "no", [](B& b) { b.with_final_probes(false); }, 0},
      {"confirmation_probes", "off", [](B& b) { b.with_confirmation_probes(false); }, 0},
      {"isolation_detection", "off", [](B& b) { b.with_isolation_detection(false); }, 0},
      {"members_max", "100", [](B& b) { b.with_members_max(100); }, 100},
      {"members_per_source_max", "99", [](B& b) { b.with_members_per_source_max(99); }, 99},
      {"event_queue_bytes", "65536", [](B& b) { b.with_event_queue_bytes(65536); }, 65536},
      {"socket_buffer_bytes", "65536", [](B& b) { b.with_socket_buffer_bytes(65536); }, 65536},
  };
}

Own<gossipod_config> named() {
  Own<gossipod_config> config{gossipod_config_new()};
  set(config.get(), "name", "anna");
  return config;
}

TEST(COptions, EachIsThatOfTheBuilder) {
  const std::string untouched = described(ConfigBuilder{}.with_name("anna"));
  for (const Row& row : rows()) {
    ConfigBuilder same;
    same.with_name("anna");
    row.same(same);
    const std::string wanted = described(same);
    EXPECT_NE(wanted, untouched) << row.option << " does not show in this test's text";

    gossipod_error error;
    const auto config = named();
    EXPECT_EQ(
        gossipod_config_set(config.get(), row.option, row.text.data(), row.text.size(), &error),
        GOSSIPOD_OK)
        << said(error);
    EXPECT_EQ(described(config->builder), wanted) << row.option;

    const auto by_number = named();
    const auto status =
        gossipod_config_set_number(by_number.get(), row.option, row.number.value_or(1), &error);
    if (row.number) {
      EXPECT_EQ(status, GOSSIPOD_OK) << said(error);
      EXPECT_EQ(described(by_number->builder), wanted) << row.option;
    } else {
      EXPECT_EQ(status, GOSSIPOD_INVALID_CONFIG) << row.option;
      EXPECT_EQ(described(by_number->builder), untouched) << row.option;
    }
  }
}

// config.h, the list that gossipod_config_option shows, and the rows above have the same options.
TEST(COptions, NoneIsMissing) {
  std::ifstream file{GOSSIPOD_CONFIG_HEADER};
  const std::string header{std::istreambuf_iterator<char>{file}, {}};
  std::set<std::string> declared;
  const std::regex setter{R"(ConfigBuilder& with_(\w+)\()"};
  for (std::sregex_iterator at{header.begin(), header.end(), setter}, end; at != end; ++at) {
    declared.insert((*at)[1]);
  }
  EXPECT_GT(declared.size(), 50u);

  std::set<std::string> offered;
  const std::set<std::string> kinds{"text", "number", "flag", "time", "choice"};
  const char* kind = nullptr;
  for (std::size_t i = 0; const char* const option = gossipod_config_option(i, &kind); ++i) {
    EXPECT_TRUE(offered.insert(option).second) << option;
    EXPECT_TRUE(kinds.contains(kind)) << option;
  }
  EXPECT_EQ(gossipod_config_option(offered.size(), &kind), nullptr);
  EXPECT_EQ(gossipod_config_option(SIZE_MAX, nullptr), nullptr);
  EXPECT_EQ(offered, declared);

  std::set<std::string> tried;
  for (const Row& row : rows()) tried.insert(row.option);
  EXPECT_EQ(tried, declared);
}

TEST(COptions, EachValueOfAChoice) {
  struct Choice {
    const char* option;
    std::vector<const char*> values;
  };
  const std::vector<Choice> choices{{"network_type", {"local", "lan", "wan"}},
                                    {"level", {"basic", "infection", "suspicion"}},
                                    {"probe_order", {"round_robin", "random"}},
                                    {"on_own_death", {"refute", "leave"}},
                                    {"io_backend", {"automatic", "asio", "io_uring"}}};
  for (const Choice& choice : choices) {
    std::set<std::string> different;
    for (const char* const value : choice.values) {
      const auto config = named();
      set(config.get(), choice.option, value);
      different.insert(described(config->builder));
    }
    EXPECT_EQ(different.size(), choice.values.size()) << choice.option;
  }
}

TEST(COptions, KeysAndNetworksAddUp) {
  const auto config = named();
  set(config.get(), "key", key_text);
  gossipod_key second{};
  second.size = 32;
  EXPECT_EQ(gossipod_config_add_key(config.get(), &second, nullptr), GOSSIPOD_OK);
  set(config.get(), "allowed", "10.0.0.0/8");
  set(config.get(), "allowed", "127.0.0.0/8");
  const auto built = config->builder.build();
  ASSERT_TRUE(built) << to_string(built.error());
  ASSERT_EQ(built->keys.size(), 2u);
  EXPECT_EQ(built->keys[0].size(), 16u);
  EXPECT_EQ(built->allowed.size(), 2u);
}

}  // namespace
}  // namespace gossipod::test
