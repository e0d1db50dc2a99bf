// The choice of the advertised address for a wildcard bind, on simulated machines.
#include "cluster/own_address.h"

#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::cluster {
namespace {

using namespace std::chrono_literals;

Endpoint at(std::string_view ip, std::uint16_t port = 0) {
  const auto endpoint = Endpoint::from_ip(ip, port);
  EXPECT_TRUE(endpoint) << ip;
  return endpoint.value_or(Endpoint{});
}

// A simulated routing table.
struct Machine {
  std::map<std::string, std::string> ways;  // destination -> source address
  std::string default_v4, default_v6;       // for all others
  std::vector<std::string> addresses;

  [[nodiscard]] std::optional<Endpoint> by_default(bool v4) const {
    const std::string& ip = v4 ? default_v4 : default_v6;
    return ip.empty() ? std::nullopt : Endpoint::from_ip(ip, 0);
  }
  [[nodiscard]] std::optional<Endpoint> towards(const Endpoint& to) const {
    if (to.is_loopback()) return at(ip_to_string(to));
    const auto way = ways.find(ip_to_string(to));
    return way == ways.end() ? by_default(to.is_v4()) : at(way->second);
  }
  NetworkQueries seen() {
    return {.towards = [this](const Endpoint& to) { return towards(to); },
            .by_default = [this](bool v4) { return by_default(v4); },
            .addresses =
                [this] {
                  std::vector<Endpoint> all;
                  all.reserve(addresses.size());
                  for (const std::string& ip : addresses) all.push_back(at(ip));
                  return all;
                }};
  }
};

class OwnAddressTest : public testing::Test {
 protected:
  std::string choose(std::string_view bound, const std::vector<std::string_view>& allowed = {}) {
    Config config;
    config.bind = at(bound, 7946);
    for (const std::string_view cidr : allowed) config.allowed.push_back(*Prefix::parse(cidr));
    return shown(own.choose(config, at(bound, 7946)));
  }
  void begin() {
    own.begin(loop, {.members = [this] { return members; },
                     .chosen = [this](const auto& choice) { changes.push_back(shown(choice)); }});
  }
  // There are no change notifications here, so a failure triggers the check.
  void fail() {
    loop.run_for(10s);
    own.on_failures(loop.now(), ++failures);
  }
  static std::string shown(const OwnAddress::Choice& choice) {
    EXPECT_EQ(choice.endpoint.port, 7946);
    EXPECT_FALSE(choice.why.empty());
    return choice.fits ? ip_to_string(choice.endpoint) : "none";
  }

