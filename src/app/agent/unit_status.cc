#include "app/agent/unit_status.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "app/net/local_socket.h"
#include "app/net/on_io.h"

namespace gossipod::app::agent {
namespace {

const char* status_line(const View& view) {
  if (view.name_in_use) return "Joining; the name is in use at another address";
  if (!view.joined) return "Joining";
  return view.alone ? "Isolated; no other host is reachable" : "Running";
}

}  // namespace

UnitStatus::UnitStatus(asio::io_context& io, const Serf& node, Duration join_wait)
    : node_{node}, timer_{io}, watchdog_timer_{io} {
  call_after(timer_, join_wait, [this] {
    started_ = true;
    report();
  });
  const char* time = std::getenv("WATCHDOG_USEC");
  const char* pid = std::getenv("WATCHDOG_PID");
  if (time == nullptr || (pid != nullptr && pid != std::to_string(getpid()))) return;
  const std::chrono::microseconds half{std::strtoll(time, nullptr, 10) / 2};
  if (half.count() > 0)
    feed_watchdog(std::min<std::chrono::microseconds>(half, std::chrono::hours{1}));
}

void UnitStatus::feed_watchdog(Duration interval) {
  // stats() waits for the protocol thread. A stopped node reports no members.
  if (node_.stats().members > 0) notify_service_manager("WATCHDOG=1");
  call_after(watchdog_timer_, interval, [this, interval] { feed_watchdog(interval); });
}

void UnitStatus::on_view(const View& view) {
  view_ = view;
  started_ = started_ || view.joined;
  report();
}

void UnitStatus::on_reloading() {
  if (started_) send("RELOADING=1");
}

void UnitStatus::on_reloaded(bool succeeded) {
  reload_failed_ = !succeeded;
  report();
}

void UnitStatus::on_stopping() {
  send("STOPPING=1\nSTATUS=Stopping");
  stopping_ = true;
}

void UnitStatus::report() {
  send(std::string{started_ ? "READY=1\n" : ""} + "STATUS=" + status_line(view_) +
       (reload_failed_ ? "; the last reload failed" : ""));
}

void UnitStatus::send(const std::string& state) {
  if (!stopping_ && std::exchange(sent_, state) != state) notify_service_manager(state);
}

}  // namespace gossipod::app::agent
