// What was added to the headers that 0.1.0 already had.
#include <gossipod/async.h>
#include <gossipod/limits.h>
#include <gossipod/reactor.h>
#include <gossipod/session/session.h>
#include <gossipod/swim/node.h>
#include <gossipod/swim/types.h>

#include "virtual_cluster.h"

namespace {

using namespace gossipod;
using namespace released;
using namespace std::literals;
using Additions = VirtualCluster;

static_assert(limits::bonds_most > 0);
static_assert(limits::bonds_in_max > 0);
static_assert(limits::bonds_in_per_source_max > 0);
static_assert(limits::rpc_connections_max > 0);
static_assert(limits::rpc_patience_seconds > 0);
static_assert(limits::rpc_greeting_bytes_max > 0);
static_assert(limits::rpc_request_bytes_max > 0);
static_assert(limits::rpc_request_items_max > 0);
static_assert(limits::rpc_depth_max > 0);
static_assert(limits::rpc_backlog_bytes_max > 0);
static_assert(limits::rpc_filters_max > 0);
static_assert(limits::rpc_filter_bytes_max > 0);
static_assert(limits::rpc_pending_queries_max > 0);
static_assert(limits::rpc_response_bytes_max > 0);
static_assert(limits::rpc_response_items_max > 0);
static_assert(limits::serf_event_bytes_max > 0);
static_assert(limits::serf_response_bytes_max > 0);
static_assert(limits::serf_replies_bytes_max > 0);
static_assert(limits::serf_queries_max > 0);
static_assert(limits::serf_key_changes_max > 0);
static_assert(limits::serf_queue_max > 0);
static_assert(limits::serf_told_directly_max > 0);
static_assert(limits::serf_history > 0);
static_assert(limits::serf_history_bytes_max > 0);
static_assert(limits::serf_clock_jump_max > 0);
static_assert(limits::serf_absent_max > 0);
static_assert(limits::serf_coalesced_max > 0);
static_assert(limits::serf_items_max > 0);
static_assert(limits::serf_pattern_bytes_max > 0);
static_assert(limits::serf_pattern_memory_max > 0);
static_assert(limits::serf_snapshot_compacted_from > 0);
static_assert(limits::serf_snapshot_bytes_max > 0);

// Programs override these, so the types must stay exact.
struct OwnSink : Sink {
  void on_stream_refused(TimePoint, StreamId) noexcept override = 0;
  void on_descriptors_short(TimePoint) noexcept override = 0;
  void on_send_failed(TimePoint, const Endpoint&, const Error&) noexcept override = 0;
};
struct OwnLink : Link {
  [[nodiscard]] bool keeps_streams() const override = 0;
  bool keep(StreamId) override = 0;
};
struct OwnLoop : Loop {
  [[nodiscard]] std::optional<Duration> wall_clock_ahead() const override = 0;
};
struct OwnDelegate : swim::Delegate {
  Backlog broadcast_backlog() noexcept override = 0;
  static_assert(Backlog::none != Backlog::some && Backlog::some != Backlog::news);
};

// The following functions only have to compile.
struct OwnMachine : swim::Node {};

[[maybe_unused]] bool drive(session::Session<OwnMachine>& session,
                            const runtime::SocketEngine& engine, TimePoint now, const Peer& peer,
                            const Endpoint& at) {
  session.on_stream_refused(now, StreamId{});
  session.make_room(now);
  swim::Node& node = session.machine();
  node.on_stream_refused(now, StreamId{});
  node.on_wall_clock(engine.wall_clock_ahead());
  node.on_seeds(now, {&at, 1});
  node.fail(now, 1, "watchdog");
  node.move(now, 2, at);
  node.ping_at(now, 3, peer);
  node.look_for(now, peer);
  node.stop_looking_for("bert");
  return node.poll_seeds() && session.keys().first_cuts_off() && session.poll_link(now)->keep;
}

[[maybe_unused]] void fill(swim::NodeContext& context, swim::StreamOrder& order,
                           swim::Event& event) {
  context.keeps_streams = context.retries_seeds = true;
  order.kind = swim::StreamOrder::Kind::keep;
  event.kind = swim::Event::Kind::delayed;
  event.evidence = Evidence::none;
  event.state = MemberState::alive;
}

[[maybe_unused]] void fill(wire::Ping& ping, wire::IndirectPing& indirect, wire::Ack& ack,
                           wire::Nack& nack) {
  ping.digest = indirect.digest = ack.digest = nack.digest = Bytes{};
  ping.broadcasts = ack.broadcasts = Bytes{};
  ping.keep = ack.keep = indirect.refusal = nack.refused = 1;
  nack.broadcast_id = 1;
}

TEST_F(Additions, enumerators) {
  expect_named(Errc::name_taken, 20, "name_taken");
  expect_named(Errc::left, 21, "left");
  expect_named(Evidence::none, 0, "none");
  expect_named(Evidence::silence, 1, "silence");
  expect_named(Evidence::refused, 2, "refused");
  expect_named(Evidence::bond_ended, 3, "bond_ended");
  expect_named(Fact::Id::address_chosen, 26, "address_chosen");
  expect_named(Fact::Id::isolated, 27, "isolated");
  expect_named(Fact::Id::no_bonds, 28, "no_bonds");
  expect_named(Fact::Id::serf_missing, 29, "serf_missing");
  expect_named(Fact::Id::serf_member, 30, "serf_member");
  expect_named(Fact::Id::serf_dropped, 31, "serf_dropped");
  expect_named(Fact::Id::serf_file, 32, "serf_file");
  expect_named(Fact::Id::serf_rejoined, 33, "serf_rejoined");
  expect_named(Fact::Id::serf_name_vote, 34, "serf_name_vote");
  expect_named(Fact::Id::probe_answered, 35, "probe_answered");
  expect_named(Fact::Id::state_changed, 36, "state_changed");
  expect_named(Fact::Id::forgotten, 37, "forgotten");
  expect_named(Fact::Id::serf_status, 38, "serf_status");
  expect_named(Fact::Id::serf_rejoining, 39, "serf_rejoining");
  CHECK(to_string(Counter::checks) == "checks"sv);
  CHECK(to_string(Counter::checks_answered) == "checks_answered"sv);
  CHECK(to_string(Counter::refusals) == "refusals"sv);
  CHECK(to_string(Counter::vetoes) == "vetoes"sv);
  CHECK(to_string(Counter::pardons) == "pardons"sv);
  CHECK(to_string(Counter::differences_found) == "differences_found"sv);
  CHECK(to_string(Counter::differences_explained) == "differences_explained"sv);
  CHECK(to_string(Counter::changes_told_again) == "changes_told_again"sv);
}

void expect_switch(ConfigBuilder& (ConfigBuilder::*set)(bool), bool Config::*field) {
  for (const bool on : {false, true}) {
    CHECK((ConfigBuilder{}.with_name("anna").*set)(on).build().value().*field == on);
  }
}

TEST_F(Additions, settings) {
  expect_switch(&ConfigBuilder::with_adaptive_ack_timeout, &Config::adaptive_ack_timeout);
  expect_switch(&ConfigBuilder::with_early_verdict, &Config::early_verdict);
  expect_switch(&ConfigBuilder::with_private_checks, &Config::private_checks);
  expect_switch(&ConfigBuilder::with_self_doubt, &Config::self_doubt);
  expect_switch(&ConfigBuilder::with_refusals, &Config::refusals);
  expect_switch(&ConfigBuilder::with_verification, &Config::verification);
  expect_switch(&ConfigBuilder::with_staggered_probes, &Config::staggered_probes);
  expect_switch(&ConfigBuilder::with_flap_damping, &Config::flap_damping);
  expect_switch(&ConfigBuilder::with_eager_gossip, &Config::eager_gossip);
  Config built = *ConfigBuilder{}
                      .with_name("anna")
                      .with_refused_timeout(700ms)
                      .with_bonds(5)
                      .with_witness_timeout(9s)
                      .with_allowed("127.0.0.0/8, ::1/128")
                      .build();
  CHECK(built.refused_timeout == 700ms && built.bonds == 5 && built.witness_timeout == 9s);
  CHECK(built.allowed.size() == 2 && session::check_keys(built));
  use_memberlist_detector(built);
  CHECK(built.bonds == 0 && !built.refusals);
  CHECK(!ConfigBuilder{}.with_name("anna").with_memberlist_detector(true).build()->refusals);
}

TEST_F(Additions, values) {
  CHECK(Endpoint::from_ip("224.0.0.1", 1)->is_group());
  CHECK(Endpoint::from_ip("no address", 1).value_or(Endpoint{}).port == 0);
  CHECK(Endpoint{{0xfe, 0x80}, 1}.is_link_local());
  const std::array<Fact::Field, 2> fields{{{"member", "anna"}, {"votes", std::int64_t{3}}}};
  const Fact fact{Fact::Level::info, Fact::Id::serf_name_vote, {}, fields};
  CHECK(fact.text("member") == "anna" && fact.number("votes") == 3);
}

TEST_F(Additions, node_calls) {
  Gossipod anna = *Gossipod::start(config("anna", "10.0.0.1:1"), parts);
  Gossipod bert = *Gossipod::start(config("bert", "10.0.0.2:1"), parts);
  CHECK(anna.stats().bonds == 0);
  const std::vector<std::string> seeds{"10.0.0.1:1"};
  CHECK(bert.join(seeds, JoinOptions{.grace = 2s}) && bert.set_seeds(seeds));
  const Member member = *bert.members().find("anna");
  bool answered = false;
  Async::ping_at(bert, "anna", member.endpoint, {},
                 [&](const Result<Duration>& time) { answered = time.has_value(); });
  loop->run_for(1s);
  CHECK(answered && bert.fail("watchdog", 5s));
  std::optional<Event> event = anna.next_event(5s);
  while (event && event->kind != Event::Kind::dead) event = anna.next_event(5s);
  CHECK(event && event->by == "watchdog" && event->evidence == Evidence::none);
}

}  // namespace
