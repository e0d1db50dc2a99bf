// Commands that send one request to the agent: event, force-leave, join, leave, reload, tags.

#include <algorithm>
#include <format>
#include <limits>

#include "app/client/invocation.h"
#include "app/net/reload_request.h"
#include "base/value_text.h"

namespace gossipod::app::client {

int run_event(Invocation& invocation) {
  rpc::EventRequest request;
  invocation.flags().add("coalesce",
                         "Let members deliver only the latest event of this name (default: false)",
                         request.coalesce);
  if (const auto code = invocation.parse()) return *code;
  const auto& arguments = invocation.arguments();
  if (arguments.empty()) return invocation.usage_error("An event name must be specified.");
  if (arguments.size() > 2) {
    return invocation.usage_error(
        "Too many command line arguments. Only a name and payload must be specified.");
  }
  request.name = arguments[0];
  if (arguments.size() == 2) request.payload.bytes = arguments[1];
  if (!invocation.call(request, "Error sending event")) return 1;
  print_line(
      std::format("Event '{}' dispatched! Coalescing enabled: {}", request.name, request.coalesce));
  return 0;
}

int run_force_leave(Invocation& invocation) {
  rpc::ForceLeaveRequest request;
  invocation.flags().add("prune", "Also remove the node from the member list", request.prune);
  if (const auto code = invocation.parse()) return *code;
  if (invocation.arguments().size() != 1) {
    return invocation.usage_error("A node name must be specified to force leave.");
  }
  request.node = invocation.arguments()[0];
  auto client = invocation.connect();
  if (!client) return 1;
  const auto before = client->call(rpc::MembersRequest{});
  if (const auto done = client->call(request); !done)
    return fail("Error force leaving", done.error());
  if (before && std::ranges::count(before->members, request.node, &rpc::MemberRecord::name) == 0) {
    print_warning(
        std::format("the agent lists no member named '{}'; see gossipod members", request.node));
  }
  return 0;
}

int run_join(Invocation& invocation) {
  rpc::JoinRequest request;
  invocation.flags().add("replay", "Replay the cluster's past user events", request.replay);
  if (const auto code = invocation.parse()) return *code;
  request.seeds = invocation.arguments();
  if (request.seeds.empty()) {
    return invocation.usage_error("At least one address to join must be specified.");
  }
  const auto response = invocation.call(request, "Error joining the cluster");
  if (!response) return 1;
  print_line(
      std::format("Successfully joined cluster by contacting {} nodes.", response->contacted));
  return 0;
}

int run_leave(Invocation& invocation) {
  if (const auto code = invocation.parse()) return *code;
  // Serf ignores arguments, so `leave NODE` would stop the wrong agent.
  if (!invocation.arguments().empty()) {
    return invocation.usage_error("leave takes no arguments; use force-leave for another member.");
  }
  if (!invocation.call(rpc::LeaveRequest{}, "Error leaving")) return 1;
  print_line("Graceful leave complete");
  return 0;
}

int run_reload(Invocation& invocation) {
  if (const auto code = invocation.parse_own_flags()) return *code;
  const auto& arguments = invocation.arguments();
  const auto pid = arguments.size() == 1 ? parse_integer(arguments.front()).value_or(0) : 0;
  if (pid <= 0 || pid > std::numeric_limits<pid_t>::max())
    return invocation.usage_error("Give the agent's process id");
  if (const auto reloaded = request_reload(static_cast<pid_t>(pid)); !reloaded)
    return fail("Error reloading", reloaded.error());
  print_line("Configuration reloaded");
  return 0;
}

int run_tags(Invocation& invocation) {
  std::vector<std::string> pairs, remove;
  invocation.flags().add("set KEY=VALUE", "Set a tag; repeatable", pairs);
  invocation.flags().add("delete KEY", "Delete a tag; repeatable", remove);
  if (const auto code = invocation.parse()) return *code;
  if (!invocation.arguments().empty())
    return invocation.usage_error("Unexpected argument; write -set or -delete before each tag");
  if (pairs.empty() && remove.empty()) return invocation.usage_error("");
  const auto tags = parse_tags(pairs);
  if (!tags) return fail("Error", tags.error());
  if (!invocation.call(rpc::TagsRequest{*tags, remove}, "Error setting tags")) return 1;
  print_line("Successfully updated agent tags");
  return 0;
}

}  // namespace gossipod::app::client
