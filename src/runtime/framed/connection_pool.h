// ConnectionPool: a node's packet connections, and which of them carries each member's packets.
//
// A connection is dialed when a packet needs it, and serves both directions. While it is overdue,
// up to two others are dialed: the first may take long, for a slow path, and the second is renewed,
// for the end of an outage. Whichever is answered first is used.
//
// If the node prefers UDP, only use_connection() dials, and a connection ends when a datagram gets
// through in both directions.
//
// Threads: the loop's.
#pragma once

#include <gossipod/config.h>
#include <gossipod/limits.h>
#include <gossipod/link.h>

#include <array>
#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <vector>

#include "base/endpoint_text.h"
#include "base/reporter.h"
#include "base/rng.h"
#include "runtime/framed/packet_connection.h"
#include "runtime/transport_context.h"
#include "wire/little_endian.h"
#include "wire/packet_frame.h"

namespace gossipod::runtime {

// DialPacer: limits the new connections of a node that is short of CPU time.
//
// Such a node finds all its connections slow. If it replaced them, the handshakes would keep it and
// its peers overloaded, and most would time out. A node whose timers run on time is not limited, so
// unresponsive peers cannot use up the attempts that others need.
class DialPacer {
 public:
  // An iteration has begun this long after its deadline.
  void on_lateness(TimePoint now, Duration lateness) {
    if (lateness >= overloaded_from) overloaded_until_ = now + memory;
  }

  [[nodiscard]] bool may_dial(TimePoint now, const PacketConnections& connections) {
    if (now >= overloaded_until_) return true;
    std::erase_if(dials_, [&](StreamId stream) {
      const auto found = connections.find(stream.value());
      return found == connections.end() || found->second.state == PacketConnection::State::ready ||
             now - found->second.began >= patience;
    });
    return dials_.size() < dials_max;
  }

  void on_dial(TimePoint now, StreamId stream) {
    if (now < overloaded_until_) dials_.push_back(stream);
  }

 private:
  static constexpr std::size_t dials_max = 2;
  static constexpr Duration overloaded_from = std::chrono::milliseconds{250};
  static constexpr Duration memory = std::chrono::seconds{1};
  static constexpr Duration patience = std::chrono::seconds{5};

  TimePoint overloaded_until_ = TimePoint::min();
  std::vector<StreamId> dials_;  // that were begun while overloaded, and may be unanswered
};

// How much a connection is needed. A full pool evicts the lowest first.
enum class Need : std::uint8_t { none, idle, busy, regular, loses_packets, now };

// The datagrams with which the two ends of a fallback connection test whether UDP works again.
// They are as long as the datagrams that a path must carry, and never reach the protocol.
struct UdpTrial {
  using Kind = wire::PacketFrame::Kind;
  using Datagram = std::array<std::uint8_t, limits::packet_bytes_min>;

  bool is_reply = false;
  std::uint64_t token = 0;  // of the connection

  void send(Link& link, const Endpoint& to) const {
    const Kind kind = is_reply ? Kind::echo_reply : Kind::echo_request;
    Datagram datagram{wire::framing_mark, static_cast<std::uint8_t>(kind)};
    wire::write_little_endian(MutableBytes{datagram}.subspan(2, sizeof token), token);
    const TxDatagram packet{{to, {}}, datagram};
    link.send({&packet, 1});
  }

  [[nodiscard]] static std::optional<UdpTrial> decode(Bytes datagram) {
    if (datagram.size() != sizeof(Datagram) || datagram[0] != wire::framing_mark)
      return std::nullopt;
    const Kind kind{datagram[1]};
    if (kind != Kind::echo_request && kind != Kind::echo_reply) return std::nullopt;
    return UdpTrial{kind == Kind::echo_reply,
                    wire::read_little_endian(datagram.subspan(2, sizeof token))};
  }
};

struct PoolSettings {
  PacketTransport transport = PacketTransport::udp;
  Duration connect_timeout{};  // also for the first valid packet of an inbound connection
  Duration packet_lifetime{};  // while it waits for a connection
};

class ConnectionPool {
 public:
  ConnectionPool(const PoolSettings& settings, const TransportContext& context, Link& link);

