// Bonds (idle TCP connections): which members get one, and what happens when one closes.
#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "swim/common/digest.h"
#include "unit/swim/machine_bench.h"
#include "wire/codec.h"
#include "wire/writer.h"

namespace gossipod::swim::test {
namespace {

using namespace std::chrono_literals;

class BondsTest : public testing::Test {
 public:
  static Config holding() {
    Config config = product_config();
    config.push_pull_interval = Duration{0};
    return config;
  }

 protected:
  void meet(std::uint8_t last) {
    for (std::uint8_t i = 2; i <= last; ++i) {
      bench.hear_alive(std::string(1, static_cast<char>('a' + i - 1)), i, 1);
    }
  }
  // Answers TCP pings as members that do or do not support bonds.
  void pass(Duration span, bool keeps = true) {
    for (const TimePoint end = bench.now + span; bench.now < end; bench.pass(10ms)) {
      for (const auto& packet : bench.sent()) {
        if (const auto* ping = packet->first<wire::Ping>()) {
          const auto same = bench.digest();
          bench.hear(wire::Ack{.sequence = ping->sequence, .digest = same}, packet->to);
        }
      }
      take_orders(keeps);
    }
  }
  void take_orders(bool keeps) {
    for (auto orders = bench.streams(); !orders.empty(); orders = bench.streams()) {
      for (const StreamOrder& order : orders) take(order, keeps);
    }
  }
  static wire::Ping ping_in(const StreamOrder& order) {
    wire::Ping ping;
    wire::Reader in{Bytes{*order.bytes}.subspan(1)};
    EXPECT_TRUE(decode(in, ping));
    return ping;
  }
  void take(const StreamOrder& order, bool keeps) {
    switch (order.kind) {
      case StreamOrder::Kind::open:
        ++opened;
        to[order.stream.value()] = order.peer.endpoint;
        if (!connect_error) return bench.node.on_stream_opened(bench.now, order.stream);
        if (is_refused) bench.node.on_stream_refused(bench.now, order.stream);
        return bench.node.on_stream_closed(bench.now, order.stream, &*connect_error);
      case StreamOrder::Kind::write: {
        const wire::Ping ping = ping_in(order);
        const std::uint8_t keep = keeps && ping.keep != 0 ? kept_as : std::uint8_t{0};
        return bench.node.on_stream_message(bench.now, order.stream, to[order.stream.value()],
                                            wire::Ack{.sequence = ping.sequence, .keep = keep});
      }
      case StreamOrder::Kind::keep:
        if (hang_up && hung_up < 100) {
          ++hung_up;
          return bench.node.on_stream_closed(bench.now, order.stream, hang_up_with);
        }
        held[order.stream.value()] = to[order.stream.value()];
        return;
      default:
        if (held.erase(order.stream.value()) > 0) ended_by.insert(order.kind);
    }
  }
  // Closes all bonds and fails new connections, as a stopped TCP proxy does. UDP keeps working.
  void stop_proxies(bool refuse) {
    connect_error = Error{Errc::connection_failed, {}, "the proxy is down"};
    is_refused = refuse;
    close_bonds();
  }
  void close_bonds() {
    for (const auto& [stream, endpoint] : std::exchange(held, {})) {
      bench.node.on_stream_closed(bench.now, StreamId{stream}, nullptr);
    }
  }
  // Counts bond requests while every peer closes the connection.
  int count_declined_requests(Duration span) {
    int count = 0;
    for (const TimePoint end = bench.now + span; bench.now < end; bench.pass(100ms)) {
      for (const StreamOrder& order : bench.streams()) {
        if (order.kind != StreamOrder::Kind::open) continue;
        bench.node.on_stream_opened(bench.now, order.stream);
        for (const StreamOrder& said : bench.streams()) {
          if (said.kind != StreamOrder::Kind::write || (*said.bytes)[0] != 0) continue;
          count += ping_in(said).keep != 0 ? 1 : 0;
        }
        bench.node.on_stream_closed(bench.now, order.stream, nullptr);
      }
    }
    return count;
  }
  [[nodiscard]] std::set<std::string> names() const {
    std::set<std::string> found;
    for (const auto& [stream, endpoint] : held) {
      found.insert(std::string(1, static_cast<char>('a' + endpoint.ip[15] - 1)));
    }
    return found;
  }
  // The two members after "a" in the ring of "a" to `last`.
  static std::set<std::string> next_two(char last, std::string_view but = "") {
    std::map<std::uint64_t, std::string> ring;
    for (char name = 'b'; name <= last; ++name) {
      const std::string text(1, name);
      if (!but.contains(name)) ring[common_hash(text) - common_hash("a")] = text;
    }
    const auto first = ring.begin();
    return {first->second, std::next(first)->second};
  }
  [[nodiscard]] std::uint64_t bonds() const {
    Stats stats;
    bench.node.fill(stats);
    return stats.bonds;
  }

