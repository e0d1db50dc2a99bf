// C shows the sender of a message exactly as C++ does.
#include "capi/endpoint_text.h"

#include <gtest/gtest.h>

#include <string>

namespace gossipod::capi {
namespace {

void expect_same_text(const Endpoint& endpoint) {
  EndpointText text;
  text.assign(endpoint);
  EXPECT_EQ(std::string(text.bytes().data), to_string(endpoint));
  EXPECT_EQ(text.bytes().size, to_string(endpoint).size());
}

TEST(EndpointText, MatchesToStringForIpv4) {
  for (const char* ip : {"0.0.0.0", "1.20.255.0", "255.255.255.255"}) {
    expect_same_text(Endpoint::from_ip(ip, 0).value_or(Endpoint{}));
    expect_same_text(Endpoint::from_ip(ip, 65535).value_or(Endpoint{}));
  }
}

TEST(EndpointText, MatchesToStringForEveryPatternOfZeroGroups) {
  for (const unsigned group : {0x1U, 0xab0U, 0xffffU}) {
    for (unsigned pattern = 0; pattern < 256; ++pattern) {
      Endpoint endpoint{.ip = {}, .port = 65535};
      for (std::size_t i = 0; i < 8; ++i) {
        if ((pattern >> i & 1U) == 0) continue;
        endpoint.ip[2 * i] = static_cast<std::uint8_t>(group >> 8U);
        endpoint.ip[2 * i + 1] = static_cast<std::uint8_t>(group);
      }
      expect_same_text(endpoint);
    }
  }
}

}  // namespace
}  // namespace gossipod::capi
