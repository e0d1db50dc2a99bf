// services: lists the service instances of the cluster.
#include <fmt/format.h>

#include "app/client/invocation.h"
#include "app/client/json_report.h"

namespace gossipod::app::client {
namespace {

std::string instance_address(const Report& instance) {
  auto ip = instance.at("address").get<std::string>();
  const Report& port = instance.at("port");
  if (port.is_null()) return ip;
  if (ip.find(':') != std::string::npos) ip = '[' + ip + ']';
  return fmt::format("{}:{}", ip, port.get<int>());
}

std::string instances_text(const Report& report) {
  std::vector<Row> rows;
  for (const Report& each : report.at("services"))
    rows.push_back({each.at("name"), each.at("node"), instance_address(each), each.at("health")});
  return rows.empty() ? "" : columns(std::move(rows));
}

int fail_if_blind(const Report& report) {
  if (report.at("blind") != true) return 0;
  return fail("This agent is isolated, so the list may be wrong; query another agent");
}

}  // namespace

int run_services(Invocation& invocation) {
  std::string format;
  rpc::ServicesRequest request;
  invocation.flags().add("all", "Also list instances that are not passing", request.all);
  invocation.add_format_flag(format);
  if (const auto code = invocation.parse()) return *code;
  if (invocation.arguments().size() > 1)
    return invocation.usage_error("At most one service name may be given, after the options");
  if (!invocation.arguments().empty()) request.name = invocation.arguments().front();
  return show_report(invocation, format, request, instances_text, fail_if_blind);
}

}  // namespace gossipod::app::client
