// Serf and SerfAsync: each command is defined once, and runs either blocking or with a callback.
#include <gossipod/async.h>
#include <gossipod/limits.h>
#include <gossipod/serf.h>

#include <type_traits>
#include <utility>

#include "cluster/gossipod_impl.h"
#include "cluster/serf/serf_core.h"

namespace gossipod::inline v0 {

struct Serf::Query::State {
  cluster::ReplyQueue replies{limits::serf_replies_bytes_max};
  std::weak_ptr<Gossipod::Impl> node;
};

class Serf::Impl {
 public:
  template <class T>
  using Done = SerfAsync::Done<T>;
  // Runs on the loop's thread, between event-loop iterations.
  template <class T>
  using Command = std::function<void(serf::Machine&, const Done<T>&)>;

  Impl(Gossipod node, std::shared_ptr<cluster::SerfCore> core)
      : node_{std::move(node)}, core_{std::move(core)} {}

  [[nodiscard]] const Gossipod& node() const { return node_; }
  [[nodiscard]] Gossipod& node() { return node_; }
  [[nodiscard]] cluster::SerfCore& core() const { return *core_; }
  [[nodiscard]] bool gives_events() const {
    return !node_.impl_->forked() && !core_->has_handler();
  }

  void stop() { node_.stop(); }

  // As in Gossipod::Impl.
  void start_handler(Serf node) {
    handler_node_ = std::make_unique<Serf>(std::move(node));
    core_->start_handler(*handler_node_);
  }
  void drop_handler_node() {
    if (const auto node = std::move(handler_node_)) node->impl_ = nullptr;
  }

  // Without a timeout, the state machine completes the operation itself.
  template <class T>
  Result<T> wait(Command<T> command, Duration timeout = Duration::max()) const {
    const auto below = node_.impl_;  // another thread may destroy the Serf meanwhile
    const auto pending = std::make_shared<cluster::Pending<T>>();
    begin(pending, {}, std::move(command));
    return below->wait(*pending, timeout);
  }
  template <class T>
  void tell(Command<T> command, const std::stop_token& cancel, Done<T> done) const {
    begin(std::make_shared<cluster::Pending<T>>(std::move(done)), cancel, std::move(command));
  }
  template <class Read, class T = std::invoke_result_t<Read, const serf::Machine&>>
  [[nodiscard]] T look(Read read) const {
    if (node_.impl_->forked()) return T{};
    if (node_.impl_->loop().turned_by_caller()) {
      return core_->machine() != nullptr ? read(*core_->machine()) : T{};
    }
    return wait<T>([&](auto& machine, const auto& done) { done(read(machine)); }).value_or(T{});
  }

  [[nodiscard]] std::shared_ptr<cluster::Join> join(
      std::span<const std::string> seeds, const JoinOptions& options, serf::Replay replay,
      Done<JoinReport> done, std::optional<Duration> timeout = std::nullopt) const {
    return node_.impl_->begin_join(seeds, options, std::move(done), timeout,
                                   replay == serf::Replay::yes);
  }

  // Begins to send an event as soon as there is capacity.
  void begin_event(const cluster::PendingPointer<void>& pending, const std::stop_token& cancel,
                   std::string_view name, std::string_view payload, bool coalesce,
                   Duration longest) const {
    const auto attempt = [core = core_.get(), name = std::string{name},
                          payload = std::string{payload},
                          coalesce] { return core->command()->event(name, payload, coalesce); };
    node_.impl_->begin(pending, cancel, [pending, longest, attempt](cluster::NodeCore& below) {
      below.part<cluster::Commands>().send_within(pending, longest, attempt);
    });
  }
  Result<void> event_within(std::string_view name, std::string_view payload, bool coalesce,
                            Duration longest) const {
    const auto below = node_.impl_;
    const auto pending = std::make_shared<cluster::Pending<void>>();
    begin_event(pending, {}, name, payload, coalesce, longest);
    return below->wait(*pending, Duration::max());
  }

  void leave_for_restart(const std::stop_token& cancel, Done<void> done) const {
    node_.impl_->call(cancel, std::move(done), &cluster::Commands::leave, true);
  }

