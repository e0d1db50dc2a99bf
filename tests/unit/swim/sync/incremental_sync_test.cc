// Incremental push-pulls: what is requested from whom, and what a response contains.
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "swim/common/digest.h"
#include "unit/swim/machine_bench.h"
#include "unit/swim/said.h"

namespace gossipod::swim::test {
namespace {

// A push-pull from "seed", with the members m<first> to m<end - 1>.
std::vector<std::uint8_t> from_seed(wire::PushPullHeader header, int first = 0, int end = 0) {
  std::vector<Said> all{{"seed"}};
  for (int i = first; i < end; ++i) all.push_back({"m" + std::to_string(i)});
  std::vector<std::uint8_t> out(128);
  wire::Writer writer{out};
  header.nodes = static_cast<std::int64_t>(all.size());
  wire::encode(writer, header);
  out.resize(writer.size());
  const std::vector<std::uint8_t> plain = encode(false, all);
  wire::StreamReader reader;
  EXPECT_EQ(reader.read(plain), wire::StreamReader::Status::message);
  const Bytes records = std::get<wire::PushPull>(reader.message()).encoded_records();
  out.insert(out.end(), records.begin(), records.end());
  return out;
}

wire::PushPull decoded(const SharedBytes& bytes) {
  wire::StreamReader reader;
  EXPECT_EQ(reader.read(*bytes), wire::StreamReader::Status::message);
  return std::get<wire::PushPull>(reader.message());
}

class IncrementalSync : public testing::Test {
 protected:
  static constexpr int known = 100;

  static Config config() {
    Config config = default_config();
    config.gossip_interval = 200ms;
    config.stream_fallback = false;  // all streams are push-pulls
    return config;
  }
  static std::uint32_t digest_with(int members) {
    std::uint32_t sum = digest_part("a", Incarnation{1}) + digest_part("seed", Incarnation{1});
    for (int i = 0; i < members; ++i) sum += digest_part("m" + std::to_string(i), Incarnation{1});
    return sum;
  }

  void join(std::uint8_t level) {
    bench.node.join(bench.now, 3, {endpoint_of(2), {}});
    stream = bench.streams().at(0).stream;
    bench.node.on_stream_opened(bench.now, stream);
    const std::uint32_t next = level > 0 ? known + 1 : 0;
    hear(bench, stream, from_seed({.join = true, .sync = level, .next = next}, 0, known));
    bench.streams();
  }
  // Waits for the node's next request. Returns false if there is none within 2 s.
  bool requests() {
    for (int i = 0; i < 40; ++i) {
      bench.pass(50ms);
      for (const StreamOrder& order : bench.streams()) {
        if (order.kind != StreamOrder::Kind::open) continue;
        asked = order.peer.name;
        stream = order.stream;
        bench.node.on_stream_opened(bench.now, stream);
        request = bench.streams().at(0).bytes;
        return true;
      }
    }
    return false;
  }
  SharedBytes response_to(const wire::PushPullHeader& header) {
    hear(bench, incoming, from_seed(header));
    return bench.streams().at(0).bytes;
  }
  [[nodiscard]] std::size_t queued() const {
    Stats stats;
    bench.node.fill(stats);
    return stats.queue_length;
  }

