// RateLimiter: bounds what forged questions by UDP can make us send to one network.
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
  // After an empty answer with TC a real client comes by TCP.
  enum class Verdict : std::uint8_t { answer, truncate, drop };

  Verdict admit(const Endpoint& client, Clock::time_point now);

 private:
  struct Window {
    Endpoint network;
    Clock::time_point start;
    std::size_t queries = 0;
  };

  Window& window_of(const Endpoint& network, Clock::time_point now);

  std::list<Window> windows_;  // the least recently used first
  std::map<Endpoint, std::list<Window>::iterator> by_network_;
};

}  // namespace gossipod::app::agent::dns
