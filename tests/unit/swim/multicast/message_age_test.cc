// A process delivers no message that is older than itself, and every other one.
#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>

#include "swim/multicast/session_number.h"
#include "unit/swim/machine_bench.h"
#include "wire/multicast_frame.h"

namespace gossipod::swim::test {
namespace {

// The process is 10 ms old when its turn begins.
bool is_delivered(std::uint32_t age_ms, Duration after_now) {
  MachineBench bench{product_config()};
  bench.hear_alive("origin", 2, 1);
  bench.pass(10ms);
  std::array<std::uint8_t, 200> datagram{};
  wire::FrameWriter out{datagram, std::nullopt};
  out.write(wire::DataFrame{.session = session_number(1, "origin"), .origin = endpoint_of(2)});
  EXPECT_TRUE(out.add({.age_ms = age_ms, .size = 1, .bytes = as_bytes("x")}, 0));
  wire::Reader in{Bytes{datagram}.first(out.finish()).subspan(1)};
  wire::Nack frame;
  EXPECT_TRUE(wire::decode(in, frame));
  bench.collect();
  const std::size_t events = bench.events.size();
  bench.node.on_message(bench.now,
                        {.from = endpoint_of(2), .at = bench.now, .after_now = after_now}, frame);
  bench.collect();
  return bench.events.size() > events;
}

TEST(MessageAge, RefersToTheArrivalEvenIfTheProcessWasPausedDuringTheTurn) {
  EXPECT_TRUE(is_delivered(5, 0ms));
  EXPECT_FALSE(is_delivered(15, 0ms));
  EXPECT_TRUE(is_delivered(105, 100ms));
  EXPECT_FALSE(is_delivered(115, 100ms));
}

}  // namespace
}  // namespace gossipod::swim::test
