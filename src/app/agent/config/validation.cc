#include "app/agent/config/validation.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <type_traits>

#include "app/agent/config/service_config.h"
#include "app/agent/log/syslog.h"
#include "app/agent/mdns/discovery.h"
#include "app/net/socket_address.h"
#include "base/text.h"
#include "base/value_text.h"
#include "serf/machine.h"

namespace gossipod::app::agent {
namespace {

using SettingJson = nlohmann::ordered_json;

SettingJson library_value(const options::Option& option, const Settings& settings,
                          const Config& config) {
  std::string text = option.show(config);
  // Config has no field for this one.
  const auto named = settings.library.find("memberlist_detector");
  if (named != settings.library.end() && named->first == option.name) text = named->second;
  if (option.kind == options::Kind::flag) return parse_bool(text) == true;
  if (option.kind == options::Kind::number) return parse_integer(text).value_or(0);
  return text.empty() ? SettingJson{} : SettingJson(text);
}

SettingJson own_value(const Setting& setting, const Settings& settings) {
  const auto convert = [&]<class T>(const T& value) -> SettingJson {
    if constexpr (std::is_same_v<T, Duration>) {
      return to_text(value);
    } else {
      if (setting.is_secret() && value != T{}) return "<hidden>";
      return value;
    }
  };
  return std::visit(convert, setting.value_in(settings));
}

// Header values and bodies are hidden, because they often hold credentials.
SettingJson check_settings_json(const NamedCheck& named) {
  const CheckDefinition& check = named.definition;
  SettingJson json{{"name", named.name}};
  if (check.args.empty()) json[std::string{kind_name(check.kind)}] = check.target;
  if (!check.args.empty()) json["args"] = check.args;
  if (check.kind == CheckDefinition::Kind::http) json["method"] = check.method;
  for (const auto& [name, value] : check.headers) json["header"][name].push_back("<hidden>");
  if (!check.body.empty()) json["body"] = "<hidden>";
  json["interval"] = to_text(check.interval);
  json["timeout"] = to_text(check.timeout);
  json["success_before_passing"] = check.success_before_passing;
  json["failures_before_critical"] = check.failures_before_critical;
  return json;
}

SettingJson service_settings_json(const ServiceDefinition& service) {
  SettingJson json{{"name", service.name}, {"id", service.id}, {"port", service.port}};
  if (!service.address.empty()) json["address"] = service.address;
  if (!service.tags.empty()) json["tags"] = service.tags;
  SettingJson& checks = json["checks"] = SettingJson::array();
  for (const NamedCheck& check : service.checks) checks.push_back(check_settings_json(check));
  return json;
}

}  // namespace

Result<void> check_startup(const Settings& settings, const NodeSetup& setup) {
  if (const auto config = serf::configure(setup.config, setup.options); !config)
    return start_error(settings, config.error());
  if (const auto address = SocketAddress::resolve(settings.rpc_addr); !address) {
    return settings.complaint("rpc_addr",
                              "Error starting RPC listener: " + to_string(address.error()));
  }
  if (const Endpoint own = setup.config.advertise.value_or(setup.config.bind);
      !own.is_unspecified() && !setup.config.allows(own)) {
    return settings.complaint("allowed",
                              "Invalid allowed: no network contains the agent's address");
  }
  for (const auto& [key, path] :
       {std::pair{"snapshot_path", settings.snapshot_path}, {"rpc_socket", settings.rpc_socket}}) {
    const std::string folder = path.substr(0, path.rfind('/') + 1);
    if (folder.empty() || access(folder.c_str(), F_OK) == 0) continue;
    return settings.complaint(
        key, fmt::format("Invalid {}: the folder of '{}' does not exist", key, path));
  }
  if (settings.enable_syslog) {
    if (const auto syslog = open_syslog(settings); !syslog) return syslog.error();
  }
  return MdnsDiscovery::check(settings);
}

std::string effective_settings(const Settings& settings, const Config& config) {
  SettingJson json;
  for (const Setting& setting : all_settings()) {
    std::string path = "/" + std::string{setting.key};
    std::ranges::replace(path, '.', '/');
    json[SettingJson::json_pointer{path}] =
        setting.option() == nullptr ? own_value(setting, settings)
                                    : library_value(*setting.option(), settings, config);
  }
  for (const ServiceDefinition& service : settings.services)
    json["services"].push_back(service_settings_json(service));
  // The key may come from GOSSIPOD_KEY or from systemd.
  if (!config.keys.empty() && settings.keyring_file.empty()) json["encrypt_key"] = "<hidden>";
  return json.dump(2, ' ', true, SettingJson::error_handler_t::replace) + "\n";
}

}  // namespace gossipod::app::agent
