#include "app/os/service_process.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>

#include "app/os/signal_watch.h"

namespace gossipod::app {
namespace {

// Between fork and exec: only calls that are safe there. What is wrong is written to `report`,
// which exec closes.
[[noreturn]] void become(char* const* argv, int report, pid_t parent) {
  prctl(PR_SET_PDEATHSIG, SIGTERM);
  int problem = ESRCH;
  if (getppid() == parent) {
    unblock_stop_signals();
    execvp(argv[0], argv);
    problem = errno;
  }
  [[maybe_unused]] const ssize_t written = write(report, &problem, sizeof problem);
  _exit(1);
}

}  // namespace

ServiceProcess start_service(const std::vector<std::string>& argv) {
  std::vector<char*> raw;
  raw.reserve(argv.size() + 1);
  for (const std::string& argument : argv) raw.push_back(const_cast<char*>(argument.c_str()));
  raw.push_back(nullptr);

  std::array<int, 2> report{};
  if (pipe2(report.data(), O_CLOEXEC) != 0) return {-1, errno};
  const pid_t parent = getpid();
  ServiceProcess service{.pid = fork()};
  if (service.pid == 0) become(raw.data(), report[1], parent);
  if (service.pid < 0) service.problem = errno;
  close(report[1]);
  int problem = 0;
  ssize_t count = -1;
  do {
    count = read(report[0], &problem, sizeof problem);
  } while (count < 0 && errno == EINTR);
  close(report[0]);
  if (count == sizeof problem) {
    waitpid(service.pid, nullptr, 0);
    service = {-1, problem};
  }
  return service;
}

int wait_for_end(const ServiceProcess& service) {
  siginfo_t ended{};
  while (waitid(P_PID, static_cast<id_t>(service.pid), &ended, WEXITED | WNOWAIT) != 0 &&
         errno == EINTR) {
  }
  return ended.si_code == CLD_EXITED ? ended.si_status : killed + ended.si_status;
}

void reap(const ServiceProcess& service) {
  while (waitpid(service.pid, nullptr, 0) < 0 && errno == EINTR) {
  }
}

}  // namespace gossipod::app
