#include "runtime/framed/framed_link.h"

#include <algorithm>
#include <string>
#include <utility>

namespace gossipod::runtime {
namespace {

using FrameStatus = wire::PacketFrameReader::Status;

}  // namespace

FramedLink::FramedLink(Sink& sink, const Config& config, const TransportContext& context)
    : LinkDecorator{sink},
      settings_{config.packet_transport, config.stream_timeout, config.probing_interval},
      context_{context},
      sources_{config},
      accepts_udp_{config.accepts(PacketTransport::udp)},
      reporter_{context.observer, context.counters} {}

ConnectionPool& FramedLink::pool() {
  if (!pool_) pool_ = std::make_unique<ConnectionPool>(settings_, context_, link());
  return *pool_;
}

// --- Packets

void FramedLink::dial_wanted() {
  for (const auto& [member, slowness] : wanted_) pool().use_connection(now_, member, slowness);
  wanted_.clear();
}

std::size_t FramedLink::send(std::span<const TxDatagram> batch) {
  dial_wanted();
  if (pool_ && batch.empty()) pool_->flush();
  if (batch.empty() || (settings_.transport == PacketTransport::udp && connections() == 0)) {
    return link().send(batch);
  }
  std::size_t first_datagram = 0;
  for (std::size_t i = 0; i <= batch.size(); ++i) {
    if (i < batch.size() && !pool().send(now_, batch[i])) continue;
    const auto datagrams = batch.subspan(first_datagram, i - first_datagram);
    if (!datagrams.empty()) {
      reporter_.count(Counter::packets_not_sent, datagrams.size() - link().send(datagrams));
    }
    first_datagram = i + 1;
  }
  return batch.size();
}

void FramedLink::on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept {
  if (!accepts_udp_) return;  // a custom link may not heed LinkOptions::datagrams
  if (settings_.transport != PacketTransport::udp) {
    reporter_.count(Counter::other_transport_received, batch.size());
  }
  std::size_t packets = 0;
  for (const RxDatagram& datagram : batch) {
    const auto trial = pool_ ? UdpTrial::decode(datagram.bytes) : std::nullopt;
    if (!trial) {
      if (pool_ && settings_.transport != PacketTransport::udp) {
        pool_->on_heard(now, datagram.arrival.from);
      }
      batch[packets++] = datagram;
    } else if (sources_.allow(datagram.arrival.from)) {
      pool_->on_trial(now, *trial);
    }
  }
  if (packets > 0) sink().on_packets(now, batch.first(packets));
}

void FramedLink::read(TimePoint now, PacketConnection& connection, Bytes bytes,
                      const wire::PacketFrame* first) {
  const TimePoint clock = std::max(now, context_.host->read_clock());
  wire::PacketFrame frame = first != nullptr ? *first : wire::PacketFrame{};
  FrameStatus status = first != nullptr ? FrameStatus::frame : connection.reader.read(bytes, frame);
  bool has_packets = false;
  for (; status == FrameStatus::frame; status = connection.reader.read(bytes, frame)) {
    if (!pool_->on_frame(now, clock, connection, frame)) {
      status = FrameStatus::malformed;
      break;
    }
    if (frame.kind != wire::PacketFrame::Kind::packet) continue;
    has_packets = true;
    deliver(now, clock, connection, frame.payload);
  }
  connection.has_carried_packets = connection.has_carried_packets || has_packets;
  if (status == FrameStatus::incomplete) return;
  log_drop(now, connection.remote, status);
  pool_->reset(now, connection);
}

void FramedLink::deliver(TimePoint now, TimePoint clock, PacketConnection& connection,
                         Bytes packet) {
  const TimePoint undelayed = clock - connection.delay();
  // After a stall of this process, the packet has probably been waiting in the socket.
  const TimePoint arrived = now > due_ ? std::max(undelayed, now_) : clock;
  const TimePoint at = std::min(undelayed, now);
  packet_.assign(packet.begin(), packet.end());
  RxDatagram datagram{.arrival = {.from = connection.sender(),
                                  .at = at,
                                  .after_now = undelayed - at,
                                  .held = arrived - undelayed,
                                  .cold = !connection.has_carried_packets},
                      .bytes = packet_};
  const PacketTransport carrier = connection.is_tls ? PacketTransport::tls : PacketTransport::tcp;
  const bool is_fallback = connection.token != 0 && settings_.transport == PacketTransport::udp;
  if (carrier != settings_.transport && !is_fallback) {
    reporter_.count(Counter::other_transport_received);
  }
  const Counters& counters = *context_.counters;
  const std::uint64_t accepted_before = counters[Counter::messages_received];
  sink().on_packets(now, {&datagram, 1});
  if (!connection.id.incoming() || counters[Counter::messages_received] == accepted_before) return;
  if (connection.proven != connection.sender()) pool_->on_proof(now, connection);
  if (!connection.route) pool_->on_heard(now, connection.sender());
}

void FramedLink::log_drop(TimePoint now, const Endpoint& from, FrameStatus status) {
  const bool is_too_long = status == FrameStatus::too_long;
  reporter_.count(is_too_long ? Counter::stream_drop_limit : Counter::stream_drop_malformed);
  const std::string peer = to_string(from);
  reporter_.tell_limited(now, Fact::Level::warning, Fact::Id::stream_dropped,
                         {{"reason", std::string_view{is_too_long ? "limit" : "malformed"}},
                          {"from", peer},
                          {"detail", std::string_view{"not a valid packet frame"}}});
}

// --- Accepted connections

void FramedLink::on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) noexcept {
  unidentified_.emplace(stream.value(), Unidentified{from});
  sink().on_stream_accepted(now, stream, from);
}

