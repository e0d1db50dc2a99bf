#include "app/agent/config/validation.h"

#include <gossipod/gossipod.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <format>
#include <nlohmann/json.hpp>
#include <type_traits>

#include "app/agent/config/admission.h"
#include "app/agent/config/listeners.h"
#include "app/agent/config/problems.h"
#include "app/agent/config/service_config.h"
#include "app/agent/log/syslog.h"
#include "app/agent/mdns/discovery.h"
#include "app/net/addresses.h"
#include "app/seeds/seed_lists.h"
#include "app/text/secrets.h"
#include "base/text.h"
#include "base/value_text.h"
#include "runtime/tls/credentials.h"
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
    } else if constexpr (std::is_same_v<T, std::string>) {
      return setting.is_secret() && !value.empty() ? "<hidden>" : without_secrets(value);
    } else if constexpr (std::is_same_v<T, Setting::List>) {
      SettingJson list = SettingJson::array();
      for (const std::string& item : value) list.push_back(without_secrets(item));
      return list;
    } else {
      return value;
    }
  };
  return std::visit(convert, setting.value_in(settings));
}

// Header values and bodies are hidden, because they often hold credentials.
SettingJson check_settings_json(const NamedCheck& named) {
  const CheckDefinition& check = named.definition;
  SettingJson json{{"name", named.name}};
  if (check.args.empty()) json[std::string{kind_name(check.kind)}] = without_secrets(check.target);
  if (!check.args.empty()) json["args"] = without_secrets(check.args);
  if (check.kind == CheckDefinition::Kind::http) json["method"] = check.method;
  for (const auto& [name, value] : check.headers) json["header"][name].push_back("<hidden>");
  if (!check.body.empty()) json["body"] = "<hidden>";
  if (check.uses_tls()) json["tls_skip_verify"] = check.tls_skip_verify;
  if (!check.tls_server_name.empty()) json["tls_server_name"] = check.tls_server_name;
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

void check_node(const Settings& settings, const NodeSetup& setup, Problems& problems) {
  if (const auto config = serf::configure(setup.config, setup.options); !config)
    problems.add(start_error(settings, config.error()));
  if (const Endpoint own = setup.config.advertise.value_or(setup.config.bind);
      !own.is_unspecified() && !setup.config.allows(own)) {
    problems.add(settings.invalid("allowed", "no network contains the agent's address"));
  }
  // After an invalid library option, the configuration lacks all of them, including TLS.
  if (settings.config_builder()) problems.check(check_admission(settings, setup.config));
  problems.check(check_tls_files(settings, setup.config));
}

bool can_be_seed(std::string_view seed) {
  if (SeedLists::is_list(seed)) return true;
  if (seed.ends_with("+self")) seed = seed.substr(0, seed.rfind('+'));
  const auto parts = parse_host_port(seed);
  if (!parts || parts->port == 0) return false;
  std::string host = parts->host.substr(parts->host.find('+') + 1);
  if (const auto ip = Endpoint::from_ip(host, 0)) return !ip->is_group();
  if (host.ends_with('.')) host.pop_back();
  return is_host_name(host);
}

bool can_be_snapshot(const std::string& path) {
  std::error_code unreadable;
  const auto status = std::filesystem::status(path, unreadable);
  if (path == "/dev/null" || !exists(status)) return true;
  if (!is_regular_file(status)) return false;
  const auto replayed = serf::Snapshot{}.replay(read_small_file(path).value_or(std::string{}));
  return replayed.skipped <= replayed.understood;
}

}  // namespace

Result<void> check_startup(const Settings& settings, const Result<NodeSetup>& setup) {
  Problems problems;
  if (problems.check(setup)) check_node(settings, *setup, problems);
  problems.check(
      check_listeners(settings, setup ? std::optional{setup->config.bind} : std::nullopt));
  for (const auto& [key, path] :
       {std::pair{"snapshot_path", settings.snapshot_path}, {"rpc_socket", settings.rpc_socket}}) {
    const std::string folder = path.substr(0, path.rfind('/') + 1);
    if (folder.empty() || access(folder.c_str(), F_OK) == 0) continue;
    problems.add(settings.invalid(key, std::format("the folder of '{}' does not exist", path)));
  }
  if (settings.enable_syslog) problems.check(open_syslog(settings));
  problems.check(MdnsDiscovery::check(settings));
  return problems.result();
}

Result<void> check_tls_files(const Settings& settings, const Config& config) {
  if (!config.accepts(PacketTransport::tls)) return {};
  const auto loaded = runtime::load_credentials(runtime::TlsOptions::of(config));
  if (!loaded) return settings.invalid(loaded.error().field, loaded.error().detail);
  return {};
}

Result<void> check_later_steps(const Settings& settings) {
  Problems problems;
  if (const auto backend = settings.library.find("io_backend");
      backend != settings.library.end() && backend->second == "io_uring") {
    if (const auto host = Host::start(Body::io_uring); !host)
      problems.add(start_error(settings, host.error()));
  }
  const auto check_seeds = [&](const std::string& key, const std::vector<std::string>& seeds) {
    if (seeds.empty() || std::ranges::any_of(split_seed_lists(seeds), can_be_seed)) return;
    problems.add(settings.invalid(key, "no seed has the form HOST or HOST:PORT"));
  };
  check_seeds("start_join", settings.start_join);
  if (settings.retry_max_attempts > 0) check_seeds("retry_join", settings.retry_join);
  if (!can_be_snapshot(settings.snapshot_path)) {
    problems.add(settings.invalid(
        "snapshot_path",
        std::format("'{}' is not a snapshot; name another file", settings.snapshot_path)));
  }
  return problems.result();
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
  // The default exempts loopback, which neither value expresses.
  if (!settings.origins.contains("require_key")) json["require_key"] = nullptr;
  // The key may come from GOSSIPOD_KEY or from systemd.
  if (!config.keys.empty() && settings.keyring_file.empty()) json["encrypt_key"] = "<hidden>";
  return json.dump(2, ' ', true, SettingJson::error_handler_t::replace) + "\n";
}

}  // namespace gossipod::app::agent
