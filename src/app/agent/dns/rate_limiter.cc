#include "app/agent/dns/rate_limiter.h"

#include <algorithm>

#include "app/agent/catalog/limits.h"

namespace gossipod::app::agent::dns {

RateLimiter::Verdict RateLimiter::admit(const Endpoint& client, Clock::time_point now) {
  if (per_second_ == 0 || client.is_loopback()) return Verdict::answer;
  Endpoint network;
  std::copy_n(client.ip.begin(), (client.is_v4() ? 96 + 24 : 56) / 8, network.ip.begin());
  Window& window = window_of(network, now);
  if (now - window.start >= std::chrono::seconds{1}) window = {network, now};
  if (++window.queries <= per_second_) return Verdict::answer;
  return (window.queries - per_second_) % 2 == 1 ? Verdict::truncate : Verdict::drop;
}

RateLimiter::Window& RateLimiter::window_of(const Endpoint& network, Clock::time_point now) {
  if (const auto known = by_network_.find(network); known != by_network_.end()) {
    windows_.splice(windows_.end(), windows_, known->second);
    return windows_.back();
  }
  if (windows_.size() == client_limits::dns_networks) {
    by_network_.erase(windows_.front().network);
    windows_.pop_front();
  }
  by_network_[network] = windows_.insert(windows_.end(), {network, now});
  return windows_.back();
}

}  // namespace gossipod::app::agent::dns
