#include "app/agent/services/maintenance_file.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <format>
#include <utility>

#include "app/agent/config/default_paths.h"
#include "app/os/state_folder.h"
#include "app/services/service_tag.h"
#include "app/text/event_json.h"
#include "app/text/text.h"
#include "base/text.h"
#include "runtime/posix/replace_file.h"

namespace gossipod::app::agent {
namespace {

constexpr int maintenance_format = 1;
constexpr unsigned maintenance_file_mode = 0600;
constexpr std::string_view unsaved_maintenance = "/dev/null";

std::optional<Drain> drain_of(const JsonValue& entry) {
  using enum JsonValue::Kind;
  constexpr double since_max = 1e11;
  const JsonValue* service = json_member(entry, "service", string);
  const JsonValue* port = json_member(entry, "port", number);
  const JsonValue* reason = json_member(entry, "reason", string);
  const JsonValue* since = json_member(entry, "since", number);
  if (service == nullptr || (!service->text.empty() && !is_service_name(service->text)) ||
      (port != nullptr && (port->number < 0 || port->number > UINT16_MAX)))
    return std::nullopt;
  Drain drain{service->text};
  if (port != nullptr && !drain.service.empty())
    drain.port = static_cast<std::uint16_t>(port->number);
  if (const JsonValue* id = json_member(entry, "id", string)) drain.id = id->text;
  if (const JsonValue* address = json_member(entry, "address", string))
    drain.address = address->text;
  if (const JsonValue* tied = json_member(entry, "tied", boolean)) drain.tied = tied->number != 0;
  if (const JsonValue* member = json_member(entry, "member", string)) drain.member = member->text;
  if (reason != nullptr) drain.reason = reason->text;
  if (since != nullptr)
    drain.since = static_cast<std::int64_t>(std::clamp(since->number, 0.0, since_max));
  return drain;
}

Json stored_drains(const std::vector<Drain>& drains) {
  Json entries = Json::array();
  for (const Drain& drain : drains) {
    Json& entry = entries.emplace_back(Json{{"service", drain.service}});
    if (drain.port) entry["port"] = *drain.port;
    if (drain.address) entry["address"] = *drain.address;
    if (!drain.id.empty()) entry["id"] = drain.id;
    if (drain.tied) entry["tied"] = true;
    if (!drain.member.empty()) entry["member"] = drain.member;
    entry["reason"] = drain.reason;
    entry["since"] = drain.since;
  }
  return entries;
}

}  // namespace

Result<Maintenance> maintenance_of(const JsonValue& file, const std::string& path) {
  using enum JsonValue::Kind;
  const auto invalid = [&](const JsonValue& at, std::string_view what) {
    return decoding_error(path, at.line, what);
  };
  if (const auto known = check_format(file, maintenance_format, path); !known) return known.error();
  const JsonValue* entries = json_member(file, "drained", list);
  if (entries == nullptr)
    return invalid(file, "a maintenance file has the keys 'version' and 'drained'");
  Maintenance maintenance;
  for (const auto& [stored, into] :
       {std::pair{entries, &maintenance.drains},
        {json_member(file, "instances", list), &maintenance.instances}}) {
    if (stored == nullptr) continue;
    for (const JsonValue& entry : stored->items) {
      auto drain = drain_of(entry);
      if (!drain) return invalid(entry, R"(expected an entry such as {"service": "web"})");
      into->push_back(*std::move(drain));
    }
  }
  return maintenance;
}

MaintenanceFile::MaintenanceFile(const Settings& settings)
    : path_{settings.maintenance_file}, is_default_{path_.empty()} {
  if (is_default_) path_ = default_state_path(settings, "maintenance");
}

Result<Maintenance> MaintenanceFile::read() const {
  // The default folder may belong to another user.
  if (access(path_.c_str(), F_OK) != 0 && (errno == ENOENT || is_default_)) return Maintenance{};
  const auto bytes = read_small_file(path_);
  if (!bytes) return bytes.error();
  if (trimmed(*bytes).empty()) return Maintenance{};
  const auto json = parse_json(*bytes, path_);
  auto maintenance = json ? maintenance_of(*json, path_) : json.error();
  if (maintenance) return maintenance;
  return Error{Errc::invalid_config, "",
               maintenance.error().detail + ". Deleting the file ends all maintenance"};
}

Result<void> MaintenanceFile::write(const Maintenance& maintenance) const {
  if (path_ == unsaved_maintenance) return {};
  const auto refusal = [](const std::string& cause) {
    return Error{Errc::system, "",
                 std::format("nothing was changed, because the state cannot be stored: {}. Set "
                             "maintenance_file to a writable file, or to {} to keep it in memory",
                             cause, unsaved_maintenance)};
  };
  if (path_.empty()) return refusal("the agent has no snapshot and no home folder");
  Json json{{"version", maintenance_format}, {"drained", stored_drains(maintenance.drains)}};
  if (!maintenance.instances.empty()) json["instances"] = stored_drains(maintenance.instances);
  if (is_default_) create_folder_of(path_);
  const std::string text = json.dump(2, ' ', true, Json::error_handler_t::replace) + "\n";
  const auto written = runtime::replace_file(path_, text, maintenance_file_mode);
  return written ? written : refusal(to_string(written.error()));
}

}  // namespace gossipod::app::agent