  Machine machine;
  VirtualLoop loop;
  std::vector<Endpoint> members;
  std::vector<std::string> changes;
  std::uint64_t failures = 0;
  OwnAddress own{machine.seen()};
};

using Changes = std::vector<std::string>;

// Every Docker host has this private bridge address.
TEST_F(OwnAddressTest, PrefersTheDefaultRouteToABridge) {
  machine = {{}, "203.0.113.7", "", {"127.0.0.1", "172.17.0.1", "203.0.113.7"}};
  EXPECT_EQ(choose("0.0.0.0"), "203.0.113.7");
}

TEST_F(OwnAddressTest, AnIpv6WildcardAllowsEitherFamily) {
  machine = {{}, "10.0.0.5", "", {"127.0.0.1", "::1", "fe80::1", "10.0.0.5"}};
  EXPECT_EQ(choose("::"), "10.0.0.5");
  machine.default_v6 = "2001:db8::5";
  EXPECT_EQ(choose("::"), "2001:db8::5");
  EXPECT_EQ(choose("0.0.0.0"), "10.0.0.5");
}

TEST_F(OwnAddressTest, UsesAnInterfaceAddressWithoutADefaultRoute) {
  machine = {{}, "", "", {"127.0.0.1", "::1", "fe80::1", "10.0.0.5"}};
  EXPECT_EQ(choose("0.0.0.0"), "10.0.0.5");
  EXPECT_EQ(choose("::"), "10.0.0.5");
}

TEST_F(OwnAddressTest, IsInTheAllowedNetworks) {
  machine = {{}, "203.0.113.7", "", {"203.0.113.7", "10.0.0.5"}};
  EXPECT_EQ(choose("0.0.0.0", {"10.0.0.0/8"}), "10.0.0.5");
  EXPECT_EQ(choose("0.0.0.0", {"192.168.0.0/16"}), "none");
}

TEST_F(OwnAddressTest, UsesTheRouteToASeed) {
  machine = {{{"10.9.0.1", "10.9.0.5"}}, "203.0.113.7", "", {}};
  choose("0.0.0.0");
  begin();
  own.on_seed(at("10.9.0.1", 7946));
  own.on_seed(at("198.51.100.1", 7946));  // the first one stays
  EXPECT_EQ(changes, Changes{"10.9.0.5"});
}

TEST_F(OwnAddressTest, IsOnLoopbackOnlyIfAllSeedsAre) {
  machine.addresses = {"127.0.0.1", "::1"};
  EXPECT_EQ(choose("0.0.0.0"), "none");
  begin();
  own.on_seed(at("127.0.0.1", 7947));
  EXPECT_EQ(changes, Changes{"127.0.0.1"});
  machine.default_v4 = "10.0.0.5";
  own.on_seed(at("10.0.0.1", 7946));
  EXPECT_EQ(changes, (Changes{"127.0.0.1", "10.0.0.5"}));
}

TEST_F(OwnAddressTest, RetriesWhileThereIsNoAddress) {
  EXPECT_EQ(choose("0.0.0.0"), "none");
  begin();
  fail();
  EXPECT_EQ(changes, Changes{});
  machine.default_v4 = "10.0.0.5";
  own.on_failures(loop.now(), ++failures);  // rate-limited
  EXPECT_EQ(changes, Changes{});
  fail();
  EXPECT_EQ(changes, Changes{"10.0.0.5"});
  machine = {};
  fail();
  EXPECT_EQ(changes, (Changes{"10.0.0.5", "none"}));
  EXPECT_EQ(ip_to_string(own.choice().endpoint), "10.0.0.5");  // kept for lack of a better one
}

// A laptop with Docker: the bridge that remains without a network must not be advertised.
TEST_F(OwnAddressTest, StaysWhenTheNetworkIsGone) {
  machine = {{}, "192.168.1.5", "", {"192.168.1.5", "172.17.0.1"}};
  choose("0.0.0.0");
  begin();
  machine = {{}, "", "", {"192.168.1.5", "172.17.0.1"}};  // only the default route is gone
  fail();
  EXPECT_EQ(changes, Changes{});
  machine = {{}, "", "", {"172.17.0.1"}};
  fail();
  EXPECT_EQ(changes, Changes{"none"});
  EXPECT_EQ(ip_to_string(own.choice().endpoint), "192.168.1.5");
  machine = {{}, "192.168.7.5", "", {"172.17.0.1", "192.168.7.5"}};
  fail();
  EXPECT_EQ(changes, (Changes{"none", "192.168.7.5"}));
}

// A container joins from its own network and is the first member in the list.
TEST_F(OwnAddressTest, StaysWhileItReachesAnyMember) {
  machine = {{{"172.18.0.2", "172.18.0.1"}}, "10.0.0.5", "", {}};
  choose("0.0.0.0");
  begin();
  members = {at("172.18.0.2", 7946), at("10.0.0.6", 7946)};
  fail();
  EXPECT_EQ(changes, Changes{});
  machine.default_v4 = "10.0.0.7";
  members.erase(members.begin());
  fail();
  EXPECT_EQ(changes, Changes{"10.0.0.7"});
}

}  // namespace
}  // namespace gossipod::cluster
