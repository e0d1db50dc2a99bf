#include "app/agent/unit_status.h"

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

UnitStatus::UnitStatus(asio::io_context& io, Duration join_wait) : timer_{io} {
  call_after(timer_, join_wait, [this] {
    started_ = true;
    report();
  });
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
