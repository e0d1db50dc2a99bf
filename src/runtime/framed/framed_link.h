// FramedLink: a link whose packets may travel in frames over TCP connections, which it keeps in a
// ConnectionPool. The protocol sees datagrams and streams as on any other link.
//
// All kinds of connections share the listener. An accepted one is reported as a stream, so that the
// session's limits apply to it, and as closed if its first bytes show that it carries packets.
//
// Threads: the loop's. Until a packet connection exists, only accepting a stream allocates.
#pragma once

#include <gossipod/config.h>

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <vector>

#include "runtime/framed/connection_pool.h"
#include "runtime/link_decorator.h"
#include "runtime/tls/tls_link.h"
#include "runtime/transport_context.h"
#include "session/sources.h"

namespace gossipod::runtime {

class FramedLink final : public LinkDecorator {
 public:
  FramedLink(Sink& sink, const Config& config, const TransportContext& context);

  // Call if the inner link is this TlsLink.
  void set_tls(const TlsLink& tls) { tls_ = &tls; }
  // For swim::NodeContext::use_connection.
  void use_connection(const Endpoint& to, Duration slowness) { wanted_.emplace_back(to, slowness); }
  [[nodiscard]] std::size_t connections() const { return pool_ ? pool_->size() : 0; }

  // --- Link
  std::size_t send(std::span<const TxDatagram> batch) override;
  void open(StreamId stream, const Peer& to) override;
  void write(StreamId stream, SharedBytes bytes) override;
  void close(StreamId stream) override;
  void reset(StreamId stream) override;

  // --- Sink
  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override;
  void on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) noexcept override;
  void on_stream_opened(TimePoint now, StreamId stream) noexcept override;
  void on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) noexcept override;
  void on_stream_written(TimePoint now, StreamId stream) noexcept override;
  void on_stream_peer_finished(TimePoint now, StreamId stream) noexcept override;
  void on_stream_refused(TimePoint now, StreamId stream) noexcept override;
  void on_stream_closed(TimePoint now, StreamId stream, const Error* why) noexcept override;
  void on_descriptors_short(TimePoint now) noexcept override;
  void on_turn(TimePoint now, bool drained) noexcept override;
  [[nodiscard]] TimePoint next_deadline() const noexcept override;

 private:
  // An accepted connection whose kind is not known yet.
  struct Unidentified {
    Endpoint from;
    wire::PacketFrameReader reader{};
  };

  [[nodiscard]] ConnectionPool& pool();
  [[nodiscard]] PacketConnection* connection_of(StreamId stream) const {
    return pool_ ? pool_->find(stream) : nullptr;
  }
  void dial_wanted();
  // Returns true if it was a packet connection.
  bool forget(TimePoint now, StreamId stream);
  void identify(TimePoint now, StreamId stream, Unidentified& unidentified, Bytes bytes);
  [[nodiscard]] PacketConnection* take_over(TimePoint now, StreamId stream, Endpoint from,
                                            TlsLink::Security security);
  // `first` is a frame that has been read already, or null.
  void read(TimePoint now, PacketConnection& connection, Bytes bytes,
            const wire::PacketFrame* first = nullptr);
  void deliver(TimePoint now, TimePoint clock, PacketConnection& connection, Bytes packet);
  void log_drop(TimePoint now, const Endpoint& from, wire::PacketFrameReader::Status status);

  const PoolSettings settings_;
  const TransportContext context_;
  const session::Sources sources_;
  const bool accepts_udp_;
  Reporter reporter_;
  const TlsLink* tls_ = nullptr;
  std::unique_ptr<ConnectionPool> pool_;                // null until it is needed
  std::map<std::uint32_t, Unidentified> unidentified_;  // by StreamId
  std::set<std::uint32_t> without_header_;              // outbound TLS streams
  std::vector<std::pair<Endpoint, Duration>> wanted_;
  std::vector<std::uint8_t> packet_;  // the protocol decrypts in place
  TimePoint now_{};                   // of the current or last iteration
  TimePoint due_ = never;             // the protocol's deadline after it
};

}  // namespace gossipod::runtime
