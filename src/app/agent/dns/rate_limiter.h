// RateLimiter: limits UDP responses per network, to prevent amplification with spoofed queries.
#pragma once

#include <gossipod/endpoint.h>

#include <chrono>
#include <cstdint>
#include <list>
#include <map>

namespace gossipod::app::agent::dns {

using Clock = std::chrono::steady_clock;

class RateLimiter {
 public:
  // A legitimate client retries over TCP after an empty response with the TC flag.
  enum class Verdict : std::uint8_t { answer, truncate, drop };

  // 0 means no limit.
  explicit RateLimiter(std::size_t per_second) : per_second_{per_second} {}

  Verdict admit(const Endpoint& client, Clock::time_point now);

 private:
  struct Window {
    Endpoint network;
    Clock::time_point start;
    std::size_t queries = 0;
  };

  Window& window_of(const Endpoint& network, Clock::time_point now);

  std::size_t per_second_;
  std::list<Window> windows_;  // least recently used first
  std::map<Endpoint, std::list<Window>::iterator> by_network_;
};

}  // namespace gossipod::app::agent::dns
