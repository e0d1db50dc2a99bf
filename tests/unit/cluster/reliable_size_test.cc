// Reliable messages near the limit of an encrypted frame.
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace gossipod {
namespace {

using namespace std::chrono_literals;

TEST(ReliableSize, AnIncompressibleMessageArrivesOrIsRefused) {
  const auto network = std::make_shared<VirtualLoop>();
  Components components;
  components.loop = network;
  ConfigBuilder config;
  config.with_key("00112233445566778899aabbccddeeff");
  auto a = *Gossipod::start(*config.with_name("a").with_addr("10.0.0.1").build(), components);
  auto b = *Gossipod::start(*config.with_name("b").with_addr("10.0.0.2").build(), components);
  ASSERT_TRUE(a.join("10.0.0.2", 5s));
  std::string data(limits::stream_frame_max - 46, 'x');
  std::uint64_t state = 1;
  for (char& byte : data) byte = static_cast<char>((state *= 6364136223846793005U) >> 56U);

  const auto refused = a.send_reliable("b", data, 9s);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().code, Errc::too_large);
  data.pop_back();
  EXPECT_TRUE(a.send_reliable("b", data, 9s));
  network->run_for(5s);
  std::vector<bool> intact;
  while (const auto event = b.next_event()) {
    if (event->kind == Event::Kind::message) intact.push_back(event->data == data);
  }
  EXPECT_EQ(intact, std::vector{true});
}

}  // namespace
}  // namespace gossipod
