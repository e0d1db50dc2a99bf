// UnitRelay: lets the service act as the main process of a systemd unit, although gossipod is.
//
// systemd addresses sockets and the watchdog to the main process by its pid, accepts notifications
// only from it, and distinguishes its death by a signal from an exit code.
//
// Threads: the one that starts the service, except for service(), on_stop() and on_signal().
#pragma once

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/net/local_socket.h"
#include "app/os/process.h"

namespace gossipod::app {

class UnitRelay {
 public:
  // Sets the service's environment in `options`.
  explicit UnitRelay(Process::Options& options);

  void on_started(pid_t service);
  // The service's main process, which it may change with MAINPID=.
  [[nodiscard]] pid_t service() const { return service_; }
  // Forwards notifications until that process exits. Destroys `first` if it exits earlier.
  [[nodiscard]] Process::Exit await_exit(std::unique_ptr<Process>& first);
  // The service is about to get SIGTERM or SIGINT.
  void on_stop();
  // The service is about to get this signal.
  void on_signal(int number, pid_t sender);
  // Asks systemd for the time to leave the cluster.
  void on_exited() const;
  // In a unit's main process, dies from the signal that killed the service. Otherwise returns.
  static void repeat_death(const Process::Exit& exit);

 private:
  struct ManagerSignal {
    int number = 0;
    pid_t target = 0;
    std::chrono::steady_clock::time_point time{};
  };

  [[nodiscard]] std::optional<Process::Exit> presumed_exit();
  [[nodiscard]] std::optional<Process::Exit> reap(std::unique_ptr<Process>& first);
  void update();
  [[nodiscard]] pid_t newest_living();
  void make_main(pid_t pid);
  void forward();
  void on_successor(pid_t pid, bool named_by_service);

  std::atomic<pid_t> service_ = 0;
  // All main processes, the newest first. If one ends and only its parent learns the status, the
  // next one stands in for it. If that parent exits without reaping it, we inherit the status.
  std::vector<pid_t> chain_;
  std::optional<std::string> notify_access_;  // read when it is first needed
  // Named by another process than the main one, while NotifyAccess= is unknown. It takes over only
  // if the main process ends cleanly.
  std::atomic<pid_t> candidate_ = 0;
  std::atomic<bool> stopping_ = false;
  std::atomic<bool> aborted_ = false;
  // The main process once it has been asked to stop. No predecessor may stand in for it.
  std::atomic<pid_t> ending_ = 0;
  ManagerSignal last_signal_;
  std::optional<LocalInbox> inbox_;
};

}  // namespace gossipod::app
