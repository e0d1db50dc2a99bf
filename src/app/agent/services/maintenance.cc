#include "app/agent/services/maintenance.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "app/services/service_tag.h"
#include "app/text/event_json.h"
#include "app/text/text.h"
#include "base/text.h"
#include "runtime/posix/replace_file.h"

namespace gossipod::app::agent {
namespace {

constexpr int maintenance_format = 1;
constexpr unsigned maintenance_file_mode = 0600;
constexpr std::size_t reason_bytes_max = 1024;
constexpr std::string_view unsaved_maintenance = "/dev/null";

// The target as a Drain without a reason. A name takes precedence over an id.
std::optional<Drain> parse_drain_target(std::string_view target,
                                        std::span<const ServiceDefinition> services) {
  if (target.empty()) return Drain{};
  std::string_view port = target;
  const std::string name = lower_case(take_until(port, ':'));
  const auto by_id = std::ranges::find(services, target, &ServiceDefinition::id);
  if (by_id != services.end() &&
      std::ranges::count(services, target, &ServiceDefinition::name) == 0)
    return Drain{.service = by_id->name, .port = by_id->port, .id = by_id->id};
  if (name.empty() || (name.size() < target.size() && !parse_port(port))) return std::nullopt;
  return Drain{name, parse_port(port)};
}

// Removes the drains that `wider` includes, and returns their number.
std::size_t erase_drains(std::vector<Drain>& drains, const Drain& wider) {
  return std::erase_if(drains, [&](const Drain& drain) {
    return drain.service == wider.service && (!wider.port || drain.port == wider.port);
  });
}

Error unknown_service(std::string_view target, std::span<const ServiceDefinition> services) {
  constexpr std::size_t shown_bytes_max = 80;
  std::string known;
  for (const ServiceDefinition& service : services) {
    known += (known.empty() ? "" : ", ") + service.name;
    if (service.port != 0) known += ':' + std::to_string(service.port);
    if (!service.id.empty()) known += " (id " + escaped(service.id) + ")";
  }
  return {
      Errc::unknown_member, "",
      fmt::format(
          "this agent has no service '{}'; {}. To drain the host and its role, omit the service",
          escaped(target.substr(0, shown_bytes_max)),
          known.empty() ? "it defines none" : "it has " + known)};
}

const JsonValue* json_member(const JsonValue& object, std::string_view key, JsonValue::Kind kind) {
  const auto item = std::ranges::find(object.items, key, &JsonValue::key);
  return item != object.items.end() && item->kind == kind ? &*item : nullptr;
}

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
  if (reason != nullptr) drain.reason = reason->text;
  if (since != nullptr)
    drain.since = static_cast<std::int64_t>(std::clamp(since->number, 0.0, since_max));
  return drain;
}

std::string state_folder() {
  const auto variable = [](const char* name) {
    const char* value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): at startup
    return std::string_view{value != nullptr && *value == '/' ? value : ""};
  };
  if (std::string_view folders = variable("STATE_DIRECTORY"); !folders.empty())
    return std::string{take_until(folders, ':')};
  if (const auto base = variable("XDG_STATE_HOME"); !base.empty())
    return fmt::format("{}/gossipod", base);
  const std::string_view home = variable("HOME");
  return home.empty() ? "" : fmt::format("{}/.local/state/gossipod", home);
}

std::string default_maintenance_path(const Settings& settings, std::uint16_t port) {
  if (!settings.snapshot_path.empty() && settings.snapshot_path != "/dev/null")
    return settings.snapshot_path + ".maintenance";
  const std::string folder = state_folder();
  if (folder.empty()) return {};
  const std::string& name = settings.node_name;
  return fmt::format("{}/maintenance-{}-{}.json", folder,
                     is_service_name(name) ? name : digest(name), port);
}

}  // namespace

bool Drain::matches_any(std::span<const ServiceDefinition> services) const {
  return service.empty() ||
         std::ranges::any_of(services, [&](const auto& each) { return covers(each); });
}

