// ServiceDiscovery: the agent's HTTP, DNS and target file interfaces, which share one thread.
// Member history is always recorded; ports are opened and files written only if the settings enable
// them.
//
// Threads: call from the agent's thread.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/rpc/server.h"
#include "app/agent/view/view.h"
#include "app/services/service_change.h"

namespace gossipod::app::agent {

class ServiceDiscovery {
 public:
  using Addresses = std::vector<std::pair<std::string, std::string>>;  // (label, address)
  enum class Receiver : std::uint8_t { handler, rpc };
  // They run on the agent's thread.
  struct Listeners {
    std::function<void(const std::vector<ServiceChange>&)> services{};
    ViewListener view{};
  };

  // Borrows all arguments and must outlive the node. Start the node with the modified `parts`.
  ServiceDiscovery(asio::io_context& io, Log& log, const Settings& settings, Parts& parts);
  ~ServiceDiscovery();
  ServiceDiscovery(const ServiceDiscovery&) = delete;
  ServiceDiscovery& operator=(const ServiceDiscovery&) = delete;

  // Checks the settings without opening a port.
  [[nodiscard]] static Result<void> check(const Settings& settings);
  // Tags that the agent advertises in addition to the configured ones.
  [[nodiscard]] static serf::Tags tags(const Settings& settings);

  // Borrows all arguments until stop(). Errors name the offending config key. `earlier` has the
  // removals of the instances that handlers know, which are reported unless these still exist.
  Result<Addresses> start(const Serf& node, const Config& config, rpc::Backend& backend,
                          Listeners listeners, const std::vector<ServiceChange>& earlier = {});
  // Closes the ports. Call after the node has stopped. Idempotent.
  void stop();

  void on_progress(JoinProgress progress);
  void on_leaving();
  // Returns true if the event is internal and must not reach event handlers or RPC streams.
  bool take(const serf::Event& event);
  void on_delivered(const serf::Event& event, Receiver to);

  // The results are JSON. `done` may be called on any thread.
  void services(const std::string& name, bool all, const SerfAsync::Done<std::string>& done);
  void explain(const std::string& member, const SerfAsync::Done<std::string>& done);
  void reach(const std::vector<std::string>& members, const SerfAsync::Done<std::string>& done);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

// Returns the config key of the first enabled interface, or "" if none is enabled.
[[nodiscard]] inline std::string first_interface(const Settings& settings) {
  if (!settings.http_addr.empty()) return "http_addr";
  if (!settings.dns_addr.empty()) return "dns_addr";
  return settings.sd_file.empty() ? "" : "sd_file";
}

}  // namespace gossipod::app::agent
