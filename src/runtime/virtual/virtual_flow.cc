// The part of VirtualStreams that models middleboxes, lost hosts and TCP keepalive.
#include <chrono>

#include "runtime/keepalive.h"
#include "runtime/virtual/virtual_link.h"
#include "runtime/virtual/virtual_stream.h"

namespace gossipod::runtime {

// --- Middleboxes

void VirtualStreams::expire_flow(Connection& connection) {
  for (const End& end : connection.ends) {
    if (connection.forgotten) return;
    const auto timeout = network_.conditions().flow_timeout(end.endpoint);
    if (timeout.idle > Duration::zero() && network_.now() - connection.last_packet > timeout.idle) {
      connection.forgotten = timeout.then;
    }
  }
}

VirtualStreams::Fate VirtualStreams::route(EndRef from) {
  const NetworkConditions& conditions = network_.conditions();
  Connection& connection = *connections_[from.connection];
  const End& sender = connection.ends[from.side];
  const End& receiver = connection.ends[1 - from.side];
  if (conditions.is_down(sender.endpoint) && !sender.proxied) return Fate::dropped;
  if (!conditions.passes_streams(sender.endpoint, receiver.endpoint)) return Fate::dropped;
  const auto has_proxy = [&](VirtualProxyState state) {
    return conditions.has_proxy_state(sender.endpoint, receiver.endpoint, state);
  };
  if (has_proxy(VirtualProxyState::frozen)) return Fate::dropped;
  if (has_proxy(VirtualProxyState::stopped) ||
      conditions.rejects(connection.ends[0].endpoint, connection.ends[1].endpoint)) {
    return Fate::rejected;
  }
  const bool connecting = from.side == 0 && !sender.connected;
  if (connecting) {
    connection.forgotten.reset();  // a SYN creates the flow
  } else {
    expire_flow(connection);
  }
  if (connection.forgotten) {
    return *connection.forgotten == VirtualUnknownFlow::reset ? Fate::rejected : Fate::dropped;
  }
  connection.last_packet = network_.now();
  const bool reaches_proxy = receiver.proxied || (connecting && proxy_accepts(receiver.endpoint));
  return conditions.is_down(receiver.endpoint) && !reaches_proxy ? Fate::dropped : Fate::passes;
}

// The middlebox responds instead of the peer, which sees nothing.
void VirtualStreams::reject(EndRef sender) {
  const What answer = find(sender)->connected ? What::reset : What::refuse;
  travel(other(sender), {answer, sender, {}, 0, 0});
}

void VirtualStreams::forget_flows(const Endpoint& host, VirtualUnknownFlow then) {
  for (const auto& connection : connections_.all()) {
    if (connection->ends[0].endpoint == host || connection->ends[1].endpoint == host) {
      connection->forgotten = then;
    }
  }
}

// --- Proxies

bool VirtualStreams::proxy_accepts(const Endpoint& host) const {
  const VirtualProxy proxy = network_.conditions().proxy(host);
  return proxy == VirtualProxy::accept_and_close || proxy == VirtualProxy::accept_and_ignore;
}

void VirtualStreams::accept_by_proxy(EndRef ref) {
  End& end = *find(ref);
  end.proxied = true;
  end.connected = true;
  end.finish_wanted = network_.conditions().proxy(end.endpoint) == VirtualProxy::accept_and_close;
  send(ref, What::accept);
  pump(ref);
}

void VirtualStreams::close_flows(const Endpoint& host) {
  for (std::uint32_t index = 0; index < connections_.all().size(); ++index) {
    for (const std::uint32_t side : {0U, 1U}) {
      const EndRef ref{index, connections_[index]->generation, side};
      const End& end = *find(ref);
      const End& peer = *find(other(ref));
      const bool is_open = end.attached && end.connected && !peer.finish_sent;
      if (is_open && (end.endpoint == host || peer.endpoint == host)) {
        travel(other(ref), {What::finish, ref, {}, 0, 0});
      }
    }
  }
  forget_flows(host, VirtualUnknownFlow::reset);
}

std::optional<StreamEnds> VirtualStreams::ends(LinkRef link, StreamId stream) {
  const auto ref = find(link, stream);
  if (!ref) return std::nullopt;
  StreamEnds ends{.local = find(*ref)->endpoint, .remote = find(other(*ref))->endpoint};
  const bool proxied = network_.conditions().proxy(ends.local) != VirtualProxy::none ||
                       network_.conditions().proxy(ends.remote) != VirtualProxy::none;
  if (proxied && stream.incoming()) ++ends.remote.port;  // the proxy connects from its own port
  return ends;
}

// --- Lost hosts

void VirtualStreams::lose_all(const Endpoint& host) {
  for (std::uint32_t index = 0; index < connections_.all().size(); ++index) {
    for (const std::uint32_t side : {0U, 1U}) {
      const EndRef ref{index, connections_[index]->generation, side};
      const End& end = *find(ref);
      const bool has_socket = (end.attached || end.connected) && !end.over && !end.proxied;
      if (end.endpoint != host || !has_socket) continue;
      detach(ref);
      conclude(ref);
    }
  }
}

// --- Keepalive

void VirtualStreams::keep(LinkRef link, StreamId stream) {
  if (const auto ref = find(link, stream)) find(*ref)->kept = true;
  keep_alive(link, stream);
}

void VirtualStreams::keep_alive(LinkRef link, StreamId stream) {
  const auto ref = find(link, stream);
  if (!ref || find(*ref)->has_keepalive) return;
  find(*ref)->has_keepalive = true;
  schedule(VirtualEvent::Kind::keepalive, *ref,
           network_.now() + std::chrono::seconds{keepalive_idle_seconds});
}

// A probe and its answer take no time and are exempt from random loss, so that they draw no random
// numbers.
VirtualStreams::Fate VirtualStreams::probe(EndRef from) {
  const Fate there = route(from);
  if (there != Fate::passes) return there;
  if (route(other(from)) != Fate::passes) return Fate::dropped;
  return find(other(from))->over ? Fate::rejected : Fate::passes;
}

void VirtualStreams::keepalive(EndRef ref) {
  constexpr std::chrono::seconds idle{keepalive_idle_seconds};
  constexpr std::chrono::seconds interval{keepalive_interval_seconds};
  End* end = find(ref);
  if (end == nullptr || !end->attached || end->broken) return;
  const TimePoint now = network_.now();
  if (now < end->last_heard + idle) {
    schedule(VirtualEvent::Kind::keepalive, ref, end->last_heard + idle);
    return;
  }
  End& peer = *find(other(ref));
  if (end->unanswered_probes == keepalive_probes) {
    end->broken = Error{Errc::connection_failed, to_string(peer.endpoint), "connection timed out"};
    send(ref, What::reset);
    eventful(ref);
    return;
  }
  const Fate fate = probe(ref);
  if (fate == Fate::passes) {
    end->last_heard = peer.last_heard = now;
    end->unanswered_probes = peer.unanswered_probes = 0;
    schedule(VirtualEvent::Kind::keepalive, ref, now + idle);
    return;
  }
  if (fate == Fate::rejected) reject(ref);
  ++end->unanswered_probes;
  schedule(VirtualEvent::Kind::keepalive, ref, now + interval);
}

VirtualKeptStreams VirtualStreams::kept_streams(const Endpoint& host) {
  VirtualKeptStreams count;
  const auto link = network_.links().bound_to(host);
  if (!link) return count;
  for (const auto& [id, ref] : network_.links().port(*link)->streams) {
    if (!find(ref)->kept) {
      ++count.not_kept;
      continue;
    }
    Connection& connection = *connections_[ref.connection];
    expire_flow(connection);
    if (connection.forgotten || !find(other(ref))->attached) {
      ++count.stale;
    } else {
      ++(ref.side == 0 ? count.opened : count.accepted);
    }
  }
  return count;
}

}  // namespace gossipod::runtime
