// ViewStatus: decides the View, for systemd, /readyz, DNS, handlers and all other interfaces.
//
// An agent with seeds or a snapshot waits for another host, for at most blind_max. After that it
// is isolated while it is cut off from all other hosts.
//
// Threads: the io_context's, which must not run after this is destroyed.
#pragma once

#include <gossipod/serf.h>

#include <asio/io_context.hpp>
#include <asio/steady_timer.hpp>
#include <optional>
#include <vector>

#include "app/agent/config/settings.h"
#include "app/agent/view/awaited_peers.h"
#include "app/agent/view/contact_test.h"
#include "app/agent/view/host_table.h"
#include "app/agent/view/isolation_guard.h"
#include "app/agent/view/return_wait.h"
#include "app/agent/view/view.h"

namespace gossipod::app::agent {

class ViewStatus {
 public:
  // Borrows the references. Calls `on_change` with the first view.
  ViewStatus(asio::io_context& io, const Serf& node, const Config& config, const Settings& settings,
             ViewListener on_change);

  void on_event(const Event& event);
  // A failed member was forced to leave, or was reaped.
  void on_removed(const Member& member);
  void on_progress(JoinProgress progress);

 private:
  void on_member(const Event& event);
  void on_contact(bool cut_off);
  [[nodiscard]] bool awaits_returns(IsolationGuard::Time now);
  void drop_removed_snapshot_hosts();
  void update();

  const Serf& node_;
  const Config& config_;
  const ViewListener on_change_;
  HostTable hosts_;
  IsolationGuard guard_;
  ReturnWait return_wait_;
  ContactTest contact_;
  asio::steady_timer timer_;
  std::optional<View> view_;
  std::vector<Endpoint> snapshot_hosts_;  // members of the snapshot on other hosts
  AwaitedPeers awaited_;
  std::optional<IsolationGuard::Time> expires_at_;  // of the current isolated period
  bool in_start_join_;
  bool awaits_seed_;
  bool seeds_are_local_ = true;
  bool starting_ = true;      // the first isolated period has not ended
  bool was_cut_off_ = false;  // in the current isolated period
  bool last_was_announced_ = false;
};

}  // namespace gossipod::app::agent