const Drain* Maintenance::of_host() const {
  const auto drain = std::ranges::find(drains, "", &Drain::service);
  return drain == drains.end() ? nullptr : &*drain;
}

const Drain* Maintenance::of(const ServiceDefinition& service) const {
  const auto drain =
      std::ranges::find_if(drains, [&](const Drain& each) { return each.covers(service); });
  return drain == drains.end() ? nullptr : &*drain;
}

Result<void> Maintenance::enable(std::string_view target, std::string reason, std::int64_t now,
                                 std::span<const ServiceDefinition> services) {
  auto drain = parse_drain_target(target, services);
  if (!drain || !drain->matches_any(services)) return unknown_service(target, services);
  if (reason.size() > reason_bytes_max) {
    return Error{Errc::too_large, "",
                 fmt::format("the reason is longer than {} bytes", reason_bytes_max)};
  }
  drain->reason = std::move(reason);
  drain->since = now;
  erase_drains(drains, *drain);
  drains.insert(drains.begin(), *std::move(drain));  // the newest reason is found first
  return {};
}

Result<void> Maintenance::disable(std::string_view target,
                                  std::span<const ServiceDefinition> services) {
  const auto restored = parse_drain_target(target, services);
  if (!restored) return unknown_service(target, services);
  if (!restored->matches_any(services))
    return erase_drains(drains, *restored) > 0 ? Result<void>{} : unknown_service(target, services);
  // The other ports of this name stay drained.
  std::vector<Drain> kept;
  for (const ServiceDefinition& service : services) {
    const Drain* drain = of(service);
    if (drain != nullptr && service.name == restored->service && !restored->covers(service))
      kept.push_back({service.name, service.port, drain->reason, drain->since, service.id});
  }
  erase_drains(drains, {restored->service});
  drains.insert(drains.end(), kept.begin(), kept.end());
  return {};
}

Result<Maintenance> maintenance_of(const JsonValue& file, const std::string& path) {
  using enum JsonValue::Kind;
  const auto invalid = [&](const JsonValue& at, std::string_view what) {
    return decoding_error(path, at.line, what);
  };
  const JsonValue* version = json_member(file, "version", number);
  const JsonValue* entries = json_member(file, "drained", list);
  if (version != nullptr && version->number != maintenance_format)
    return invalid(*version, "this version of the maintenance file needs a newer agent");
  if (version == nullptr || entries == nullptr)
    return invalid(file, "a maintenance file has the keys 'version' and 'drained'");
  Maintenance maintenance;
  for (const JsonValue& entry : entries->items) {
    auto drain = drain_of(entry);
    if (!drain) return invalid(entry, R"(expected an entry such as {"service": "web"})");
    maintenance.drains.push_back(*std::move(drain));
  }
  return maintenance;
}

MaintenanceFile::MaintenanceFile(const Settings& settings, std::uint16_t port)
    : path_{settings.maintenance_file}, is_default_{path_.empty()} {
  if (is_default_) path_ = default_maintenance_path(settings, port);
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
                 fmt::format("nothing was changed, because the state cannot be stored: {}. Set "
                             "maintenance_file to a writable file, or to {} to keep it in memory",
                             cause, unsaved_maintenance)};
  };
  if (path_.empty()) return refusal("the agent has no snapshot and no home folder");
  Json json{{"version", maintenance_format}, {"drained", Json::array()}};
  for (const Drain& drain : maintenance.drains) {
    Json& entry = json["drained"].emplace_back(Json{{"service", drain.service}});
    if (drain.port) entry["port"] = *drain.port;
    if (!drain.id.empty()) entry["id"] = drain.id;
    entry["reason"] = drain.reason;
    entry["since"] = drain.since;
  }
  std::error_code ignored;  // the write reports it
  if (is_default_)
    std::filesystem::create_directories(std::filesystem::path{path_}.parent_path(), ignored);
  const std::string text = json.dump(2, ' ', true, Json::error_handler_t::replace) + "\n";
  const auto written = runtime::replace_file(path_, text, maintenance_file_mode);
  return written ? written : refusal(to_string(written.error()));
}

}  // namespace gossipod::app::agent
