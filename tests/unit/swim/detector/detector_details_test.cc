// Boundaries and bookkeeping of the failure detector that whole-cluster tests do not observe.
#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <variant>

#include "swim/claims/suspicions.h"
#include "unit/swim/machine_bench.h"
#include "wire/reader.h"
#include "wire/stream_reader.h"

namespace gossipod::swim::test {
namespace {

using namespace std::chrono_literals;

Config detector_config() {
  Config config = product_config();
  config.push_pull_interval = Duration{0};
  config.verification = false;
  config.adaptive_ack_timeout = false;
  return config;
}

// Adds the gossipod members b, c, d and e at the addresses 2 to 5.
void add_members(MachineBench& bench) {
  for (std::uint8_t i = 2; i <= 5; ++i) {
    bench.hear_alive(std::string(1, static_cast<char>('a' + i - 1)), i, 1);
    bench.let_compare(i);
  }
  bench.streams();
  bench.story();
}

// Advances 1 ms. All members but b acknowledge pings and answer indirect pings with a nack. Returns
// the sequence number if b was pinged.
std::optional<SequenceNumber> step_with_b_silent(MachineBench& bench) {
  bench.pass(1ms);
  std::optional<SequenceNumber> pinged;
  for (const auto& packet : bench.sent()) {
    const auto digest = bench.digest();
    if (const auto* request = packet->first<wire::IndirectPing>()) {
      bench.hear(wire::Nack{.sequence = request->sequence, .digest = digest}, packet->to);
    } else if (const auto* ping = packet->first<wire::Ping>(); ping == nullptr) {
      continue;
    } else if (packet->to == endpoint_of(2)) {
      pinged = ping->sequence;
    } else {
      bench.hear(wire::Ack{.sequence = ping->sequence, .digest = digest}, packet->to);
    }
  }
  return pinged;
}

SequenceNumber wait_for_ping_to_b(MachineBench& bench) {
  for (int i = 0; i < 20'000; ++i) {
    if (const auto sequence = step_with_b_silent(bench)) return *sequence;
  }
  ADD_FAILURE() << "b was never pinged";
  return {};
}

MachineBench bench_with_watch_connections() {
  return MachineBench{detector_config(), nullptr, 1, nullptr, false, nullptr, true};
}

// Runs until the node opens a TCP connection.
StreamOrder wait_for_connection(MachineBench& bench) {
  for (int i = 0; i < 1000 && bench.orders.empty(); ++i) bench.live(10ms);
  return bench.streams().at(0);
}

TEST(DetectorDetails, ARestartedSuspicionIsShiftedByANewStall) {
  IdentityPool pool{1};
  const auto accuser = pool.intern({.name = "a", .address = {}, .metadata = {}, .versions = {}});
  const Suspicions::Course course{.low = 2s, .high = 2s};
  const TimePoint start{1h};
  Suspicions suspicions;
  const std::uint32_t slot = suspicions.begin(MemberIndex{1}, accuser, course, start);
  suspicions.delay(500ms, start + 1s, Duration{0});
  ASSERT_EQ(suspicions.next_deadline(), start + 2500ms);

  suspicions.begin_anew(slot, course, start + 1s);
  suspicions.delay(300ms, start + 2s, Duration{0});
  EXPECT_EQ(suspicions.next_deadline(), start + 3300ms);
}

TEST(DetectorDetails, AStallDuringAProbeDoesNotCountTowardsTheWitnessTimeout) {
  constexpr Duration stall = 1500ms;
  Config config = detector_config();
  config.witness_timeout = 6s;  // more than twice as long as the probes take
  config.suspicion_multiplier = 8;
  MachineBench bench{config};
  add_members(bench);
  wait_for_ping_to_b(bench);
  // The probe would have waited for the ack timeout in any case.
  const TimePoint silent_since = bench.now + stall - config.ack_timeout;
  bench.now += stall;
  bench.node.on_deadline(bench.now);
  for (int i = 0; i < 30'000 && bench.belief("b") != "dead/1"; ++i) {
    step_with_b_silent(bench);
    if (bench.belief("b") != "suspect/1") continue;
    bench.hear_suspect("b", 1, "c");
    bench.hear_suspect("b", 1, "d");
  }
  ASSERT_EQ(bench.belief("b"), "dead/1");
  EXPECT_GE(bench.now - silent_since, config.witness_timeout - 1ms);
}

TEST(DetectorDetails, ATcpAckEndsAStretchedProbeAfterItsNormalTimeoutAndImprovesHealth) {
  Config config = default_config();
  config.early_verdict = true;
  MachineBench bench{config};
  const auto health = [&] {
    Stats stats;
    bench.node.fill(stats);
    return stats.health_score;
  };
  bench.hear_alive("b", 2, 1);
  wait_for_ping_to_b(bench);
  const SequenceNumber sequence = wait_for_ping_to_b(bench);
  ASSERT_EQ(health(), 1u);  // the first probe failed, so this one may take twice as long
  bench.streams();

  // The stretched ack timeout, after which the TCP ping starts, equals the normal probe timeout.
  ASSERT_EQ(2 * config.ack_timeout, config.indirect_ack_timeout);
  while (bench.orders.empty()) bench.pass(bench.node.next_deadline() - bench.now);
  const StreamId stream = bench.streams().at(0).stream;
  bench.node.on_stream_opened(bench.now, stream);
  bench.node.on_stream_message(bench.now, stream, endpoint_of(2), wire::Ack{.sequence = sequence});
  EXPECT_EQ(bench.counters[Counter::probe_fallbacks], 1u);
  EXPECT_EQ(health(), 0u);
}

TEST(DetectorDetails, AVerificationReplacesTheFirstFinalProbe) {
  Config config = detector_config();
  config.verification = true;
  MachineBench bench{config};
  for (std::uint8_t i = 2; i <= 20; ++i) bench.hear_alive("m" + std::to_string(i), i, 1);
  bench.hear_suspect("m2", 1, "m3");
  for (int i = 0; i < 1000 && bench.counters[Counter::checks] == 0; ++i) bench.live(10ms, false);
  ASSERT_EQ(bench.counters[Counter::checks], 1u);
  EXPECT_EQ(bench.counters[Counter::last_calls], 0u);
}

TEST(DetectorDetails, InAClusterOfThreeEachMemberVerifiesASuspicionOnce) {
  Config config = detector_config();
  config.verification = true;
  config.last_calls = false;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    MachineBench bench{config, nullptr, seed};
    bench.hear_alive("b", 2, 1);
    bench.hear_alive("c", 3, 1);
    bench.let_compare(2);
    bench.let_compare(3);
    bench.hear_suspect("b", 1, "c");
    bench.live(3900ms);
    EXPECT_EQ(bench.counters[Counter::checks], 1u) << "seed " << seed;
  }
}

TEST(DetectorDetails, AMemberThatReportsNoUptimeIsQueriedOnlyOnce) {
  MachineBench bench{detector_config()};
  add_members(bench);
  bench.hear_suspect("b", 1, "c");
  bench.live(1500ms);
  bench.hear_dead("b", 1, "c");
  bench.hear_alive("b", 2, 2);
  const std::uint64_t probes_before = bench.counters[Counter::probes];
  std::uint64_t pings = 0;
  for (const auto& packet : bench.live(8s)) pings += packet->first<wire::Ping>() != nullptr ? 1 : 0;
  const std::uint64_t periodic_probes = bench.counters[Counter::probes] - probes_before;
  EXPECT_EQ(pings - periodic_probes, 1u);
}

TEST(DetectorDetails, OnlyTheAckOfThePeriodicProbeIsComparedWithOurDigest) {
  MachineBench bench{detector_config()};
  add_members(bench);
  const SequenceNumber periodic = wait_for_ping_to_b(bench);
  bench.node.ping(bench.now, 1, "b");
  const SequenceNumber requested = wait_for_ping_to_b(bench);
  auto different = bench.digest();
  different[0] ^= 1;
  for (const SequenceNumber sequence : {requested, periodic}) {
    bench.hear(wire::Ack{.sequence = sequence, .digest = different}, endpoint_of(2));
    bench.sent();
    EXPECT_EQ(bench.counters[Counter::differences_found], sequence == periodic ? 1u : 0u);
  }
}

TEST(DetectorDetails, ARefusedBondStartsACheck) {
  MachineBench bench = bench_with_watch_connections();
  bench.hear_alive("b", 2, 1);
  const StreamId bond = wait_for_connection(bench).stream;
  const Error refused{Errc::connection_failed, {}, "connection refused"};
  bench.node.on_stream_refused(bench.now, bond);
  bench.node.on_stream_closed(bench.now, bond, &refused);
  EXPECT_EQ(bench.counters[Counter::checks], 1u);
}

void answer_bond(MachineBench& bench, const StreamOrder& request, const Endpoint& peer,
                 std::uint8_t keep) {
  wire::Ping ping;
  wire::Reader in{Bytes{*request.bytes}.subspan(1)};
  ASSERT_TRUE(decode(in, ping));
  bench.node.on_stream_message(bench.now, request.stream, peer,
                               wire::Ack{.sequence = ping.sequence, .keep = keep});
}

// Accepts all further bonds, and returns the time until the node connects to `wanted`.
Duration time_until_asked_again(MachineBench& bench, const Endpoint& wanted) {
  const TimePoint start = bench.now;
  Endpoint peer;
  while (peer != wanted && bench.now < start + 2min) {
    bench.live(100ms);
    for (const StreamOrder& order : bench.streams()) {
      if (order.kind == StreamOrder::Kind::open) {
        peer = order.peer.endpoint;
        bench.node.on_stream_opened(bench.now, order.stream);
      } else if (order.kind == StreamOrder::Kind::write) {
        answer_bond(bench, order, peer, 1);
      }
    }
  }
  return bench.now - start;
}

TEST(DetectorDetails, ANeighborThatDeclinedABondIsAskedAgainThoughOthersAccepted) {
  MachineBench bench = bench_with_watch_connections();
  add_members(bench);
  const StreamOrder first = wait_for_connection(bench);
  bench.node.on_stream_opened(bench.now, first.stream);
  answer_bond(bench, bench.streams().at(0), first.peer.endpoint, 0);
  const Duration wait = time_until_asked_again(bench, first.peer.endpoint);
  EXPECT_GE(wait, 60s);
  EXPECT_LE(wait, 62s);
}

TEST(DetectorDetails, ANeighborWhoseConnectionFailedIsAskedAgainSoon) {
  MachineBench bench = bench_with_watch_connections();
  add_members(bench);
  const StreamOrder first = wait_for_connection(bench);
  const Error failed{Errc::connection_failed, {}, "failed"};
  bench.node.on_stream_closed(bench.now, first.stream, &failed);
  const Duration wait = time_until_asked_again(bench, first.peer.endpoint);
  EXPECT_GE(wait, 2s);
  EXPECT_LE(wait, 4s);
}

TEST(DetectorDetails, AnIsolatedNodeRejoinsWithAJoinPushPull) {
  MachineBench bench{detector_config()};
  bench.hear_alive("b", 2, 1);
  bench.live(10s);
  bench.pass(10min);
  ASSERT_EQ(bench.belief("b"), "none");
  bench.sent();
  bench.streams();
  const StreamId stream = wait_for_connection(bench).stream;
  bench.node.on_stream_opened(bench.now, stream);
  const auto orders = bench.streams();
  wire::StreamReader reader;
  ASSERT_EQ(reader.read(*orders.at(0).bytes), wire::StreamReader::Status::message);
  EXPECT_TRUE(std::get<wire::PushPull>(reader.message()).join());
}

TEST(DetectorDetails, TheBasicLevelDoesNotForwardADeadMessage) {
  Config config = default_config();
  config.level = Level::basic;
  MachineBench bench{config};
  add_members(bench);
  bench.sent();
  bench.hear_dead("b", 1, "c");
  ASSERT_EQ(bench.belief("b"), "dead/1");
  EXPECT_TRUE(bench.sent().empty());
}

}  // namespace
}  // namespace gossipod::swim::test
