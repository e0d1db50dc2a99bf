// Serf and SerfAsync: each command is a function of SerfCore, which Gossipod::Impl::call runs.
#include <gossipod/async.h>
#include <gossipod/limits.h>
#include <gossipod/serf.h>

#include <type_traits>
#include <utility>

#include "cluster/gossipod_impl.h"
#include "cluster/serf/serf_core.h"
#include "runtime/posix/keyring_file.h"

namespace gossipod::inline v0 {

using cluster::SerfCore;

// For commands that the state machine always completes itself.
constexpr Duration no_timeout = Duration::max();

struct Serf::Query::State {
  cluster::ReplyQueue replies{limits::serf_replies_bytes_max};
  std::vector<std::string> lost;  // the loop writes it until it closes `replies`
  std::weak_ptr<Gossipod::Impl> node;
};

class Serf::Impl {
 public:
  Impl(Gossipod node, std::shared_ptr<SerfCore> core)
      : node_{std::move(node)}, core_{std::move(core)} {}

  [[nodiscard]] Gossipod::Impl& below() const { return *node_.impl_; }
  [[nodiscard]] Gossipod& node() { return node_; }
  [[nodiscard]] SerfCore& core() const { return *core_; }
  [[nodiscard]] bool gives_events() const {
    return !node_.impl_->forked() && !core_->has_handler();
  }

  // As in Gossipod::Impl.
  void start_handler(Serf node) {
    handler_node_ = std::make_unique<Serf>(std::move(node));
    core_->start_handler(*handler_node_);
  }
  void drop_handler_node() {
    if (const auto node = std::move(handler_node_)) node->impl_ = nullptr;
  }

  template <class Read, class T = std::invoke_result_t<Read, const serf::Machine&>>
  [[nodiscard]] T read(Read reader) const {
    if (below().forked()) return T{};
    if (below().loop().turned_by_caller()) {
      return core_->machine() != nullptr ? reader(*core_->machine()) : T{};
    }
    return below().call(no_timeout, &SerfCore::evaluate<T, Read>, reader).value_or(T{});
  }

  [[nodiscard]] bool hand_over_event(std::string_view name, std::string_view payload,
                                     bool coalesce) const {
    return below().hand_over({.kind = cluster::QueuedSend::Kind::event,
                              .coalesce = coalesce,
                              .name = name,
                              .data = payload});
  }

  [[nodiscard]] SerfCore::QueryHandle new_query() const {
    Query query;
    query.state_ = std::make_shared<Query::State>();
    query.state_->node = node_.impl_;
    return {query, query.state_->replies, query.state_->lost};
  }

