// Transport: one way to send a message to all receivers. Each process uses either the sender's
// functions or receive(). A failure ends the run.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "board.h"
#include "figures.h"
#include "options.h"

namespace gossipod::bench {

inline constexpr std::chrono::seconds step_timeout{30};
inline constexpr std::uint32_t raised_bandwidth = 4'000'000'000;

class Transport {
 public:
  virtual ~Transport() = default;

  // Returns the address for receive().
  virtual std::string listen() = 0;
  virtual void await_receivers(std::size_t count) = 0;
  // Waits for capacity if necessary.
  virtual void send(std::string_view message) = 0;
  [[nodiscard]] virtual bool is_reliable() const { return true; }

  // Connects, and from then on counts messages on another thread.
  virtual void receive(const std::string& name, const std::string& address, Tally& tally) = 0;
};

// With `direct`, it calls send() for each receiver instead of broadcast_within().
[[nodiscard]] std::unique_ptr<Transport> node_transport(const Options& options, bool direct);
[[nodiscard]] std::unique_ptr<Transport> serf_transport(const Options& options);
[[nodiscard]] std::unique_ptr<Transport> c_transport(const Options& options);
[[nodiscard]] std::unique_ptr<Transport> zeromq_transport(std::size_t message_bytes);

// The defaults on loopback, with a raised budget.
[[nodiscard]] Config fanout_config(const Options& options, std::string_view name);

template <class T>
void require(const Result<T>& result) {
  if (result) return;
  give_up(result.error().code == Errc::unsupported ? "absent" : "failed",
          to_string(result.error()));
}

}  // namespace gossipod::bench
