#include "app/agent/scripts/event_script.h"

#include <algorithm>
#include <cctype>
#include <format>
#include <map>
#include <utility>

#include "app/os/process.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

std::string tag_variable(std::string_view tag) {
  std::string name = upper_case(tag);
  std::erase_if(name, [](unsigned char byte) { return (byte & 0xC0) == 0x80; });  // UTF-8 tails
  std::ranges::replace_if(
      name, [](unsigned char byte) { return std::isalnum(byte) == 0; }, '_');
  return "SERF_TAG_" + name;
}

std::string input_column(std::string_view text) {
  std::string column;
  for (const char letter : text) {
    if (letter == '\t' || letter == '\n') {
      column += letter == '\t' ? "\\t" : "\\n";
    } else {
      column += letter;
    }
  }
  return column;
}

// Escaped, because a zero byte from another member would keep the handler from starting.
std::string tag_lines(std::span<const std::string> tags) {
  std::string lines;
  for (const std::string& tag : tags) lines.append(lines.empty() ? "" : "\n").append(escaped(tag));
  return lines;
}

using ScriptVariables = std::map<std::string, std::string, std::less<>>;

std::vector<std::string> handler_environment(ScriptVariables added, const serf::Member& self) {
  added["SERF_SELF_NAME"] = self.name;
  added["SERF_SELF_ROLE"] = tag_value(self.tags, "role");
  for (const auto& [tag, value] : self.tags) added[tag_variable(tag)] = value;

  std::vector<std::string> omitted{"NOTIFY_SOCKET=", "WATCHDOG_USEC=", "WATCHDOG_PID="};
  for (const auto& [name, value] : added) omitted.push_back(name + '=');
  std::vector<std::string> all = environment_without(omitted);
  for (const auto& [name, value] : added) all.push_back(std::format("{}={}", name, value));
  return all;
}

}  // namespace

std::vector<EventScript> parse_event_scripts(std::span<const std::string> handlers) {
  std::vector<EventScript> scripts;
  for (const std::string& handler : handlers) {
    const std::size_t equals = handler.find('=');
    const bool bare = equals == std::string::npos;
    for (EventFilter& filter : parse_event_filters(bare ? "" : handler.substr(0, equals))) {
      scripts.push_back({std::move(filter), bare ? handler : handler.substr(equals + 1)});
    }
  }
  return scripts;
}

std::vector<std::string> script_environment(const serf::Event& event, const serf::Member& self) {
  ScriptVariables added{{"SERF_EVENT", to_string(event.kind)}};
  if (event.kind == serf::Event::Kind::user) {
    added["SERF_USER_EVENT"] = event.name;
    added["SERF_USER_LTIME"] = std::to_string(event.ltime);
  } else if (event.kind == serf::Event::Kind::query) {
    added["SERF_QUERY_NAME"] = event.name;
    added["SERF_QUERY_LTIME"] = std::to_string(event.ltime);
  }
  return handler_environment(std::move(added), self);
}

std::vector<std::string> service_script_environment(std::span<const ServiceChange> changes,
                                                    const serf::Member& self) {
  ScriptVariables added{{"SERF_EVENT", std::string{service_event}}};
  std::size_t line = 0;
  for (const ServiceChange& change : changes)
    added[std::format("SERF_SERVICE_TAGS_{}", ++line)] = tag_lines(change.tags());
  return handler_environment(std::move(added), self);
}

std::string service_script_input(std::span<const ServiceChange> changes) {
  std::string input;
  for (const ServiceChange& change : changes) {
    input += std::format("{}\t{}\t{}\t{}\t{}\t{}\n", input_column(change.name),
                         input_column(change.node), change.host(), change.address.port,
                         change.after_name(), change.before_name());
  }
  return input;
}

std::string script_input(const serf::Event& event) {
  std::string input = event.payload;
  if (!input.empty() && !input.ends_with('\n')) input += '\n';
  for (const serf::Member& member : event.members) {
    input += std::format(
        "{}\t{}\t{}\t{}\n", input_column(member.name), ip_to_string(member.endpoint),
        input_column(tag_value(member.tags, "role")), input_column(tags_text(member.tags)));
  }
  return input;
}

}  // namespace gossipod::app::agent
