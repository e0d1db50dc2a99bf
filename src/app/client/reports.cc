// Read-only commands: members, info, rtt, version.
#include <gossipod/serf/coordinate.h>
#include <gossipod/serf/pattern.h>
#include <gossipod/version.h>

#include <algorithm>
#include <format>
#include <utility>

#include "app/client/invocation.h"
#include "app/client/json_output.h"
#include "app/services/service_tag.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app::client {
namespace {

std::string members_text(const std::vector<rpc::MemberRecord>& members, bool detailed) {
  std::vector<Row> rows;
  for (const rpc::MemberRecord& member : members) {
    Row& row = rows.emplace_back(
        Row{member.name, address_text(member), member.status, tags_text(member.tags)});
    if (!detailed) continue;
    row.push_back(std::format("Protocol Version: {}", member.delegate_current));
    row.push_back(std::format("Available Protocol Range: [{}, {}]", member.delegate_min,
                              member.delegate_max));
  }
  return columns(std::move(rows));
}

// Agents add anchors without a group, so that "db|web" would also match "db-backup".
std::string grouped(const std::string& expression) {
  return !expression.contains('|') ? expression : "(?:" + expression + ")";
}

void warn_of_unknown_status(const std::string& expression) {
  const auto pattern = serf::Pattern::compile("^" + grouped(expression) + "$");
  if (expression.empty() || !pattern) return;
  for (const char* status : {"alive", "leaving", "left", "failed"}) {
    if (pattern->found_in(status)) return;
  }
  print_warning(
      std::format("-status '{}' matches none of alive, leaving, left and failed", expression));
}

std::string info_text(const rpc::StatsResponse& stats) {
  std::string text;
  for (const auto& [group, values] : stats) {
    text += escaped(group) + ":\n";
    for (const auto& [key, value] : values) {
      text += std::format("\t{} = {}\n", escaped(key), escaped(value));
    }
  }
  return std::string{trimmed(text)};
}

// On failure, prints the error and returns nullopt.
std::optional<serf::Coordinate> fetch_coordinate(Client& client, const std::string& node) {
  const auto response = client.call(rpc::CoordinateRequest{node});
  if (!response) {
    fail("Error getting coordinates", response.error());
    return std::nullopt;
  }
  const rpc::CoordinateRecord& record = response->coordinate;
  serf::Coordinate coordinate{
      .error = record.error, .adjustment = record.adjustment, .height = record.height};
  if (!response->known || !record.vec || record.vec->size() != coordinate.vec.size()) {
    fail(std::format("Could not find a coordinate for node \"{}\"", escaped(node)));
    return std::nullopt;
  }
  std::ranges::copy(*record.vec, coordinate.vec.begin());
  return coordinate;
}

}  // namespace

int run_members(Invocation& invocation) {
  rpc::FilteredMembersRequest request;
  bool detailed = false;
  std::string role;
  std::vector<std::string> pairs;
  Flags& flags = invocation.flags();
  flags.add("detailed", "Also show protocol versions", detailed);
  flags.add("name REGEX", "Show only members whose whole name matches (default: all)",
            request.name);
  flags.add("status REGEX", "Filter by status: alive, leaving, left or failed (default: all)",
            request.status);
  flags.add("tag KEY=REGEX", "Show only members whose whole tag value matches; repeatable", pairs);
  flags.add("role REGEX", "Deprecated form of -tag role=REGEX", role);
  invocation.add_format_flag();
  if (const auto code = invocation.parse()) return *code;
  if (!invocation.has_valid_format()) return unknown_format(invocation.format());
  if (!invocation.arguments().empty())
    return invocation.usage_error("Unexpected argument; filter with -name, -status or -tag");
  if (!role.empty()) {
    fail("Deprecation warning: 'Role' has been replaced with 'Tags'");
    pairs.push_back("role=" + role);
  }
  const auto tags = parse_tag_filters(pairs);
  if (!tags) return fail("Error", tags.error());
  for (const auto& [tag, expression] : *tags) request.tags[tag] = grouped(expression);
  request.name = grouped(request.name);
  const std::string status = std::exchange(request.status, grouped(request.status));

  auto response = invocation.call(request, "Error retrieving members");
  if (!response) return 1;
  warn_of_unknown_status(status);
  auto& members = response->members;
  std::ranges::sort(members, {}, &rpc::MemberRecord::name);
  print_line(invocation.wants_json() ? members_json(members) : members_text(members, detailed));
  return 0;
}

int run_info(Invocation& invocation) {
  invocation.add_format_flag();
  if (const auto code = invocation.parse()) return *code;
  if (!invocation.has_valid_format()) return unknown_format(invocation.format());
  const auto stats = invocation.call(rpc::StatsRequest{}, "Error querying agent");
  if (!stats) return 1;
  print_line(invocation.wants_json() ? info_json(*stats) : info_text(*stats));
  return 0;
}

int run_rtt(Invocation& invocation) {
  if (const auto code = invocation.parse()) return *code;
  std::vector<std::string> nodes = invocation.arguments();
  if (nodes.empty() || nodes.size() > 2) {
    return invocation.usage_error("One or two node names must be specified");
  }
  auto client = invocation.connect();
  if (!client) return 1;
  if (nodes.size() == 1) {
    auto stats = client->call(rpc::StatsRequest{});
    if (!stats) return fail("Error querying agent", stats.error());
    nodes.push_back((*stats)["agent"]["name"]);
  }
  const auto first = fetch_coordinate(*client, nodes[0]);
  if (!first) return 1;
  const auto second = fetch_coordinate(*client, nodes[1]);
  if (!second) return 1;
  const std::chrono::duration<double, std::milli> rtt = serf::distance(*first, *second);
  print_line(std::format("Estimated {} <-> {} rtt: {:.3f} ms", escaped(nodes[0]), escaped(nodes[1]),
                         rtt.count()));
  return 0;
}

int run_version(Invocation& invocation) {
  if (const auto code = invocation.parse_own_flags()) return *code;
  print_line("gossipod v" GOSSIPOD_VERSION_TEXT "\nAgent Protocol: 5 (Understands back to: 2)");
  return 0;
}

}  // namespace gossipod::app::client
