// `gossipod query`.
#include <gossipod/serf/pattern.h>

#include <format>

#include "app/client/invocation.h"
#include "app/client/json_output.h"
#include "app/client/recipients.h"
#include "app/text/text.h"

namespace gossipod::app::client {
namespace {

std::string reply_text(const rpc::QueryRecord& reply) {
  if (reply.type == "ack") return std::format("Ack from '{}'", escaped(reply.from));
  std::string_view payload = reply.payload.bytes;
  if (payload.ends_with('\n')) payload.remove_suffix(1);
  return std::format("Response from '{}': {}", escaped(reply.from), payload);
}

// Members search a tag for the expression, and silently ignore a query with an invalid one.
Result<serf::Tags> anchored_filters(std::span<const std::string> pairs) {
  auto filters = parse_tag_filters(pairs);
  if (!filters) return filters;
  for (auto& [tag, expression] : *filters) {
    auto pattern = serf::Pattern::compile(expression);  // "a)|(b" would escape the anchors
    expression = std::format("^(?:{})$", expression);
    if (pattern) pattern = serf::Pattern::compile(expression);
    if (!pattern)
      return Error{Errc::invalid_config, "", "Failed to compile regex: " + pattern.error().detail};
  }
  return filters;
}

// Removes the members that reply from `silent`, and stores the agent's note in `omissions`.
int show_replies(Client& client, const rpc::QueryRequest& request, bool json,
                 std::set<std::string>& silent, std::string& omissions) {
  if (!json) print_line(std::format("Query '{}' dispatched", request.name));
  std::vector<std::string> acks;
  std::map<std::string, std::string> responses;
  while (true) {
    const auto next = client.next_reply();
    if (!next && next.error().code == Errc::cancelled) return 1;
    if (!next) return fail("Error receiving replies", next.error());
    const rpc::QueryRecord& reply = *next;
    if (reply.type == "done") {
      omissions = reply.payload.bytes;
      break;
    }
    silent.erase(reply.from);
    if (!json) print_line(reply_text(reply));
    if (reply.type == "ack") {
      acks.push_back(reply.from);
    } else {
      responses[reply.from] = reply.payload.bytes;
    }
  }
  if (json) {
    print_line(query_json(acks, responses));
    return 0;
  }
  if (request.acks) print_line(std::format("Total Acks: {}", acks.size()));
  print_line(std::format("Total Responses: {}", responses.size()));
  return 0;
}

int report_silent(const Invocation& invocation, const rpc::QueryRequest& request,
                  std::set<std::string> silent) {
  if (silent.empty()) return 0;
  if (const auto now = invocation.call(rpc::MembersRequest{}, "Error getting members"))
    remove_former_recipients(silent, request, now->members);
  if (silent.empty()) return 0;
  return fail(std::format("No reply from {}; see gossipod members", escaped(join(silent))));
}

}  // namespace

int run_query(Invocation& invocation) {
  std::vector<std::string> nodes, pairs;
  Duration timeout{};
  bool no_ack = false;
  std::int64_t relay_factor = 0;
  Flags& flags = invocation.flags();
  flags.add("node NAME", "Query only this member; repeatable (default: all)", nodes);
  flags.add("tag KEY=REGEX", "Query only members whose whole tag value matches; repeatable", pairs);
  flags.add("timeout TIME", "Time to wait for responses (default: scales with cluster size)",
            timeout);
  flags.add("no-ack", "Do not request acknowledgements", no_ack);
  flags.add("relay-factor N", "Also relay each response through N other members (default: 0)",
            relay_factor);
  invocation.add_format_flag();
  if (const auto code = invocation.parse()) return *code;
  const auto tags = anchored_filters(pairs);
  if (!tags) return fail("Error", tags.error());
  const auto& arguments = invocation.arguments();
  if (arguments.empty()) return invocation.usage_error("A query name must be specified.");
  if (arguments.size() > 2) {
    return invocation.usage_error(
        "Too many command line arguments. Only a name and payload must be specified.");
  }
  if (relay_factor < 0 || relay_factor > 255) return fail("Relay factor must be between 0 and 255");
  if (!invocation.has_valid_format()) return fail("Invalid format: " + invocation.format());

  const rpc::QueryRequest request{.nodes = nodes,
                                  .tags = *tags,
                                  .acks = !no_ack,
                                  .relay_factor = static_cast<std::uint8_t>(relay_factor),
                                  .timeout_ns = timeout.count(),
                                  .name = arguments[0],
                                  .payload = {arguments.size() == 2 ? arguments[1] : ""}};
  auto client = invocation.connect();
  if (!client) return 1;
  client->catch_interrupt();
  const auto allowed = client->may_send(request);
  const auto known = allowed ? client->call(rpc::MembersRequest{}) : allowed.error();
  if (!known) return fail("Error sending query", known.error());
  std::set<std::string> silent = expected_recipients(request, known->members);
  if (const auto sent = client->call(request); !sent)
    return fail("Error sending query", sent.error());
  std::string omissions;
  if (const int code = show_replies(*client, request, invocation.wants_json(), silent, omissions))
    return code;
  const int code = report_silent(invocation, request, std::move(silent));
  return omissions.empty() ? code : fail(escaped(omissions));
}

}  // namespace gossipod::app::client
