#include "app/agent/rpc/records.h"

#include <gossipod/limits.h>
#include <gossipod/serf/pattern.h>
#include <gossipod/version.h>
#include <sys/utsname.h>

#include <thread>
#include <utility>

namespace gossipod::app::agent::rpc {
namespace {

std::vector<MemberRecord> member_records(const std::vector<serf::Member>& members) {
  std::vector<MemberRecord> records;
  records.reserve(members.size());
  for (const serf::Member& member : members) {
    records.push_back({.name = member.name,
                       .address = {std::string{as_text(member.endpoint.address())}},
                       .port = member.endpoint.port,
                       .tags = member.tags,
                       .status = serf::to_string(member.status),
                       .protocol_min = member.versions.protocol_min,
                       .protocol_max = member.versions.protocol_max,
                       .protocol_current = member.versions.protocol_current,
                       .delegate_min = member.versions.delegate_min,
                       .delegate_max = member.versions.delegate_max,
                       .delegate_current = member.versions.delegate_current});
  }
  return records;
}

struct MemberCondition {
  std::string expression;
  std::function<std::string_view(const MemberRecord&)> subject;
};

std::vector<MemberCondition> conditions_of(const FilteredMembersRequest& filter) {
  std::vector<MemberCondition> conditions;
  if (!filter.name.empty()) conditions.push_back({filter.name, &MemberRecord::name});
  if (!filter.status.empty()) conditions.push_back({filter.status, &MemberRecord::status});
  for (const auto& tag : filter.tags) {
    const auto value = [key = tag.first](const MemberRecord& member) {
      return tag_value(member.tags, key);
    };
    conditions.push_back({tag.second, value});
  }
  return conditions;
}

std::string go_architecture() {
  utsname system{};
  ::uname(&system);
  const std::string_view machine = system.machine;
  if (machine == "x86_64") return "amd64";
  if (machine == "aarch64") return "arm64";
  return system.machine;
}

}  // namespace

Result<MembersResponse> members_response(const std::vector<serf::Member>& members,
                                         const FilteredMembersRequest& filter) {
  if (filter.tags.size() > limits::rpc_filters_max) {
    return Error{Errc::invalid_config, "", "Too many tag filters"};
  }
  MembersResponse response{member_records(members)};
  for (const MemberCondition& condition : conditions_of(filter)) {
    // As in Serf, the anchors are added without a group: "a|b" means "^a" or "b$".
    const auto pattern = serf::Pattern::compile("^" + condition.expression + "$");
    if (!pattern) {
      return Error{Errc::invalid_config, "", "Failed to compile regex: " + pattern.error().detail};
    }
    std::erase_if(response.members, [&](const MemberRecord& member) {
      return !pattern->found_in(condition.subject(member));
    });
  }
  return response;
}

KeyResponse key_response(serf::KeyAction action, const serf::KeyReport& report) {
  KeyResponse response{.messages = report.messages,
                       .nodes = static_cast<std::int64_t>(report.nodes),
                       .errors = static_cast<std::int64_t>(report.errors),
                       .responses = static_cast<std::int64_t>(report.responses)};
  if (action == serf::KeyAction::list) {
    response.keys.emplace(report.keys.begin(), report.keys.end());
    response.primary_keys.value.emplace(report.primary_keys.begin(), report.primary_keys.end());
  }
  return response;
}

CoordinateResponse coordinate_response(const std::optional<serf::Coordinate>& coordinate) {
  if (!coordinate) return {};
  return {.coordinate = {.vec = std::vector(coordinate->vec.begin(), coordinate->vec.end()),
                         .error = coordinate->error,
                         .adjustment = coordinate->adjustment,
                         .height = coordinate->height},
          .known = true};
}

StatsResponse stats_response(const Serf& node, std::map<std::string, std::string> event_handlers) {
  const serf::Member self = node.local_member();
  const serf::Stats stats = node.stats();
  const std::string processors = std::to_string(std::thread::hardware_concurrency());
  StatsResponse groups;
  groups["agent"]["name"] = self.name;
  groups["event_handlers"] = std::move(event_handlers);
  groups["tags"].insert(self.tags.begin(), self.tags.end());
  // The keys of the Go runtime are kept for tools that read them.
  groups["runtime"] = {{"arch", go_architecture()},
                       {"cpu_count", processors},
                       {"goroutines", "0"},
                       {"max_procs", processors},
                       {"os", "linux"},
                       {"version", "gossipod" GOSSIPOD_VERSION_TEXT}};
  groups["serf"] = {{"members", std::to_string(stats.members)},
                    {"failed", std::to_string(stats.failed)},
                    {"left", std::to_string(stats.left)},
                    {"health_score", std::to_string(node.node().stats().health_score)},
                    {"member_time", std::to_string(stats.member_time)},
                    {"event_time", std::to_string(stats.event_time)},
                    {"query_time", std::to_string(stats.query_time)},
                    {"intent_queue", std::to_string(stats.intent_queue)},
                    {"event_queue", std::to_string(stats.event_queue)},
                    {"query_queue", std::to_string(stats.query_queue)},
                    {"encrypted", stats.encrypted ? "true" : "false"},
                    {"coordinate_resets", std::to_string(stats.coordinate_resets)}};
  return groups;
}

EventRecord event_record(const serf::Event& event) {
  using Kind = serf::Event::Kind;
  EventRecord record{.event = serf::to_string(event.kind)};
  if (event.kind != Kind::user && event.kind != Kind::query) {
    record.members.value = member_records(event.members);
    return record;
  }
  record.ltime.value = event.ltime;
  record.name.value = event.name;
  record.payload.value = Blob{event.payload};
  if (event.kind == Kind::user) record.coalesce.value = event.coalesce;
  return record;
}

ServiceRecord service_record(const ServiceChange& change) {
  ServiceRecord record{.name = change.name,
                       .node = change.node,
                       .address = change.host(),
                       .port = change.address.port,
                       .health = std::string{change.after_name()},
                       .previous = std::string{change.before_name()}};
  if (!change.tags().empty()) record.tags.value = change.tags();
  return record;
}

StateRecord state_record(const StateChanged& change, std::string_view prefix) {
  const State state = change.after.value_or(State{});
  StateRecord record{.node = change.member,
                     .present = change.after.has_value(),
                     .generation = state.stamp().generation,
                     .version = state.stamp().version,
                     .keys = state.size(),
                     .bytes = state.bytes()};
  for (StateDifference& difference : change.differences(prefix)) {
    Blob key{std::move(difference.key)};
    if (difference.after) {
      record.set.emplace_back(std::move(key), Blob{*std::move(difference.after)});
    } else {
      record.remove.push_back(std::move(key));
    }
  }
  return record;
}

}  // namespace gossipod::app::agent::rpc
