// Faults of the virtual network reach a node that is bound to all addresses.
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <memory>

namespace gossipod {
namespace {

using namespace std::chrono_literals;

TEST(VirtualFaults, ApplyToTheAdvertisedAddressOfAWildcard) {
  const auto network = std::make_shared<VirtualLoop>();
  Components components;
  components.loop = network;
  const auto config = *ConfigBuilder{}
                           .with_name("a")
                           .with_bind("0.0.0.0:7946")
                           .with_advertise("10.0.0.1:7946")
                           .build();
  auto a = *Gossipod::start(config, components);
  auto b =
      *Gossipod::start(*ConfigBuilder{}.with_name("b").with_addr("10.0.0.2").build(), components);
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
  a = *Gossipod::start(config, components);
  EXPECT_TRUE(b.join("10.0.0.1", 5s));
  EXPECT_EQ(members_later(), 2U);
  network->kill(a.local_endpoint());
  EXPECT_EQ(members_later(), 1U);
}

}  // namespace
}  // namespace gossipod
