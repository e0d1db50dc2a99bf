// UnitRelay: lets the service act as the main process of a systemd unit, although gossipod is.
//
// systemd addresses sockets and the watchdog to the main process by its pid, accepts notifications
// only from it, and distinguishes its death by a signal from an exit code.
//
// Threads: it forwards notifications on its own thread.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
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
  // The service's main process, which it may change with MAINPID=.
  [[nodiscard]] pid_t service() const { return service_; }
  // Blocks until that process exits. Destroys `first` if it exits earlier.
  [[nodiscard]] Process::Exit await_exit(std::unique_ptr<Process>& first);
  // Asks systemd for the time to leave the cluster.
  void on_exited();
  // In a unit's main process, dies from the signal that killed the service. Otherwise returns.
  static void repeat_death(const Process::Exit& exit);

 private:
  void watch();
  void forward();

  std::atomic<pid_t> service_ = 0;
  std::mutex forwarding_;
  std::optional<LocalInbox> inbox_;
  Poller poller_;
  Poller::Wait wait_{poller_};
  std::optional<PollerThread> thread_;
};

}  // namespace gossipod::app
