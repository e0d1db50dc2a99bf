// LocalServices: runs the checks of this agent's services, and advertises their health.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <deque>
#include <memory>
#include <string>
#include <vector>

#include "app/agent/log/log.h"
#include "app/agent/rpc/server.h"
#include "app/agent/services/drain_keeper.h"
#include "app/agent/services/service_tags.h"
#include "app/agent/tag_keeper.h"
#include "app/checks/check_loop.h"
#include "app/services/service_tag.h"

namespace gossipod::app::agent {

class LocalServices {
 public:
  // Borrows the references.
  LocalServices(asio::io_context& io, Log& log, const Serf& node, DrainInbox& inbox,
                const Settings& settings, TagKeeper& tags, MaintenanceFile file,
                Maintenance maintenance);
  ~LocalServices();
  LocalServices(const LocalServices&) = delete;
  LocalServices& operator=(const LocalServices&) = delete;

  // The services must fit. One that keeps its name, port and address keeps its health.
  void configure(std::vector<ServiceDefinition> definitions);
  // See rpc::Backend::maintain.
  void maintain(const rpc::MaintenanceChange& change, SerfAsync::Done<void> done);
  void on_members(std::span<const serf::Member> changed);
  // Cancels the checks. The tag no longer changes.
  void stop();

  [[nodiscard]] const Maintenance& maintenance() const { return drains_.maintenance(); }
  [[nodiscard]] std::string json() const;

 private:
  struct Check;
  struct Instance;
  struct Request {
    rpc::MaintenanceChange change;
    SerfAsync::Done<void> done;
  };

  void run_requests();
  [[nodiscard]] bool run_request(const Request& request);
  std::unique_ptr<Check> start_check(const NamedCheck& named,
                                     const std::shared_ptr<Instance>& instance);
  void on_health(const std::shared_ptr<Instance>& instance);
  bool update_health(const std::shared_ptr<Instance>& instance);
  [[nodiscard]] ServiceHealth health_of(const Instance& instance) const;
  void advertise(SerfAsync::Done<void> done = {});

  asio::io_context& io_;
  Log& log_;
  const Serf& node_;
  TagKeeper& tags_;
  DrainKeeper drains_;
  CheckLoop checks_;
  std::vector<ServiceDefinition> definitions_;
  std::vector<std::shared_ptr<Instance>> instances_;  // one for each definition
  std::deque<Request> requests_;                      // they take effect in order
  bool stopped_ = false;
};

}  // namespace gossipod::app::agent
