#include "world.h"

#include <gossipod/assert.h>
#include <gossipod/session/session.h>

#include <algorithm>
#include <map>
#include <utility>

#include "runtime/driver.h"
#include "runtime/framed/framed_link.h"
#include "runtime/turn_buffers.h"
#include "valve.h"

namespace gossipod::sim {

// What the members of one world share, as the members of one loop do.
struct World::Shared {
  explicit Shared(std::uint64_t seed) : pool{std::make_shared<swim::IdentityPool>(seed)} {}
  std::shared_ptr<swim::IdentityPool> pool;
  runtime::TurnBuffers buffers;
  session::Scratch scratch;
};

constexpr std::uint16_t member_port = 7946;
constexpr std::uint16_t nat_port = 17946;
constexpr std::string_view proxy_ip = "127.0.0.6";

// driver ── FramedLink, unless the member lacks it ── Valve ── virtual link
struct World::Running final : runtime::TransportHost {
  using Session = session::Session<swim::Node>;
  explicit Running(const Loop& shared) : loop{shared} {}

  [[nodiscard]] TimePoint read_clock() override { return loop.now(); }
  [[nodiscard]] Endpoint advertised() const override {
    const swim::Node& node = session->machine();
    return node.member(node.self()).identity->endpoint();
  }
  [[nodiscard]] bool is_short_of_descriptors() const override { return false; }

  const Loop& loop;
  Counters counters;
  std::optional<runtime::Driver<Session>> driver;
  std::unique_ptr<Link> link;  // owns the next two
  runtime::FramedLink* framed = nullptr;
  Valve* valve = nullptr;
  std::optional<Session> session;
  std::uint32_t turns = 0;
  std::uint32_t overdue_turns = 0;  // running
  // The largest incarnation it was told of each member, at one address.
  std::map<std::string, std::pair<Endpoint, Incarnation>, std::less<>> newest;
  std::map<Endpoint, TimePoint> last_input;  // by source; see WorldOptions::measures_silence

