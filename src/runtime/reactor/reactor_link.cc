#include "runtime/reactor/reactor_link.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <utility>

#include "runtime/reactor/reactor_stream.h"
#include "runtime/sockets/socket_loop.h"

namespace gossipod::runtime {

// --- Waking up

Result<void> ReactorLink::Listener::listen(Reactor& reactor, int descriptor) {
  auto watch = reactor.watch(descriptor, *this);
  if (!watch) return watch.error();
  watch_ = std::move(*watch);
  wait();
  return {};
}

void ReactorLink::Listener::wait() {
  if (waits_ || !watch_) return;
  waits_ = true;
  watch_->want_read();
}

void ReactorLink::Listener::on_ready(bool, bool) {
  waits_ = false;
  ready = true;
  link_.turn_now();
}

ReactorLink::ReactorLink(SocketLoop& loop, Sink& sink, Sockets sockets, std::uint32_t slot)
    : SocketLink{loop, sink, std::move(sockets), slot}, engine_{loop} {}

Result<void> ReactorLink::start() {
  if (sockets().datagrams) {
    auto watched = datagrams_.listen(engine_.reactor(), sockets().datagrams.get());
    if (!watched) return watched;
  }
  return connections_.listen(engine_.reactor(), sockets().listener.get());
}

void ReactorLink::stop_listening() {
  datagrams_.close();
  connections_.close();
}

void ReactorLink::on_stream_ready(const std::shared_ptr<SocketStream>& stream) {
  mark(stream);
  turn_now();
}

void ReactorLink::turn_now() {
  const auto self = shared_from_this();
  SocketLoop::Turn on{engine_};
  turn(engine_.now());
}

// --- A turn

bool ReactorLink::take_datagrams(TimePoint now) {
  datagrams_.ready = false;
  failing_ = false;
  if (!sockets().datagrams) return true;
  while (quota() > 0) {
    Datagrams& datagrams = engine_.datagrams();
    const auto batch = receive_batch(datagrams, now);
    if (const auto times = datagrams.take_errors(); times > 0) {
      sink()->on_trouble(Trouble::receive_failed, times);
    }
    failing_ = datagrams.gave_up();
    if (failing_) call_again(now + pause_after_failures);
    deliver(now, batch, datagrams.segment_bytes(batch.size()));
    if (batch.size() < Datagrams::batch || sink() == nullptr) return true;
  }
  return false;
}

void ReactorLink::take_connections(TimePoint now) {
  const bool again = accept_again(now);
  if (!connections_.ready && !again) return;
  connections_.ready = false;
  accept_some(now, limits::connections_a_turn);
}

void ReactorLink::wait() {
  if (!failing_) datagrams_.wait();
  if (accepting()) connections_.wait();
}

std::size_t ReactorLink::send(std::span<const TxDatagram> batch) {
  if (!attached()) return 0;
  Datagrams& datagrams = engine_.datagrams();
  const std::size_t taken = datagrams.send(sockets(), batch);
  if (const auto refusal = datagrams.take_refusal()) {
    sink()->on_send_failed(engine_.now(), refusal->to, send_error(refusal->number));
  }
  return taken;
}

std::shared_ptr<SocketStream> ReactorLink::make_stream(StreamId id, const Endpoint& peer) {
  return std::make_shared<ReactorStream>(engine_.reactor(), id, peer, *this);
}

}  // namespace gossipod::runtime
