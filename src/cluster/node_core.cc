#include "cluster/node_core.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <limits>
#include <type_traits>
#include <utility>

#include "cluster/join/join.h"
#include "cluster/node_config.h"
#include "runtime/sockets/routes.h"
#include "swim/common/own_identity.h"

namespace gossipod::cluster {
namespace {

Parts complete_parts(Parts parts) {
  if (parts.observer == nullptr) parts.observer = std::make_shared<StderrObserver>();
  parts.loop = nullptr;  // whoever runs on a loop must not keep it
  return parts;
}

// Seconds since 1970, by the wall clock: good until 2106, and below what is believed about us.
Incarnation clock_incarnation() {
  using std::chrono::seconds;
  const auto since = std::chrono::system_clock::now().time_since_epoch();
  const auto count = std::chrono::duration_cast<seconds>(since).count();
  constexpr std::int64_t most =
      std::numeric_limits<std::uint32_t>::max() - std::int64_t{limits::incarnation_guard} - 1;
  return Incarnation{static_cast<std::uint32_t>(std::clamp<std::int64_t>(count, 1, most))};
}

// Tells the outcome of an operation to whoever gave the command.
template <class T>
NodeCore::Operation outcome_to(const PendingPointer<T>& pending) {
  return [pending](const swim::Event& event) {
    if (event.kind == swim::Event::Kind::delayed) return;
    if (event.error) return pending->complete(*event.error);
    if constexpr (std::is_void_v<T>) {
      pending->complete({});
    } else {
      pending->complete(event.round_trip);
    }
  };
}

}  // namespace

NodeCore::NodeCore(const Parts& parts, std::shared_ptr<Layer> layer)
    : parts_{complete_parts(parts)},
      layer_{std::move(layer)},
      handled_{parts.handler != nullptr},
      members_{nullptr},
      sources_{[this](const Place& place, SeedSources::Done done) {
                 look_up(
                     place, [] { return true; }, std::move(done), !parts_.link_factory);
               },
               [this](const std::vector<Endpoint>& all) { tell_seeds(all); }} {}

NodeCore::~NodeCore() { GOSSIPOD_ASSERT(!session_); }

// --- Beginning and ending

Result<void> NodeCore::open(SharedLoop& shared, const Config& config) {
  GOSSIPOD_ASSERT(loop_ == nullptr && events_ == nullptr);
  Loop& loop = shared.loop();
  Counters& counters = published_.counters();
  driver_.emplace(
      shared.buffers(), counters, [this](TimePoint now) { publish(now); },
      runtime::DriverOptions{config.drain_before_judging, parts_.observer.get()});
  if (auto attached = attach(shared, config); !attached) {
    abandon();
    return attached.error();
  }
  bind_port_ = link_->local().port;
  const auto fitted = fit_config(config, *link_, choose_address(config, loop));
  if (!fitted) {
    abandon();
    return fitted.error();
  }
  loop.on_advertised(link_->local(), swim::advertised(*fitted, link_->local()));

  const TimePoint now = loop.now();
  swim::NodeContext node;
  node.seed = shared.draw_seed();
  node.local = link_->local();
  node.sends_from_local = link_->sends_from_local();
  node.keeps_streams = link_->keeps_streams();
  node.stream_ends = [this](StreamId stream) { return link_->ends(stream); };
  node.pool = shared.pool();
  if (config.incarnation_from_clock) node.incarnation = clock_incarnation();
  if (config.state) {
    node.wall_clock = now.time_since_epoch() + loop.wall_clock_ahead().value_or(Duration{0});
    states_ = std::make_unique<PublishedStates>();
  }
  node.delegate = delegate();
  node.observer = parts_.observer.get();
  node.counters = &counters;
  // In Serf whoever has left stays out until it joins again, also if it was a seed.
  node.retries_seeds = retries_seeds_ = layer_ == nullptr || config.join_retry > Duration{0};
  session::SessionContext around;
  around.entropy = &loop.entropy();
  around.scratch = &shared.scratch();
  around.observer = parts_.observer.get();
  around.counters = &counters;
  around.link_secured = link_->secured();
  session_.emplace(*fitted, around,
                   layer_ ? Protocol{*layer_, layer_->open(*this, shared, *fitted, node, now)}
                          : Protocol{swim::Node{*fitted, node, now}});
  driver_->join(*session_, *link_, fitted->packet_bytes);
  max_broadcast_bytes_ = machine().max_broadcast_bytes();

  loop_ = &shared;
  shared.nodes().push_back(this);
  events_ = std::make_shared<EventQueue>(config.event_queue_bytes);
  make_runner(shared);
  lookups_.begin(loop, config);
  members_ = MembersBuilder{shared.pool()};
  published_.set_self(machine().self(), loop.body());
  published_.set_running(true);
  look_at_wall_clock_at_ = {};
  tell_started(now, config);
  follow_address();
  publish(now);
  touch();
  return {};
}

void NodeCore::touch() {
  driver_->touch();
  loop_->loop().reschedule(*driver_);
}

Result<void> NodeCore::attach(SharedLoop& shared, const Config& config) {
  Loop& loop = shared.loop();
  const LinkOptions options{config.bind, config.socket_buffer_bytes};
  // Like Serf's, a Serf node's 0.0.0.0 includes IPv6 where the system has it.
  const bool needs_v6 = config.advertise && !config.advertise->is_v4();
  if (has_sockets(loop) && config.bind.is_v4() && config.bind.is_unspecified() &&
      (needs_v6 || layer_)) {
    const Endpoint both = *Endpoint::from_ip("::", config.bind.port);
    auto link = loop.attach({both, config.socket_buffer_bytes}, *driver_);
    if (!link && needs_v6) return link.error();
    if (link) {
      link_ = std::move(*link);
      return {};
    }
  }
  if (parts_.link_factory) turns_ = loop.drive(*driver_);
  auto link = parts_.link_factory ? parts_.link_factory(loop, options, *driver_)
                                  : loop.attach(options, *driver_);
  if (!link) return link.error();
  if (*link == nullptr) return Error{Errc::invalid_config, "link_factory", "returned no link"};
  link_ = std::move(*link);
  return {};
}

swim::Delegate* NodeCore::delegate() {
  if (parts_.user_broadcasts == nullptr) return parts_.delegate.get();
  bridge_.emplace(*parts_.user_broadcasts, parts_.delegate.get());
  return &*bridge_;
}

void NodeCore::make_runner(SharedLoop& shared) {
  if (!handled_) return;
  runner_ = std::make_shared<HandlerRunner>(parts_.handler, events_, executor(shared),
                                            on_handler_failure(shared));
  runner_->hold();
}

void NodeCore::release_handlers(const PendingPointer<void>& pending) {
  if (layer_) layer_->release_handler();
  if (runner_ != nullptr) runner_->release();
  pending->complete({});
}

Executor NodeCore::executor(SharedLoop& shared) {
  if (parts_.executor) return parts_.executor;
  if (!shared.loop().turned_by_caller()) return shared.dispatcher().executor();
  handled_here_ = true;
  // Runs on the loop, so the loop is there.
  return [loop = &shared.loop()](std::function<void()> task) { loop->post(std::move(task)); };
}

std::function<void(std::string)> NodeCore::on_handler_failure(SharedLoop& shared) {
  // An observer is called on the loop's thread only.
  return [core = weak_from_this(), weak = shared.weak_from_this()](std::string what) {
    const auto alive = weak.lock();
    if (alive == nullptr) return;
    alive->post([core, what = std::move(what)] {
      const auto node = core.lock();
      if (node == nullptr || node->loop_ == nullptr) return;
      node->published_.counters().add(Counter::handler_exceptions);
      node->tell(node->loop_->loop().now(), Fact::Level::error, Fact::Id::handler_failed,
                 {{"what", what}});
    });
  };
}

void NodeCore::close() {
  if (loop_ == nullptr) return;
  SharedLoop& shared = *std::exchange(loop_, nullptr);
  published_.set_running(false);
  tell(shared.loop().now(), Fact::Level::info, Fact::Id::stopped, {});
  driver_->part();
  if (queue_state_events() && runner_ != nullptr) runner_->wake();
  complete_state_writes();
  abandon();
  if (layer_) layer_->close();
  members_ = MembersBuilder{nullptr};
  if (states_) states_->clear();
  std::erase(shared.nodes(), this);
  sources_.clear();
  address_.reset();
  lookups_.end(stopped());
  next_call_.reset();
  calls_.clear();
  if (waiting_sends_) waiting_sends_->fail_all(stopped());
  for (const auto& [id, operation] : std::exchange(operations_, {})) operation(stopped_event());
  events_->close(handled_);
  for (const Watch& watch : std::exchange(watches_, {})) watch.pending->complete(stopped());
}

swim::Event NodeCore::stopped_event() {
  swim::Event event;
  event.kind = swim::Event::Kind::done;
  event.error = stopped();
  return event;
}

void NodeCore::abandon() {
  link_.reset();  // before its sink
  turns_.reset();
  session_.reset();
  driver_.reset();
}

void NodeCore::stop_handler() {
  if (runner_ != nullptr) {
    runner_->stop(handled_here_);
    events_->close();
  }
  if (layer_) layer_->finish();
}

// --- Commands

void NodeCore::join(const std::shared_ptr<Join>& request, bool replay,
                    std::optional<Duration> timeout) {
  if (timeout) {
    call_in(bounded(*timeout), [this, weak = std::weak_ptr{request}] {
      if (const auto held = weak.lock()) held->give_up(Errc::timed_out);
      sweep();
    });
  }
  if (Layer* const layer = open_layer()) {
    const auto begun = layer->begin_join(replay, [weak = std::weak_ptr{request}] {
      const auto held = weak.lock();  // a seed may answer after a timeout
      return held != nullptr && (!held->over() || held->given_up());
    });
    if (!begun) return request->complete(begun.error());
  }
  request->start(*this);
}

Result<void> NodeCore::check_message(std::string_view data) const {
  return open_layer() != nullptr ? layer_->check_message(data) : Result<void>{};
}

void NodeCore::leave(const PendingPointer<void>& pending, bool for_restart) {
  sources_.clear();
  leaves_.push_back(pending);
  if (Layer* const layer = open_layer()) return layer->leave(pending, for_restart);
  operate(outcome_to(pending), &swim::Node::leave);
}

void NodeCore::fail(const PendingPointer<void>& pending, const std::string& by) {
  leaves_.push_back(pending);
  operate(outcome_to(pending), &swim::Node::fail, by);
}

// A call that still waits for capacity would succeed and then be lost, as the process may stop now.
// A leave can end in the node or in a layer, so this looks at its result.
void NodeCore::fail_sends_after_leave() {
  bool ended = false;
  std::erase_if(leaves_, [&](const auto& pending) {
    const bool over = pending->over();
    ended = ended || (over && !pending->given_up());
    return over;
  });
  if (ended && waiting_sends_) {
    waiting_sends_->fail_all(Error{Errc::left, {}, "the node left while this call was waiting"});
  }
}

// The caller's timeout can end a leave at any time, and its error must give the reason.
void NodeCore::explain_leaves() {
  if (leaves_.empty() || loop_ == nullptr) return;
  const std::string_view obstacle = machine().leave_obstacle();
  for (const auto& pending : leaves_) {
    pending->explain(obstacle.empty() ? "the leave is still being gossiped" : obstacle);
  }
}

void NodeCore::set_metadata(const PendingPointer<void>& pending, const std::string& metadata) {
  if (const Layer* const layer = open_layer()) {
    if (auto checked = layer->check_metadata(metadata); !checked) return pending->complete(checked);
  }
  operate(outcome_to(pending), &swim::Node::set_metadata, metadata);
}

void NodeCore::send(const PendingPointer<void>& pending, const std::string& member,
                    const std::string& data, bool reliable) {
  if (loop_ == nullptr) return pending->complete(stopped());
  if (auto checked = check_message(data); !checked) return pending->complete(checked);
  const swim::Node& known = machine();
  const auto index = known.find(member);
  const swim::MemberView found = index ? known.member(*index) : swim::MemberView{};
  const bool lives = found.state == MemberState::alive || found.state == MemberState::suspect;
  if (found.identity == nullptr || !lives) {
    return pending->complete(Error{Errc::unknown_member, member, "no live member has that name"});
  }
  operate(outcome_to(pending), reliable ? &swim::Node::send_reliable : &swim::Node::send,
          Peer{found.identity->endpoint(), found.identity->name()}, as_bytes(data));
}

void NodeCore::send_to(const PendingPointer<void>& pending, const Endpoint& to,
                       const std::string& data) {
  if (auto checked = check_message(data); !checked) return pending->complete(checked);
  if (to.port == 0 || to.is_unspecified()) {
    return pending->complete(
        Error{Errc::invalid_address, to_string(to), "is not a valid destination"});
  }
  operate(outcome_to(pending), &swim::Node::send, Peer{to, {}}, as_bytes(data));
}

void NodeCore::broadcast(const PendingPointer<void>& pending, const std::string& data) {
  if (auto checked = check_message(data); !checked) return pending->complete(checked);
  if (!bridge_) return operate(outcome_to(pending), &swim::Node::broadcast, as_bytes(data));
  if (loop_ == nullptr) return pending->complete(stopped());
  pending->complete(add_to_custom_queue(data));
}

Result<void> NodeCore::add_to_custom_queue(const std::string& data) {
  auto added = parts_.user_broadcasts->add(data);
  if (added) published_.counters().add(Counter::user_messages_sent);
  return added;
}

void NodeCore::broadcast_within(const PendingPointer<void>& pending, const std::string& data,
                                Duration longest) {
  if (auto checked = check_message(data); !checked) return pending->complete(checked);
  send_within(pending, longest, [this, data] {
    return bridge_ ? add_to_custom_queue(data)
                   : machine().try_broadcast(loop_->loop().now(), as_bytes(data));
  });
}

void NodeCore::send_within(const PendingPointer<void>& pending, Duration longest,
                           CapacityQueue::Attempt attempt) {
  if (loop_ == nullptr) return pending->complete(stopped());
  const bool retrying = waiting_sends_ != nullptr;
  if (!retrying) waiting_sends_ = std::make_unique<CapacityQueue>();
  waiting_sends_->add(pending, loop_->loop().now() + bounded(longest), std::move(attempt));
  if (!retrying) retry_sends_later();
}

void NodeCore::retry_sends_later() {
  if (loop_ == nullptr) return;
  touch();
  if (waiting_sends_->empty()) return waiting_sends_.reset();
  call_in(std::chrono::milliseconds{2}, [this] {
    fail_sends_after_leave();
    if (loop_ == nullptr) return;
    waiting_sends_->retry(loop_->loop().now());
    retry_sends_later();
  });
}

void NodeCore::sync_state(const PendingPointer<void>& pending) {
  operate(outcome_to(pending), &swim::Node::sync_state);
}

void NodeCore::remove(const PendingPointer<void>& pending, const std::string& member) {
  if (Layer* const layer = open_layer()) return layer->remove(pending, member);
  operate(outcome_to(pending), &swim::Node::remove, member);
}

void NodeCore::ping(const PendingPointer<Duration>& pending, const std::string& member) {
  operate(outcome_to(pending), &swim::Node::ping, member);
}

void NodeCore::probe(const PendingPointer<Duration>& pending, const std::string& member) {
  operate(outcome_to(pending), &swim::Node::probe, member);
}

void NodeCore::ping_at(const PendingPointer<Duration>& pending, const std::string& member,
                       const Endpoint& at) {
  operate(outcome_to(pending), &swim::Node::ping_at, Peer{at, member});
}

void NodeCore::add_key(const PendingPointer<void>& pending,
                       const std::shared_ptr<const Secret>& key) {
  if (loop_ != nullptr && machine().live_members() > 1 && session_->keys().first_cuts_off()) {
    return pending->complete(
        Error{Errc::invalid_config, "key",
              "the cluster is not encrypted, so a single member with a key would be "
              "cut off: see \"Encrypting a running cluster\" in docs/operating.md"});
  }
  change_keys(pending, &session::Keys::add, key);
}

void NodeCore::change_keys(const PendingPointer<void>& pending, KeyChange change,
                           const std::shared_ptr<const Secret>& key) {
  if (loop_ == nullptr) return pending->complete(stopped());
  auto changed = (session_->keys().*change)(key->bytes());
  if (changed && layer_) return layer_->store_keys(pending);
  pending->complete(std::move(changed));
}

void NodeCore::list_keys(const PendingPointer<std::vector<Key>>& pending) {
  if (loop_ == nullptr) return pending->complete(stopped());
  pending->complete(session_->keys().list());
}

void NodeCore::next_event(const PendingPointer<Event>& pending) {
  if (loop_ == nullptr) return pending->complete(stopped());
  if (handled_)
    return pending->complete(Error{Errc::unsupported, {}, "events are delivered to a handler"});
  events_->async_pop(pending);
}

void NodeCore::wait_until(const PendingPointer<Members>& pending,
                          const std::function<bool(const Members&)>& holds) {
  if (loop_ == nullptr) return pending->complete(stopped());
  Watch watch{pending, holds};
  if (!watch.told(members_.current())) watches_.push_back(std::move(watch));
}

bool NodeCore::Watch::told(const Members& members) const {
  if (pending->over()) return true;
  if (!holds(members)) return false;
  pending->complete(members);
  return true;
}

void NodeCore::sweep() {
  std::erase_if(watches_, [](const Watch& watch) { return watch.pending->over(); });
  lookups_.sweep();
}

// --- Joins

void NodeCore::look_up(const Place& place, std::function<bool()> wanted, Lookups::Done done,
                       bool reachable) {
  // Closed, it ends with `stopped`, as everything does; the node need not be there to tell.
  lookups_.add(
      place, std::move(wanted),
      [this, done = std::move(done)](const runtime::Resolver::Answer& found) {
        if (found && address_) {
          for (const Endpoint& seed : *found) address_->on_seed(seed);
        }
        if (!found && loop_ != nullptr) {
          const std::string reason = to_string(found.error());
          tell(loop_->loop().now(), Fact::Level::info, Fact::Id::unresolved,
               {{"name", found.error().field}, {"reason", reason}});
        }
        done(found);
      },
      reachable);
}

void NodeCore::remember(const Seed& seed) {
  if (retries_seeds_) sources_.add(seed);
  if (address_ && seed.place && seed.place->host.empty()) address_->on_seed(seed.place->endpoint);
}

bool NodeCore::is_own(const Endpoint& endpoint) const {
  if (loop_ == nullptr) return false;
  const swim::Node& node = machine();
  const swim::MemberView own = node.member(node.self());
  const Endpoint bound = link_->local();
  if (endpoint == bound || endpoint == own.identity->endpoint()) return true;
  const bool receives =
      bound.is_unspecified() && endpoint.port == bound.port && (endpoint.is_v4() || !bound.is_v4());
  return receives && has_sockets(loop_->loop()) && runtime::is_local_address(endpoint);
}

void NodeCore::call_in(Duration span, std::function<void()> what) {
  if (loop_ == nullptr) return;
  if (!next_call_) {
    next_call_.emplace(loop_->loop(), [this](TimePoint now) {
      while (!calls_.empty() && calls_.begin()->first <= now) {
        const auto due = calls_.extract(calls_.begin());
        due.mapped()();
        if (loop_ == nullptr) return;
      }
      if (!calls_.empty()) return next_call_->set(calls_.begin()->first);
      next_call_.reset();
    });
  }
  calls_.emplace(loop_->loop().now() + span, std::move(what));
  next_call_->set(calls_.begin()->first);
}

void NodeCore::set_seeds(const PendingPointer<void>& pending, const std::vector<Seed>& seeds) {
  if (loop_ == nullptr) return pending->complete(stopped());
  sources_.replace(seeds);
  const auto wrong = std::ranges::find_if(seeds, [](const Seed& seed) { return !seed.place; });
  pending->complete(wrong == seeds.end() ? Result<void>{} : wrong->place.error());
}

void NodeCore::tell_seeds(std::vector<Endpoint> all) {
  if (loop_ == nullptr) return;
  std::erase_if(all, [this](const Endpoint& endpoint) { return is_own(endpoint); });
  if (address_) address_->on_seeds(all);
  machine().on_seeds(loop_->loop().now(), all);
  touch();
}

// --- The address that others are told

std::optional<Endpoint> NodeCore::choose_address(const Config& config, const Loop& loop) {
  if (!has_sockets(loop) || config.advertise || !link_->local().is_unspecified())
    return std::nullopt;
  address_ = std::make_unique<OwnAddress>();
  return address_->choose(config, link_->local()).endpoint;
}

void NodeCore::follow_address() {
  if (!address_) return;
  const auto chosen = [this](const OwnAddress::Choice& choice) {
    tell_address(choice);
    operate([](const auto&) {}, &swim::Node::move, choice.endpoint);
  };
  tell_address(address_->choice());
  address_->begin(loop_->loop(), {[this] { return some_neighbours(); }, chosen});
}

void NodeCore::tell_address(const OwnAddress::Choice& choice) {
  const std::string address = to_string(choice.endpoint);
  tell(loop_->loop().now(), choice.fits ? Fact::Level::info : Fact::Level::warning,
       Fact::Id::address_chosen, {{"address", address}, {"why", choice.why}});
}

std::vector<Endpoint> NodeCore::some_neighbours() const {
  const swim::Node& node = machine();
  std::vector<Endpoint> found;
  for (std::uint32_t place = 0; place < node.slots(); ++place) {
    const swim::MemberView member = node.member(MemberIndex{place});
    const bool lives = member.state == MemberState::alive || member.state == MemberState::suspect;
    if (member.identity == nullptr || !lives || MemberIndex{place} == node.self()) continue;
    found.push_back(member.identity->endpoint());
    if (found.size() == limits::seeds_tried_max) break;
  }
  return found;
}

// --- What comes out of a turn

void NodeCore::end_operation(const swim::Event& event) {
  const auto operation = operations_.extract(event.operation);
  if (operation.empty()) return;
  // Whoever hears that the goodbye is out may end the process at once: so nothing may wait to be
  // sent.
  flush();
  operation.mapped()(event);
}

void NodeCore::publish(TimePoint now) {
  loop_->pool()->collect();
  events_->reclaim();
  // First the members, then what happened to them: who hears of it can look.
  if (states_) publish_states();
  if (members_.update(machine())) {
    published_.set_members(members_.current());
    std::erase_if(watches_, [&](const Watch& watch) { return watch.told(members_.current()); });
  }
  if (layer_) layer_->publish();
  // Before the events too, so that isolated() is current when an isolation event is delivered.
  Stats& gauges = loop_->gauges();
  machine().fill(gauges);
  gauges.streams_open = session_->streams();
  gauges.primary_key_seals = session_->keys().primary_seals();
  published_.set_gauges(gauges);
  if (const auto total = key_usage_.poll_warning(now, gauges, published_.counters())) {
    tell(now, Fact::Level::warning, Fact::Id::key_rotation_due,
         {{"encryptions", *total},
          {"limit", KeyUsage::limit},
          {"remedy", "rotate the encryption key"}});
  }
  bool arrived = false;
  std::vector<swim::Event> ended;
  while (auto event = session_->poll_event()) {
    if (event->kind == swim::Event::Kind::done || event->kind == swim::Event::Kind::pong) {
      ended.push_back(*std::move(event));
      continue;
    }
    if (event->kind == swim::Event::Kind::delayed) {
      const auto operation = operations_.find(event->operation);
      if (operation != operations_.end()) operation->second(*event);
      continue;
    }
    if (event->kind == swim::Event::Kind::join) notice_serf(now, *event->who);
    if (!events_->push(to_waiting(std::move(*event)))) {
      published_.counters().add(Counter::user_messages_dropped);
    }
    arrived = true;
  }
  arrived = queue_state_events() || arrived;
  // Calls complete last, so that a caller finds the events of what its call has done.
  complete_state_writes();
  for (const swim::Event& event : ended) end_operation(event);
  if (machine().poll_seeds()) {
    loop_->post([weak = weak_from_this()] {
      if (const auto core = weak.lock()) core->sources_.ask();
    });
  }
  if (arrived && runner_ != nullptr) runner_->wake();
  if (arrived) events_->serve_waiters();
  fail_sends_after_leave();
  explain_leaves();
  follow_wall_clock(now);
  if (address_) {
    const Counters& counters = published_.counters();
    address_->on_failures(now,
                          counters[Counter::probes_failed] + counters[Counter::push_pulls_failed]);
  }
}

// It may be set at any time, and a machine that slept notices late.
void NodeCore::follow_wall_clock(TimePoint now) {
  constexpr Duration rarely = std::chrono::seconds{10};
  if (now < look_at_wall_clock_at_) return;
  look_at_wall_clock_at_ = now + rarely;
  if (const auto ahead = loop_->loop().wall_clock_ahead()) {
    machine().on_wall_clock(*ahead);
  }
}

// --- What the observer is told

void NodeCore::tell(TimePoint now, Fact::Level level, Fact::Id id,
                    std::span<const Fact::Field> fields) {
  Observer& observer = *parts_.observer;
  if (level < observer.level()) return;
  observer.on_fact({level, id, now, fields});
}

// By the versions of its layer, and the byte with which tags begin.
void NodeCore::notice_serf(TimePoint now, const swim::Identity& member) {
  const bool is_serf = member.versions().delegate_min == 2 && member.versions().delegate_max >= 4 &&
                       as_text(member.metadata()).starts_with('\xff');
  if (!is_serf || layer_ || is_own(member.endpoint()) || std::exchange(met_serf_, true)) return;
  tell(now, Fact::Level::warning, Fact::Id::serf_missing,
       {{"member", member.name()},
        {"remedy",
         "tags, events, queries, key changes and leaves require a Serf member: gossipod agent, "
         "gossipod run --fleet, gossipod/serf.h, gossipod_serf_start in C, or Serf in Python"}});
}

void NodeCore::tell_started(TimePoint now, const Config& config) {
  const std::string address = to_string(link_->local());
  const std::string features = loop_->loop().features();
  const std::string& why = loop_->why_portable();
  std::array<Fact::Field, 5> fields{
      Fact::Field{"name", config.name}, {"address", address}, {"body", loop_->loop().body()}};
  std::size_t count = 3;
  if (!features.empty()) fields[count++] = {"features", features};
  if (!why.empty()) fields[count++] = {"why", why};
  const auto level = loop_->warn_of_why() ? Fact::Level::warning : Fact::Level::info;
  tell(now, level, Fact::Id::started, std::span{fields}.first(count));
}

}  // namespace gossipod::cluster