void FramedLink::on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) noexcept {
  if (PacketConnection* const connection = connection_of(stream)) {
    return read(now, *connection, bytes);
  }
  const auto found = unidentified_.find(stream.value());
  if (found == unidentified_.end()) return sink().on_stream_bytes(now, stream, bytes);
  if (!bytes.empty()) identify(now, stream, found->second, bytes);
}

void FramedLink::identify(TimePoint now, StreamId stream, Unidentified& unidentified, Bytes bytes) {
  const auto security = tls_ != nullptr ? tls_->security(stream) : TlsLink::Security::none;
  const bool is_tls = security != TlsLink::Security::none;
  wire::PacketFrame frame;
  const FrameStatus status = is_tls ? unidentified.reader.read(bytes, frame) : FrameStatus::frame;
  if (status == FrameStatus::incomplete) return;
  const auto entry = unidentified_.extract(stream.value());  // the frame may borrow from it
  if (status != FrameStatus::frame) {
    log_drop(now, unidentified.from, status);
    link().reset(stream);
    return sink().on_stream_closed(now, stream, nullptr);
  }
  if (is_tls != (settings_.transport == PacketTransport::tls)) {
    reporter_.count(Counter::other_transport_received);
  }
  const bool is_stream =
      is_tls ? frame.kind == wire::PacketFrame::Kind::stream : bytes.front() != wire::framing_mark;
  if (is_stream) {
    if (!bytes.empty()) sink().on_stream_bytes(now, stream, bytes);
  } else if (auto* const connection = take_over(now, stream, unidentified.from, security)) {
    read(now, *connection, is_tls ? bytes : bytes.subspan(1), is_tls ? &frame : nullptr);
  }
}

PacketConnection* FramedLink::take_over(TimePoint now, StreamId stream, Endpoint from,
                                        TlsLink::Security security) {
  sink().on_stream_closed(now, stream, nullptr);
  // The session has counted and logged a source that is not allowed.
  PacketConnection* const connection =
      sources_.allow(from) ? pool().accept(now, stream, from) : nullptr;
  if (connection == nullptr) {
    if (sources_.allow(from)) reporter_.count(Counter::stream_drop_overload);
    link().reset(stream);
    return nullptr;
  }
  connection->is_tls = security != TlsLink::Security::none;
  connection->is_one_way = security == TlsLink::Security::other_peer;
  return connection;
}

// --- Streams and outbound connections

void FramedLink::open(StreamId stream, const Peer& to) {
  if (settings_.transport == PacketTransport::tls) without_header_.insert(stream.value());
  link().open(stream, to);
}

void FramedLink::write(StreamId stream, SharedBytes bytes) {
  if (without_header_.erase(stream.value()) > 0) {
    LargeBytes header;
    wire::append_frame(header, {});
    link().write(stream, std::make_shared<const LargeBytes>(std::move(header)));
  }
  link().write(stream, std::move(bytes));
}

bool FramedLink::forget(TimePoint now, StreamId stream) {
  unidentified_.erase(stream.value());
  without_header_.erase(stream.value());
  PacketConnection* const connection = connection_of(stream);
  if (connection != nullptr) pool_->reset(now, *connection);
  return connection != nullptr;
}

void FramedLink::close(StreamId stream) {
  if (!forget(now_, stream)) link().close(stream);
}

void FramedLink::reset(StreamId stream) {
  if (!forget(now_, stream)) link().reset(stream);
}

void FramedLink::on_stream_opened(TimePoint now, StreamId stream) noexcept {
  PacketConnection* const connection = connection_of(stream);
  connection != nullptr ? pool_->on_opened(now, *connection) : sink().on_stream_opened(now, stream);
}

void FramedLink::on_stream_written(TimePoint now, StreamId stream) noexcept {
  PacketConnection* const connection = connection_of(stream);
  if (connection == nullptr) return sink().on_stream_written(now, stream);
  connection->on_written();
  if (connection->state == PacketConnection::State::handshake) {
    pool_->on_handshake(now, *connection, tls_->security(stream) != TlsLink::Security::gossipod);
  }
}

void FramedLink::on_stream_peer_finished(TimePoint now, StreamId stream) noexcept {
  PacketConnection* const connection = connection_of(stream);
  connection != nullptr ? pool_->close(now, *connection)
                        : sink().on_stream_peer_finished(now, stream);
}

void FramedLink::on_stream_refused(TimePoint now, StreamId stream) noexcept {
  if (connection_of(stream) == nullptr) sink().on_stream_refused(now, stream);
}

void FramedLink::on_stream_closed(TimePoint now, StreamId stream, const Error* why) noexcept {
  PacketConnection* const connection = connection_of(stream);
  if (connection != nullptr && why != nullptr && why->code == Errc::protocol)
    return pool_->on_rejected(now, *connection);
  if (!forget(now, stream)) sink().on_stream_closed(now, stream, why);
}

void FramedLink::on_descriptors_short(TimePoint now) noexcept {
  if (pool_) pool_->evict(now);
  sink().on_descriptors_short(now);
}

// --- Iterations

void FramedLink::on_turn(TimePoint now, bool drained) noexcept {
  now_ = now;
  if (pool_ && now > due_) pool_->on_lateness(now, now - due_);
  if (pool_) pool_->on_deadline(now);
  sink().on_turn(now, drained);
  dial_wanted();
  if (!pool_) return;
  pool_->flush();
  due_ = pool_->size() > 0 ? sink().next_deadline() : never;
}

TimePoint FramedLink::next_deadline() const noexcept {
  const TimePoint next = sink().next_deadline();
  return pool_ ? std::min(next, pool_->next_deadline()) : next;
}

}  // namespace gossipod::runtime