  // --- Output
  // Returns false if the packet is to go as a datagram.
  [[nodiscard]] bool send(TimePoint now, const TxDatagram& packet);
  // Datagrams, or the present connection, do not seem to reach that member.
  void use_connection(TimePoint now, const Endpoint& member, Duration slowness);
  // A packet of that member has arrived on another way than the connection of its route.
  void on_heard(TimePoint now, const Endpoint& member);
  void flush();

  // --- Connections. A pointer stays valid until that connection is removed.
  [[nodiscard]] PacketConnection* find(StreamId stream);
  // Returns null if there is no room.
  [[nodiscard]] PacketConnection* accept(TimePoint now, StreamId stream, const Endpoint& from);
  void on_opened(TimePoint now, PacketConnection& connection);
  void on_handshake(TimePoint now, PacketConnection& connection, bool is_one_way);
  // Returns false if the frame is invalid.
  [[nodiscard]] bool on_frame(TimePoint now, TimePoint clock, PacketConnection& connection,
                              const wire::PacketFrame& frame);
  // The protocol has accepted a packet of this inbound connection.
  void on_proof(TimePoint now, PacketConnection& connection);
  void close(TimePoint now, PacketConnection& connection);
  void reset(TimePoint now, PacketConnection& connection);
  // Its TLS handshake has failed.
  void on_rejected(TimePoint now, PacketConnection& connection);
  // Closes the connection that is least needed. Returns false if the need for all exceeds `most`.
  bool evict(TimePoint now, Need most = Need::loses_packets);

  void on_trial(TimePoint now, const UdpTrial& trial);
  void on_lateness(TimePoint now, Duration lateness) { pacer_.on_lateness(now, lateness); }
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const {
    return unflushed_.empty() ? sweep_at_ : TimePoint::min();
  }
  [[nodiscard]] std::size_t size() const { return connections_.size(); }

 private:
  struct Waiting {
    TimePoint since;
    std::vector<std::uint8_t> packet;
  };
  struct Route {
    PacketConnection* active = nullptr;
    std::vector<PacketConnection*> dials;  // the oldest first
    std::list<Waiting> waiting;            // for one of those, or for dial_from
    std::size_t waiting_bytes = 0;
    Duration slowness{};  // see PacketConnection
    TimePoint dial_from = TimePoint::min();
    TimePoint heard_at = TimePoint::min();  // while the dials were unanswered
    TimePoint redial_at = never;            // for that reason
  };

  [[nodiscard]] bool prefers_udp() const { return settings_.transport == PacketTransport::udp; }
  [[nodiscard]] FrameSender self();
  [[nodiscard]] Route& route_to(TimePoint now, const Endpoint& member);
  [[nodiscard]] bool make_room(TimePoint now, Need most);
  void dial(TimePoint now, const Endpoint& member, Route& route);
  void wait(TimePoint now, Route& route, Bytes packet);
  // Drops the waiting packets that are too old or too many.
  void trim(TimePoint now, Route& route);
  void write(TimePoint now, PacketConnection& connection, Bytes packet, TimePoint sent_at);
  void flush_later(PacketConnection& connection);
  void activate(TimePoint now, PacketConnection& connection);
  void try_udp(TimePoint now, PacketConnection& connection);
  void log_change(TimePoint now, const Endpoint& member, PacketTransport transport);
  void retire(TimePoint now, PacketConnection& connection);
  void leave_route(TimePoint now, PacketConnection& connection);
  void expire_at(PacketConnection& connection, TimePoint time);

  const PoolSettings settings_;
  const TransportContext context_;
  Link& link_;
  Reporter reporter_;
  Rng rng_;
  DialPacer pacer_;
  const std::uint64_t clock_base_;
  Endpoint advertised_;
  EndpointText advertised_text_;
  PacketConnections connections_;
  std::map<Endpoint, Route> routes_;
  std::vector<StreamId> unflushed_;
  TimePoint accepted_at_ = never;
  TimePoint sweep_at_ = never;
  std::uint32_t next_id_ = 0;
};

}  // namespace gossipod::runtime
