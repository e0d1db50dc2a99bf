#include <gossipod/gossipod.h>

#include <gossipod/assert.h>

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <string>
#include <utility>

#include "base/secret.h"
#include "cluster/gossipod_impl.h"
#include "cluster/node_config.h"

namespace gossipod::inline v0 {

using cluster::Commands;
using cluster::NodeCore;
using cluster::Pending;
using cluster::QueuedSend;
using cluster::SharedLoop;

// --- Beginning and ending

Result<Gossipod> Gossipod::start(const Config& config, Parts parts) {
  return Impl::start(config, parts, nullptr);
}

Result<Gossipod> Gossipod::Impl::start(const Config& config, const Parts& parts,
                                       const std::shared_ptr<cluster::Layer>& layer) {
  if (auto checked = cluster::check_config(config); !checked) return checked.error();
  if (parts.loop != nullptr) return start(config, parts, nullptr, false, layer);
  auto loop = SharedLoop::start(config.body);
  if (!loop) return loop.error();
  return start(config, parts, *std::move(loop), true, layer);
}

Result<Gossipod> Gossipod::Impl::start(const Config& config, const Parts& parts,
                                       std::shared_ptr<SharedLoop> loop, bool ends_loop,
                                       const std::shared_ptr<cluster::Layer>& layer) {
  using Core = std::shared_ptr<NodeCore>;
  const auto opened = std::make_shared<Pending<Core>>();
  // What is named here outlives the task, for nobody returns before that has run. And the loop's
  // thread must not be the last owner of `loop`.
  const auto open = [&, opened] {
    if (loop == nullptr) loop = SharedLoop::around(parts.loop);
    auto core = std::make_shared<NodeCore>(parts, layer);
    const auto begun = core->open(*loop, config);
    if (!begun) core = nullptr;
    opened->complete(begun ? Result<Core>{std::move(core)} : begun.error());
  };
  Loop& turned = loop != nullptr ? loop->loop() : *parts.loop;
  if (loop == nullptr) {
    turned.post(open);
  } else if (!loop->post(open)) {
    return loop->why_not();
  }
  auto core = opened->wait(turned, Duration::max());
  if (!core) return core.error();
  Gossipod node{std::shared_ptr<Impl>{new Impl{std::move(loop), *std::move(core), ends_loop},
                                      cluster::LeaveInFork{}}};
  if (layer == nullptr && parts.handler != nullptr) {
    node.impl_->start_handler();
    node.impl_->release_handlers();
  }
  return node;
}

void Gossipod::Impl::start_handler() {
  handler_node_.reset(new Gossipod{shared_from_this()});
  core_->start_handler(*handler_node_);
}

void Gossipod::Impl::release_handlers() {
  // call() would run such a loop, and with it the handler.
  if (loop().turned_by_caller()) return core_->release_handlers(std::make_shared<Pending<void>>());
  static_cast<void>(call(Duration::max(), &NodeCore::release_handlers));
}

Gossipod::Gossipod(std::shared_ptr<Impl> impl) : impl_{std::move(impl)} {}
Gossipod::Gossipod(Gossipod&&) noexcept = default;
Gossipod& Gossipod::operator=(Gossipod&& other) noexcept {
  Gossipod moved{std::move(other)};
  impl_.swap(moved.impl_);
  return *this;
}
Gossipod::~Gossipod() {
  if (impl_ == nullptr) return;
  impl_->stop();  // who still waits for it keeps the rest a little longer
  impl_->drop_handler_node();
}

void Gossipod::stop() {
  const auto held = impl_;  // as for a call
  held->stop();
}

void Gossipod::Impl::stop() {
  if (forked()) return;
  if (loop().turned_by_caller()) {
    core_->close();  // this is the loop's thread, and not within a turn of this node
  } else if (ends_loop_) {
    loop_->stop();
  } else {
    const auto closed = std::make_shared<Pending<void>>();
    const bool posted = loop_->post([this, closed] {
      core_->close();
      closed->complete({});
    });
    if (posted) static_cast<void>(closed->wait(loop(), Duration::max()));
  }
  core_->stop_handler();
}

bool Gossipod::is_running() const {
  return !impl_->forked() && impl_->core().published().running();
}

// Keeps neither: it may be kept for as long as somebody's stop token.
std::function<void()> Gossipod::Impl::sweeper() const {
  return [weak = loop_->weak_from_this(), core = core_->weak_from_this()] {
    const auto loop = weak.lock();
    if (loop == nullptr) return;
    loop->post([core] {
      if (const auto held = core.lock()) held->sweep();
    });
  };
}

// --- Snapshots

Members Gossipod::members() const {
  return impl_->forked() ? Members{} : impl_->core().published().members();
}

Member Gossipod::local_member() const {
  if (impl_->forked()) return {};
  const cluster::Published& published = impl_->core().published();
  const Members members = published.members();
  const MemberEntry* self = MembersBuilder::at(members, published.self());
  GOSSIPOD_ASSERT(self != nullptr);  // we are in the first snapshot, and nobody forgets us
  return self->copy();
}

Endpoint Gossipod::local_endpoint() const { return local_member().endpoint; }

Stats Gossipod::stats() const {
  Stats stats = impl_->core().published().stats();
  if (const cluster::SendQueue* const queue = impl_->core().send_queue()) {
    std::uint64_t& sent = stats.counters[static_cast<std::size_t>(Counter::user_messages_sent)];
    sent = std::max(sent, queue->messages_sent());
  }
  return stats;
}

bool Gossipod::isolated() const { return is_running() && stats().isolated != 0; }

Result<Members> Gossipod::wait_until(const std::function<bool(const Members&)>& holds,
                                     Duration longest) {
  const auto impl = impl_;
  if (impl->forked()) return impl->why_not();
  const cluster::TimeLeft left{impl->loop(), longest};
  const cluster::Published& published = impl->core().published();
  Members members = published.members();
  while (!published.running() || !holds(members)) {
    const auto changed = [seen = members.epoch()](const Members& now) {
      return now.epoch() != seen;
    };
    auto next = impl->call(left.get(), &cluster::Publisher::wait_until, changed);
    if (!next && next.error().code == Errc::timed_out) {
      return Error{Errc::timed_out, {}, "timed out waiting for the membership condition"};
    }
    if (!next) return next.error();
    members = *std::move(next);
  }
  return members;
}

// --- Joining and leaving

Result<JoinReport> Gossipod::join(std::string_view seed, Duration longest) {
  return join({seed}, longest);
}

Result<JoinReport> Gossipod::join(std::initializer_list<std::string_view> seeds, Duration longest) {
  return join(seeds, JoinOptions{.longest = longest});
}

Result<JoinReport> Gossipod::join(std::span<const std::string> seeds, Duration longest) {
  return join(seeds, JoinOptions{.longest = longest});
}

Result<JoinReport> Gossipod::join(std::initializer_list<std::string_view> seeds,
                                  const JoinOptions& options) {
  const std::vector<std::string> copies{seeds.begin(), seeds.end()};
  return join(copies, options);
}

Result<JoinReport> Gossipod::join(std::span<const std::string> seeds, const JoinOptions& options) {
  const auto impl = impl_;  // as for a call
  return impl->wait(*impl->begin_join(seeds, options), options.longest);
}

std::shared_ptr<cluster::Join> Gossipod::Impl::begin_join(std::span<const std::string> seeds,
                                                          const JoinOptions& options,
                                                          cluster::Pending<JoinReport>::Done done,
                                                          std::optional<Duration> timeout,
                                                          bool replay) {
  auto join = std::make_shared<cluster::Join>(parse(seeds), options, std::move(done));
  begin(join, options.cancel, bind(join, &Commands::join, replay, timeout));
  return join;
}

Result<void> Gossipod::set_seeds(std::span<const std::string> seeds) {
  return impl_->call(Impl::answer_timeout, &cluster::Addresses::set_seeds, impl_->parse(seeds));
}

std::vector<cluster::Seed> Gossipod::Impl::parse(std::span<const std::string> seeds) const {
  const auto parse_one = [&](auto& seed) { return cluster::parse_seed(seed, core_->bind_port()); };
  return {std::from_range, std::views::transform(seeds, parse_one)};
}

Result<void> Gossipod::leave(Duration longest) {
  return impl_->call(longest, &Commands::leave, false);
}

Result<void> Gossipod::fail(std::string_view by, Duration longest) {
  return impl_->call(longest, &Commands::fail, std::string{by});
}

Result<void> Gossipod::remove(std::string_view member) {
  return impl_->call(Impl::answer_timeout, &Commands::remove, std::string{member});
}

// --- Messages

bool Gossipod::Impl::hand_over(const QueuedSend& send) {
  cluster::SendQueue* const queue = core_->send_queue();
  if (queue == nullptr || forked() || loop_->on_its_thread()) return false;
  if (send.kind != QueuedSend::Kind::event && !core_->accepts_data(send.data)) return false;
  const auto offer = queue->offer(send, core_->published().members_epoch());
  if (offer == cluster::SendQueue::Offer::queued_first) {
    loop_->post([core = core_->weak_from_this()] {
      if (const auto held = core.lock()) held->part<cluster::SendIntake>().on_wake_up();
    });
  }
  return offer != cluster::SendQueue::Offer::declined;
}

bool Gossipod::Impl::has_unpublished_events() const {
  return core_->has_unpublished_events() && !loop_->on_its_thread();
}

Result<void> Gossipod::send(std::string_view member, std::string_view data) {
  const auto impl = impl_;  // as for a call
  if (impl->hand_over({.kind = QueuedSend::Kind::to_member, .name = member, .data = data}))
    return {};
  return impl->call(Impl::answer_timeout, &Commands::send, std::string{member}, std::string{data},
                    false);
}

Result<void> Gossipod::send_reliable(std::string_view member, std::string_view data,
                                     Duration longest) {
  return impl_->call(longest, &Commands::send, std::string{member}, std::string{data}, true);
}

Result<void> Gossipod::send_to(const Endpoint& to, std::string_view data) {
  const auto impl = impl_;
  const QueuedSend send{.kind = QueuedSend::Kind::to_address, .to = to, .data = data};
  if (Commands::is_destination(to) && impl->hand_over(send)) return {};
  return impl->call(Impl::answer_timeout, &Commands::send_to, to, std::string{data});
}

Result<void> Gossipod::broadcast(std::string_view data) {
  const auto impl = impl_;
  if (impl->hand_over({.data = data})) return {};
  return impl->call(Impl::answer_timeout, &Commands::broadcast, std::string{data});
}

Result<void> Gossipod::broadcast_within(std::string_view data, Duration longest) {
  const auto impl = impl_;
  if (impl->hand_over({.data = data})) return {};
  return impl->call(cluster::bounded(longest) + Impl::answer_timeout, &Commands::broadcast_within,
                    std::string{data}, longest);
}

std::size_t Gossipod::max_broadcast_bytes() const { return impl_->core().max_broadcast_bytes(); }

Result<void> Gossipod::set_metadata(std::string_view metadata, Duration longest) {
  return impl_->call(longest, &Commands::set_metadata, std::string{metadata});
}

Result<Duration> Gossipod::ping(std::string_view member) {
  return impl_->call(Impl::answer_timeout, &Commands::ping, std::string{member});
}

// --- Events

std::optional<Event> Gossipod::next_event() {
  if (impl_->forked() || impl_->core().has_handler()) return std::nullopt;
  return impl_->core().events().pop();
}

std::optional<Event> Gossipod::next_event(Duration longest) {
  const auto impl = impl_;
  if (impl->forked() || impl->core().has_handler()) return std::nullopt;
  // Even a call that need not wait advances a loop that is driven by its callers.
  if (impl->loop().turned_by_caller()) impl->loop().turn(Duration{0});
  return impl->core().events().pop(impl->loop(), longest);
}

int Gossipod::event_descriptor() const {
  NodeCore& core = impl_->core();
  return impl_->forked() || core.has_handler() ? -1 : core.events().descriptor();
}

// --- Keys

Result<void> Gossipod::add_key(Bytes key) {
  return impl_->call(Impl::answer_timeout, &Commands::add_key, std::make_shared<const Secret>(key));
}
Result<void> Gossipod::use_key(Bytes key) {
  return impl_->call(Impl::answer_timeout, &Commands::change_keys, &session::Keys::use,
                     std::make_shared<const Secret>(key));
}
Result<void> Gossipod::remove_key(Bytes key) {
  return impl_->call(Impl::answer_timeout, &Commands::change_keys, &session::Keys::remove,
                     std::make_shared<const Secret>(key));
}

std::vector<std::vector<std::uint8_t>> Gossipod::keys() const {
  auto list = impl_->call(Impl::answer_timeout, &Commands::list_keys);
  return list ? *std::move(list) : std::vector<Commands::Key>{};
}

}  // namespace gossipod::inline v0
