// User datagrams form units only on a path that has carried one.
#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <string>

#include "unit/swim/machine_bench.h"

namespace gossipod::swim::test {
namespace {

class UnitTrial : public testing::Test {
 protected:
  UnitTrial() {
    bench.hear_alive("b", 2, 1);
    bench.sent();
  }

  // A letter for each datagram: user, ping, or empty. It is a capital if it may be in a unit.
  std::string burst(int count, std::uint8_t to = 2) {
    for (int i = 0; i < count; ++i) bench.node.send(bench.now, 0, {endpoint_of(to), {}}, payload);
    std::string letters;
    std::array<std::uint8_t, limits::packet_bytes> out{};
    while (const auto transmit = bench.node.poll_transmit(bench.now, out)) {
      Reporter reporter{nullptr, &received};
      wire::Walk walk{Bytes{out}.first(transmit->bytes), bench.scratch, reporter};
      const auto message = walk.next();
      const auto* ping = message ? std::get_if<wire::Ping>(&*message) : nullptr;
      if (ping != nullptr) sequence = ping->sequence;
      const char letter = !message ? 'e' : ping != nullptr ? 'p' : 'u';
      letters += transmit->may_combine ? static_cast<char>(letter - 'a' + 'A') : letter;
      EXPECT_LE(transmit->bytes, limits::packet_bytes_min);
    }
    return letters;
  }
  void answer() { bench.hear(wire::Ack{.sequence = sequence}, endpoint_of(2)); }

  MachineBench bench;
  Counters received;
  const Bytes payload = as_bytes("text");
  SequenceNumber sequence;
};

TEST_F(UnitTrial, AnAnswerAllowsUnitsForAWhile) {
  EXPECT_EQ(burst(5), "uuuuEEEPu");
  answer();
  EXPECT_EQ(burst(5), "UUUUU");
  bench.live(5s);
  EXPECT_EQ(burst(5), "uuuuEEEPu");
  EXPECT_EQ(received[Counter::drop_malformed], 0U);
}

TEST_F(UnitTrial, WithoutAnAnswerItIsRepeatedOnceASecond) {
  EXPECT_EQ(burst(4), "uuuuEEEP");
  bench.live(990ms);
  EXPECT_EQ(burst(4), "uuuu");
  bench.live(10ms);
  EXPECT_EQ(burst(4), "uuuuEEEP");
}

TEST_F(UnitTrial, ThereIsNoneForAFewDatagramsOrForAStranger) {
  EXPECT_EQ(burst(3), "uuu");
  EXPECT_EQ(burst(6, 7), "uuuuuu");
}

}  // namespace
}  // namespace gossipod::swim::test
