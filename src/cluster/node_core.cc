#include "cluster/node_core.h"

#include <gossipod/assert.h>
#include <gossipod/limits.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <limits>
#include <utility>

#include "cluster/loop/system_errors.h"
#include "cluster/node_config.h"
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

}  // namespace

NodeCore::NodeCore(const Parts& parts, std::shared_ptr<Layer> layer)
    : parts_{complete_parts(parts)}, layer_{std::move(layer)} {}

NodeCore::~NodeCore() { GOSSIPOD_ASSERT(!engine_.is_open()); }

Result<void> NodeCore::open(SharedLoop& shared, const Config& config) {
  GOSSIPOD_ASSERT(publisher_.events() == nullptr);
  Loop& loop = shared.loop();
  // Like Serf's, a Serf node's 0.0.0.0 includes IPv6 where the system has it.
  auto bound = engine_.bind(shared, config, /*dual_stack=*/layer_ != nullptr,
                            [this](TimePoint now) { after_iteration(now); });
  if (bound && engine_.has_sockets()) bound = check_reachable(config);
  const auto fitted =
      bound ? fit_config(config, engine_.link(), addresses_.choose_own(config)) : bound.error();
  if (!fitted) {
    engine_.release();
    return fitted.error();
  }
  Link& link = engine_.link();
  bind_port_ = link.local().port;
  loop.on_advertised(link.local(), swim::advertised(*fitted, link.local()));

  const TimePoint now = loop.now();
  swim::NodeContext node;
  node.seed = shared.draw_seed();
  node.local = link.local();
  node.sends_from_local = link.sends_from_local();
  node.keeps_streams = link.keeps_streams();
  node.stream_ends = [&link](StreamId stream) { return link.ends(stream); };
  node.use_connection = engine_.use_connection();
  node.pool = shared.pool();
  node.packs_messages = layer_ == nullptr;
  if (config.incarnation_from_clock) node.incarnation = clock_incarnation();
  if (config.state) {
    node.wall_clock = now.time_since_epoch() + loop.wall_clock_ahead().value_or(Duration{0});
  }
  node.delegate = delegate();
  node.observer = parts_.observer.get();
  node.counters = &published_.counters();
  node.retries_seeds =
      layer_ == nullptr || layer_->retries_seeds() || config.join_retry > Duration{0};
  node.check_peer = addresses_.make_peer_check(config);
  Executor handler_executor;
  auto opened = catch_system_error([&]() -> Result<void> {
    if (has_handler()) handler_executor = executor(shared);
    engine_.open(shared, *fitted,
                 layer_ ? Protocol{*layer_, layer_->open(*this, shared, *fitted, node, now)}
                        : Protocol{swim::Node{*fitted, node, now}});
    return {};
  });
  if (!opened) {
    engine_.release();
    return opened;
  }
  max_broadcast_bytes_ = engine_.machine().max_broadcast_bytes();

  shared.nodes().push_back(this);
  timers_.open(loop);
  publisher_.open(config);
  if (has_handler()) {
    runner_ =
        std::make_shared<HandlerRunner>(parts_.handler, publisher_.events(),
                                        std::move(handler_executor), on_handler_failure(shared));
    runner_->hold();
  }
  published_.set_self(engine_.machine().self(), loop.body());
  published_.set_running(true);
  tell_started(now, config);
  addresses_.open(config, node.retries_seeds);
  after_iteration(now);
  engine_.touch();
  return {};
}

swim::Delegate* NodeCore::delegate() {
  if (parts_.user_broadcasts == nullptr) return parts_.delegate.get();
  bridge_.emplace(*parts_.user_broadcasts, parts_.delegate.get());
  return &*bridge_;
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
      if (node == nullptr || !node->engine_.is_open()) return;
      node->published_.counters().add(Counter::handler_exceptions);
      node->engine_.log(node->engine_.now(), Fact::Level::error, Fact::Id::handler_failed,
                        {{"what", what}});
    });
  };
}

void NodeCore::close() {
  if (!engine_.is_open()) return;
  SharedLoop& shared = engine_.shared();
  intake_.close();
  published_.set_running(false);
  engine_.close();
  if (publisher_.queue_state_events() && runner_ != nullptr) runner_->wake();
  publisher_.complete_state_writes();
  engine_.release();
  if (layer_) layer_->close();
  publisher_.drop_snapshots();
  std::erase(shared.nodes(), this);
  addresses_.close();
  timers_.close();
  commands_.fail_waiting_sends(node_stopped());
  engine_.fail_operations();
  publisher_.close();
}

void NodeCore::stop_handler() {
  if (runner_ != nullptr) {
    runner_->stop(handled_here_);
    events().close();
  }
  if (layer_) layer_->finish();
}

void NodeCore::sweep() {
  publisher_.sweep();
  addresses_.sweep();
}

void NodeCore::after_iteration(TimePoint now) {
  commands_.grant_credit();  // before a caller can send again
  const bool arrived = publisher_.publish(now);
  intake_.on_published();
  if (engine_.machine().poll_seeds()) {
    engine_.shared().post([weak = weak_from_this()] {
      if (const auto core = weak.lock()) core->addresses_.resolve_seeds();
    });
  }
  if (arrived && runner_ != nullptr) runner_->wake();
  if (arrived) events().serve_waiters();
  commands_.after_iteration();
  follow_wall_clock(now);
  addresses_.after_iteration(now);
}

// It may be set at any time, and a machine that slept notices late.
void NodeCore::follow_wall_clock(TimePoint now) {
  constexpr Duration rarely = std::chrono::seconds{10};
  if (now < look_at_wall_clock_at_) return;
  look_at_wall_clock_at_ = now + rarely;
  if (const auto ahead = engine_.shared().loop().wall_clock_ahead()) {
    engine_.machine().on_wall_clock(*ahead);
  }
}

void NodeCore::tell_started(TimePoint now, const Config& config) {
  const std::string address = to_string(engine_.link().local());
  const std::string features = engine_.shared().loop().features();
  const std::string& why = engine_.shared().why_portable();
  std::array<Fact::Field, 5> fields{Fact::Field{"name", config.name},
                                    {"address", address},
                                    {"body", engine_.shared().loop().body()}};
  std::size_t count = 3;
  if (!features.empty()) fields[count++] = {"features", features};
  if (!why.empty()) fields[count++] = {"why", why};
  const auto level = engine_.shared().warn_of_why() ? Fact::Level::warning : Fact::Level::info;
  engine_.log(now, level, Fact::Id::started, std::span{fields}.first(count));
}

}  // namespace gossipod::cluster
