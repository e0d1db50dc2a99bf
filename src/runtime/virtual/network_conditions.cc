#include "runtime/virtual/network_conditions.h"

#include <gossipod/assert.h>

#include <algorithm>

namespace gossipod::runtime {

void NetworkConditions::set_advertised(const Endpoint& bound, const Endpoint& advertised) {
  std::erase_if(advertised_, [&](const auto& entry) { return entry.second == advertised; });
  if (!bound.is_unspecified()) return;
  advertised_[bound] = advertised;
  set_down(advertised, false);
}

Endpoint NetworkConditions::binding_of(const Endpoint& host) const {
  for (const auto& [wildcard, advertised] : advertised_) {
    if (advertised == host) return wildcard;
  }
  return host;
}

const Endpoint& NetworkConditions::advertised_by(const Endpoint& host) const {
  const auto found = advertised_.empty() ? advertised_.end() : advertised_.find(host);
  return found == advertised_.end() ? host : found->second;
}

bool NetworkConditions::contains(const Ways& ways, const Endpoint& from, const Endpoint& to) const {
  if (ways.empty()) return false;
  return ways.contains({from, to}) ||
         (!advertised_.empty() && ways.contains({advertised_by(from), advertised_by(to)}));
}

template <class T>
T NetworkConditions::setting_of(const std::unordered_map<Endpoint, T, EndpointHash>& settings,
                                const Endpoint& host, const T& fallback) const {
  if (settings.empty()) return fallback;
  auto found = settings.find(host);
  if (found == settings.end() && !advertised_.empty()) found = settings.find(advertised_by(host));
  return found == settings.end() ? fallback : found->second;
}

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
  return !contains(cuts_, from, to);
}

bool NetworkConditions::passes_datagrams(const Endpoint& from, const Endpoint& to) const {
  return passes(from, to) && !contains(datagram_cuts_, from, to);
}

bool NetworkConditions::passes_streams(const Endpoint& from, const Endpoint& to) const {
  return passes(from, to) && !contains(stream_cuts_, from, to);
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
