#include "app/run/unit_relay.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <cstdlib>
#include <fstream>
#include <string>
#include <vector>

#include "app/os/signals.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

long number_in(const char* variable) {
  const char* const value = std::getenv(variable);
  return value == nullptr ? 0 : std::strtol(value, nullptr, 10);
}

bool names_us(const char* variable) { return number_in(variable) == getpid(); }

bool is_main_process() {
  if (std::getenv("SYSTEMD_EXEC_PID") != nullptr) return names_us("SYSTEMD_EXEC_PID");
  return std::getenv("INVOCATION_ID") != nullptr && getppid() == 1;  // before systemd 248
}

std::string control_group(pid_t pid) {
  std::string text;
  std::getline(std::ifstream{"/proc/" + std::to_string(pid) + "/cgroup"}, text, '\0');
  return text;
}

// Like NotifyAccess=all. Our own user is trusted, because its process may have exited by now.
bool may_notify(const ucred& sender, pid_t service) {
  if (sender.pid == service || sender.uid == getuid()) return true;
  const std::string group = control_group(sender.pid);
  return !group.empty() && group == control_group(getpid());
}

}  // namespace

UnitRelay::UnitRelay(Process::Options& options) {
  std::vector<std::string> replaced;
  for (const char* variable : {"LISTEN_PID", "WATCHDOG_PID", "SYSTEMD_EXEC_PID"}) {
    if (!names_us(variable)) continue;
    options.pid_variables.emplace_back(variable);
    replaced.push_back(std::string{variable} + '=');
  }
  if (names_us("LISTEN_PID")) replaced.emplace_back("LISTEN_PIDFDID=");  // identifies us too
  if (is_main_process() && std::getenv("NOTIFY_SOCKET") != nullptr &&
      inbox_.emplace().name().empty())
    inbox_.reset();
  if (inbox_) replaced.emplace_back("NOTIFY_SOCKET=");
  auto& environment = options.environment.emplace(environment_without(replaced));
  if (inbox_) environment.push_back("NOTIFY_SOCKET=" + inbox_->name());
}

void UnitRelay::on_started(pid_t service) {
  service_ = service;
  // Our copies would keep a socket open after the service has closed it. Descriptors that we have
  // opened ourselves are close-on-exec.
  const long sockets = names_us("LISTEN_PID") ? number_in("LISTEN_FDS") : 0;
  for (int at = STDERR_FILENO + 1; at - STDERR_FILENO <= sockets && fcntl(at, F_GETFD) == 0; ++at)
    close(at);
  if (!inbox_) return;
  forward();
  thread_.emplace(poller_);
}

void UnitRelay::on_exited() {
  thread_.reset();
  forward();
  if (names_us("WATCHDOG_PID")) notify_service_manager("WATCHDOG_USEC=0");
}

void UnitRelay::forward() {
  constexpr int messages_max = 1024;  // more than the socket's queue holds
  if (!inbox_) return;
  for (int left = messages_max; left > 0; --left) {
    const auto message = inbox_->receive();
    if (!message) break;
    if (!may_notify(message->sender, service_)) continue;
    std::string text;
    for (std::string_view rest = message->text; !rest.empty();) {
      const std::string_view line = take_until(rest, '\n');
      if (line != "MAINPID=" + std::to_string(service_))
        text.append(text.empty() ? "" : "\n").append(line);
    }
    if (!text.empty()) notify_service_manager(text, message->descriptors);
  }
  wait_.start(Poller::Time::max(), {{inbox_->descriptor()}}, [this] { forward(); });
}

void UnitRelay::repeat_death(const Process::Exit& exit) {
  if (!exit.signalled || !is_main_process()) return;
  prctl(PR_SET_DUMPABLE, 0);  // the service's core dump is the one that matters
  std::signal(exit.number, SIG_DFL);
  Signals::raise_unblocked(exit.number);
}

}  // namespace gossipod::app
