// NetworkConditions: what happens to whatever is sent through the virtual network: how long it
// takes, whether it arrives at all, and between whom nothing passes.
//
// Deterministic: all chance comes from one seed.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/endpoint.h>
#include <gossipod/time.h>
#include <gossipod/virtual.h>

#include <cstdint>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "base/rng.h"
#include "runtime/virtual/endpoint_hash.h"

namespace gossipod::runtime {

class NetworkConditions {
 public:
  struct FlowTimeout {
    Duration idle{};  // zero: none
    VirtualUnknownFlow then = VirtualUnknownFlow::drop;
  };

  NetworkConditions(std::uint64_t seed, const VirtualConditions& conditions) : rng_{seed} {
    set_conditions(conditions);
  }

  void set_conditions(const VirtualConditions& conditions);
  void cut(const Endpoint& from, const Endpoint& to) { cuts_.insert({from, to}); }
  void cut_datagrams(const Endpoint& from, const Endpoint& to) {
    datagram_cuts_.insert({from, to});
  }
  void cut_streams(const Endpoint& from, const Endpoint& to) { stream_cuts_.insert({from, to}); }
  void reject_streams(const Endpoint& from, const Endpoint& to) { rejections_.insert({from, to}); }
  void set_down(const Endpoint& host, bool down);
  void set_flow_timeout(const Endpoint& host, FlowTimeout timeout) { timeouts_[host] = timeout; }
  void set_proxy(const Endpoint& host, VirtualProxy proxy) { proxies_[host] = proxy; }
  void set_proxy_state(const Endpoint& host, VirtualProxyState state) {
    proxy_states_[host] = state;
  }
  void set_nat(const Endpoint& host, const Endpoint& outside) {
    outside_[host] = outside;
    inside_[outside] = host;
  }
  void set_delay(const Endpoint& host, Duration one_way) { delays_[host] = one_way; }
  void heal(const Endpoint& from, const Endpoint& to);
  void set_group(const Endpoint& member, std::uint32_t group);
  void heal_all();
  // A link on a wildcard sends from that address, but has the conditions of `advertised` too.
  void set_advertised(const Endpoint& bound, const Endpoint& advertised);
  // Returns the wildcard that advertises `host`, or else `host`.
  [[nodiscard]] Endpoint binding_of(const Endpoint& host) const;

  [[nodiscard]] bool passes(const Endpoint& from, const Endpoint& to) const;
  // Datagrams too.
  [[nodiscard]] bool passes_datagrams(const Endpoint& from, const Endpoint& to) const;
  [[nodiscard]] bool passes_streams(const Endpoint& from, const Endpoint& to) const;
  [[nodiscard]] bool rejects(const Endpoint& opener, const Endpoint& acceptor) const {
    return contains(rejections_, opener, acceptor);
  }
  [[nodiscard]] bool is_down(const Endpoint& host) const {
    return !down_.empty() && (down_.contains(host) || down_.contains(advertised_by(host)));
  }
  [[nodiscard]] FlowTimeout flow_timeout(const Endpoint& host) const;
  [[nodiscard]] VirtualProxy proxy(const Endpoint& host) const;
  // True if the proxy of either host is in that state.
  [[nodiscard]] bool has_proxy_state(const Endpoint& one, const Endpoint& other,
                                     VirtualProxyState state) const;
  // These return their argument unless NAT translates it.
  [[nodiscard]] Endpoint outside_of(const Endpoint& host) const;
  [[nodiscard]] Endpoint inside_of(const Endpoint& outside) const;
  [[nodiscard]] Duration latency(const Endpoint& from, const Endpoint& to);
  [[nodiscard]] bool loses() { return chance(conditions_.loss_per_thousand); }
  // Now and then turns one bit round.
  void flip(MutableBytes datagram);
  [[nodiscard]] bool duplicates() { return chance(conditions_.duplicate_per_thousand); }

 private:
  struct PairHash {
    std::size_t operator()(const std::pair<Endpoint, Endpoint>& pair) const noexcept {
      return EndpointHash{}(pair.first) * 31 + EndpointHash{}(pair.second);
    }
  };
  using Ways = std::unordered_set<std::pair<Endpoint, Endpoint>, PairHash>;

  [[nodiscard]] const Endpoint& advertised_by(const Endpoint& host) const;
  [[nodiscard]] bool contains(const Ways& ways, const Endpoint& from, const Endpoint& to) const;
  template <class T>
  [[nodiscard]] T setting_of(const std::unordered_map<Endpoint, T, EndpointHash>& settings,
                             const Endpoint& host, const T& fallback = {}) const;
  bool chance(std::uint32_t per_thousand) {
    return per_thousand > 0 && rng_.below(std::uint32_t{1000}) < per_thousand;
  }
  [[nodiscard]] std::uint32_t group(const Endpoint& member) const;

  Rng rng_;
  VirtualConditions conditions_;
  Duration spread_{};
  Ways cuts_;
  Ways datagram_cuts_;                                                // cut for datagrams only
  std::unordered_map<Endpoint, std::uint32_t, EndpointHash> groups_;  // those not in group 0
  Ways stream_cuts_;
  Ways rejections_;
  std::unordered_set<Endpoint, EndpointHash> down_;
  std::unordered_map<Endpoint, FlowTimeout, EndpointHash> timeouts_;
  std::unordered_map<Endpoint, VirtualProxy, EndpointHash> proxies_;
  std::unordered_map<Endpoint, VirtualProxyState, EndpointHash> proxy_states_;
  std::unordered_map<Endpoint, Duration, EndpointHash> delays_;
  std::unordered_map<Endpoint, Endpoint, EndpointHash> outside_;
  std::unordered_map<Endpoint, Endpoint, EndpointHash> inside_;
  std::unordered_map<Endpoint, Endpoint, EndpointHash> advertised_;  // by wildcard
};

}  // namespace gossipod::runtime
