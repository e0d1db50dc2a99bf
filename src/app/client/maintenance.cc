// maint: drains or restores a service or a host.

#include <ctime>
#include <format>
#include <string>
#include <utility>
#include <vector>

#include "app/client/invocation.h"
#include "app/client/json_report.h"
#include "app/os/output.h"
#include "app/text/text.h"

namespace gossipod::app::client {
namespace {

std::string maintenance_text(const Report& report) {
  std::vector<Row> rows;
  const auto add = [&](std::string what, const Report& drain) {
    if (drain.is_null()) return;
    rows.push_back({std::move(what),
                    local_time("in maintenance since %F %T", drain.at("since").get<std::time_t>()),
                    drain.at("reason")});
  };
  add("host", report.at("maintenance"));
  const auto add_service = [&](const Report& service, const std::string& note) {
    std::string title = "service " + service.at("name").get<std::string>();
    if (const Report& port = service.at("port"); !port.is_null())
      title += std::format(":{}", port.get<int>());
    if (const Report address = service.value("address", Report{}); !address.is_null())
      title += " at " + address.get<std::string>();
    add(title + note, service.at("maintenance"));
  };
  for (const Report& service : report.at("services")) add_service(service, "");
  for (const Report& drain : report.at("unmatched_drains")) add_service(drain, " (not defined)");
  for (const Report& drain : report.at("tied_drains")) {
    const Report& node = drain.at("node");
    const std::string owner = node.is_null() ? "tied members" : "member " + node.get<std::string>();
    drain.at("name").is_null() ? add(owner, drain.at("maintenance"))
                               : add_service(drain, " (" + owner + ")");
  }
  return rows.empty() ? "Nothing is in maintenance" : columns(std::move(rows));
}

int warn_about_members(const Report& report) {
  for (const Report& member : report.at("members")) {
    const std::string name = escaped(member.at("node").get<std::string>());
    if (member.at("restored") == false)
      print_error(
          std::format("member '{}' is still in maintenance; it may be stopping, not responding, or "
                      "drained as a whole with its role",
                      name));
    if (member.at("drained") == true) continue;
    print_error(std::format(
        "member '{}' is not drained: {}", name,
        member.at("tied") == true
            ? "it has not responded; if it is running, other hosts may still list it"
            : "it has this agent's address, but is not tied to it with 'gossipod run --agent'"));
  }
  return 0;
}

}  // namespace

int run_maint(Invocation& invocation) {
  bool enable = false;
  bool disable = false;
  bool has_service = false;
  rpc::MaintenanceRequest request;
  Flags& flags = invocation.flags();
  flags.add("enable", "Drain the service, or the whole host without -service", enable);
  flags.add("disable", "Restore the service, or the host without -service", disable);
  flags.add("service NAME", "A service as NAME, NAME:PORT or its id, or the name of a tied member",
            [&](const std::string& name) {
              request.service = name;
              // An unset shell variable must not drain the host, nor a repeated flag be lost.
              return !name.empty() && !std::exchange(has_service, true);
            });
  flags.add("reason TEXT", "Why it is drained; shown on this agent only", request.reason);
  invocation.add_format_flag();
  if (const auto code = invocation.parse()) return *code;
  if (!invocation.arguments().empty())
    return invocation.usage_error("Unexpected argument; write: maint -enable -service NAME");
  if (enable && disable) return invocation.usage_error("Give only one of -enable and -disable");
  if (!enable && !request.reason.empty()) return invocation.usage_error("-reason needs -enable");
  if (!enable && !disable && has_service)
    return invocation.usage_error("-service needs -enable or -disable");
  if (enable || disable) request.action = enable ? "enable" : "disable";
  return show_report(
      invocation, request, maintenance_text, warn_about_members,
      request.action.empty() ? "Error querying agent" : "Error changing maintenance");
}

}  // namespace gossipod::app::client
