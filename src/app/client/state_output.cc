#include "app/client/state_output.h"

#include <unistd.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "app/client/output.h"
#include "app/os/output.h"
#include "app/text/state_json.h"
#include "app/text/text.h"

namespace gossipod::app::client {
namespace {

void print_state_json(const Json& json, int indent = 2) {
  print_line(json.dump(indent, ' ', true, Json::error_handler_t::replace));
}

// Afterwards, every "\x" in the output is an escape sequence.
void escape_state_backslashes(std::string& cell) {
  std::string text;
  for (std::size_t at = 0; at < cell.size(); ++at) {
    text += cell[at];
    if (std::string_view{cell}.substr(at).starts_with("\\x")) text += "x5c";
  }
  cell = std::move(text);
}

// Scripts get fields that are separated by tabs and keep their spaces.
void print_state_rows(std::vector<Row> rows) {
  if (rows.empty()) return;
  for (Row& row : rows) std::ranges::for_each(row, escape_state_backslashes);
  if (::isatty(STDOUT_FILENO) != 0) return print_line(columns(std::move(rows)));
  std::string text;
  for (const Row& row : rows) {
    for (const std::string& cell : row) text += escaped(cell) + '\t';
    text.back() = '\n';
  }
  text.pop_back();
  print_line(text);
}

std::optional<StateSummary> record_summary(const rpc::StateRecord& record) {
  if (!record.present) return std::nullopt;
  return StateSummary{{record.generation, record.version}, record.keys, record.bytes};
}

Json record_json(const rpc::StateRecord& record) {
  Json entries = Json::array();
  for (const auto& [key, value] : record.set)
    entries.push_back(state_entry_json({key.bytes, value.bytes}));
  Json json = state_summary_json(record.node, record_summary(record));
  json["entries"] = std::move(entries);
  return json;
}

std::vector<StateDifference> record_differences(const rpc::StateRecord& record) {
  std::vector<StateDifference> all;
  all.reserve(record.remove.size() + record.set.size());
  for (const rpc::Blob& key : record.remove) all.push_back({key.bytes, {}, {}});
  for (const auto& [key, value] : record.set) all.push_back({key.bytes, {}, value.bytes});
  std::ranges::sort(all, {}, &StateDifference::key);
  return all;
}

}  // namespace

int print_state_value(const rpc::StateRecord& record, StateFormat format) {
  const auto& [key, value] = record.set.front();
  if (format == StateFormat::json) {
    Json json = stamp_json(record.node, {record.generation, record.version});
    json.update(state_entry_json({key.bytes, value.bytes}));
    print_state_json(json);
  } else if (::isatty(STDOUT_FILENO) != 0) {
    print_line(value.bytes);
  } else if (!write_all(STDOUT_FILENO, value.bytes)) {
    return fail("Error writing the output");
  }
  return 0;
}

void print_state_map(const rpc::StateRecord& record, StateFormat format) {
  if (format == StateFormat::json) return print_state_json(record_json(record));
  std::vector<Row> rows;
  rows.reserve(record.set.size());
  for (const auto& [key, value] : record.set) rows.push_back({key.bytes, value.bytes});
  print_state_rows(std::move(rows));
}

void print_state_maps(std::span<const rpc::StateRecord> records, StateFormat format) {
  if (format == StateFormat::json) {
    Json json;
    Json& maps = json["maps"] = Json::array();
    for (const rpc::StateRecord& record : records) maps.push_back(record_json(record));
    return print_state_json(json);
  }
  std::vector<Row> rows;
  for (const rpc::StateRecord& record : records) {
    for (const auto& [key, value] : record.set)
      rows.push_back({record.node, key.bytes, value.bytes});
  }
  print_state_rows(std::move(rows));
}

void print_state_stamp(const rpc::StateRecord& record, StateFormat format) {
  if (format == StateFormat::json)
    print_state_json(stamp_json(record.node, {record.generation, record.version}));
}

void print_state_change(const rpc::StateRecord& record, bool starts, StateFormat format) {
  const std::vector<StateDifference> differences = record_differences(record);
  if (format == StateFormat::json) {
    Json json = state_event_json(record.node, record_summary(record));
    json["changes"] = state_changes_json(differences);
    return print_state_json(json, -1);
  }
  std::vector<Row> rows;
  if (starts) rows.push_back({record.node, "start"});
  for (const StateDifference& change : differences) {
    rows.push_back(change.after ? Row{record.node, "set", change.key, *change.after}
                                : Row{record.node, "delete", change.key});
  }
  if (!record.present) rows.push_back({record.node, "end"});
  print_state_rows(std::move(rows));
}

}  // namespace gossipod::app::client
