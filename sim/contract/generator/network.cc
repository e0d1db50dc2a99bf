#include "network.h"

#include <algorithm>

namespace gossipod::sim::contract {
namespace {

constexpr std::uint16_t port = 7946;

std::string ip_of(std::size_t host) { return "10.0.0." + std::to_string(host + 1); }
std::size_t host_of(const Endpoint& endpoint) { return endpoint.ip.back() - 1U; }

}  // namespace

std::string Network::address_of(std::size_t host) {
  return ip_of(host) + ":" + std::to_string(port);
}
Endpoint Network::endpoint_of(std::size_t host) { return *Endpoint::from_ip(ip_of(host), port); }

std::uint64_t Network::inject(const NetworkFault& fault) {
  const std::uint64_t id = next_id_;
  next_id_ += 2;
  active_[id] = fault;
  record(Type::fault, id, fault);
  if (fault.both_ways && fault.from != fault.to) {
    NetworkFault& back = active_[id + 1] = fault;
    std::swap(back.from, back.to);
    record(Type::fault, id + 1, back);
  }
  apply_all();
  return id;
}

void Network::heal(std::uint64_t id) {
  for (const std::uint64_t direction : {id, id + 1}) {
    if (const auto fault = active_.extract(direction))
      record(Type::heal, direction, fault.mapped());
  }
  apply_all();
}

bool Network::fits(std::size_t from, const TxDatagram& datagram) const {
  return std::ranges::none_of(active_, [&](const auto& entry) {
    const NetworkFault& fault = entry.second;
    return fault.mtu > 0 && datagram.bytes.size() > fault.mtu && has(fault.from, from) &&
           has(fault.to, host_of(datagram.to.endpoint));
  });
}

void Network::lend_address(std::size_t owner, std::size_t borrower) {
  loan_ = {endpoint_of(owner), endpoint_of(borrower), true};
}

Endpoint Network::destination_of(const Endpoint& to) const {
  return loan_.is_active && to == loan_.owner ? loan_.borrower : to;
}

Endpoint Network::apparent_source(const Endpoint& from) const {
  return from == loan_.borrower ? loan_.owner : from;
}

void Network::add_proxy(std::size_t host, VirtualProxy proxy) {
  loop_.set_proxy(endpoint_of(host), proxy);
  proxied_ |= only(host);
}

Endpoint Network::stream_source(std::size_t host, const Endpoint& from) const {
  return has(proxied_, host) ? *Endpoint::from_ip("127.0.0.6", from.port) : from;
}

void Network::record(Type type, std::uint64_t id, const NetworkFault& fault) {
  const auto addresses = [&](Hosts hosts) {
    std::optional<std::vector<Text>> all;
    if (hosts != 0) all.emplace();
    for (const std::size_t host : list_of(hosts)) all->push_back(history_.intern(address_of(host)));
    return all;
  };
  const auto details = std::make_shared<Details>();
  details->fault = {.from = addresses(fault.from),
                    .to = addresses(fault.to),
                    .udp = fault.drops_udp,
                    .tcp = fault.tcp != Tcp::pass,
                    .loss = fault.loss_per_thousand / 1000.0,
                    .latency = seconds_of(fault.latency),
                    .mtu = fault.mtu};
  const Seconds time = seconds_of(now());
  // Packets that are on their way keep their latency.
  const Seconds until = type == Type::heal ? time + seconds_of(fault.latency) : time;
  history_.records.push_back({.type = type, .t = time, .t2 = until, .id = id, .details = details});
}

// Rebuilds the loop's state from scratch, because faults may overlap.
void Network::apply_all() {
  loop_.heal_all();
  VirtualConditions all;
  for (const auto& [id, fault] : active_) {
    all.loss_per_thousand = std::max(all.loss_per_thousand, fault.loss_per_thousand);
    all.duplicate_per_thousand = std::max(all.duplicate_per_thousand, fault.duplicate_per_thousand);
    all.latency_max = std::max(all.latency_max, fault.latency);
    all.latency_min = std::max(all.latency_min, fault.latency * 3 / 4);
    for (const std::size_t from : list_of(fault.from)) {
      for (const std::size_t to : list_of(fault.to & ~only(from))) {
        const Endpoint source = endpoint_of(from);
        const Endpoint destination = endpoint_of(to);
        if (fault.drops_udp) loop_.cut_datagrams(source, destination);
        if (fault.tcp == Tcp::drop) loop_.cut_streams(source, destination);
        if (fault.tcp == Tcp::reset) loop_.reject_streams(source, destination);
      }
    }
  }
  loop_.set_conditions(all);
}

}  // namespace gossipod::sim::contract
