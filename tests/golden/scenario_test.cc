// What a member sends when it gossips, probes, relays, answers, refutes and leaves: ours, brought
// into the situation of the recording, sends the same messages in the same wrappers to the same
// members. Where it does not, deviations.h says why.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <string>

#include "golden/deviations.h"
#include "golden/scenario_node.h"

namespace gossipod::golden {
namespace {

using namespace std::chrono_literals;
using Packets = std::vector<ScenarioNode::Sent>;

const Endpoint b_at = *Endpoint::from_ip("10.0.0.2", 7946);

Packets only_to(std::string_view to, Packets packets) {
  std::erase_if(packets, [&](const auto& packet) { return packet.to != to; });
  return packets;
}
Packets next_tick(ScenarioNode& a, std::string_view to = "10.0.0.2:7946") {
  a.turn();
  return only_to(to, a.sent());
}
void accuse(ScenarioNode& a, std::string_view whom, std::uint32_t incarnation) {
  a.hear(Suspect{Incarnation{incarnation}, whom, "a"});
}

// --- Gossip ticks

Packets gossip_one(ScenarioNode& a) {
  a.know("b", "10.0.0.2", 3);
  a.drain();
  accuse(a, "b", 3);
  return next_tick(a);
}
Packets gossip_many(ScenarioNode& a) {
  a.know("b", "10.0.0.2", 3);
  a.know("c", "10.0.0.3", 4);
  a.know("d", "10.0.0.4", 4);
  a.drain();
  accuse(a, "b", 3);
  a.hear(Dead{Incarnation{4}, "c", "a"});
  const Octets address = unhex("0a000004");
  const Octets versions = unhex("010502000000");
  a.hear(Alive{.incarnation = Incarnation{5},
               .node = "d",
               .address = address,
               .port = 7946,
               .metadata = as_bytes("m"),
               .versions = versions});
  a.delegate.broadcasts = {"user one", "user two"};
  return next_tick(a);
}
Packets gossip_similar(ScenarioNode& a) {
  a.know("b", "10.0.0.2", 3);
  const auto incarnation = [](std::uint32_t i) { return std::max(i, 1u); };
  const auto name = [](std::uint32_t i) { return "node-00" + std::to_string(i); };
  for (std::uint32_t i = 0; i < 9; ++i) {
    a.know(name(i), "10.0.1." + std::to_string(i), incarnation(i));
  }
  a.drain();
  for (std::uint32_t i = 0; i < 9; ++i) accuse(a, name(i), incarnation(i));
  return next_tick(a);
}
Packets refute(ScenarioNode& a, std::uint32_t incarnation) {
  a.know("b", "10.0.0.2", 1);
  a.drain();
  a.hear(Suspect{Incarnation{incarnation}, "a", "b"});
  return next_tick(a);
}
Packets leave(ScenarioNode& a) {
  a.know("b", "10.0.0.2", 1);
  a.drain();
  a.machine().leave(a.now(), 1);
  return next_tick(a);
}
Packets forward_raw_address(ScenarioNode& a) {
  a.know("b", "10.0.0.2", 1);
  a.drain();
  const Octets mapped = unhex("00000000000000000000ffff0a000004");
  const Octets versions = unhex("010502000000");
  a.hear(Alive{.incarnation = Incarnation{5},
               .node = "d",
               .address = mapped,
               .port = 7946,
               .metadata = {},
               .versions = versions});
  return next_tick(a, "10.0.0.4:7946");
}

// --- Probes. Whose turn it is is chance: nothing, if it is somebody else's

Packets first_probe(ScenarioNode& a) {
  Packets sent;
  while (sent.empty()) {
    a.turn();
    sent = a.sent();
  }
  return only_to("10.0.0.2:7946", sent);
}
Packets ping_piggyback(ScenarioNode& a) {
  a.know("b", "10.0.0.2", 3);
  a.know("c", "10.0.0.3", 3);
  a.drain();
  accuse(a, "c", 3);
  return first_probe(a);
}
Packets probe_buddy(ScenarioNode& a) {
  a.know("b", "10.0.0.2", 3);
  a.know("c", "10.0.0.3", 1);
  a.know("d", "10.0.0.4", 1, 3);  // too old for nacks
  accuse(a, "b", 3);
  a.drain();
  Packets all = first_probe(a);
  if (all.empty()) return all;
  a.pass(a.config.ack_timeout);
  for (auto& packet : a.sent()) all.push_back(std::move(packet));
  return all;
}
Packets ip_named_node(ScenarioNode& a) {
  a.know("10.0.0.2", "10.0.0.2", 1);
  a.drain();
  return first_probe(a);
}

// --- Answers

Packets best_effort(ScenarioNode& a) {
  a.know("b", "10.0.0.2", 3);
  a.drain();
  a.machine().send(a.now(), 1, {b_at, "b"}, as_bytes("hello"));
  a.machine().send(a.now(), 2, {b_at, {}}, as_bytes("hello"));
  return a.sent();
}
Packets ack(ScenarioNode& a, const std::string& name) {
  a.drain();
  const Octets odd = unhex("0a0000");
  Ping ping{.sequence = SequenceNumber{42}, .node = "a"};
  if (name == "ack-reply") {
    a.delegate.payload = "payload";
    ping.source_node = "b";
  }
  if (name != "ack-reply-old-ping") ping.source_address = b_at.address();
  if (name != "ack-reply-old-ping" && name != "ack-reply-odd-source") ping.source_port = 7946;
  if (name == "ack-reply-bad-source") ping.source_address = odd;
  a.hear(ping);
  return a.sent();
}
Packets relay(ScenarioNode& a, const std::string& name) {
  a.drain();
  const Endpoint r = *Endpoint::from_ip("10.0.0.5", 7946);
  IndirectPing request{
      .sequence = SequenceNumber{300}, .target = b_at.address(), .port = 7946, .node = "b"};
  if (name != "relay-no-nack") {
    request.nack = true;
    request.source_address = r.address();
    request.source_port = r.port;
    request.source_node = "r";
  }
  a.hear(request);
  Packets all = a.sent();
  if (name == "relay-acked" && !all.empty()) {
    a.hear(Ack{.sequence = ScenarioNode::sequence_of(all[0].bytes), .payload = {}}, b_at);
  }
  a.pass(a.config.ack_timeout);
  for (auto& packet : a.sent()) all.push_back(std::move(packet));
  return all;
}

Packets play(ScenarioNode& a, const std::string& name) {
  const auto is = [&](std::string_view start) { return name.starts_with(start); };
  if (is("gossip-one-")) return gossip_one(a);
  if (is("gossip-many-")) return gossip_many(a);
  if (is("gossip-similar-")) return gossip_similar(a);
  if (is("ping-piggyback-")) return ping_piggyback(a);
  if (is("probe-buddy-")) return probe_buddy(a);
  if (is("best-effort-")) return best_effort(a);
  if (is("ip-named-node")) return ip_named_node(a);
  if (is("ack-reply")) return ack(a, name);
  if (is("relay-")) return relay(a, name);
  if (is("leave")) return leave(a);
  if (is("forward-raw-address")) return forward_raw_address(a);
  const std::string refuted = "refute-suspect-";
  EXPECT_TRUE(is(refuted)) << "no such scenario";
  return refute(a, static_cast<std::uint32_t>(std::stoul(name.substr(refuted.size()))));
}

// Ticks of gossip reach everybody, and often, so that b is among them; other things come alone.
Config config_of(const Json& one) {
  Config config = GoldenNode::config_from(one["fields"], "a");
  const std::string name = one["name"].get<std::string>();
  const bool gossips = name.starts_with("gossip-") || name.starts_with("refute-") ||
                       name.starts_with("leave") || name.starts_with("forward-");
  if (gossips) {
    config.gossip_interval = 100ms;
    config.gossip_nodes = 20;
    config.retransmit_multiplier = 20;
  } else if (name.starts_with("p") || name.starts_with("ip-")) {
    config.probing_interval = 1s;
  }
  // Else pings carry a digest as well, see below.
  config.eager_gossip = config.probing_interval > 1s && !name.starts_with("relay-");
  return config;
}

using Words = std::vector<std::string>;

Words recorded_words(const Json& one, const Config& config, std::size_t& deviations) {
  Words words;
  for (const Json& packet : one["packets"]) {
    words.push_back(in_words(config, packet["to"].get<std::string>(), octets(packet)));
  }
  for (const OtherWords& other : scenario_deviations) {
    const bool exact = std::string_view{other.name}.back() != '-';
    const std::string name = one["name"].get<std::string>();
    if (exact ? name != other.name : !name.starts_with(other.name)) continue;
    ++deviations;
    if (other.adds) {
      words.emplace_back(other.ours);
      continue;
    }
    if (*other.recorded == '\0') {
      words = other.ours == nullptr ? Words{} : Words{other.ours};
      continue;
    }
    for (std::string& text : words) {
      const std::size_t at = text.find(other.recorded);
      EXPECT_NE(at, std::string::npos) << text;
      text.replace(at, std::string_view{other.recorded}.size(), other.ours);
    }
  }
  std::ranges::sort(words);
  return words;
}

TEST(Scenarios, OursSendsTheSame) {
  const Json file = load("packets.json");
  std::size_t deviations = 0;
  for (const Json& one : file["scenarios"]) {
    const std::string name = one["name"].get<std::string>();
    SCOPED_TRACE(name + ": " + one["note"].get<std::string>());
    const Config config = config_of(one);
    Packets sent;
    // Who is probed first is chance; with one of these seeds it is b.
    for (std::uint64_t seed = 1; seed <= 20 && sent.empty(); ++seed) {
      ScenarioNode a{config, seed};
      sent = play(a, name);
    }
    Words ours;
    for (const auto& packet : sent) ours.push_back(in_words(config, packet.to, packet.bytes));
    std::ranges::sort(ours);
    EXPECT_EQ(ours, recorded_words(one, config, deviations));
  }
  EXPECT_EQ(file["scenarios"].size(), 51u);
  EXPECT_EQ(deviations, 6 + 6u);  // one of them stands for six scenarios
}

// The same ping with what its sender believes of a, b and c: all releases say it with these bytes.
TEST(Scenarios, APingHasADigest) {
  Config config;
  use_memberlist_detector(config);
  config.name = "a";
  config.bind = *Endpoint::from_ip("10.0.0.1", 7946);
  config.push_pull_interval = Duration{0};
  config.gossip_interval = Duration{0};
  Packets sent;
  for (std::uint64_t seed = 1; seed <= 20 && sent.empty(); ++seed) {
    ScenarioNode a{config, seed};
    sent = ping_piggyback(a);
  }
  ASSERT_EQ(sent.size(), 1u);
  const std::string words = in_words(config, "b", sent.front().bytes);
  EXPECT_NE(
      words.find(" 0086a144a4ed373c44a44e6f6465a162a55365714e6f01aa536f7572636541646472a40a000001"
                 "aa536f757263654e6f6465a161aa536f75726365506f7274cd1f0a "),
      std::string::npos)
      << words;
}

}  // namespace
}  // namespace gossipod::golden
