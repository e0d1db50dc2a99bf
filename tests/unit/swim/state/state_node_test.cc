// One node with replicated state, and hand-made input from its only peer, "b".
#include <gossipod/limits.h>
#include <gossipod/swim/node.h>
#include <gtest/gtest.h>

#include <array>
#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "swim/state/retired_stamps.h"
#include "wire/codec.h"
#include "wire/state_frame.h"

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;
using RecordKind = wire::StateRecord::Kind;

class StateNode : public testing::Test, private Observer {
 protected:
  static Endpoint host(int last) {
    return Endpoint::from_ip("10.0.0." + std::to_string(last), 7946).value_or(Endpoint{});
  }
  void admit_peer() {
    constexpr std::array<std::uint8_t, 6> versions{1, 5, 2, 0, 0, 0};
    node.on_message(now, {peer, now},
                    wire::Alive{Incarnation{1}, "b", peer.address(), peer.port, {}, versions});
  }
  template <class Frame>
  void receive(const Frame& frame) {
    const LargeBytes bytes = wire::encoded_bytes(frame);
    node.on_message(now, {peer, now}, wire::Nack{.state_frame = bytes});
    node.check_invariants();
  }
  void receive_record(const wire::StateRecord& record) { receive(wire::UpdateFrame{peer, record}); }
  Result<Stamp> write(const StateBatch& batch) { return node.update_state(now, batch); }
  [[nodiscard]] State map_of(std::string_view member) const {
    return node.state(member).value_or(State{});
  }

  // Opens the next stream that the node asks for.
  StreamId accept_stream() {
    while (const auto order = node.poll_stream()) {
      if (order->kind != StreamOrder::Kind::open) continue;
      node.on_stream_opened(now, order->stream);
      return order->stream;
    }
    ADD_FAILURE() << "no stream was opened";
    return {};
  }
  void respond(StreamId stream, const wire::PullResponse& response) {
    const LargeBytes bytes = wire::encoded_bytes(response);
    node.on_stream_message(now, stream, peer, wire::Ack{.state_response = bytes});
  }
  std::optional<Event> next_outcome() {
    while (auto event = node.poll_event()) {
      if (event->kind == Event::Kind::done) return event;
    }
    return std::nullopt;
  }

  TimePoint now{1h};
  Endpoint peer = host(2);
  Counters counters;
  std::vector<Fact::Id> errors;
  Node node{config(),
            {.local = host(1),
             .pool = std::make_shared<IdentityPool>(1),
             .observer = this,
             .counters = &counters},
            now};

 private:
  static Config config() {
    Config made;
    made.name = "a";
    made.state = true;
    return made;
  }
  [[nodiscard]] Fact::Level level() const noexcept override { return Fact::Level::error; }
  void on_log_record(const Fact& fact) noexcept override { errors.push_back(fact.id); }
};

TEST_F(StateNode, StartsWithAnEmptyMap) {
  EXPECT_TRUE(node.state("a"));
  EXPECT_TRUE(map_of("a").empty());
  EXPECT_FALSE(node.state("b"));
}

TEST_F(StateNode, AWriteThatChangesNothingKeepsTheStamp) {
  const Stamp stamp = write(StateBatch{}.set("a", "1").set("b", "2")).value();
  EXPECT_EQ(stamp.version, 1U);
  EXPECT_EQ(write({}).value(), stamp);
  EXPECT_EQ(write(StateBatch{}.set("a", "1").erase("c")).value(), stamp);
  EXPECT_EQ(write(StateBatch{}.clear().set("a", "1").set("b", "2")).value(), stamp);
  EXPECT_EQ(write(StateBatch{}.clear().set("b", "2")).value().version, 2U);
  EXPECT_EQ(map_of("a").size(), 1U);
}