 private:
  Gossipod node_;
  const std::shared_ptr<SerfCore> core_;
  std::unique_ptr<Serf> handler_node_;
};

// --- Startup and shutdown

Result<Serf> Serf::start(const Config& config, const serf::Options& options,
                         std::shared_ptr<serf::Handler> handler, const Parts& parts) {
  if (parts.user_broadcasts != nullptr) {
    return Error{Errc::invalid_config, "user_broadcasts",
                 "cannot be set: Serf handles all user messages"};
  }
  auto configured = serf::configure(config, options);
  if (!configured) return configured.error();
  if (const auto read = runtime::read_keyring_file(options.keyring_path, configured->keys); !read)
    return read.error();
  auto core = std::make_shared<SerfCore>(options, std::move(handler));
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
  const auto held = impl_;
  held->node().stop();
}
bool Serf::is_running() const { return node().is_running(); }

bool Serf::isolated() const { return node().isolated(); }
bool Serf::name_in_use() const { return impl_->core().name_in_use(); }
bool Serf::rejoining() const { return impl_->core().rejoining(); }
std::map<std::string, Endpoint> Serf::snapshot_peers() const {
  return impl_->core().snapshot_peers();
}

// --- Queries of local state

const Gossipod& Serf::node() const { return impl_->node(); }
Gossipod& Serf::node() { return impl_->node(); }

std::vector<serf::Member> Serf::members() const {
  return impl_->read([](const serf::Machine& machine) { return machine.roster().list(); });
}

serf::Member Serf::local_member() const {
  return impl_->read([](const serf::Machine& machine) { return machine.roster().self(); });
}

serf::Stats Serf::stats() const {
  return impl_->read([](const serf::Machine& machine) { return machine.stats(); });
}

std::optional<serf::Coordinate> Serf::coordinate(std::string_view member) const {
  return impl_->read([&](const serf::Machine& machine) { return machine.coordinate(member); });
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
  const auto join = below->begin_join(seeds, options, {}, {}, replay == serf::Replay::yes);
  return below->wait(*join, options.longest);
}

Result<void> Serf::leave(Duration longest) { return node().leave(longest); }

Result<void> Serf::leave_for_restart(Duration longest) {
  return node().impl_->call(longest, &cluster::Commands::leave, true);
}

Result<void> Serf::force_leave(std::string_view member, bool prune) {
  return force_leave_within(member, prune, no_timeout);
}

Result<void> Serf::set_tags(const serf::Tags& tags) { return set_tags_within(tags, no_timeout); }

Result<void> Serf::event(std::string_view name, std::string_view payload, bool coalesce) {
  const auto impl = impl_;
  if (impl->hand_over_event(name, payload, coalesce)) return {};
  return impl->below().call(no_timeout, &SerfCore::event, std::string{name}, std::string{payload},
                            coalesce);
}

Result<void> Serf::event_within(std::string_view name, std::string_view payload, bool coalesce,
                                Duration longest) {
  const auto impl = impl_;
  if (impl->hand_over_event(name, payload, coalesce)) return {};
  return impl->below().call(no_timeout, &SerfCore::event_within, std::string{name},
                            std::string{payload}, coalesce, longest);
}

Result<Serf::Query> Serf::query(std::string_view name, std::string_view payload,
                                const serf::QueryOptions& options) {
  return impl_->below().call(no_timeout, &SerfCore::query, impl_->new_query(), std::string{name},
                             std::string{payload}, options);
}

std::optional<serf::Reply> Serf::Query::next() {
  const auto below = state_->node.lock();
  if (below == nullptr) return state_->replies.pop();
  return below->forked() ? std::nullopt : state_->replies.pop(below->loop(), Duration::max());
}

std::vector<std::string> Serf::Query::lost() const {
  const auto below = state_->node.lock();
  if ((below != nullptr && below->forked()) || !state_->replies.closed()) return {};
  return state_->lost;
}

Result<void> Serf::respond(serf::QueryId query, std::string_view payload) {
  return impl_->below().call(no_timeout, &SerfCore::respond, query, std::string{payload});
}

Result<serf::KeyReport> Serf::keys(serf::KeyAction action, Bytes key) {
  return keys_within(action, key, no_timeout);
}

Result<void> Serf::force_leave_within(std::string_view member, bool prune, Duration timeout) {
  return impl_->below().call(timeout, &SerfCore::force_leave, std::string{member}, prune);
}

Result<void> Serf::set_tags_within(const serf::Tags& tags, Duration timeout) {
  return impl_->below().call(timeout, &SerfCore::set_tags, tags);
}

Result<serf::KeyReport> Serf::keys_within(serf::KeyAction action, Bytes key, Duration timeout) {
  return impl_->below().call(timeout, &SerfCore::keys, action, std::make_shared<const Secret>(key));
}

std::optional<serf::Event> Serf::next_event(Duration longest) {
  const auto impl = impl_;
  if (!impl->gives_events()) return std::nullopt;
  // A caller finds the events of its own calls.
  if (impl->below().has_unpublished_events()) {
    if (auto event = impl->core().events().pop()) return event;
    static_cast<void>(impl->read([](const serf::Machine& /*machine*/) { return true; }));
  }
  return impl->core().events().pop(impl->node().impl_->loop(), longest);
}

int Serf::event_descriptor() const {
  return impl_->gives_events() ? impl_->core().events().descriptor() : -1;
}

// --- Asynchronous calls

namespace {

template <class T, class Queue>
void await_next(Queue& queue, const std::stop_token& cancel, SerfAsync::Done<T> done) {
  auto pending = std::make_shared<cluster::Pending<T>>(std::move(done));
  pending->cancel_with(cancel, [] {});
  queue.async_pop(std::move(pending));
}

}  // namespace

void SerfAsync::join(const Serf& node, std::span<const std::string> seeds,
                     const JoinOptions& options, serf::Replay replay, Done<JoinReport> done) {
  node.impl_->below().begin_join(seeds, options, std::move(done), {}, replay == serf::Replay::yes);
}

void SerfAsync::join_within(const Serf& node, std::span<const std::string> seeds,
                            const JoinOptions& options, serf::Replay replay, Duration timeout,
                            Done<JoinReport> done) {
  node.impl_->below().begin_join(seeds, options, std::move(done), timeout,
                                 replay == serf::Replay::yes);
}

void SerfAsync::leave(const Serf& node, const std::stop_token& cancel, Done<void> done) {
  Async::leave(node.node(), cancel, std::move(done));
}

void SerfAsync::leave_for_restart(const Serf& node, const std::stop_token& cancel,
                                  Done<void> done) {
  node.impl_->below().call(cancel, std::move(done), &cluster::Commands::leave, true);
}

void SerfAsync::force_leave(const Serf& node, std::string_view member, bool prune,
                            const std::stop_token& cancel, Done<void> done) {
  node.impl_->below().call(cancel, std::move(done), &SerfCore::force_leave, std::string{member},
                           prune);
}

void SerfAsync::set_tags(const Serf& node, const serf::Tags& tags, const std::stop_token& cancel,
                         Done<void> done) {
  node.impl_->below().call(cancel, std::move(done), &SerfCore::set_tags, tags);
}

void SerfAsync::event(const Serf& node, std::string_view name, std::string_view payload,
                      bool coalesce, const std::stop_token& cancel, Done<void> done) {
  node.impl_->below().call(cancel, std::move(done), &SerfCore::event, std::string{name},
                           std::string{payload}, coalesce);
}

void SerfAsync::event_within(const Serf& node, std::string_view name, std::string_view payload,
                             bool coalesce, Duration longest, const std::stop_token& cancel,
                             Done<void> done) {
  node.impl_->below().call(cancel, std::move(done), &SerfCore::event_within, std::string{name},
                           std::string{payload}, coalesce, longest);
}

void SerfAsync::query(const Serf& node, std::string_view name, std::string_view payload,
                      const serf::QueryOptions& options, const std::stop_token& cancel,
                      Done<Serf::Query> done) {
  node.impl_->below().call(cancel, std::move(done), &SerfCore::query, node.impl_->new_query(),
                           std::string{name}, std::string{payload}, options);
}

void SerfAsync::next_reply(const Serf::Query& query, const std::stop_token& cancel,
                           Done<std::optional<serf::Reply>> done) {
  await_next<serf::Reply>(query.state_->replies, cancel,
                          [done = std::move(done)](Result<serf::Reply> reply) {
                            if (reply) return done(std::optional{*std::move(reply)});
                            if (reply.error().code != Errc::stopped) return done(reply.error());
                            done(std::optional<serf::Reply>{});
                          });
}

void SerfAsync::respond(const Serf& node, serf::QueryId query, std::string_view payload,
                        const std::stop_token& cancel, Done<void> done) {
  node.impl_->below().call(cancel, std::move(done), &SerfCore::respond, query,
                           std::string{payload});
}

void SerfAsync::keys(const Serf& node, serf::KeyAction action, Bytes key,
                     const std::stop_token& cancel, Done<serf::KeyReport> done) {
  node.impl_->below().call(cancel, std::move(done), &SerfCore::keys, action,
                           std::make_shared<const Secret>(key));
}

void SerfAsync::next_event(const Serf& node, const std::stop_token& cancel,
                           Done<serf::Event> done) {
  SerfCore& core = node.impl_->core();
  if (node.impl_->gives_events()) return await_next(core.events(), cancel, std::move(done));
  done(core.has_handler() ? Error{Errc::unsupported, {}, "events are delivered to a handler"}
                          : cluster::node_stopped());
}

}  // namespace gossipod::inline v0
