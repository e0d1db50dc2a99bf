// Faults of the virtual network reach a node that is bound to all addresses.
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <memory>

namespace gossipod {
namespace {

using namespace std::chrono_literals;

class VirtualFaults : public testing::Test {
 protected:
  Gossipod start(const ConfigBuilder& config) {
    Components components;
    components.loop = network;
    return *Gossipod::start(*config.build(), components);
  }
  Gossipod start_wildcard() {
    return start(
        ConfigBuilder{}.with_name("a").with_bind("0.0.0.0:7946").with_advertise("10.0.0.1"));
  }

  std::shared_ptr<VirtualLoop> network = std::make_shared<VirtualLoop>();
  Gossipod b = start(ConfigBuilder{}.with_name("b").with_addr("10.0.0.2"));
};

TEST_F(VirtualFaults, OfAnUnusedAddressSpareAWildcardOnItsPort) {
  auto a = start_wildcard();
  network->set_group(*Endpoint::from_ip("10.0.0.3", 7946), 1);
  network->lose_host(*Endpoint::from_ip("10.0.0.4", 7946));
  EXPECT_TRUE(b.join("10.0.0.1", 5s));
  network->run_for(1min);
  EXPECT_EQ(b.members().size(), 2U);
}

TEST_F(VirtualFaults, ApplyToAWildcardThatStartsLater) {
  network->cut(*Endpoint::from_ip("10.0.0.1", 7946), b.local_endpoint());
  auto a = start_wildcard();
  EXPECT_FALSE(a.join("10.0.0.2", 5s));
  network->heal(a.local_endpoint(), b.local_endpoint());
  EXPECT_TRUE(a.join("10.0.0.2", 5s));
}

TEST_F(VirtualFaults, ApplyToTheAdvertisedAddressOfAWildcard) {
  auto a = start_wildcard();
  const auto members_later = [&] {
    network->run_for(1min);
    return b.members().size();
  };
  ASSERT_TRUE(b.join("10.0.0.1", 5s));
  network->set_group(a.local_endpoint(), 1);
  EXPECT_EQ(members_later(), 1U);
  network->heal_all();
  EXPECT_EQ(members_later(), 2U);
  network->lose_host(a.local_endpoint());
  EXPECT_EQ(members_later(), 1U);
  a = start_wildcard();
  EXPECT_TRUE(b.join("10.0.0.1", 5s));
  EXPECT_EQ(members_later(), 2U);
  network->kill(a.local_endpoint());
  EXPECT_EQ(members_later(), 1U);
}

}  // namespace
}  // namespace gossipod
