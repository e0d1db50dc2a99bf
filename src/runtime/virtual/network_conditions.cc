#include "runtime/virtual/network_conditions.h"

#include <gossipod/assert.h>

#include <algorithm>

namespace gossipod::runtime {
namespace {

template <class Map>
typename Map::mapped_type setting_of(const Map& settings, const Endpoint& host,
                                     const typename Map::mapped_type& fallback = {}) {
  const auto found = settings.empty() ? settings.end() : settings.find(host);
  return found == settings.end() ? fallback : found->second;
}

}  // namespace

void NetworkConditions::set_conditions(const VirtualConditions& conditions) {
  GOSSIPOD_ASSERT(conditions.latency_min >= Duration::zero());
  GOSSIPOD_ASSERT(conditions.latency_min <= conditions.latency_max);
  conditions_ = conditions;
  spread_ = conditions.latency_max - conditions.latency_min + Duration{1};
}

void NetworkConditions::flip(MutableBytes datagram) {
  if (datagram.empty() || !chance(conditions_.flip_per_thousand)) return;
  const std::uint32_t bit = rng_.below(static_cast<std::uint32_t>(8 * datagram.size()));
  datagram[bit / 8] = static_cast<std::uint8_t>(datagram[bit / 8] ^ 1u << bit % 8);
}

void NetworkConditions::set_group(const Endpoint& member, std::uint32_t group) {
  if (group == 0) {
    groups_.erase(member);
  } else {
    groups_[member] = group;
  }
}

void NetworkConditions::set_down(const Endpoint& host, bool down) {
  if (down) {
    down_.insert(host);
  } else {
    down_.erase(host);
  }
}

void NetworkConditions::heal(const Endpoint& from, const Endpoint& to) {
  cuts_.erase({from, to});
  datagram_cuts_.erase({from, to});
  stream_cuts_.erase({from, to});
  rejections_.erase({from, to});
}

void NetworkConditions::heal_all() {
  cuts_.clear();
  datagram_cuts_.clear();
  stream_cuts_.clear();
  rejections_.clear();
  groups_.clear();
}

bool NetworkConditions::passes(const Endpoint& from, const Endpoint& to) const {
  if (!groups_.empty() && group(from) != group(to)) return false;
  return cuts_.empty() || !cuts_.contains({from, to});
}

bool NetworkConditions::passes_datagrams(const Endpoint& from, const Endpoint& to) const {
  return passes(from, to) && (datagram_cuts_.empty() || !datagram_cuts_.contains({from, to}));
}

bool NetworkConditions::passes_streams(const Endpoint& from, const Endpoint& to) const {
  return passes(from, to) && (stream_cuts_.empty() || !stream_cuts_.contains({from, to}));
}

NetworkConditions::FlowTimeout NetworkConditions::flow_timeout(const Endpoint& host) const {
  return setting_of(timeouts_, host);
}

VirtualProxy NetworkConditions::proxy(const Endpoint& host) const {
  return setting_of(proxies_, host);
}

bool NetworkConditions::has_proxy_state(const Endpoint& one, const Endpoint& other,
                                        VirtualProxyState state) const {
  return setting_of(proxy_states_, one) == state || setting_of(proxy_states_, other) == state;
}

Endpoint NetworkConditions::outside_of(const Endpoint& host) const {
  return setting_of(outside_, host, host);
}

Endpoint NetworkConditions::inside_of(const Endpoint& outside) const {
  return setting_of(inside_, outside, outside);
}

Duration NetworkConditions::latency(const Endpoint& from, const Endpoint& to) {
  const Duration usual = conditions_.latency_min + rng_.below(spread_);
  const Duration delay = std::max(setting_of(delays_, from), setting_of(delays_, to));
  if (delay == Duration::zero()) return usual;
  return usual + delay - rng_.below(delay * 13 / 100 + Duration{1});
}

std::uint32_t NetworkConditions::group(const Endpoint& member) const {
  return setting_of(groups_, member);
}

}  // namespace gossipod::runtime
