#include "app/text/state_json.h"

#include <string>
#include <utility>

namespace gossipod::app {

std::optional<StateSummary> summary_of(const std::optional<State>& state) {
  if (!state) return std::nullopt;
  return StateSummary{state->stamp(), state->size(), state->bytes()};
}

Json stamp_json(std::string_view node, Stamp stamp) {
  Json json;
  json["node"] = node;
  json["generation"] = std::to_string(stamp.generation);
  json["version"] = stamp.version;
  return json;
}

Json state_summary_json(std::string_view node, const std::optional<StateSummary>& summary) {
  Json json = stamp_json(node, summary ? summary->stamp : Stamp{});
  if (summary) {
    json["keys"] = summary->keys;
    json["bytes"] = summary->bytes;
  } else {
    for (const char* field : {"generation", "version", "keys", "bytes"}) json[field] = nullptr;
  }
  return json;
}

Json state_event_json(std::string_view node, const std::optional<StateSummary>& summary) {
  Json json = json_of_kind(to_string(Event::Kind::state_changed));
  json.update(state_summary_json(node, summary));
  return json;
}

Json state_entry_json(const StateEntry& entry) {
  Json json;
  set_bytes(json, "key", std::string{entry.key});
  set_bytes(json, "value", std::string{entry.value});
  return json;
}

Json state_changes_json(std::span<const StateDifference> differences) {
  Json changes = Json::array();
  for (const StateDifference& difference : differences) {
    Json change = state_entry_json({difference.key, difference.after.value_or("")});
    if (!difference.after) change["value"] = nullptr;
    changes.push_back(std::move(change));
  }
  return changes;
}

}  // namespace gossipod::app
