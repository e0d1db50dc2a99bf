// UnitRelay: lets the service act as the main process of a systemd unit, although gossipod is.
//
// systemd addresses sockets and the watchdog to the main process by its pid, accepts notifications
// only from it, and distinguishes its death by a signal from an exit code.
//
// Threads: it forwards notifications on its own thread.
#pragma once

#include <optional>

#include "app/net/local_socket.h"
#include "app/os/poller.h"
#include "app/os/process.h"

namespace gossipod::app {

class UnitRelay {
 public:
  // Sets the service's environment in `options`.
  explicit UnitRelay(Process::Options& options);

  void on_started(pid_t service);
  // Forwards the last notifications, and stops the watchdog while gossipod leaves the cluster.
  void on_exited();
  // In a unit's main process, dies from the signal that killed the service. Otherwise returns.
  static void repeat_death(const Process::Exit& exit);

 private:
  void forward();

  pid_t service_ = 0;
  std::optional<LocalInbox> inbox_;
  Poller poller_;
  Poller::Wait wait_{poller_};
  std::optional<PollerThread> thread_;
};

}  // namespace gossipod::app
