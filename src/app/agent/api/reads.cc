// Read-only routes: this agent, members, events and Prometheus targets.
#include <gossipod/metrics.h>
#include <gossipod/version.h>

#include <algorithm>
#include <array>
#include <format>

#include "app/agent/api/call.h"
#include "app/agent/catalog/limits.h"
#include "app/agent/catalog/member_json.h"
#include "app/agent/catalog/targets.h"
#include "app/agent/config/admission.h"
#include "app/text/text.h"
#include "base/option_table.h"

namespace gossipod::app::agent::api {
namespace {

constexpr auto event_kinds = std::to_array<std::string_view>(
    {"join", "leave", "dead", "suspect", "alive", "update", "refuted", "conflict", "message",
     "isolated", "reconnected", "leaving", "reap", "user", "missed", "service", "state_changed",
     "reset"});

// The query parameters of all routes. The router has already rejected those a route does not take.
struct Parameters {
  MemberFilter filter;
  EventLog::Selection events;
  std::size_t limit = client_limits::members_per_page;
  std::optional<std::uint16_t> port;
  std::vector<std::string> services;
  std::vector<std::string> service_tags;

  // Returns "" if the value is valid, or else a description of the valid values.
  std::string take(const std::string& name, const std::string& value) {
    const auto number = parse_number(value);
    if (name == "state") {
      constexpr std::array states{MemberState::alive, MemberState::suspect, MemberState::dead,
                                  MemberState::left};
      const auto* const state =
          std::ranges::find_if(states, [&](MemberState each) { return value == to_string(each); });
      if (state == states.end()) return "alive, suspect, dead or left";
      filter.states.push_back(*state);
    } else if (name == "tag") {
      const std::size_t sign = value.find('=');
      if (sign == std::string::npos) return "KEY=VALUE";
      filter.tags.emplace_back(value.substr(0, sign), value.substr(sign + 1));
    } else if (name == "name") {
      filter.names.push_back(value);
    } else if (name == "service") {
      services.push_back(value);
    } else if (name == "service_tag") {
      service_tags.push_back(value);
    } else if (name == "limit") {
      if (number < 1U || number > client_limits::members_per_page)
        return std::format("from 1 to {}", client_limits::members_per_page);
      limit = static_cast<std::size_t>(*number);
    } else if (name == "port") {
      port = parse_port(value);
      if (!port) return "from 1 to 65535";
    } else if (name == "kind") {
      if (std::ranges::count(event_kinds, std::string_view{value}) == 0)
        return std::format("one of {}", join(event_kinds));
      if (std::ranges::count(events.kinds, value) == 0) events.kinds.push_back(value);
    } else if (name == "last") {
      if (!number) return "a non-negative integer";
      events.last = *number;
    } else if (name == "after") {
      events.after = value;
    }
    return {};
  }
};

// Sends an error response and returns nullopt if a value is invalid. Ignores empty values.
std::optional<Parameters> parameters_of(const Call& call) {
  Parameters parameters;
  if (!read_query(call, std::bind_front(&Parameters::take, &parameters))) return std::nullopt;
  return parameters;
}

const char* encryption_text(const Config& config) {
  const bool has_tls = config.packet_transport == PacketTransport::tls;
  if (encrypts_everything(config)) return has_tls ? "tls" : "on";
  return has_tls || !config.keys.empty() ? "optional" : "off";
}

}  // namespace

bool read_query(const Call& call, const TakeParameter& take) {
  return std::ranges::all_of(call.query, [&](const auto& parameter) {
    const auto& [name, value] = parameter;
    const std::string expected = value.empty() ? "" : take(name, value);
    if (expected.empty()) return true;
    call.reply(http::problem(400, "bad_query", std::format("{} must be {}", name, expected), name));
    return false;
  });
}

std::optional<bool> query_flag(const Call& call, const std::string& name) {
  const std::string value = call.query.empty() ? "false" : call.query.back().second;
  if (value == "true" || value == "false") return value == "true";
  call.reply(http::problem(400, "bad_query", name + " must be true or false", name));
  return std::nullopt;
}

http::Response isolated_problem() {
  return http::problem(503, "blind", "this agent is isolated; query another agent");
}

void get_self(const Call& call) {
  const Context& context = call.context;
  const Member self = context.node.node().local_member();
  const Stats stats = context.node.node().stats();
  Json json;
  json["name"] = self.name;
  json["addr"] = to_string(self.endpoint);
  json["version"] = GOSSIPOD_VERSION_TEXT;
  json["body"] = stats.body;
  json["health_score"] = stats.health_score;
  json["isolated"] = stats.isolated != 0;
  json["blind"] = context.directory.isolated();
  json["leaving"] = context.leaving.load();
  json["label"] = context.config.label;
  json["encrypted"] = !context.config.keys.empty();
  json["encryption"] = encryption_text(context.config);
  json["packet_transport"] = options::find("packet_transport")->show(context.config);
  json["replicates_state"] = context.config.state;
  json["writable"] = !call.request.peer || !context.settings.http_token_file.empty();
  json["started"] = epoch_seconds(context.started);
  json["t"] = epoch_seconds(std::chrono::system_clock::now());
  json["tags"] = tags_json(serf::tags_of(self.metadata));
  call.reply(http::json_response(json));
}

void get_stats(const Call& call) {
  const Stats stats = current_stats(call.context);
  Json json;
  json["t"] = epoch_seconds(std::chrono::system_clock::now());
  json["body"] = stats.body;
  auto& all = (json["stats"] = Json::object()).get_ref<Json::object_t&>();
  for_each_metric(stats,
                  [&](const Metric& metric) { all.emplace_back(metric.name, metric.value); });
  call.reply(http::json_response(json));
}

void get_members(const Call& call) {
  const auto parameters = parameters_of(call);
  if (!parameters) return;
  const Directory::Members& all = call.context.directory.members();
  std::string list;
  std::string_view last;
  std::size_t count = 0;
  Json next;
  for (auto at = all.upper_bound(parameters->events.after.value_or("")); at != all.end(); ++at) {
    if (!parameters->filter.matches(at->second)) continue;
    // `next` cannot represent a name that is not UTF-8, so a page never ends with one.
    if (count >= parameters->limit && is_utf8(last)) {
      next = last;
      break;
    }
    list.append(count++ == 0 ? "" : ",")
        .append(json_line(member_json(at->second, call.context.monitor)));
    last = at->first;
  }
  if (count == 0 && call.context.directory.incomplete()) return call.reply(isolated_problem());
  Json rest;
  rest["next"] = next;
  rest["event"] = call.resources.events.last_id();
  rest["blind"] = call.context.directory.isolated();
  call.reply({200, "application/json",
              std::format(R"({{"members":[{}],{})", list, json_line(rest).substr(1))});
}

void get_member(const Call& call) {
  call.resources.explainer.explain(call.name, [reply = call.reply](const Result<Json>& json) {
    reply(json ? http::json_response(*json) : problem_of(json.error()));
  });
}

void get_events(const Call& call) {
  auto parameters = parameters_of(call);
  if (!parameters) return;
  if (const auto id = call.request.header("last-event-id"); id && !id->empty())
    parameters->events.after = id;
  const std::string opening = call.resources.events.opening(parameters->events);
  const auto stream = call.resources.events.follow(std::move(parameters->events));
  call.reply(stream ? http::stream_response(stream, opening)
                    : http::problem(503, "too_many_streams",
                                    std::format("the limit of {} event streams has been reached",
                                                client_limits::event_streams)));
}

void get_targets(const Call& call) {
  const auto parameters = parameters_of(call);
  if (!parameters) return;
  if (call.context.directory.isolated()) return call.reply(isolated_problem());
  const Directory& directory = call.context.directory;
  const RoleTags role = call.context.catalog.role_tags();
  Targets found = parameters->services.empty() && parameters->service_tags.empty()
                      ? targets(directory, role, parameters->filter,
                                parameters->port.value_or(call.context.settings.sd_port))
                      : service_targets(directory, role, parameters->filter, parameters->services,
                                        parameters->service_tags, parameters->port.value_or(0));
  // Without a state filter, dead members match too, so then only their ports are missing.
  const bool lacks_only_ports = found.left_out > 0 && parameters->filter.states.empty();
  if (found.empty() && directory.incomplete() && !lacks_only_ports)
    return call.reply(isolated_problem());
  call.reply(http::Response{200, "application/json", std::move(found.json)}.with(
      "X-Gossipod-Left-Out", std::to_string(found.left_out)));
}

}  // namespace gossipod::app::agent::api
