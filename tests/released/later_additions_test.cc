// What the C++ headers gained in 0.3.0 and 0.4.0: isolation, multicast and more virtual faults.
#include <gossipod/async.h>
#include <gossipod/leader.h>
#include <gossipod/limits.h>
#include <gossipod/rendezvous.h>
#include <gossipod/serf.h>
#include <gossipod/serf_members.h>
#include <gossipod/swim/node.h>

#include "virtual_cluster.h"

namespace {

using namespace gossipod;
using namespace released;
using namespace std::literals;
using LaterAdditions = VirtualCluster;

static_assert(limits::multicast_window_bytes > 0);
static_assert(limits::multicast_stall_seconds > 0);
static_assert(limits::multicast_retention_seconds > 0);
static_assert(limits::multicast_reorder_max > 0);
static_assert(limits::multicast_inbox_bytes > 0);
static_assert(limits::multicast_sessions_spare > 0);
static_assert(limits::multicast_replies_max > 0);
static_assert(limits::sends_waiting_max > 0);
static_assert(limits::serf_direct_rate > 0);
static_assert(limits::serf_early_max > 0);

// Programs override these, so the types must stay exact.
struct LaterHandler : EventHandler {
  void on_isolated() override { calls += "isolated "; }
  void on_reconnected() override { calls += "reconnected "; }
  void on_missed(const Endpoint& /*from*/, std::uint64_t count) override { missed += count; }
  std::string calls;
  std::uint64_t missed = 0;
};

// The following functions only have to compile.
[[maybe_unused]] bool drive_multicast(swim::Node& node, TimePoint now, Bytes payload) {
  const Result<void> broadcast = node.try_broadcast(now, payload);
  const Result<void> sent = node.multicast(now, payload, {.deadline = now, .also_gossip = true});
  const std::optional<swim::GossipCopy> copy = node.poll_gossip_copy();
  const std::vector<const swim::Identity*> others = node.members_without_multicast();
  return broadcast && sent && node.uses_multicast() && node.needs_gossip() && others.empty() &&
         copy && copy->payload.empty() && copy->deadline == swim::MulticastOptions{}.deadline;
}

[[maybe_unused]] void fill_later(swim::NodeContext& context, swim::Event& event) {
  using enum swim::Event::Kind;
  context.wall_clock = 1s;
  for (const swim::Event::Kind kind : {isolated, reconnected, swim::Event::Kind::missed}) {
    event.kind = kind;
  }
  event.multicast_at = std::optional<TimePoint>{};
  event.missed = 1;
}

[[maybe_unused]] wire::SyncFields fill_later(wire::Ping& ping, wire::Ack& ack, wire::Nack& nack) {
  ack.uptime = ping.uptime = 1;
  nack.frame = Bytes{};
  const wire::SyncFields sync{.level = 1, .next = 2, .since = 3, .digest = 4};
  return wire::PushPull{true, 0, {}, {}, sync}.sync();
}

[[maybe_unused]] std::size_t inject(VirtualLoop& loop, const Endpoint& one, const Endpoint& other) {
  loop.cut_streams(one, other);
  loop.reject_streams(one, other);
  loop.lose_host(one);
  loop.boot_host(one);
  loop.forget_flows(one, VirtualUnknownFlow::drop);
  loop.set_flow_timeout(one, 1s, VirtualUnknownFlow::reset);
  using enum VirtualProxy;
  for (const auto proxy : {none, accept_and_close, accept_and_ignore}) loop.set_proxy(one, proxy);
  const VirtualKeptStreams kept = loop.kept_streams(one);
  return kept.opened + kept.accepted + kept.stale + kept.not_kept;
}

TEST_F(LaterAdditions, enumerators_and_settings) {
  expect_named(Event::Kind::isolated, 9, "isolated");
  expect_named(Event::Kind::reconnected, 10, "reconnected");
  expect_named(Event::Kind::missed, 11, "missed");
  expect_named(serf::Event::Kind::missed, 8, "missed");
  expect_named(Fact::Id::reconnected, 40, "reconnected");
  expect_named(Fact::Id::name_in_use, 41, "name_in_use");
  expect_named(Fact::Id::name_released, 42, "name_released");
  expect_named(Fact::Id::messages_missed, 43, "messages_missed");
  CHECK(to_string(Counter::broadcasts_retransmitted) == "broadcasts_retransmitted"sv);
  CHECK(to_string(Counter::broadcasts_refused) == "broadcasts_refused"sv);
  CHECK(to_string(Counter::broadcasts_missed) == "broadcasts_missed"sv);
  const auto built = ConfigBuilder{}.with_name("anna").with_broadcast_bandwidth(5000).build();
  CHECK(built->broadcast_bandwidth == 5000 && serf::Event{}.missed == 0);
  Event event;
  event.kind = Event::Kind::missed;
  event.missed = 3;
  LaterHandler handler;
  handler.on_event(event);
  CHECK(handler.missed == 3);
}

TEST_F(LaterAdditions, isolation) {
  Gossipod anna = *Gossipod::start(config("anna", "10.0.0.1:1"), parts);
  const auto handler = std::make_shared<LaterHandler>();
  parts.handler = handler;
  Gossipod bert = *Gossipod::start(config("bert", "10.0.0.2:1"), parts);
  CHECK(bert.join("10.0.0.1:1", 5s) && !bert.isolated());
  loop->set_group(bert.local_member().endpoint, 1);
  loop->run_for(60s);
  CHECK(bert.isolated() && bert.stats().isolated == 1);
  loop->heal_all();
  loop->run_for(120s);
  CHECK(handler->calls == "isolated reconnected ");
}

TEST_F(LaterAdditions, broadcasts_arrive_or_are_reported_as_missed) {
  Config small = config("anna", "10.0.0.1:1"), slow = config("bert", "10.0.0.2:1");
  small.event_queue_bytes = slow.broadcast_bandwidth = 4096;
  Gossipod anna = *Gossipod::start(small, parts), bert = *Gossipod::start(slow, parts);
  CHECK(bert.join("10.0.0.1:1", 5s));
  loop->run_for(5s);
  const std::string data(1000, 'x');
  std::uint64_t sent = 0, received = 0, missed = 0;
  while (sent < 10'000 && bert.broadcast(data)) ++sent;
  CHECK(bert.broadcast(data).error().code == Errc::busy);
  for (int i = 0; i < 10; ++i) sent += bert.broadcast_within(data, 60s) ? 1U : 10'000U;
  Async::broadcast_within(bert, data, 60s, {}, [&](const Result<void>& done) { sent += !!done; });
  loop->run_for(60s);
  while (const auto event = anna.next_event()) {
    received += event->kind == Event::Kind::message ? 1U : 0U;
    missed += event->missed;
  }
  CHECK(missed > 0 && received + missed == sent);
}

TEST_F(LaterAdditions, serf_calls) {
  const serf::Options options{.tags = {{"candidate", "7"}}};
  Serf anna = *Serf::start(config("anna", "10.0.0.1:1"), {}, nullptr, parts);
  Serf bert = *Serf::start(config("bert", "10.0.0.2:1"), options, nullptr, parts);
  CHECK(bert.join("10.0.0.1:1", 5s) && !bert.isolated() && bert.node().send("anna", "hello"));
  int succeeded = 0;
  const auto count = [&](const Result<void>& result) { succeeded += result ? 1 : 0; };
  CHECK(bert.event_within("x", "", false, 5s));
  SerfAsync::event_within(bert, "y", "", false, 5s, {}, count);
  loop->run_for(5s);
  std::string names;
  while (const auto event = anna.next_event()) names += event->name;
  CHECK(names == "xy" || names == "yx");

  const std::vector<serf::Member> members = anna.members();
  CHECK(serf::members_of(members).find("bert") && leader_hint(members).value().name == "bert");
  CHECK(candidacy(members, std::chrono::system_clock::time_point{7s}) == "candidate=7000");
  CHECK(std::stoull(candidate_tag(members)) > 7);
  CHECK(Rendezvous{members}.owner("customer 17")->name() == "anna");
  const Rendezvous tagged{members, [](const serf::Member& member) { return member.tags.size(); }};
  CHECK(tagged.owner("customer 17")->name() == "bert");

  CHECK(bert.leave_for_restart(60s));
  SerfAsync::leave_for_restart(anna, {}, count);
  loop->run_for(20s);
  CHECK(succeeded == 2);
}

}  // namespace
