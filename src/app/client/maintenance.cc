// maint: drains or restores a service or a host.
#include "app/client/invocation.h"
#include "app/client/json_report.h"

namespace gossipod::app::client {

int run_maint(Invocation& invocation) {
  if (const auto code = invocation.parse()) return *code;
  return show_report(
      invocation, "json", rpc::MaintenanceRequest{}, [](const Report&) { return std::string{}; },
      [](const Report&) { return 0; });
}

}  // namespace gossipod::app::client