  // --- Commands
  static Command<void> force_leave(std::string_view member, bool prune) {
    return [member = std::string{member}, prune](auto& machine, const auto& done) {
      machine.force_leave(member, prune, done);
    };
  }
  static Command<void> set_tags(const serf::Tags& tags) {
    return [tags](auto& machine, const auto& done) { machine.set_tags(tags, done); };
  }
  static Command<void> event(std::string_view name, std::string_view payload, bool coalesce) {
    return [name = std::string{name}, payload = std::string{payload}, coalesce](
               auto& machine, const auto& done) { done(machine.event(name, payload, coalesce)); };
  }
  static Command<void> respond(serf::QueryId query, std::string_view payload) {
    return [query, payload = std::string{payload}](auto& machine, const auto& done) {
      done(machine.respond(query, payload));
    };
  }
  static Command<serf::KeyReport> keys(serf::KeyAction action, Bytes key) {
    return [action, key = std::make_shared<const Secret>(key)](auto& machine, const auto& done) {
      machine.keys().run(action, key, done);
    };
  }
  [[nodiscard]] Command<Query> query(std::string_view name, std::string_view payload,
                                     const serf::QueryOptions& options) const {
    Query query;
    query.state_ = std::make_shared<Query::State>();
    query.state_->node = node_.impl_;
    return [query, name = std::string{name}, payload = std::string{payload}, options](
               serf::Machine& machine, const Done<Query>& done) {
      const auto state =
          finally(query.state_, [](Query::State& over) { over.replies.close(/*keep=*/true); });
      const auto asked = machine.query(name, payload, options,
                                       [state, &machine](std::optional<serf::Reply> reply) {
                                         if (!reply) return;
                                         if (!state->replies.offer(*std::move(reply)))
                                           machine.on_overflow("response");
                                         state->replies.serve_waiters();
                                       });
      done(asked ? Result<Query>{query} : asked.error());
    };
  }

 private:
  // The same object. `last` runs when the state machine releases it, including at shutdown.
  template <class T, class Last>
  static std::shared_ptr<T> finally(const std::shared_ptr<T>& object, Last last) {
    struct Guard {
      Guard(std::shared_ptr<T> what, void (*then)(T&)) : held{std::move(what)}, call{then} {}
      ~Guard() { call(*held); }
      std::shared_ptr<T> held;
      void (*call)(T&);
    };
    return {std::make_shared<Guard>(object, last), object.get()};
  }

  template <class T>
  void begin(const cluster::PendingPointer<T>& pending, const std::stop_token& cancel,
             Command<T> command) const {
    node_.impl_->begin(
        pending, cancel, [pending, core = core_, command = std::move(command)](cluster::NodeCore&) {
          const auto held =
              finally(pending, [](auto& over) { over.complete(cluster::node_stopped()); });
          if (serf::Machine* const machine = core->command()) {
            command(*machine, [held, owner = core.get()](Result<T> outcome) {
              owner->when_sent([held, outcome = std::move(outcome)]() mutable {
                held->complete(std::move(outcome));
              });
            });
          }
        });
  }

