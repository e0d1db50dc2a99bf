// Outlets: all that an agent tells besides the gossip and the RPC, on one thread of their own. The
// flight recorder always runs; no port is opened and no file written unless the settings ask.
//
// Threads: the agent's.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/rpc/server.h"

namespace gossipod::app::agent {

class Outlets {
 public:
  using Addresses = std::vector<std::pair<std::string, std::string>>;  // "HTTP addr", and which
  enum class Receiver : std::uint8_t { handler, rpc };

  // Borrows all. Outlives the node, which is started with `parts` as they are afterwards.
  Outlets(asio::io_context& io, Log& log, const Settings& settings, Parts& parts);
  ~Outlets();
  Outlets(const Outlets&) = delete;
  Outlets& operator=(const Outlets&) = delete;

  // What the agent carries besides the operator's tags.
  [[nodiscard]] static serf::Tags tags(const Settings& settings);

  // Borrows all three until stop(). An error names the key.
  Result<Addresses> start(const Serf& node, const Config& config, rpc::Backend& backend);
  // Closes the ports. After the node has stopped; safe to call twice.
  void stop();

  void on_joined();
  void on_leaving();
  // True: it was meant for the outlets alone.
  bool take(const serf::Event& event);
  void on_handed_over(const serf::Event& event, Receiver to);

  // As JSON. `done` is called on any thread.
  void explain(const std::string& member, const SerfAsync::Done<std::string>& done);
  void reach(const std::vector<std::string>& members, const SerfAsync::Done<std::string>& done);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

// The key of the first outlet that is asked for; empty if none is.
[[nodiscard]] inline std::string first_outlet(const Settings& settings) {
  if (!settings.http_addr.empty()) return "http_addr";
  if (!settings.dns_addr.empty()) return "dns_addr";
  return settings.sd_file.empty() ? "" : "sd_file";
}

}  // namespace gossipod::app::agent
