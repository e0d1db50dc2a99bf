// Neighbours: the members that are tied to this agent or share its address, and whether they have
// followed its drains. See app/services/run_protocol.h.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <chrono>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/services/maintenance.h"
#include "app/text/event_json.h"

namespace gossipod::app::agent {

class Neighbours {
 public:
  // Borrows all arguments.
  Neighbours(asio::io_context& io, const Serf& node, const Settings& settings,
             const Maintenance& maintenance)
      : io_{io},
        node_{node},
        name_{settings.node_name},
        role_{settings.dns_service_tag, settings.dns_port_tag},
        maintenance_{maintenance} {}

  // Those of `members` that are tied, including stopped ones, which may restart. Live ones come
  // last.
  [[nodiscard]] std::vector<serf::Member> tied(std::span<const serf::Member> members) const;
  [[nodiscard]] std::vector<ServiceDefinition> services(
      std::span<const serf::Member> members) const;
  // The names of the live members that `target` would select if they were tied.
  [[nodiscard]] std::vector<std::string> untied_matches(std::string_view target) const;
  // Just after a restart, some tied members may have yet to find the agent.
  [[nodiscard]] bool is_rejoining() const;
  // Calls `step` a little later.
  void retry(const std::function<void()>& step) const;
  // Completes once the live tied members advertise what is drained. Errors: timed_out.
  void await_tied(const SerfAsync::Done<void>& done) const;
  // The members that a drain concerns, and tied ones that still advertise an ended drain.
  [[nodiscard]] Json json(std::span<const serf::Member> members) const;

 private:
  struct Neighbour {
    const serf::Member& member;
    bool tied = false;
    bool failed = false;     // as far as this agent knows; other hosts may still list it
    bool concerned = false;  // by a drain
    bool drained = true;     // as far as it is concerned
    bool restored = true;    // as far as it is not
  };
  [[nodiscard]] std::vector<Neighbour> present(std::span<const serf::Member> members) const;
  void await_known(std::chrono::steady_clock::time_point deadline,
                   const SerfAsync::Done<void>& done) const;

  asio::io_context& io_;
  const Serf& node_;
  const std::string& name_;
  const RoleTags role_;
  const Maintenance& maintenance_;
  const std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
};

}  // namespace gossipod::app::agent
