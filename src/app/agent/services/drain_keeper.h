// DrainKeeper: carries out maintenance requests, and stores each change before it takes effect.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include "app/agent/log/log.h"
#include "app/agent/rpc/server.h"
#include "app/agent/services/drain_server.h"
#include "app/agent/services/maintenance_file.h"
#include "app/agent/services/neighbours.h"
#include "app/agent/tag_keeper.h"

namespace gossipod::app::agent {

class DrainKeeper {
 public:
  // Borrows the references.
  DrainKeeper(asio::io_context& io, Log& log, const Serf& node, DrainInbox& inbox,
              const Settings& settings, const TagKeeper& tags, MaintenanceFile file,
              Maintenance maintenance);

  // In all four, `own` holds the agent's current services.
  void on_members(std::span<const serf::Member> changed, Definitions own);
  void on_configured(Definitions own);
  Result<void> change(const rpc::MaintenanceChange& change, Definitions own);
  // Adds the drains that no service of `own` shows, and the other members that drains concern.
  void describe(Json& into, Definitions own) const;

  [[nodiscard]] const Maintenance& maintenance() const { return maintenance_; }
  [[nodiscard]] const Neighbours& neighbours() const { return neighbours_; }

 private:
  [[nodiscard]] Result<Maintenance> after(const rpc::MaintenanceChange& change, Definitions own,
                                          Definitions tied) const;
  void refresh(Definitions own, Definitions tied);

  Log& log_;
  const Serf& node_;
  const TagKeeper& tags_;
  MaintenanceFile file_;
  Maintenance maintenance_;
  Neighbours neighbours_;
  DrainServer server_;
  bool has_seen_tied_ = false;
};

}  // namespace gossipod::app::agent
