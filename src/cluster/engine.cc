#include "cluster/engine.h"

#include "runtime/sockets/routes.h"

namespace gossipod::cluster {

Result<void> Engine::bind(SharedLoop& shared, const Config& config, bool dual_stack,
                          std::function<void(TimePoint)> after_iteration) {
  Loop& loop = shared.loop();
  has_sockets_ = !parts_.link_factory && loop.can_watch();
  driver_.emplace(shared.buffers(), counters_, std::move(after_iteration),
                  runtime::DriverOptions{config.drain_before_judging, parts_.observer.get()});
  sink_ = &*driver_;
  if (!parts_.link_factory || config.accepts(PacketTransport::tcp) ||
      config.accepts(PacketTransport::tls)) {
    const auto advertised = [this] {
      return machine().member(machine().self()).identity->endpoint();
    };
    const auto sink = transport_
                          .emplace(Transport::Surroundings{&loop, &counters_, parts_.observer.get(),
                                                           has_sockets_, advertised})
                          .open(config, *driver_);
    if (!sink) return sink.error();
    sink_ = *sink;
  }
  auto link = attach(loop, config, dual_stack);
  if (!link) return link.error();
  if (*link == nullptr) return Error{Errc::invalid_config, "link_factory", "returned no link"};
  if (transport_) {
    link_ = &transport_->wrap(std::move(*link));
  } else {
    own_link_ = std::move(*link);
    link_ = own_link_.get();
  }
  return {};
}

Result<std::unique_ptr<Link>> Engine::attach(Loop& loop, const Config& config, bool dual_stack) {
  const LinkOptions options{config.bind, config.socket_buffer_bytes,
                            config.accepts(PacketTransport::udp)};
  const bool needs_v6 = config.advertise && !config.advertise->is_v4();
  if (has_sockets_ && config.bind.is_v4() && config.bind.is_unspecified() &&
      (needs_v6 || dual_stack)) {
    LinkOptions both = options;
    both.bind = *Endpoint::from_ip("::", config.bind.port);
    auto link = loop.attach(both, *sink_);
    if (link || needs_v6) return link;
  }
  if (!parts_.link_factory) return loop.attach(options, *sink_);
  turns_ = loop.drive(*sink_);
  return parts_.link_factory(loop, options, *sink_);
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
  link_ = nullptr;
  own_link_.reset();  // before its sink
  if (transport_) transport_->close();
  turns_.reset();
  session_.reset();
  driver_.reset();
}

void Engine::touch() {
  driver_->touch();
  loop_->loop().reschedule(*sink_);
}

void Engine::finish_iteration() {
  sink_->on_turn(now(), /*drained=*/false);
  flush();
  if (transport_ && transport_->has_connections()) loop_->loop().reschedule(*sink_);
}

void Engine::update_transport(TimePoint now, Stats& gauges) {
  // The nodes of a loop share the object, so it may have another node's values.
  gauges.packet_connections = 0;
  gauges.tls_expiry_seconds = 0;
  if (transport_) transport_->update(now, gauges);
}

std::function<void(const Endpoint&, Duration)> Engine::use_connection() {
  if (!transport_) return {};
  return std::bind_front(&runtime::FramedLink::use_connection, &transport_->framed());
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
