// services: lists the service instances of the cluster.

#include "app/client/invocation.h"
#include "app/client/json_report.h"
#include "app/services/service_tag.h"

#include "app/text/text.h"

namespace gossipod::app::client {
namespace {

std::string instance_address(const Report& instance) {
  const auto host = instance.at("address").get<std::string>();
  const Report& port = instance.at("port");
  return port.is_null() ? host : host_with_port(host, port.get<std::uint16_t>());
}

std::string instances_text(const Report& report) {
  std::vector<Row> rows;
  for (const Report& each : report.at("services")) {
    rows.push_back({each.at("name"), each.at("node"), instance_address(each), each.at("health")});
    const auto tags = each.at("tags").get<std::vector<std::string>>();
    if (!tags.empty()) rows.back().push_back(join(tags, ","));
  }
  return rows.empty() ? "" : columns(std::move(rows));
}

int fail_if_isolated(const Report& report) {
  if (report.at("blind") != true) return 0;
  return fail("This agent is isolated, so the list may be wrong; query another agent");
}

}  // namespace

int run_services(Invocation& invocation) {
  rpc::ServicesRequest request;
  invocation.flags().add("all", "Also list instances that are not passing", request.all);
  invocation.add_format_flag();
  if (const auto code = invocation.parse()) return *code;
  if (invocation.arguments().size() > 1)
    return invocation.usage_error("At most one service name may be given, after the options");
  if (!invocation.arguments().empty()) request.name = invocation.arguments().front();
  return show_report(invocation, request, instances_text, fail_if_isolated);
}

}  // namespace gossipod::app::client