  MachineBench bench{config()};
  std::string asked;
  StreamId stream;
  SharedBytes request;
};

TEST_F(IncrementalSync, TheSeedIsAskedUntilTwoResponsesHaveNothingNew) {
  join(2);
  ASSERT_TRUE(requests());
  EXPECT_EQ(asked, "seed");
  EXPECT_EQ(decoded(request).sync().since, known + 1u);
  EXPECT_EQ(names_in(request), "a");
  const wire::PushPullHeader header{.sync = 2, .next = 151, .digest = digest_with(150)};
  hear(bench, stream, from_seed(header, known, 150));
  for (int i = 0; i < 2; ++i) {
    ASSERT_TRUE(requests());
    EXPECT_EQ(decoded(request).sync().since, 151u);
    hear(bench, stream, from_seed(header));
  }
  EXPECT_FALSE(requests());
}

TEST_F(IncrementalSync, ARequestCarriesTheMembersLearnedElsewhereOnce) {
  join(1);
  bench.hear_alive("x", 200, 1);
  ASSERT_TRUE(requests());
  EXPECT_EQ(names_in(request), "ax");
  bench.hear_alive("y", 201, 1);
  hear(bench, stream, from_seed({.sync = 1, .next = 151}, known, 150));
  ASSERT_TRUE(requests());
  EXPECT_EQ(names_in(request), "ay");
}

TEST_F(IncrementalSync, AnotherMemberIsAskedIfTheDigestsStillDiffer) {
  join(2);
  ASSERT_TRUE(requests());
  hear(bench, stream, from_seed({.sync = 2, .next = known + 1, .digest = 7}));
  ASSERT_TRUE(requests());
  EXPECT_NE(asked, "seed");
  EXPECT_EQ(decoded(request).sync().since, 0u);
  EXPECT_EQ(decoded(request).sync().digest, digest_with(known));
}

TEST_F(IncrementalSync, ASeedWithoutTheExtensionIsNotAskedForAnIncrement) {
  join(0);
  ASSERT_TRUE(requests());
  EXPECT_EQ(decoded(request).sync().since, 0u);
  EXPECT_EQ(decoded(request).sync().level, 1);
}

TEST_F(IncrementalSync, NewcomersAreNotGossipedWhileTheClusterForms) {
  join(2);
  bench.hear_alive("new", 200, 1);
  EXPECT_EQ(queued(), 1u);  // this node's own alive message
}

TEST_F(IncrementalSync, NewcomersAreGossipedAfterAPushPullWithoutTheExtension) {
  join(2);
  EXPECT_EQ(decoded(response_to({})).sync().level, 2);
  EXPECT_EQ(decoded(response_to({.sync = 2})).sync().level, 1);
  bench.hear_alive("new", 200, 1);
  EXPECT_EQ(queued(), 2u);
}

TEST_F(IncrementalSync, SuspicionsAreGossipedWhileTheClusterForms) {
  join(2);
  bench.hear_suspect("m5", 1, "m6");
  EXPECT_EQ(queued(), 2u);
}

TEST_F(IncrementalSync, AResponseStartsAtTheRequestedPosition) {
  join(2);
  const SharedBytes response = response_to({.sync = 2, .since = known});
  EXPECT_EQ(names_in(response), "am98m99");
  EXPECT_EQ(decoded(response).sync().next, known + 2u);
  EXPECT_EQ(decoded(response).sync().digest, digest_with(known));
  EXPECT_EQ(names_in(response_to({.sync = 2, .since = 0xffff'ffff})), "a");
}

TEST_F(IncrementalSync, ANodeThatHasNotJoinedYetWakesOncePerProbingInterval) {
  bench.pass(2s);
  const TimePoint start = bench.now;
  for (int i = 0; i < 5; ++i) bench.pass(bench.node.next_deadline() - bench.now);
  EXPECT_GT(bench.now - start, 4 * bench.config.probing_interval);
}

TEST_F(IncrementalSync, NearbyPositionsShareOneResponse) {
  join(2);
  const SharedBytes first = response_to({.sync = 2, .since = 17});
  EXPECT_EQ(response_to({.sync = 2, .since = 20}), first);
}

TEST_F(IncrementalSync, AResponseOmitsTheMembersOnlyIfTheDigestsMatch) {
  join(2);
  EXPECT_EQ(names_in(response_to({.sync = 2, .digest = digest_with(known)})), "a");
  EXPECT_EQ(decoded(response_to({.sync = 2, .digest = 7})).size(), known + 2u);
}

TEST_F(IncrementalSync, OnlyPeersWithTheExtensionGetCompactRecords) {
  join(2);
  const SharedBytes compact = response_to({.sync = 1});
  const SharedBytes plain = response_to({});
  EXPECT_EQ(names_in(compact), names_in(plain));
  EXPECT_LT(2 * compact->size(), plain->size());
  EXPECT_EQ(response_to({.join = true, .sync = 1})->size(), plain->size());
}

}  // namespace
}  // namespace gossipod::swim::test
