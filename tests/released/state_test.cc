// state.h, and replicated state in the other headers.
#include <gossipod/async.h>
#include <gossipod/limits.h>
#include <gossipod/serf.h>
#include <gossipod/state.h>
#include <gossipod/swim/node.h>

#include "virtual_cluster.h"

namespace {

using namespace gossipod;
using namespace released;
using namespace std::literals;

static_assert(limits::state_key_bytes_max >= 255);
static_assert(limits::state_value_bytes_max >= 64 << 10);
static_assert(limits::state_keys_max >= 4096);
static_assert(limits::state_map_bytes_max >= 256 << 10);
static_assert(limits::state_bytes_max > 0);
static_assert(limits::state_generation_max > 0);
static_assert(limits::state_stamps_max > 0);
static_assert(limits::state_updates_per_second_max > 0);
static_assert(limits::state_response_bytes_max > 0);
static_assert(limits::state_serving_bytes_max > 0);
static_assert(limits::state_pulls_max > 0);
static_assert(Stamp{.generation = 1, .version = 9} < Stamp{2, 0});
static_assert(std::forward_iterator<State::Iterator>);

// The following functions only have to compile.
[[maybe_unused]] bool drive_state(swim::Node& node, TimePoint now) {
  const Result<Stamp> stamp = node.update_state(now, StateBatch{});
  node.sync_state(now, 1);
  const std::optional<swim::StateUpdate> update = node.poll_state_update();
  return stamp && node.state("anna") && update && update->who && update->map &&
         update->incarnation == Incarnation{1} && update->member_state == MemberState::alive;
}

[[maybe_unused]] void fill_state(wire::Ping& ping, wire::Ack& ack, wire::Nack& nack) {
  ping.state_digest = ping.state_request = ack.state_response = nack.state_frame = Bytes{};
  ack.state_match = 1;
}

struct ReplicatedState : VirtualCluster {
  static Config with_state(std::string_view name, std::string_view address) {
    Config made = config(name, address);
    made.state = true;
    return made;
  }

  // The calls that Gossipod and Serf share. bert has not joined yet.
  template <class Node>
  static void write_and_read(Node& anna, Node& bert) {
    const Stamp first = *anna.set_state("old", "0");
    CHECK(*anna.erase_state("absent") == first);
    const Stamp second = *anna.update_state(StateBatch{}.clear().set("b/1", "y").set("a/1", "x"));
    CHECK(second.generation == first.generation && second.version == first.version + 1);
    CHECK(anna.set_state("", "").error().code == Errc::invalid_config);
    const std::string large(limits::state_value_bytes_max + 1, 'x');
    CHECK(anna.set_state("key", large).error().code == Errc::too_large);
    CHECK(bert.join("10.0.0.1:1", 5s) && bert.sync_state(60s) && !bert.state("nobody"));
    const State state = bert.state("anna").value();
    const States states = bert.states();
    CHECK(state.stamp() == second && states.at("anna").stamp() == second);
    CHECK(state.size() == 2 && state.bytes() == 8 && !state.empty() && State{}.empty());
    CHECK(state.get("a/1") == "x" && !state.contains("old") && state.find("old") == state.end());
    CHECK(*state.begin() == StateEntry{.key = "a/1", .value = "x"});
    const StateRange range = state.prefix("b/");
    CHECK(!range.empty() && std::next(range.begin()) == range.end());
    for (const auto [name, value] : range) CHECK(name == "b/1" && value == "y");
  }
};

TEST_F(ReplicatedState, enumerators_and_settings) {
  expect_named(Event::Kind::state_changed, 12, "state_changed");
  expect_named(serf::Event::Kind::state_changed, 9, "state-changed");
  expect_named(Fact::Id::state_refused, 44, "state_refused");
  expect_named(Fact::Id::state_exhausted, 45, "state_exhausted");
  CHECK(to_string(Counter::state_updates_sent) == "state_updates_sent"sv);
  CHECK(to_string(Counter::state_updates_retransmitted) == "state_updates_retransmitted"sv);
  CHECK(to_string(Counter::state_pulls) == "state_pulls"sv);
  CHECK(to_string(Counter::state_pulls_failed) == "state_pulls_failed"sv);
  CHECK(to_string(Counter::state_maps_refused) == "state_maps_refused"sv);
  CHECK(to_string(Counter::state_refutations) == "state_refutations"sv);
  ConfigBuilder builder;
  builder.with_name("anna").with_state(true).with_state_bytes(5000).with_state_generation(7);
  const Config built = *builder.build();
  CHECK(built.state && built.state_bytes == 5000 && built.state_generation == 7);
  const StateBatch batch = StateBatch{}.set("a", "1").erase("b");
  CHECK(!batch.clears() && batch.changes() == StateBatch::Changes{{"a", "1"}, {"b", std::nullopt}});
  Gossipod without = *Gossipod::start(config("anna", "10.0.0.1:1"), parts);
  CHECK(without.set_state("a", "1").error().code == Errc::unsupported);
}

TEST_F(ReplicatedState, plain_nodes) {
  struct Follower : EventHandler {
    void on_state_changed(const StateChanged& change) override {
      if (change.member == "anna") last = change;
    }
    StateChanged last;
  };
  const auto follower = std::make_shared<Follower>();
  Gossipod anna = *Gossipod::start(with_state("anna", "10.0.0.1:1"), parts);
  parts.handler = follower;
  Gossipod bert = *Gossipod::start(with_state("bert", "10.0.0.2:1"), parts);
  write_and_read(anna, bert);
  int succeeded = 0;
  const auto count = [&](const auto& result) { succeeded += result ? 1 : 0; };
  Async::sync_state(bert, {}, count);
  loop->run_for(5s);
  CHECK(!follower->last.before && follower->last.differences().size() == 2);
  CHECK(bert.stats().state_maps >= 1 && bert.stats().state_bytes >= 8);
  Async::update_state(anna, StateBatch{}.set("a/1", "z"), {}, Async::Done<Stamp>{count});
  loop->run_for(5s);
  CHECK(succeeded == 2);
  CHECK(follower->last.differences("a/").at(0) ==
        StateDifference{.key = "a/1", .before = "x", .after = "z"});
  CHECK(anna.leave(60s));
  loop->run_for(5s);
  CHECK(follower->last.before && !follower->last.after && Event{}.state.member.empty());
}

TEST_F(ReplicatedState, serf_members) {
  Serf anna = *Serf::start(with_state("anna", "10.0.0.1:1"), {}, nullptr, parts);
  Serf bert = *Serf::start(with_state("bert", "10.0.0.2:1"), {}, nullptr, parts);
  write_and_read(anna, bert);
  std::optional<serf::Event> event = bert.next_event(5s);
  while (event && event->state.member != "anna") event = bert.next_event(5s);
  CHECK(event && event->kind == serf::Event::Kind::state_changed && event->state.after);
}

}  // namespace
