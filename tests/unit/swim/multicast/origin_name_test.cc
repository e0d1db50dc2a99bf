// The name that a receiver gives to the origin of a multicast session.
#include <gtest/gtest.h>

#include "swim/multicast/session_number.h"
#include "unit/swim/machine_bench.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim::test {
namespace {

TEST(OriginName, OfAFrameReplacesThatOfAFormerMemberWithTheSameHash) {
  const std::uint64_t session = session_number(1, "origin");
  std::string former = "0";
  for (int i = 1; !is_session_of(session, former); ++i) former = std::to_string(i);
  MachineBench bench{product_config()};
  bench.hear_alive(former, 2, 1);
  bench.hear(wire::Dead{.incarnation = Incarnation{1}, .node = former, .from = former},
             endpoint_of(2));
  ASSERT_EQ(bench.belief(former), "left/1");

  for (const std::string_view name : {"", "origin"}) {
    std::array<std::uint8_t, 200> datagram{};
    wire::FrameWriter out{datagram, std::nullopt};
    out.write(wire::DataFrame{.session = session, .origin = endpoint_of(2), .origin_name = name});
    ASSERT_TRUE(name.empty() || out.add({.size = 1, .bytes = as_bytes("x")}, 0));
    wire::Reader in{Bytes{datagram}.first(out.finish()).subspan(1)};
    wire::Nack frame;
    ASSERT_TRUE(wire::decode(in, frame));
    bench.hear(frame, endpoint_of(2));
  }
  bench.collect();
  EXPECT_EQ(bench.events.back().sender_name, "origin");
}

}  // namespace
}  // namespace gossipod::swim::test