  ~Running() {
    if (driver) driver->part();
    link.reset();
    session.reset();
  }
};

World::World(std::uint64_t seed, WorldOptions options)
    : seed_{seed},
      options_{std::move(options)},
      loop_{{.seed = seed, .conditions = options_.weather}},
      shared_{std::make_unique<Shared>(seed)},
      members_(options_.members) {}

World::~World() {
  for (Member& member : members_) member.node.reset();
}

std::string World::name_of(std::size_t member) { return "m" + std::to_string(member); }

Endpoint World::endpoint_of(std::size_t member) {
  const std::string ip =
      "10.0." + std::to_string(member / 250) + "." + std::to_string(1 + member % 250);
  return *Endpoint::from_ip(ip, member_port);
}

void World::put_behind_nat(std::size_t member) {
  Endpoint outside = address_of(member);
  outside.port = nat_port;
  loop_.set_nat(address_of(member), outside);
}

void World::put_behind_proxy(std::size_t member, VirtualProxy proxy) {
  loop_.set_proxy(address_of(member), proxy);
  members_[member].has_proxy = true;
  if (runs(member)) members_[member].node->valve->accept_from(*Endpoint::from_ip(proxy_ip, 0));
}

void World::attach(std::size_t index, const Config& config, Running& node, Observer* observer) {
  std::unique_ptr<runtime::FramedLink> framed;
  if (!options_.lacks_framing || !options_.lacks_framing(index)) {
    const runtime::TransportContext context{&node, &loop_.entropy(), &node.counters, observer,
                                            options_.connections_max};
    framed = std::make_unique<runtime::FramedLink>(*node.driver, config, context);
  }
  auto valve = std::make_unique<Valve>(framed ? static_cast<Sink&>(*framed) : *node.driver);
  auto attached = loop_.attach(
      {config.bind, config.socket_buffer_bytes, config.accepts(PacketTransport::udp)}, *valve);
  GOSSIPOD_ASSERT(attached.has_value());
  valve->own(std::move(*attached));
  if (members_[members_[index].host.value_or(index)].has_proxy) {
    valve->accept_from(*Endpoint::from_ip(proxy_ip, 0));
  }
  node.framed = framed.get();
  node.valve = valve.get();
  node.link = std::move(valve);
  if (!framed) return;
  framed->own(std::move(node.link));
  node.link = std::move(framed);
}

Config World::config_of(std::size_t member) const {
  ConfigBuilder builder;
  builder.with_name(name_of(member))
      .with_bind(to_string(address_of(member)))
      .with_network_type(options_.network)
      .with_metadata(members_[member].metadata);
  auto config = builder.build();
  GOSSIPOD_ASSERT(config.has_value());
  if (options_.configure) options_.configure(member, *config);
  return *std::move(config);
}

void World::start(std::size_t index) {
  Member& member = members_[index];
  GOSSIPOD_ASSERT(member.node == nullptr);
  const Config config = config_of(index);
  auto node = std::make_unique<Running>(loop_);
  node->driver.emplace(shared_->buffers, node->counters,
                       [this, index](TimePoint now) { on_turn(index, now); });
  Observer* const observer = options_.observer ? options_.observer(index) : nullptr;
  attach(index, config, *node, observer);
  Link& link = *node->link;
  if (options_.measures_silence) {
    node->valve->on_input([this, &last = node->last_input](const Endpoint& from) {
      Endpoint source = from;
      if (source.port == nat_port) source.port = member_port;
      last[source] = now();
    });
  }
  // Each life of each member has dice of its own.
  const std::uint64_t dice = seed_ * 1'000'003 + index * 1009 + member.lives++;
  const Duration ahead = options_.wall_clock ? options_.wall_clock(index) : Duration{0};
  if (options_.on_start) options_.on_start(index, config);
  swim::NodeContext context{.seed = dice,
                            .local = link.local(),
                            .sends_from_local = link.sends_from_local(),
                            .keeps_streams = link.keeps_streams(),
                            .pool = shared_->pool,
                            .delegate = nullptr,
                            .observer = observer,
                            .counters = &node->counters,
                            .wall_clock = now().time_since_epoch() + ahead,
                            .stream_ends = [&link](StreamId id) { return link.ends(id); }};
  if (runtime::FramedLink* const framed = node->framed) {
    context.use_connection = std::bind_front(&runtime::FramedLink::use_connection, framed);
  }
  const session::SessionContext around{.entropy = &loop_.entropy(),
                                       .scratch = &shared_->scratch,
                                       .observer = observer,
                                       .counters = &node->counters,
                                       .link_secured = false};
  swim::Node machine{config, context, loop_.now()};
  machine.on_wall_clock(*loop_.wall_clock_ahead());
  node->session.emplace(config, around, std::move(machine));
  node->driver->join(*node->session, link, config.packet_bytes);
  member.node = std::move(node);
  loop_.reschedule(*member.node->valve);
  if (options_.seeds) look_up_seeds(index);
}

// As on a real loop, the answer comes on a later turn.
void World::look_up_seeds(std::size_t index) {
  loop_.post([this, index, life = members_[index].lives] {
    if (!runs(index) || members_[index].lives != life) return;
    machine(index).on_seeds(now(), options_.seeds(index));
    touch(index);
  });
}

// It was called outside of a turn.
void World::touch(std::size_t member) {
  members_[member].node->driver->touch();
  loop_.reschedule(*members_[member].node->valve);
}

void World::start_all_joined() {
  for (std::size_t i = 0; i < members_.size(); ++i) {
    start(i);
    if (i > 0) join(i, 0);
    run_for(std::chrono::milliseconds{20});
  }
}

swim::Node& World::machine(std::size_t member) {
  GOSSIPOD_ASSERT(runs(member));
  return members_[member].node->session->machine();
}

void World::join(std::size_t member, std::size_t seed) {
  machine(member).join(now(), 0, {address_of(seed), {}});
  touch(member);
}

swim::OperationId World::leave(std::size_t member) {
  outcomes_.emplace_back();
  machine(member).leave(now(), outcomes_.size());
  touch(member);
  return outcomes_.size();
}

void World::remove(std::size_t member, std::size_t whom) {
  machine(member).remove(now(), 0, name_of(whom));
  touch(member);
}

void World::set_metadata(std::size_t member, std::string_view metadata) {
  members_[member].metadata = metadata;
  machine(member).set_metadata(now(), 0, metadata);
  touch(member);
}

void World::move(std::size_t member, const Endpoint& to) {
  machine(member).move(now(), 0, to);
  touch(member);
}

bool World::broadcast(std::size_t member, std::string_view data) {
  const bool accepted = machine(member).try_broadcast(now(), as_bytes(data)).has_value();
  touch(member);
  return accepted;
}

void World::send(std::size_t member, std::size_t to, std::string_view data) {
  outcomes_.emplace_back();
  machine(member).send(now(), outcomes_.size(), {address_of(to), {}}, as_bytes(data));
  touch(member);
}

Result<Stamp> World::update_state(std::size_t member, const StateBatch& batch) {
  Result<Stamp> stamp = machine(member).update_state(now(), batch);
  touch(member);
  return stamp;
}

swim::OperationId World::sync_state(std::size_t member) {
  outcomes_.emplace_back();
  machine(member).sync_state(now(), outcomes_.size());
  touch(member);
  return outcomes_.size();
}

std::optional<Result<void>> World::outcome(swim::OperationId operation) const {
  return outcomes_[operation - 1];
}

void World::kill(std::size_t member) {
  GOSSIPOD_ASSERT(runs(member));
  loop_.kill(address_of(member));
  members_[member].node.reset();
}

void World::lose_host(std::size_t member) {
  loop_.lose_host(address_of(member));
  members_[member].node.reset();
}

void World::restart(std::size_t member, std::string_view metadata) {
  if (runs(member)) kill(member);
  members_[member].metadata = metadata;
  start(member);
}

void World::stall(std::size_t member, Duration how_long) {
  members_[member].stalled_until = now() + how_long;
  loop_.stall(address_of(member), how_long);
}

void World::hold(std::size_t member) { members_[member].node->valve->shut(); }

void World::freeze(std::size_t member) {
  Running& running = *members_[member].node;
  const std::uint64_t before = running.counters[Counter::probes];
  running.valve->freeze([&running, before] { return running.counters[Counter::probes] > before; });
}

void World::release(std::size_t member) {
  members_[member].node->valve->release(now());
  touch(member);
}

void World::say(std::size_t member, std::size_t to, Bytes datagram) {
  const TxDatagram forged{{address_of(to), {}}, datagram};
  members_[member].node->valve->send({&forged, 1});
}

void World::cut(std::size_t from, std::size_t to) { loop_.cut(address_of(from), address_of(to)); }

void World::deafen(std::size_t member) {
  for (std::size_t other = 0; other < members_.size(); ++other) {
    if (other != member) loop_.cut_datagrams(address_of(other), address_of(member));
  }
}

void World::mute(std::size_t member) {
  for (std::size_t other = 0; other < members_.size(); ++other) {
    if (other != member) loop_.cut_datagrams(address_of(member), address_of(other));
  }
}

void World::limit_datagrams(std::size_t member, std::size_t bytes) {
  members_[member].node->valve->limit_datagrams(bytes);
}

void World::split(std::size_t first_of_second_half) {
  for (std::size_t i = first_of_second_half; i < members_.size(); ++i) {
    loop_.set_group(address_of(i), 1);
  }
}

void World::heal() { loop_.heal_all(); }

bool World::until(const std::function<bool()>& holds, Duration within) {
  const TimePoint end = now() + within;
  while (!holds()) {
    if (now() >= end) return false;
    run_for(std::min<Duration>(std::chrono::milliseconds{50}, end - now()));
  }
  return true;
}

std::optional<MemberState> World::sees(std::size_t who, std::size_t whom) const {
  const swim::Node& node = members_[who].node->session->machine();
  const auto index = node.find(name_of(whom));
  if (!index) return std::nullopt;
  return node.member(*index).state;
}

bool World::everyone_sees(std::size_t whom, MemberState state) const {
  for (std::size_t i = 0; i < members_.size(); ++i) {
    if (i != whom && runs(i) && sees(i, whom) != state) return false;
  }
  return true;
}

bool World::anyone_sees(std::size_t whom, MemberState state) const {
  for (std::size_t i = 0; i < members_.size(); ++i) {
    if (i != whom && runs(i) && sees(i, whom) == state) return true;
  }
  return false;
}

bool World::gone_everywhere(std::size_t whom) const {
  return !anyone_sees(whom, MemberState::alive) && !anyone_sees(whom, MemberState::suspect);
}

bool World::settled() const {
  for (std::size_t whom = 0; whom < members_.size(); ++whom) {
    const bool fine = runs(whom) ? everyone_sees(whom, MemberState::alive) : gone_everywhere(whom);
    if (!fine) return false;
  }
  return true;
}

Incarnation World::incarnation(std::size_t member) const {
  const swim::Node& node = members_[member].node->session->machine();
  return node.member(node.self()).incarnation;
}

std::string World::metadata(std::size_t who, std::size_t whom) const {
  const swim::Node& node = members_[who].node->session->machine();
  const auto index = node.find(name_of(whom));
  return index ? std::string{as_text(node.member(*index).identity->metadata())} : std::string{};
}

std::size_t World::count(swim::Event::Kind kind) const {
  return static_cast<std::size_t>(std::ranges::count(heard_, kind, &Heard::kind));
}

std::uint64_t World::counter(std::size_t member, Counter counter) const {
  return members_[member].node->counters[counter];
}

Stats World::gauges(std::size_t member) const {
  Running& running = *members_[member].node;
  Stats stats;
  running.session->machine().fill(stats);
  stats.streams_open = running.session->streams();
  stats.packet_connections = running.framed != nullptr ? running.framed->connections() : 0;
  return stats;
}

void World::on_turn(std::size_t index, TimePoint now) {
  Running& running = *members_[index].node;
  listen(index, now);
  while (const auto update = running.session->machine().poll_state_update()) {
    if (options_.on_state) options_.on_state(index, *update);
  }
  if (running.session->machine().poll_seeds()) look_up_seeds(index);
  // Nothing stays due in the past, but for the few turns in which a flood comes first.
  const bool overdue = running.session->machine().next_deadline() <= now;
  running.overdue_turns = overdue ? running.overdue_turns + 1 : 0;
  GOSSIPOD_ASSERT(running.overdue_turns <= 9);
  if (running.turns++ % options_.check_every == 0) running.session->machine().check_invariants();
}

void World::listen(std::size_t index, TimePoint now) {
  Running& running = *members_[index].node;
  while (const auto event = running.session->poll_event()) {
    if (event->kind == swim::Event::Kind::message) {
      received_.push_back({now, index, {event->payload.begin(), event->payload.end()}});
    }
    if (event->kind == swim::Event::Kind::missed)
      missed_.push_back({index, event->from, event->missed});
    if (event->kind == swim::Event::Kind::done && event->operation <= outcomes_.size()) {
      outcomes_[event->operation - 1] = event->error ? Result<void>{*event->error} : Result<void>{};
    }
    if (!event->who) continue;
    Heard& heard = heard_.emplace_back();
    heard.at = now;
    heard.by = index;
    heard.kind = event->kind;
    heard.about = event->who->name();
    heard.incarnation = event->incarnation;
    if (event->other) heard.accuser = event->other->name();
    heard.evidence = event->evidence;
    if (options_.measures_silence) heard.silence = now - running.last_input[event->who->endpoint()];
    const bool about_isolation =
        event->kind == swim::Event::Kind::isolated || event->kind == swim::Event::Kind::reconnected;
    if (about_isolation) continue;

    // Incarnations only grow, unless the name moved to another address.
    auto& [endpoint, newest] = running.newest[heard.about];
    if (event->kind != swim::Event::Kind::conflict) {
      GOSSIPOD_ASSERT(endpoint != event->who->endpoint() || event->incarnation >= newest ||
                      event->kind == swim::Event::Kind::join);
      endpoint = event->who->endpoint();
      newest = event->incarnation;
    }
    if (event->kind != swim::Event::Kind::dead) continue;
    for (std::size_t i = 0; i < members_.size(); ++i) {
      const bool healthy = runs(i) && !is_stalled(i);
      if (healthy && heard.about == name_of(i)) ++false_positives_;
    }
  }
}

}  // namespace gossipod::sim