TEST_F(StateNode, ABatchPastALimitIsRefusedWhole) {
  const auto refusal = [&](StateBatch batch) {
    const Stamp before = map_of("a").stamp();
    const Result<Stamp> stamp = write(batch.set("0", "innocent"));
    EXPECT_EQ(map_of("a").stamp(), before);
    EXPECT_FALSE(map_of("a").contains("0"));
    return stamp ? "accepted" : to_string(stamp.error());
  };
  EXPECT_EQ(refusal(StateBatch{}.set("", "v")), "key: must not be empty");
  EXPECT_EQ(refusal(StateBatch{}.set(std::string(256, 'k'), "")), "key: 256 bytes; at most 255");
  EXPECT_EQ(refusal(StateBatch{}.set("k", std::string(65'537, 'v'))),
            "value: 65537 bytes; at most 65536");

  StateBatch full;
  for (std::size_t i = 0; i < limits::state_keys_max; ++i) {
    full.set(std::to_string(1000 + i), std::string(60, 'v'));
  }
  ASSERT_TRUE(write(full));
  EXPECT_EQ(refusal({}), "state: 4097 keys; at most 4096");
  EXPECT_EQ(refusal(StateBatch{}.erase("1000").set("1001", std::string(116, 'v'))),
            "state: 262145 bytes; at most 262144");
  // Only the result of a batch counts.
  EXPECT_TRUE(write(StateBatch{}.set("0", "x").erase("1000")));
}

TEST_F(StateNode, AMapThatArrivesBeforeItsOwnerIsIgnored) {
  const wire::StateRecord snapshot{RecordKind::snapshot, "b", {9, 1}, 2, 0, {{"k", "v"}}};
  receive_record(snapshot);
  EXPECT_FALSE(node.find("b"));
  admit_peer();
  EXPECT_FALSE(node.state("b"));
  receive_record(snapshot);
  EXPECT_EQ(map_of("b").get("k"), "v");
}

TEST_F(StateNode, ADeltaThatContradictsTheMapChangesNothing) {
  admit_peer();
  receive_record({RecordKind::snapshot, "b", {9, 1}, 2, 0, {{"k", "v"}}});
  receive_record({RecordKind::delta, "b", {9, 2}, 2, 1, {{"l", "w"}}});
  EXPECT_EQ(map_of("b").stamp(), (Stamp{9, 1}));
  EXPECT_EQ(counters[Counter::drop_malformed], 1U);
  EXPECT_EQ(counters[Counter::state_pulls], 0U);
}

TEST_F(StateNode, AGapIsPulledAndAStreamThatIsCutChangesNothing) {
  admit_peer();
  receive_record({RecordKind::snapshot, "b", {9, 1}, 2, 0, {{"k", "v"}}});
  receive_record({RecordKind::delta, "b", {9, 3}, 2, 2, {{"l", "w"}}});
  EXPECT_EQ(map_of("b").stamp(), (Stamp{9, 1}));
  node.on_stream_closed(now, accept_stream(), nullptr);
  EXPECT_EQ(counters[Counter::state_pulls_failed], 1U);
  EXPECT_EQ(map_of("b").stamp(), (Stamp{9, 1}));

  node.on_deadline(now += 50ms);
  respond(accept_stream(),
          {.covered = 1,
           .records = {{RecordKind::delta, "b", {9, 3}, 2, 1, {{"k", std::nullopt}, {"l", "w"}}}}});
  EXPECT_EQ(map_of("b").stamp(), (Stamp{9, 3}));
  EXPECT_FALSE(map_of("b").contains("k"));
}

TEST_F(StateNode, HigherStampsAreRefutedOnceASecond) {
  admit_peer();
  ASSERT_TRUE(write(StateBatch{}.set("k", "v")));
  const Stamp first{map_of("a").stamp().generation, wire::closed_version};
  receive(wire::UpdateAck{{"b", peer}, first});
  EXPECT_GT(map_of("a").stamp(), first);
  const Stamp second{std::uint64_t{1} << 62U, 0};
  receive(wire::UpdateAck{{"b", peer}, second});
  EXPECT_LT(map_of("a").stamp(), second);
  node.on_deadline(now += 1s);
  EXPECT_GT(map_of("a").stamp(), second);
  EXPECT_EQ(map_of("a").get("k"), "v");
}

TEST_F(StateNode, TheLastGenerationCannotBeRefuted) {
  admit_peer();
  const Stamp before = map_of("a").stamp();
  receive(wire::UpdateAck{{"b", peer}, {wire::generation_limit - 1, 0}});
  EXPECT_EQ(map_of("a").stamp(), before);
  EXPECT_EQ(errors, std::vector{Fact::Id::state_exhausted});
}

TEST_F(StateNode, SyncSucceedsAtOnceWithoutPeers) {
  node.sync_state(now, 1);
  const Event outcome = next_outcome().value_or(Event{});
  EXPECT_EQ(outcome.operation, 1U);
  EXPECT_FALSE(outcome.error);
}

TEST_F(StateNode, SyncWaitsForTheRestOfATruncatedResponse) {
  admit_peer();
  receive_record({RecordKind::snapshot, "b", {9, 1}});
  node.sync_state(now, 1);
  respond(accept_stream(), {.covered = 1});
  EXPECT_FALSE(next_outcome());
  respond(accept_stream(), {.covered = 1});
  EXPECT_TRUE(next_outcome());
}

TEST_F(StateNode, SyncFailsAfterThreeAttempts) {
  admit_peer();
  receive_record({RecordKind::snapshot, "b", {9, 1}});
  node.sync_state(now, 1);
  const Error refused{Errc::connection_failed, {}, "refused"};
  for (int attempt = 0; attempt < 3; ++attempt) {
    EXPECT_FALSE(next_outcome());
    node.on_stream_closed(now, accept_stream(), &refused);
    node.on_deadline(now += 100ms);
  }
  EXPECT_EQ(next_outcome().value_or(Event{}).error.value_or(Error{}).code, refused.code);
}

TEST_F(StateNode, SyncOutlastsABusyMember) {
  admit_peer();
  receive_record({RecordKind::snapshot, "b", {9, 1}});
  node.sync_state(now, 1);
  for (int attempt = 0; attempt < 3; ++attempt) {
    respond(accept_stream(), {.status = wire::PullResponse::Status::busy});
    EXPECT_FALSE(next_outcome());
    node.on_deadline(now += 50ms * (1 << attempt));
  }
  respond(accept_stream(), {.covered = 2});
  const Event outcome = next_outcome().value_or(Event{});
  EXPECT_EQ(outcome.operation, 1U);
  EXPECT_FALSE(outcome.error);
}

TEST(RetiredStamps, TheOldestIsForgottenFirst) {
  RetiredStamps retired;
  for (std::uint64_t i = 0; i <= limits::state_stamps_max; ++i) {
    retired.add(std::to_string(i), {1, i});
  }
  EXPECT_EQ(retired.take("0"), Stamp{});
  EXPECT_EQ(retired.take("1"), (Stamp{1, 1}));
  EXPECT_EQ(retired.take("1"), Stamp{});
}

}  // namespace
}  // namespace gossipod::swim
