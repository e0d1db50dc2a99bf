// Addresses have the same text as from inet_ntop().
#include "base/endpoint_text.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>

#include <array>
#include <string>

namespace gossipod {
namespace {

void expect_standard_text(const Endpoint& endpoint) {
  std::array<char, INET6_ADDRSTRLEN> buffer{};
  const std::string ip = ::inet_ntop(endpoint.is_v4() ? AF_INET : AF_INET6,
                                     endpoint.address().data(), buffer.data(), INET6_ADDRSTRLEN);
  const std::string whole =
      (endpoint.is_v4() ? ip : "[" + ip + "]") + ":" + std::to_string(endpoint.port);
  EndpointText text;
  text.assign(endpoint);
  EXPECT_EQ(text.view(), whole);
  EXPECT_EQ(*text.view().end(), '\0');
  text.assign_ip(endpoint);
  EXPECT_EQ(text.view(), ip);
  EXPECT_EQ(*text.view().end(), '\0');
  EXPECT_EQ(to_string(endpoint), whole);
  EXPECT_EQ(ip_to_string(endpoint), ip);
}

TEST(EndpointText, FormatsIpv4) {
  for (const char* ip : {"0.0.0.0", "1.20.255.0", "255.255.255.255"}) {
    expect_standard_text(Endpoint::from_ip(ip, 0).value_or(Endpoint{}));
    expect_standard_text(Endpoint::from_ip(ip, 65535).value_or(Endpoint{}));
  }
}

TEST(EndpointText, FormatsEveryPatternOfZeroGroups) {
  for (const unsigned group : {0x1U, 0xab0U, 0xffffU}) {
    for (unsigned pattern = 0; pattern < 256; ++pattern) {
      Endpoint endpoint{.ip = {}, .port = 65535};
      for (std::size_t i = 0; i < 8; ++i) {
        if ((pattern >> i & 1U) == 0) continue;
        endpoint.ip[2 * i] = static_cast<std::uint8_t>(group >> 8U);
        endpoint.ip[2 * i + 1] = static_cast<std::uint8_t>(group);
      }
      // C libraries disagree about IPv4-compatible addresses; see the next test.
      if (pattern != 0x40 && pattern != 0xc0) expect_standard_text(endpoint);
    }
  }
}

TEST(EndpointText, FormatsIpv4CompatibleAddressesAsGlibcDoes) {
  for (const char* ip : {"::0.1.0.0", "::1.2.3.4", "::255.255.255.255"}) {
    EXPECT_EQ(ip_to_string(Endpoint::from_ip(ip, 0).value_or(Endpoint{})), ip);
  }
}

}  // namespace
}  // namespace gossipod