  Gossipod node_;
  const std::shared_ptr<cluster::SerfCore> core_;
  std::unique_ptr<Serf> handler_node_;
};

// --- Startup and shutdown

Result<Serf> Serf::start(const Config& config, const serf::Options& options,
                         std::shared_ptr<serf::Handler> handler, const Parts& parts) {
  if (parts.user_broadcasts != nullptr) {
    return Error{Errc::invalid_config, "user_broadcasts",
                 "cannot be set: Serf handles all user messages"};
  }
  const auto configured = serf::configure(config, options);
  if (!configured) return configured.error();
  auto core = std::make_shared<cluster::SerfCore>(options, std::move(handler));
  if (const auto loaded = core->load(); !loaded) return loaded.error();
  auto node = Gossipod::Impl::start(*configured, parts, core);
  if (!node) return node.error();
  const auto below = node->impl_;
  Serf started{std::make_shared<Impl>(*std::move(node), core)};
  if (parts.handler != nullptr) below->start_handler();
  if (core->has_handler()) started.impl_->start_handler(Serf{started.impl_});
  below->release_handlers();
  return started;
}

Serf::Serf(std::shared_ptr<Impl> impl) : impl_{std::move(impl)} {}
Serf::Serf(Serf&& other) noexcept = default;
Serf& Serf::operator=(Serf&& other) noexcept {
  Serf moved{std::move(other)};
  impl_.swap(moved.impl_);
  return *this;
}
Serf::~Serf() {
  if (impl_ == nullptr) return;
  stop();
  impl_->drop_handler_node();
}

void Serf::stop() {
  std::shared_ptr { impl_ } -> stop();
}
bool Serf::is_running() const { return node().is_running(); }

bool Serf::isolated() const { return node().isolated(); }
bool Serf::name_in_use() const { return impl_->core().name_in_use(); }
bool Serf::rejoining() const { return impl_->core().rejoining(); }
std::vector<Endpoint> Serf::snapshot_peers() const { return impl_->core().snapshot_peers(); }

// --- Queries of local state

const Gossipod& Serf::node() const { return impl_->node(); }
Gossipod& Serf::node() { return impl_->node(); }

std::vector<serf::Member> Serf::members() const {
  return impl_->look([](const serf::Machine& machine) { return machine.roster().list(); });
}

serf::Member Serf::local_member() const {
  return impl_->look([](const serf::Machine& machine) { return machine.roster().self(); });
}

serf::Stats Serf::stats() const {
  return impl_->look([](const serf::Machine& machine) { return machine.stats(); });
}

std::optional<serf::Coordinate> Serf::coordinate(std::string_view member) const {
  return impl_->look([&](const serf::Machine& machine) { return machine.coordinate(member); });
}

Result<Duration> Serf::rtt(std::string_view member, std::string_view other) const {
  const std::string second = other.empty() ? node().local_member().name : std::string{other};
  const auto a = coordinate(member), b = coordinate(second);
  if (a && b) return distance(*a, *b);
  if (!is_running()) return cluster::node_stopped();
  return Error{Errc::unknown_member, a ? second : std::string{member}, "has no coordinate yet"};
}

// --- Blocking calls

Result<JoinReport> Serf::join(std::string_view seed, Duration longest, serf::Replay replay) {
  return join(std::vector{std::string{seed}}, {.longest = longest}, replay);
}

Result<JoinReport> Serf::join(std::span<const std::string> seeds, const JoinOptions& options,
                              serf::Replay replay) {
  const auto below = node().impl_;
  return below->wait(*impl_->join(seeds, options, replay, {}), options.longest);
}

Result<void> Serf::leave(Duration longest) { return node().leave(longest); }

Result<void> Serf::leave_for_restart(Duration longest) {
  return node().impl_->call(longest, &cluster::Commands::leave, true);
}

Result<void> Serf::force_leave(std::string_view member, bool prune) {
  return impl_->wait(Impl::force_leave(member, prune));
}

Result<void> Serf::set_tags(const serf::Tags& tags) { return impl_->wait(Impl::set_tags(tags)); }

Result<void> Serf::event(std::string_view name, std::string_view payload, bool coalesce) {
  return impl_->wait(Impl::event(name, payload, coalesce));
}

Result<void> Serf::event_within(std::string_view name, std::string_view payload, bool coalesce,
                                Duration longest) {
  return impl_->event_within(name, payload, coalesce, longest);
}

Result<Serf::Query> Serf::query(std::string_view name, std::string_view payload,
                                const serf::QueryOptions& options) {
  return impl_->wait(impl_->query(name, payload, options));
}

std::optional<serf::Reply> Serf::Query::next() {
  const auto below = state_->node.lock();
  if (below == nullptr) return state_->replies.pop();
  return below->forked() ? std::nullopt : state_->replies.pop(below->loop(), Duration::max());
}

Result<void> Serf::respond(serf::QueryId query, std::string_view payload) {
  return impl_->wait(Impl::respond(query, payload));
}

Result<serf::KeyReport> Serf::keys(serf::KeyAction action, Bytes key) {
  return impl_->wait(Impl::keys(action, key));
}

Result<void> Serf::force_leave_within(std::string_view member, bool prune, Duration timeout) {
  return impl_->wait(Impl::force_leave(member, prune), timeout);
}

Result<void> Serf::set_tags_within(const serf::Tags& tags, Duration timeout) {
  return impl_->wait(Impl::set_tags(tags), timeout);
}

Result<serf::KeyReport> Serf::keys_within(serf::KeyAction action, Bytes key, Duration timeout) {
  return impl_->wait(Impl::keys(action, key), timeout);
}

std::optional<serf::Event> Serf::next_event(Duration longest) {
  const auto impl = impl_;
  if (!impl->gives_events()) return std::nullopt;
  return impl->core().events().pop(impl->node().impl_->loop(), longest);
}

int Serf::event_descriptor() const {
  return impl_->gives_events() ? impl_->core().events().descriptor() : -1;
}

// --- Asynchronous calls

namespace {

template <class T, class Queue>
void tell_next(Queue& queue, const std::stop_token& cancel, SerfAsync::Done<T> done) {
  auto pending = std::make_shared<cluster::Pending<T>>(std::move(done));
  pending->cancel_with(cancel, [] {});
  queue.async_pop(std::move(pending));
}

}  // namespace

void SerfAsync::join(const Serf& node, std::span<const std::string> seeds,
                     const JoinOptions& options, serf::Replay replay, Done<JoinReport> done) {
  static_cast<void>(node.impl_->join(seeds, options, replay, std::move(done)));
}

void SerfAsync::join_within(const Serf& node, std::span<const std::string> seeds,
                            const JoinOptions& options, serf::Replay replay, Duration timeout,
                            Done<JoinReport> done) {
  static_cast<void>(node.impl_->join(seeds, options, replay, std::move(done), timeout));
}

void SerfAsync::leave(const Serf& node, const std::stop_token& cancel, Done<void> done) {
  Async::leave(node.node(), cancel, std::move(done));
}

void SerfAsync::leave_for_restart(const Serf& node, const std::stop_token& cancel,
                                  Done<void> done) {
  node.impl_->leave_for_restart(cancel, std::move(done));
}

void SerfAsync::force_leave(const Serf& node, std::string_view member, bool prune,
                            const std::stop_token& cancel, Done<void> done) {
  node.impl_->tell(Serf::Impl::force_leave(member, prune), cancel, std::move(done));
}

void SerfAsync::set_tags(const Serf& node, const serf::Tags& tags, const std::stop_token& cancel,
                         Done<void> done) {
  node.impl_->tell(Serf::Impl::set_tags(tags), cancel, std::move(done));
}

void SerfAsync::event(const Serf& node, std::string_view name, std::string_view payload,
                      bool coalesce, const std::stop_token& cancel, Done<void> done) {
  node.impl_->tell(Serf::Impl::event(name, payload, coalesce), cancel, std::move(done));
}

void SerfAsync::event_within(const Serf& node, std::string_view name, std::string_view payload,
                             bool coalesce, Duration longest, const std::stop_token& cancel,
                             Done<void> done) {
  node.impl_->begin_event(std::make_shared<cluster::Pending<void>>(std::move(done)), cancel, name,
                          payload, coalesce, longest);
}

void SerfAsync::query(const Serf& node, std::string_view name, std::string_view payload,
                      const serf::QueryOptions& options, const std::stop_token& cancel,
                      Done<Serf::Query> done) {
  node.impl_->tell(node.impl_->query(name, payload, options), cancel, std::move(done));
}

void SerfAsync::next_reply(const Serf::Query& query, const std::stop_token& cancel,
                           Done<std::optional<serf::Reply>> done) {
  tell_next<serf::Reply>(query.state_->replies, cancel,
                         [done = std::move(done)](Result<serf::Reply> reply) {
                           if (reply) return done(std::optional{*std::move(reply)});
                           if (reply.error().code != Errc::stopped) return done(reply.error());
                           done(std::optional<serf::Reply>{});
                         });
}

void SerfAsync::respond(const Serf& node, serf::QueryId query, std::string_view payload,
                        const std::stop_token& cancel, Done<void> done) {
  node.impl_->tell(Serf::Impl::respond(query, payload), cancel, std::move(done));
}

void SerfAsync::keys(const Serf& node, serf::KeyAction action, Bytes key,
                     const std::stop_token& cancel, Done<serf::KeyReport> done) {
  node.impl_->tell(Serf::Impl::keys(action, key), cancel, std::move(done));
}

void SerfAsync::next_event(const Serf& node, const std::stop_token& cancel,
                           Done<serf::Event> done) {
  cluster::SerfCore& core = node.impl_->core();
  if (node.impl_->gives_events()) return tell_next(core.events(), cancel, std::move(done));
  done(core.has_handler() ? Error{Errc::unsupported, {}, "events are delivered to a handler"}
                          : cluster::node_stopped());
}

}  // namespace gossipod::inline v0
