#include "runtime/framed/connection_pool.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include "base/transport_config.h"
#include "runtime/random_number.h"

namespace gossipod::runtime {
namespace {

using ConnectionState = PacketConnection::State;

constexpr Duration redial_after_failure = std::chrono::milliseconds{100};
constexpr Duration redial_after_rejection = std::chrono::seconds{1};  // a handshake is expensive
constexpr Duration redial_unconnected = std::chrono::seconds{1};
// The peer may be paused, and its queue of connections must not fill up meanwhile.
constexpr Duration redial_unanswered = std::chrono::seconds{3};
constexpr Duration redial_when_heard = std::chrono::milliseconds{200};
constexpr Duration sweep_gap = std::chrono::milliseconds{50};
constexpr Duration simultaneous_dials = std::chrono::seconds{3};
constexpr Duration retirement = std::chrono::seconds{2};
constexpr Duration trial_gap = std::chrono::seconds{1};
constexpr std::size_t connections_min = 32;
constexpr std::size_t flush_bytes = 32 << 10;

constexpr Duration idle_for_eviction = std::chrono::seconds{1};

Need need_for(TimePoint now, const PacketConnection& connection) {
  const bool is_new = now - connection.began < idle_for_eviction;
  if (connection.is_retired) return Need::none;
  if (connection.id.incoming() && !connection.proven) return is_new ? Need::busy : Need::none;
  if (connection.state != PacketConnection::State::ready) return is_new ? Need::now : Need::none;
  // Alertmanager notices the end of its connection only when two packets are lost.
  if (connection.is_one_way && connection.id.incoming()) return Need::loses_packets;
  if (connection.used_at >= now) return Need::now;
  if (now - connection.used_at >= idle_for_eviction) return Need::idle;
  return is_new ? Need::busy : Need::regular;
}

// Probes and broadcasts go to all members in turn. Evicting the connection that was used longest
// ago would therefore always hit the one that is needed next, so chance decides between equals.
// Returns null if the need for every connection exceeds `most`.
PacketConnection* least_needed(TimePoint now, PacketConnections& connections, Need most, Rng& rng) {
  PacketConnection* chosen = nullptr;
  Need least = most;
  std::uint32_t equals = 0;
  for (auto& [id, connection] : connections) {
    const Need need = need_for(now, connection);
    if (need > least) continue;
    equals = std::exchange(least, need) == need ? equals + 1 : 1;
    if (rng.below(equals) == 0) chosen = &connection;
  }
  return chosen;
}

}  // namespace

ConnectionPool::ConnectionPool(const PoolSettings& settings, const TransportContext& context,
                               Link& link)
    : settings_{settings},
      context_{context},
      link_{link},
      reporter_{context.observer, context.counters},
      rng_{random_number(*context.entropy)},
      clock_base_{random_number(*context.entropy)} {}

FrameSender ConnectionPool::self() {
  const Endpoint address = context_.host->advertised();
  if (std::exchange(advertised_, address) != address) advertised_text_.assign(address);
  return {advertised_text_.view(), clock_base_};
}

// --- Output

bool ConnectionPool::send(TimePoint now, const TxDatagram& packet) {
  const Endpoint& member = packet.to.endpoint;
  if (prefers_udp() && !routes_.contains(member)) return false;
  Route& route = route_to(now, member);
  if (route.active != nullptr && route.dials.empty() && !route.active->is_overdue(now)) {
    write(now, *route.active, packet.bytes, now);
    if (prefers_udp()) try_udp(now, *route.active);
    return true;
  }
  // One packet is enough to make the peer use a fallback connection too.
  if (prefers_udp() && (route.dials.empty() || !route.waiting.empty())) return false;
  if (!prefers_udp()) dial(now, member, route);
  wait(now, route, packet.bytes);
  if (route.dials.empty()) sweep_at_ = std::min(sweep_at_, route.dial_from);
  return true;
}

void ConnectionPool::use_connection(TimePoint now, const Endpoint& member, Duration slowness) {
  Route& route = route_to(now, member);
  route.slowness = slowness;
  PacketConnection* const active = route.active;
  if (active != nullptr) active->slowness = slowness;
  on_heard(now, member);
  if (active == nullptr || active->unanswered_since() <= now - slowness) dial(now, member, route);
}

// A proxy may have accepted the earlier attempts while no process was running behind it.
void ConnectionPool::on_heard(TimePoint now, const Endpoint& member) {
  const auto found = routes_.find(member);
  if (found == routes_.end()) return;
  Route& route = found->second;
  if (route.dials.empty() || now < route.heard_at + redial_unanswered) return;
  route.heard_at = now;
  route.redial_at = std::min(route.redial_at, route.dials.back()->began + redial_when_heard);
  sweep_at_ = std::min(sweep_at_, route.redial_at);
}

ConnectionPool::Route& ConnectionPool::route_to(TimePoint now, const Endpoint& member) {
  const auto [found, is_new] = routes_.try_emplace(member);
  if (is_new) sweep_at_ = std::min(sweep_at_, now + settings_.connect_timeout);
  return found->second;
}

void ConnectionPool::wait(TimePoint now, Route& route, Bytes packet) {
  route.waiting.push_back({now, {packet.begin(), packet.end()}});
  route.waiting_bytes += sizeof(Waiting) + packet.size();
  trim(now, route);
}

void ConnectionPool::trim(TimePoint now, Route& route) {
  while (!route.waiting.empty() &&
         (route.waiting_bytes > limits::packets_waiting_bytes_max ||
          now - route.waiting.front().since > settings_.packet_lifetime)) {
    route.waiting_bytes -= sizeof(Waiting) + route.waiting.front().packet.size();
    route.waiting.pop_front();
    reporter_.count(Counter::packets_not_sent);
  }
}

void ConnectionPool::write(TimePoint now, PacketConnection& connection, Bytes packet,
                           TimePoint sent_at) {
  flush_later(connection);
  if (!connection.add_packet(now, self(), packet, sent_at)) {
    reporter_.count(Counter::packets_not_sent);
  }
  // Alertmanager discards whatever follows a frame in its TLS record.
  if (connection.is_one_way || connection.unflushed() >= flush_bytes) connection.flush(link_);
}

// Call before adding output.
void ConnectionPool::flush_later(PacketConnection& connection) {
  if (connection.unflushed() == 0) unflushed_.push_back(connection.id);
}

void ConnectionPool::flush() {
  for (const StreamId stream : unflushed_) {
    if (PacketConnection* const connection = find(stream)) connection->flush(link_);
  }
  unflushed_.clear();
}

// --- New connections

PacketConnection* ConnectionPool::find(StreamId stream) {
  const auto found = connections_.find(stream.value());
  return found == connections_.end() ? nullptr : &found->second;
}

bool ConnectionPool::make_room(TimePoint now, Need most) {
  const bool is_full = size() >= context_.connections_max ||
                       (size() >= connections_min && context_.host->is_short_of_descriptors());
  return !is_full || evict(now, most);
}

bool ConnectionPool::evict(TimePoint now, Need most) {
  PacketConnection* const victim = least_needed(now, connections_, most, rng_);
  if (victim == nullptr) return false;
  reporter_.count(Counter::packet_connections_evicted);
  close(now, *victim);
  return true;
}

void ConnectionPool::dial(TimePoint now, const Endpoint& member, Route& route) {
  if (now < route.dial_from) return;
  if (!route.dials.empty()) {
    const PacketConnection& newest = *route.dials.back();
    const bool is_connected = newest.state != ConnectionState::connecting;
    const Duration patience = is_connected ? redial_unanswered : redial_unconnected;
    if (now < std::min(route.redial_at, newest.began + patience)) return;
  }
  route.redial_at = never;
  const bool may_dial = pacer_.may_dial(now, connections_);
  if (may_dial && route.dials.size() > 1) reset(now, *route.dials.back());
  if (!may_dial || !make_room(now, Need::loses_packets)) {
    route.dial_from = now + redial_after_failure;
    return;
  }
  StreamId stream;
  do {
    stream = StreamId{StreamId::link_bit | next_id_++ % StreamId::link_bit};
  } while (connections_.contains(stream.value()));
  PacketConnection& connection =
      connections_.try_emplace(stream.value(), stream, member, now).first->second;
  connection.route = member;
  connection.is_tls = settings_.transport == PacketTransport::tls;
  if (prefers_udp()) connection.token = random_number(*context_.entropy) | 1U;
  expire_at(connection, now + settings_.connect_timeout + 2 * route.slowness);
  route.dials.push_back(&connection);
  pacer_.on_dial(now, stream);
  link_.open(stream, {member, {}});
}

PacketConnection* ConnectionPool::accept(TimePoint now, StreamId stream, const Endpoint& from) {
  // Those accepted in this iteration cannot be evicted yet, so a burst would evict all the others.
  if (!make_room(now, accepted_at_ == now ? Need::busy : Need::loses_packets)) return nullptr;
  accepted_at_ = now;
  PacketConnection& connection =
      connections_.try_emplace(stream.value(), stream, from, now).first->second;
  connection.state = ConnectionState::ready;
  expire_at(connection, now + settings_.connect_timeout);
  return &connection;
}

void ConnectionPool::on_opened(TimePoint now, PacketConnection& connection) {
  connection.state = connection.is_tls ? ConnectionState::handshake : ConnectionState::greeting;
  if (connection.is_tls) {
    // It is reported as written once the handshake is complete.
    return link_.write(connection.id, std::make_shared<const LargeBytes>());
  }
  flush_later(connection);
  connection.add_mark();
  connection.add_echo_request(now, self());
}

void ConnectionPool::on_handshake(TimePoint now, PacketConnection& connection, bool is_one_way) {
  connection.is_one_way = is_one_way;
  connection.state = ConnectionState::greeting;
  if (is_one_way) return activate(now, connection);
  // Packets wait for the reply. If the peer is paused now, it could not tell how old they are.
  flush_later(connection);
  connection.add_echo_request(now, self());
}

bool ConnectionPool::on_frame(TimePoint now, TimePoint clock, PacketConnection& connection,
                              const wire::PacketFrame& frame) {
  const bool had_output = connection.unflushed() > 0;
  if (!connection.on_frame(clock, self(), frame)) return false;
  if (!had_output && connection.unflushed() > 0) unflushed_.push_back(connection.id);
  if (!connection.route) return true;
  const Route& route = routes_.at(*connection.route);
  if (!route.dials.empty() || !route.waiting.empty()) activate(now, connection);
  return true;
}

// Anybody can claim to be the sender. So the connection carries that member's packets only if it
// comes from the member's IP address, and has delivered a packet that passed the label and the
// keys.
void ConnectionPool::on_proof(TimePoint now, PacketConnection& connection) {
  const Endpoint member = connection.sender();
  if (!std::exchange(connection.proven, member)) {
    reporter_.count(Counter::packet_connections_opened);
    link_.keep_alive(connection.id);
  }
  if (connection.is_retired) return;
  connection.expires_at = never;
  leave_route(now, connection);
  const bool is_protected = connection.is_tls || settings_.transport != PacketTransport::tls;
  if (connection.is_one_way || member.ip != connection.remote.ip || !is_protected) return;
  // If both have dialed, both keep the connection of the lower address.
  const PacketConnection* const own = route_to(now, member).active;
  const bool is_crossed = own != nullptr && !own->id.incoming() && !own->is_overdue(now) &&
                          now - own->began < simultaneous_dials + 3 * own->slowness;
  if (is_crossed && advertised_ <= member) return;
  connection.route = member;
  activate(now, connection);
}

// Makes it the only connection of its route.
void ConnectionPool::activate(TimePoint now, PacketConnection& connection) {
  if (!connection.route) return;
  Route& route = routes_.at(*connection.route);
  if (std::exchange(connection.state, ConnectionState::ready) != ConnectionState::ready) {
    reporter_.count(Counter::packet_connections_opened);
    link_.keep_alive(connection.id);
    connection.expires_at = never;
  }
  trim(now, route);
  route.waiting_bytes = 0;
  route.heard_at = TimePoint::min();
  connection.slowness = route.slowness;
  const std::list<Waiting> waiting = std::exchange(route.waiting, {});
  PacketConnection* const previous = std::exchange(route.active, &connection);
  for (PacketConnection* const other : std::exchange(route.dials, {})) {
    if (other == &connection) continue;
    other->route.reset();
    reset(now, *other);
  }
  if (previous != &connection) {
    if (previous != nullptr) retire(now, *previous);
    const bool is_fallback = prefers_udp() && connection.token != 0;
    if (is_fallback) connection.trial_at = now + trial_gap;
    if (is_fallback && previous == nullptr)
      log_change(now, *connection.route, PacketTransport::tcp);
  }
  if (!waiting.empty() && !connection.is_one_way && connection.unflushed() == 0) {
    // The peer measures their delay against this frame. Earlier ones may have waited in its socket.
    flush_later(connection);
    connection.add_echo_request(now, self());
  }
  for (const Waiting& one : waiting) write(now, connection, one.packet, one.since);
}

// --- The return to UDP

void ConnectionPool::try_udp(TimePoint now, PacketConnection& connection) {
  if (now < connection.trial_at || !connection.route) return;
  connection.trial_at = now + trial_gap;
  UdpTrial{.token = connection.token}.send(link_, *connection.route);
}

void ConnectionPool::log_change(TimePoint now, const Endpoint& member, PacketTransport transport) {
  const auto level = transport == PacketTransport::udp ? Fact::Level::info : Fact::Level::warning;
  const std::string peer = to_string(member);
  const std::string_view name = transport_names[static_cast<std::size_t>(transport)];
  reporter_.tell_limited(now, level, Fact::Id::transport_changed,
                         {{"peer", peer}, {"transport", name}});
}

void ConnectionPool::on_trial(TimePoint now, const UdpTrial& trial) {
  const auto found = std::ranges::find_if(
      connections_, [&](const auto& entry) { return entry.second.token == trial.token; });
  if (trial.token == 0 || found == connections_.end()) return;
  PacketConnection& connection = found->second;
  const auto member = connection.id.incoming() ? connection.proven : connection.remote;
  if (!member) return;
  if (!trial.is_reply) return UdpTrial{.is_reply = true, .token = trial.token}.send(link_, *member);
  if (!prefers_udp() || connection.is_retired) return;
  if (connection.route) log_change(now, *member, PacketTransport::udp);
  retire(now, connection);
}

// --- The end of connections

void ConnectionPool::retire(TimePoint now, PacketConnection& connection) {
  if (connection.is_overdue(now)) return reset(now, connection);
  leave_route(now, connection);
  connection.is_retired = true;
  expire_at(connection, now + retirement);
}

void ConnectionPool::close(TimePoint now, PacketConnection& connection) {
  if (connection.state != ConnectionState::ready || connection.is_overdue(now)) {
    return reset(now, connection);
  }
  connection.flush(link_);
  link_.close(connection.id);
  leave_route(now, connection);
  connections_.erase(connection.id.value());
}

void ConnectionPool::reset(TimePoint now, PacketConnection& connection) {
  link_.reset(connection.id);
  leave_route(now, connection);
  connections_.erase(connection.id.value());
}

void ConnectionPool::on_rejected(TimePoint now, PacketConnection& connection) {
  const std::optional<Endpoint> member = connection.route;
  reset(now, connection);
  if (member) routes_.at(*member).dial_from = now + redial_after_rejection;
}

void ConnectionPool::leave_route(TimePoint now, PacketConnection& connection) {
  const std::optional<Endpoint> member = std::exchange(connection.route, std::nullopt);
  if (!member) return;
  Route& route = routes_.at(*member);
  if (route.active == &connection) route.active = nullptr;
  std::erase(route.dials, &connection);
  if (route.dials.empty()) {
    reporter_.count(Counter::packets_not_sent, std::exchange(route.waiting, {}).size());
    route.waiting_bytes = 0;
  }
  if (!route.dials.empty()) return;
  if (!connection.has_answered()) route.dial_from = now + redial_after_failure;
  sweep_at_ = std::min(sweep_at_, now + settings_.connect_timeout);
}

void ConnectionPool::expire_at(PacketConnection& connection, TimePoint time) {
  connection.expires_at = time;
  sweep_at_ = std::min(sweep_at_, time);
}

void ConnectionPool::on_deadline(TimePoint now) {
  if (now < sweep_at_) return;
  for (auto entry = connections_.begin(); entry != connections_.end();) {
    PacketConnection& connection = (entry++)->second;
    if (connection.expires_at <= now) close(now, connection);
  }
  TimePoint next = never;
  for (auto entry = routes_.begin(); entry != routes_.end();) {
    auto& [member, route] = *entry;
    trim(now, route);
    if (route.dials.empty()) route.redial_at = never;
    if (route.dials.empty() ? !route.waiting.empty() : route.redial_at <= now) {
      dial(now, member, route);
    }
    next = std::min(next, route.redial_at);
    const bool is_postponed = route.dials.empty() && !route.waiting.empty();
    if (is_postponed) next = std::min(next, route.dial_from);
    const bool is_used = is_postponed || route.active != nullptr || !route.dials.empty();
    entry = is_used ? std::next(entry) : routes_.erase(entry);
  }
  for (const auto& [id, connection] : connections_) next = std::min(next, connection.expires_at);
  // Each sweep visits all connections, so those that expire at about the same time share one.
  sweep_at_ = std::max(next, now + sweep_gap);
}

}  // namespace gossipod::runtime
