#include "runtime/virtual/virtual_link.h"

#include <gossipod/limits.h>

#include <array>
#include <utility>

#include "runtime/virtual/virtual_stream.h"

namespace gossipod::runtime {
namespace {

constexpr std::uint16_t first_free_port = 20'000;

// 0.0.0.0 and ::, with that port.
std::array<Endpoint, 2> wildcards(std::uint16_t port) {
  Endpoint v4;
  v4.ip[10] = v4.ip[11] = 0xff;
  v4.port = port;
  Endpoint v6;
  v6.port = port;
  return {v4, v6};
}

}  // namespace

VirtualLinks::VirtualLinks(VirtualNetwork& network, std::size_t turn_quota)
    : network_{network}, turn_quota_{turn_quota} {}

Result<LinkRef> VirtualLinks::attach(const LinkOptions& options, Sink& sink) {
  auto local = choose_port(options.bind);
  if (!local) return local.error();
  const std::uint32_t slot = ports_.acquire();
  if (!ports_[slot]) ports_[slot] = std::make_unique<VirtualPort>();
  VirtualPort& port = *ports_[slot];
  const LinkRef link{slot, port.generation};
  port.local = *local;
  port.sink = &sink;
  port.has_datagrams = options.datagrams;
  port.inbox_bytes_max = options.socket_buffer_bytes;
  network_.conditions().set_down(port.local, false);
  bound_.emplace(port.local, link);
  sinks_.emplace(&sink, link);
  if (port.local.is_unspecified()) ++wildcards_;
  network_.set_deadline(link);
  return link;
}

Result<Endpoint> VirtualLinks::choose_port(Endpoint wanted) {
  if (wanted.port != 0) {
    if (!bound_.contains(wanted)) return wanted;
    return Error{Errc::address_in_use, "bind", to_string(wanted) + ": address already in use"};
  }
  for (std::uint32_t tries = 0; tries <= 0xffff; ++tries) {
    next_port_ =
        next_port_ < first_free_port ? first_free_port : static_cast<std::uint16_t>(next_port_ + 1);
    wanted.port = next_port_;
    if (wanted.port >= first_free_port && !bound_.contains(wanted)) return wanted;
  }
  return Error{Errc::address_in_use, "bind", ip_to_string(wanted) + ": no free port"};
}

// The sockets are gone; the slot is still its owner's.
void VirtualLinks::unbind(LinkRef link) {
  VirtualPort& port = *ports_[link.slot];
  if (port.sink == nullptr) return;
  network_.streams().abandon_all(link);
  while (port.inbox_head != VirtualPort::none) {
    const std::uint32_t packet = port.inbox_head;
    port.inbox_head = packets_[packet].next;
    packets_.release(packet);
  }
  port.inbox_tail = VirtualPort::none;
  port.inbox_bytes = 0;
  bound_.erase(port.local);
  sinks_.erase(port.sink);
  if (port.local.is_unspecified()) --wildcards_;
  port.sink = nullptr;
  network_.set_deadline(link);
}

void VirtualLinks::detach(LinkRef link) {
  unbind(link);
  VirtualPort& port = *ports_[link.slot];
  const std::uint32_t generation = port.generation + 1;
  port = VirtualPort{};
  port.generation = generation;
  ports_.release(link.slot);
}

VirtualPort* VirtualLinks::port(LinkRef link) {
  VirtualPort& port = *ports_[link.slot];
  return port.generation == link.generation && port.sink != nullptr ? &port : nullptr;
}

void VirtualLinks::kill(const Endpoint& member) {
  if (const auto link = bound_to(member)) unbind(*link);
}

std::optional<LinkRef> VirtualLinks::find(const Endpoint& endpoint) const {
  if (const auto found = bound_.find(endpoint); found != bound_.end()) return found->second;
  if (wildcards_ == 0) return std::nullopt;
  for (const Endpoint& any : wildcards(endpoint.port)) {
    if (const auto found = bound_.find(any); found != bound_.end()) return found->second;
  }
  return std::nullopt;
}

std::optional<LinkRef> VirtualLinks::bound_to(const Endpoint& endpoint) const {
  const auto found = bound_.find(endpoint);
  return found == bound_.end() ? std::nullopt : std::optional{found->second};
}

std::optional<LinkRef> VirtualLinks::of(const Sink& sink) const {
  const auto found = sinks_.find(&sink);
  return found == sinks_.end() ? std::nullopt : std::optional{found->second};
}

// --- Datagrams

std::size_t VirtualLinks::send(LinkRef link, std::span<const TxDatagram> batch) {
  const VirtualPort* from = port(link);
  if (from == nullptr) return 0;
  for (const TxDatagram& datagram : batch) {
    ++tally_.sent;
    const Endpoint to = network_.conditions().inside_of(datagram.to.endpoint);
    const bool twice = network_.conditions().duplicates();
    const bool lost = network_.conditions().loses() ||
                      !network_.conditions().passes_datagrams(from->local, to) ||
                      datagram.bytes.size() > limits::udp_payload_max;
    if (lost) {
      ++tally_.lost;
      continue;
    }
    if (twice) ++tally_.sent;
    const int copies = twice ? 2 : 1;
    for (int i = 0; i < copies; ++i) launch(from->local, to, datagram.bytes);
  }
  return batch.size();
}

void VirtualLinks::launch(const Endpoint& from, const Endpoint& to, Bytes bytes) {
  const auto passed = bottlenecks_.pass(network_.now(), from, to, bytes.size());
  if (!passed) {
    ++tally_.congested;
    return;
  }
  const std::uint32_t index = packets_.acquire();
  Packet& packet = packets_[index];
  packet.from = network_.conditions().outside_of(from);
  packet.to = to;
  packet.bytes.assign(bytes.begin(), bytes.end());
  network_.conditions().flip(packet.bytes);
  packet.next = VirtualPort::none;
  VirtualEvent event{.at = *passed + network_.conditions().latency(from, to),
                     .kind = VirtualEvent::Kind::packet};
  event.index = index;
  network_.schedule(event);
}

void VirtualLinks::arrive(std::uint32_t index) {
  Packet& packet = packets_[index];
  packet.arrived = network_.now();
  const auto link = find(packet.to);
  VirtualPort* port = link ? ports_[link->slot].get() : nullptr;
  if (port != nullptr && !port->has_datagrams) port = nullptr;
  if (port == nullptr || port->inbox_bytes + packet.bytes.size() > port->inbox_bytes_max) {
    ++(port == nullptr ? tally_.unclaimed : tally_.overflowed);
    packets_.release(index);
    return;
  }
  port->inbox_bytes += packet.bytes.size();
  if (port->inbox_tail == VirtualPort::none) {
    port->inbox_head = index;
  } else {
    packets_[port->inbox_tail].next = index;
  }
  port->inbox_tail = index;
  network_.mark_ready(*link);
}

bool VirtualLinks::deliver(LinkRef link) {
  VirtualPort& port = *ports_[link.slot];
  // Taken away for the call: whoever is called may turn the loop, and come back here.
  auto batch = std::exchange(batch_, {});
  auto taken = std::exchange(batch_packets_, {});
  batch.clear();
  taken.clear();
  while (port.inbox_head != VirtualPort::none && taken.size() < turn_quota_) {
    const std::uint32_t index = port.inbox_head;
    Packet& packet = packets_[index];
    port.inbox_head = packet.next;
    port.inbox_bytes -= packet.bytes.size();
    network_.trace(packet.from, packet.to, packet.bytes);
    ++tally_.delivered;
    batch.push_back({{packet.from, packet.arrived}, packet.bytes, false});
    taken.push_back(index);
  }
  const bool drained = port.inbox_head == VirtualPort::none;
  if (drained) port.inbox_tail = VirtualPort::none;
  if (!batch.empty()) port.sink->on_packets(network_.now(), batch);
  for (const std::uint32_t index : taken) packets_.release(index);
  batch_ = std::move(batch);
  batch_packets_ = std::move(taken);
  return drained;
}

}  // namespace gossipod::runtime