  MachineBench bench{holding(), nullptr, 1, nullptr, false, nullptr, true};
  std::map<std::uint32_t, Endpoint> to, held;
  int opened = 0;
  std::uint8_t kept_as = 2;  // wire::Ack::keep; 1 if the peer sees other addresses
  std::set<StreamOrder::Kind> ended_by;
  bool hang_up = false;  // right after accepting the bond
  const Error* hang_up_with = nullptr;
  int hung_up = 0;
  std::optional<Error> connect_error;  // fails every new connection
  bool is_refused = false;
};

TEST_F(BondsTest, AreHeldToTheNextTwoInTheRing) {
  meet(9);
  pass(5s);
  EXPECT_EQ(names(), next_two('i'));
  EXPECT_EQ(bonds(), 2u);
  const int before = opened;
  pass(60s);
  EXPECT_EQ(opened, before);  // no further connections
}

TEST_F(BondsTest, ADeadPeerIsReplacedByTheNext) {
  meet(9);
  pass(5s);
  const std::string gone = *names().begin();
  bench.hear_dead(gone, 1, "z");
  pass(3s);
  EXPECT_EQ(names(), next_two('i', gone));
}

TEST_F(BondsTest, AClosedBondStartsACheck) {
  meet(9);
  pass(5s);
  const std::uint32_t stream = held.begin()->first;
  held.erase(stream);
  EXPECT_EQ(bench.counters[Counter::checks], 0u);
  bench.node.on_stream_closed(bench.now, StreamId{stream}, nullptr);
  EXPECT_EQ(bench.counters[Counter::checks], 1u);
  pass(3s);  // it answers, so the bond is reopened
  EXPECT_EQ(bench.counters[Counter::checks_answered], 1u);
  EXPECT_EQ(names(), next_two('i'));
}

TEST_F(BondsTest, OnlyAnOrderlyCloseOfADirectBondIsEvidenceOfACrash) {
  meet(2);
  const Error reset{Errc::connection_failed, {}, "connection reset by peer"};
  std::uint32_t incarnation = 1;
  for (const auto& [direct, orderly] : {std::pair{false, true}, {true, false}, {true, true}}) {
    kept_as = direct ? 2 : 1;
    pass(65s);
    ASSERT_EQ(held.size(), 1u);
    const StreamId bond{held.begin()->first};
    held.clear();
    bench.node.on_stream_closed(bench.now, bond, orderly ? nullptr : &reset);
    const bool is_evidence = direct && orderly;
    for (const TimePoint end = bench.now + (is_evidence ? 350ms : 4900ms); bench.now < end;
         bench.pass(5ms)) {
      for (const StreamOrder& order : bench.streams()) {
        if (order.kind != StreamOrder::Kind::open) continue;
        bench.node.on_stream_refused(bench.now, order.stream);
        bench.node.on_stream_closed(bench.now, order.stream, &reset);
      }
    }
    EXPECT_EQ(bench.belief("b"),
              (is_evidence ? "dead/" : "suspect/") + std::to_string(incarnation));
    bench.hear_alive("b", 2, ++incarnation);
  }
}

// An orderly close would tell the peer that this process has ended.
TEST_F(BondsTest, ABondThatIsNoLongerWantedIsReset) {
  meet(3);
  pass(5s);
  meet(26);
  pass(5s);
  EXPECT_EQ(ended_by, std::set{StreamOrder::Kind::reset});
}

TEST_F(BondsTest, AMemberInACrashLoopIsHeldAgainAfterEachRestart) {
  meet(3);
  bench.let_compare(2);
  pass(5s);
  for (std::uint32_t incarnation = 1; incarnation <= 5; ++incarnation) {
    const auto bond =
        std::ranges::find(held, endpoint_of(2), [](const auto& one) { return one.second; });
    ASSERT_NE(bond, held.end()) << incarnation;
    const StreamId stream{bond->first};
    held.erase(bond);
    bench.node.on_stream_closed(bench.now, stream, nullptr);
    bench.hear_dead("b", incarnation, "z");
    pass(2s);
    bench.hear_alive("b", 2, incarnation + 1);
    for (int i = 0; i < 25 && !names().contains("b"); ++i) pass(100ms);
  }
}

TEST_F(BondsTest, AreReopenedSoonAfterAnAttemptDuringAShortOutage) {
  kept_as = 1;
  meet(3);
  for (const bool refuse : {true, false}) {
    pass(3min);
    stop_proxies(refuse);
    pass(6s);
    connect_error.reset();
    ASSERT_EQ(bonds(), 0u);
    pass(10s);
    EXPECT_EQ(names(), next_two('c')) << refuse;
  }
}

// As when this node's own proxy accepts connections and then closes them.
TEST_F(BondsTest, AreReopenedSoonAfterAttemptsToSeveralMembersFail) {
  kept_as = 1;
  meet(9);
  for (std::uint8_t i = 2; i <= 9; ++i) bench.let_compare(i);
  pass(5s);
  stop_proxies(false);
  pass(8s);
  connect_error.reset();
  pass(10s);
  EXPECT_EQ(names(), next_two('i'));
}

TEST_F(BondsTest, AreReopenedSoonIfTheyCloseRightAfterOpening) {
  kept_as = 1;
  meet(3);
  for (int i = 0; i < 500 && bonds() < 2; ++i) pass(10ms);
  ASSERT_EQ(bonds(), 2u);
  close_bonds();
  pass(5s);
  EXPECT_EQ(names(), next_two('c'));
}

TEST_F(BondsTest, ALastingRefusalIsRetriedOnceAMinute) {
  kept_as = 1;
  meet(3);
  pass(5s);
  stop_proxies(true);
  pass(2min);
  const int before = opened;
  pass(10min);
  EXPECT_LE(opened - before, 2 * 10 * 2);  // each attempt also causes a check
  connect_error.reset();
  pass(63s);
  EXPECT_EQ(bonds(), 2u);
}

// Its early retries must not count as the failures of several peers.
TEST_F(BondsTest, OnePeerThatClosesImmediatelyIsStillRetriedEveryMinute) {
  meet(2);
  hang_up = true;
  pass(3min);
  EXPECT_LE(hung_up, 8);
  hang_up = false;
  pass(62s);
  EXPECT_EQ(bonds(), 1u);
}

// A refusal leads to the next member at once, because the neighbours may have crashed together.
TEST_F(BondsTest, RefusalsByAllMembersOfALargeClusterCauseFewConnections) {
  kept_as = 1;
  constexpr int members = 400;
  for (int i = 0; i < members; ++i) bench.hear_alive("m" + std::to_string(i), 2, 1);
  pass(3min);
  ASSERT_EQ(bonds(), 2u);
  const int before = opened;
  stop_proxies(true);
  pass(55s);
  EXPECT_LE(opened - before, 2 * members);  // each attempt also causes a check
  connect_error.reset();
  pass(70s);
  EXPECT_EQ(bonds(), 2u);
}

TEST_F(BondsTest, APeerThatDeclinesIsRetriedAfterAMinute) {
  meet(3);
  bench.let_compare(2);
  bench.let_compare(3);
  pass(30s, false);
  EXPECT_EQ(opened, 2);
  EXPECT_EQ(bonds(), 0u);
  pass(40s, true);
  EXPECT_EQ(names(), next_two('c'));
}

// This happens when the nodes of one process run out of descriptors together.
TEST_F(BondsTest, BacksOffAfterSeveralPeersDecline) {
  meet(9);
  for (std::uint8_t i = 2; i <= 9; ++i) bench.let_compare(i);
  pass(50s, false);
  EXPECT_EQ(opened, 3);
  pass(60s, true);
  EXPECT_EQ(names(), next_two('i'));
}

TEST_F(BondsTest, BacksOffAfterSeveralPeersCloseImmediately) {
  meet(20);
  hang_up = true;
  pass(2min);
  EXPECT_LE(hung_up, 4);
  hang_up = false;
  pass(10min);
  EXPECT_EQ(names(), next_two('t'));
}

// Behind a proxy, the proxy is a likelier cause than the peers' file descriptors.
TEST_F(BondsTest, AreReopenedWithinAMinuteAfterAProxyStopsFlapping) {
  kept_as = 1;
  meet(20);
  hang_up = true;
  pass(5min);
  EXPECT_LE(hung_up, 60);  // one in 5 s
  hang_up = false;
  pass(63s);
  EXPECT_EQ(bonds(), 2u);
}

TEST_F(BondsTest, BacksOffIfTheLinkCannotKeepStreams) {
  meet(9);
  const Error few{Errc::system, {}, "too few file descriptors are available"};
  hang_up = true;
  hang_up_with = &few;
  pass(2min);
  EXPECT_LE(hung_up, 2);
}

// Ring neighbours change with each join.
TEST_F(BondsTest, NoneAreOpenedDuringAMassJoin) {
  for (int i = 0; i < 300; ++i) bench.hear_alive("m" + std::to_string(i), 2, 1);
  EXPECT_EQ(count_declined_requests(10s), 0);
  EXPECT_GT(count_declined_requests(80s), 0);
}

TEST_F(BondsTest, ALateAckOpensNoStreamDuringAMassJoin) {
  for (int i = 0; i < 1300; ++i) bench.hear_alive("m" + std::to_string(i), 2, 1);
  bench.pass(3s);
  EXPECT_EQ(bench.counters[Counter::probes], 1u);
  EXPECT_EQ(bench.streams().size(), bench.counters[Counter::push_pulls]);
  bench.pass(7s);
  EXPECT_EQ(bench.counters[Counter::probes_failed], 1u);
}

// Without the limit, the node would try one member per second.
TEST_F(BondsTest, TriesOnlyAFewUnknownMembers) {
  for (int i = 0; i < 200; ++i) bench.hear_alive("m" + std::to_string(i), 2, 1);
  EXPECT_EQ(count_declined_requests(5min), 3);
}

// Those members are skipped for an hour, but the others are not.
TEST_F(BondsTest, ThePauseAfterUnknownMembersDeclineIsAMinute) {
  meet(26);
  pass(10s, false);
  ASSERT_EQ(bonds(), 0u);
  pass(62s);
  EXPECT_EQ(bonds(), 2u);
}

// Members that are known to run memberlist are not tried at all.
TEST(Bonds, SkipsMembersWithoutSupport) {
  MachineBench bench{BondsTest::holding(), nullptr, 1, nullptr, false, nullptr, true};
  for (std::uint8_t i = 2; i <= 5; ++i) {
    bench.hear_alive(std::string(1, static_cast<char>('a' + i - 1)), i, 1);
    bench.hear(wire::Ping{.sequence = SequenceNumber{7}}, endpoint_of(i));
  }
  bench.live(5s, false);
  EXPECT_TRUE(bench.streams().empty());
}

// A member answers the ping of a joiner that it has not heard of without a digest, like memberlist.
TEST_F(BondsTest, AreOpenedSoonAfterAMemberTurnsOutToSupportThem) {
  meet(2);
  bench.hear(wire::Ping{.sequence = SequenceNumber{7}}, endpoint_of(2));
  pass(4s);
  EXPECT_EQ(bonds(), 1U);
}

TEST_F(BondsTest, WithoutDescriptorsThereAreNone) {
  meet(5);
  pass(2s);
  for (const auto& [stream, endpoint] : std::map{held}) {
    const Error few{Errc::system, {}, "too few file descriptors are available"};
    bench.node.on_stream_closed(bench.now, StreamId{stream}, &few);
  }
  held.clear();
  const int before = opened;
  pass(5min);
  EXPECT_EQ(opened, before);
  EXPECT_EQ(bench.counters[Counter::checks], 0u);
  pass(6min);
  EXPECT_EQ(names(), next_two('e'));
}

// Incoming bonds are limited in total and per address.
TEST_F(BondsTest, IncomingBondsAreLimited) {
  meet(3);
  const auto ask = [&](std::uint32_t number, std::uint8_t from) {
    const StreamId stream{number | StreamId::incoming_bit};
    bench.node.on_stream_message(bench.now, stream, endpoint_of(from),
                                 wire::Ping{.sequence = SequenceNumber{1}, .node = "a", .keep = 1});
    bool keeps = false;
    for (const StreamOrder& order : bench.streams()) {
      keeps = keeps || (order.kind == StreamOrder::Kind::keep && order.stream == stream);
    }
    return keeps;
  };
  std::size_t kept = 0;
  for (std::uint32_t i = 0; i < 20; ++i) kept += ask(i, 9) ? 1 : 0;
  EXPECT_EQ(kept, limits::bonds_in_per_source_max);
  for (std::uint32_t i = 20; i < 200; ++i) kept += ask(i, static_cast<std::uint8_t>(i)) ? 1 : 0;
  EXPECT_EQ(kept, limits::bonds_in_max);
  bench.node.on_stream_closed(bench.now, StreamId{20 | StreamId::incoming_bit}, nullptr);
  EXPECT_TRUE(ask(300, 20));
}

TEST(Bonds, ALinkThatCannotKeepStreamsHasNone) {
  Config config;
  config.name = "a";
  config.push_pull_interval = Duration{0};
  MachineBench bench{config};
  for (std::uint8_t i = 2; i <= 5; ++i) {
    bench.hear_alive(std::string(1, static_cast<char>('a' + i - 1)), i, 1);
  }
  bench.live(5s);
  EXPECT_TRUE(bench.streams().empty());
}

}  // namespace
}  // namespace gossipod::swim::test
