// PortWatch: notices when a TCP port of the service stops listening.
//
// Which signal stops a program cannot be known: SIGQUIT stops nginx, but makes Java print its
// threads. The watch asks the kernel for its listening sockets, so the service sees no connections.
//
// Threads: it polls on its own thread. The callback runs there or in hurry(), one call at a time.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/time.h>

#include <condition_variable>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <thread>
#include <vector>

namespace gossipod::app {

class PortWatch {
 public:
  using Ports = std::set<std::uint16_t>;
  // Receives the ports that were listening and are closed now.
  using OnChange = std::function<void(const Ports& closed)>;

  // A port is listening if it is bound to all addresses, or to one that `endpoints` has with it.
  PortWatch(std::vector<Endpoint> endpoints, OnChange on_change);

  // Polls now and then often for a while, because a change is likely.
  void hurry();

 private:
  void watch(const std::stop_token& stop);
  void poll_ports();

  static constexpr Duration pause_min = std::chrono::milliseconds{20};

  const std::vector<Endpoint> endpoints_;
  const OnChange on_change_;
  std::mutex mutex_;
  std::condition_variable_any hurried_;
  Duration pause_ = pause_min;
  std::map<std::uint16_t, bool> listening_;  // at the last poll; only ports that have listened
  Ports closed_;
  std::jthread thread_;  // last, because it uses the other members
};

}  // namespace gossipod::app
