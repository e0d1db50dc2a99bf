// DrainServer: reports to tied members which of their services are drained.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <asio/io_context.hpp>
#include <atomic>
#include <string>

#include "app/agent/config/settings.h"
#include "app/agent/services/maintenance.h"
#include "app/services/drain_inbox.h"

namespace gossipod::app::agent {

class DrainServer {
 public:
  // Borrows all arguments.
  DrainServer(asio::io_context& io, const Gossipod& node, DrainInbox& inbox,
              const Settings& settings, const Maintenance& maintenance);
  ~DrainServer() { inbox_.set_listener({}); }
  DrainServer(const DrainServer&) = delete;
  DrainServer& operator=(const DrainServer&) = delete;

  // Makes `member` ask again at once.
  void notify(const std::string& member) const;

 private:
  void respond(const DrainMessage& request, bool by_stream) const;
  void send(const std::string& member, const DrainMessage& message, bool by_stream) const;

  const Gossipod& node_;
  DrainInbox& inbox_;
  const std::string& name_;
  const RoleTags role_;
  const Maintenance& maintenance_;
  std::atomic<int> queued_ = 0;
};

}  // namespace gossipod::app::agent
