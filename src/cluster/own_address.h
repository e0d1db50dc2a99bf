// OwnAddress: chooses the advertised address of a node that binds to all addresses and has none
// configured. In order of preference:
//
//   the source address of the route to a seed, or else to a member
//   the source address of the default route
//   any interface address
//   loopback, if all seeds are local
//
// If there is none, the node logs this and keeps running. The choice is repeated when a seed is
// added and when a local address or route changes. If a sandbox blocks change notifications, it is
// repeated when a peer is unreachable.
//
// Threads: loop thread only. Bounded: limits::seeds_tried_max.
#pragma once

#include <gossipod/config.h>
#include <gossipod/endpoint.h>
#include <gossipod/loop.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "runtime/alarm.h"
#include "runtime/sockets/fd.h"

namespace gossipod::cluster {

// Queries the kernel's network configuration. Tests substitute a fake.
struct NetworkQueries {
  std::function<std::optional<Endpoint>(const Endpoint& to)> towards;
  std::function<std::optional<Endpoint>(bool v4)> by_default;
  std::function<std::vector<Endpoint>()> addresses;
  [[nodiscard]] static NetworkQueries real();
};

class OwnAddress {
 public:
  struct Choice {
    Endpoint endpoint;
    std::string why;
    bool routed = false;  // is or was the source address of a route
    bool fits = true;     // false if no usable address was found
  };
  struct Uses {
    std::function<std::vector<Endpoint>()> members;  // live members, excluding this node
    std::function<void(const Choice&)> chosen;       // called when the choice changes
  };

  ~OwnAddress() { unwatch(); }
  OwnAddress(const OwnAddress&) = delete;
  OwnAddress& operator=(const OwnAddress&) = delete;
  explicit OwnAddress(NetworkQueries network = NetworkQueries::real())
      : network_{std::move(network)} {}

  // Makes the initial choice.
  const Choice& choose(const Config& config, const Endpoint& bound);
  [[nodiscard]] const Choice& choice() const { return choice_; }
  // Starts watching for network changes.
  void begin(Loop& loop, Uses uses);

  // Call before a seed is first contacted.
  void on_seed(const Endpoint& seed);
  // Replaces the list of seeds.
  void on_seeds(std::span<const Endpoint> all);
  // `times` is the total number of failures to reach a peer.
  void on_failures(TimePoint now, std::uint64_t times) {
    if (times == failures_) return;
    failures_ = times;
    if (loop_ != nullptr && !watch_ && now >= again_at_) choose_again();
  }

 private:
  // Debounce: changes arrive in bursts, and on some machines continuously.
  static constexpr Duration debounce = std::chrono::seconds{1};
  static constexpr Duration recheck_interval = std::chrono::seconds{10};

  [[nodiscard]] Choice find() const;
  [[nodiscard]] Choice find(bool only_v4) const;
  [[nodiscard]] std::optional<Choice> find_towards(const std::vector<Endpoint>& others,
                                                   bool only_v4) const;
  [[nodiscard]] std::optional<Endpoint> find_any(bool v4, std::vector<Endpoint> addresses) const;
  [[nodiscard]] bool fits(const std::optional<Endpoint>& address) const;
  void watch();
  void unwatch();
  void choose_again();

  NetworkQueries network_;
  std::vector<Prefix> allowed_;
  Endpoint bound_;
  bool prefers_v4_ = false;  // 0.0.0.0 was configured, even if bound_ includes IPv6
  std::vector<Endpoint> seeds_;
  Choice choice_;
  Uses uses_;
  Loop* loop_ = nullptr;  // null when not watching
  runtime::Fd watch_;     // empty if notifications are unavailable
  std::optional<runtime::Alarm> settled_;
  std::uint64_t failures_ = 0;
  TimePoint again_at_{};
};

}  // namespace gossipod::cluster
