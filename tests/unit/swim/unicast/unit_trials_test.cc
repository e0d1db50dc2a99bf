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
    for (int i = 0; i < count; ++i)
      bench.node.send(bench.now, 0, {endpoint_of(to), {}}, as_bytes(payload));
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
  std::string payload = "text";
  const std::string singles = std::string(16, 'u');
  const std::string trial = std::string(16, 'E') + "P";
  SequenceNumber sequence;
};

TEST_F(UnitTrial, AnAnswerAllowsUnitsForAWhile) {
  EXPECT_EQ(burst(17), singles + trial + "u");
  answer();
  EXPECT_EQ(burst(5), "UUUUU");
  bench.live(5s);
  EXPECT_EQ(burst(17), singles + trial + "u");
  EXPECT_EQ(received[Counter::drop_malformed], 0U);
}

TEST_F(UnitTrial, NoUnitIsLargerThanTheTrial) {
  burst(16);
  answer();
  payload.resize(490, 'x');
  const std::string unit(16, 'U');
  EXPECT_EQ(burst(34), unit + "u" + unit + "u");
}

TEST_F(UnitTrial, WithoutAnAnswerItIsRepeatedOnceASecond) {
  EXPECT_EQ(burst(16), singles + trial);
  bench.live(990ms);
  EXPECT_EQ(burst(16), singles);
  bench.live(10ms);
  EXPECT_EQ(burst(16), singles + trial);
}

TEST_F(UnitTrial, ThereIsNoneForAFewDatagramsOrForAStranger) {
  EXPECT_EQ(burst(15), singles.substr(1));
  EXPECT_EQ(burst(16, 7), singles);
}

}  // namespace
}  // namespace gossipod::swim::test
