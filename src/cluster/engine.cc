#include "cluster/engine.h"

#include "runtime/sockets/routes.h"

namespace gossipod::cluster {

Result<void> Engine::bind(SharedLoop& shared, const Config& config, bool dual_stack,
                          std::function<void(TimePoint)> after_iteration) {
  Loop& loop = shared.loop();
  has_sockets_ = !parts_.link_factory && loop.can_watch();
  driver_.emplace(shared.buffers(), counters_, std::move(after_iteration),
                  runtime::DriverOptions{config.drain_before_judging, parts_.observer.get()});
  const LinkOptions options{config.bind, config.socket_buffer_bytes};
  const bool needs_v6 = config.advertise && !config.advertise->is_v4();
  if (has_sockets_ && config.bind.is_v4() && config.bind.is_unspecified() &&
      (needs_v6 || dual_stack)) {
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

void Engine::open(SharedLoop& shared, const Config& config, Protocol protocol) {
  session::SessionContext around;
  around.entropy = &shared.loop().entropy();
  around.scratch = &shared.scratch();
  around.observer = parts_.observer.get();
  around.counters = &counters_;
  around.link_secured = link_->secured();
  session_.emplace(config, around, std::move(protocol));
  driver_->join(*session_, *link_, config.packet_bytes);
  loop_ = &shared;
}

void Engine::close() {
  log(std::exchange(loop_, nullptr)->loop().now(), Fact::Level::info, Fact::Id::stopped, {});
  driver_->part();
}

void Engine::release() {
  link_.reset();  // before its sink
  turns_.reset();
  session_.reset();
  driver_.reset();
}

void Engine::touch() {
  driver_->touch();
  loop_->loop().reschedule(*driver_);
}

bool Engine::is_own(const Endpoint& endpoint) const {
  if (loop_ == nullptr) return false;
  const swim::Node& node = machine();
  const swim::MemberView own = node.member(node.self());
  const Endpoint bound = link_->local();
  if (endpoint == bound || endpoint == own.identity->endpoint()) return true;
  const bool receives =
      bound.is_unspecified() && endpoint.port == bound.port && (endpoint.is_v4() || !bound.is_v4());
  return receives && has_sockets_ && runtime::is_local_address(endpoint);
}

void Engine::on_operation_event(const swim::Event& event) {
  const auto found = operations_.find(event.operation);
  if (found == operations_.end()) return;
  if (event.kind == swim::Event::Kind::delayed) return found->second(event);
  const auto operation = operations_.extract(found);
  flush();  // the caller may end the process as soon as its leave has completed
  operation.mapped()(event);
}

void Engine::fail_operations() {
  for (const auto& [id, operation] : std::exchange(operations_, {})) fail(operation);
}

void Engine::fail(const Operation& operation) {
  operation({.kind = swim::Event::Kind::done, .error = node_stopped()});
}

}  // namespace gossipod::cluster
