#include "app/agent/reload_settings.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <format>
#include <new>

#include "app/agent/catalog/service_discovery.h"
#include "app/agent/config/problems.h"
#include "app/agent/config/state_files.h"
#include "app/agent/config/validation.h"
#include "app/agent/services/maintenance_file.h"
#include "app/agent/services/service_tags.h"
#include "app/net/addresses.h"
#include "serf/messages.h"

namespace gossipod::app::agent {
namespace {

constexpr std::array<std::string_view, 6> reloaded_keys{
    "log_level", "event_handlers", "script_timeout", "serialize_handlers", "tags", "role"};

// A lookup would block the agent, and its failure would not make the files invalid.
void omit_known_host_names(Settings& fresh, const Settings& running, const Config& config) {
  if (fresh.bind == running.bind && fresh.interface == running.interface) {
    fresh.bind = to_string(config.bind);
    fresh.interface.clear();
  }
  if (!fresh.advertise.empty() && fresh.advertise == running.advertise)
    fresh.advertise = config.advertise ? to_string(*config.advertise) : "";
  const auto has_name = [](const std::string& address) {
    const auto parts = parse_host_port(address);
    return parts && !address.starts_with("unix:") && is_host_name(parts->host);
  };
  if (fresh.rpc_addr == running.rpc_addr && has_name(fresh.rpc_addr))
    fresh.rpc_addr = "127.0.0.1:0";
  for (const auto list : {&Settings::http_addr, &Settings::dns_addr}) {
    std::erase_if(fresh.*list, [&](const std::string& address) {
      return has_name(address) && std::ranges::count(running.*list, address) > 0;
    });
  }
}

// A pipe can be read only once, and a secret may be withdrawn once the agent has started.
bool can_read_again(const std::string& path) {
  std::error_code missing;
  return std::filesystem::is_regular_file(path, missing) && access(path.c_str(), R_OK) == 0;
}

Result<void> check_tags_file(const Settings& settings, std::uint8_t protocol) {
  auto tags = read_tags_file(settings.tags_file);
  if (!tags) return tags.error();
  tags->merge(ServiceDiscovery::tags(settings));
  if (const auto encoded = serf::encode_tags(*tags, protocol); !encoded)
    return start_error(settings, encoded.error());
  return check_services_fit(settings.services, {}, *tags, protocol);
}

// Stands for a key that the start has accepted and erased.
Keyring placeholder_keys(bool has_key) {
  Keyring keys;
  if (has_key) keys.emplace_back(16);
  return keys;
}

// They may have been damaged since the start.
void check_state_files(const Settings& fresh, const Settings& running, const NodeSetup& setup,
                       Problems& problems) {
  if (fresh.keyring_file == running.keyring_file && can_read_again(fresh.keyring_file)) {
    problems.check(open_keyring_file(fresh.keyring_file, placeholder_keys(setup.has_credentials),
                                     /*read_only=*/true));
  }
  if (fresh.tags_file == running.tags_file && can_read_again(fresh.tags_file))
    problems.check(check_tags_file(fresh, setup.options.protocol));
  problems.check(MaintenanceFile{fresh}.read());
}

// Checks as much as a start would, apart from what the running agent has proved.
Result<void> check_next_start(Settings fresh, const Settings& running, const NodeSetup& setup,
                              bool needs_restart) {
  omit_known_host_names(fresh, running, setup.config);
  for (const auto file : {&Settings::http_token_file, &Settings::http_read_token_file}) {
    if (fresh.*file == running.*file && !can_read_again(fresh.*file)) (fresh.*file).clear();
  }
  Problems problems;
  problems.check(ServiceDiscovery::check(fresh));
  check_state_files(fresh, running, setup, problems);
  if (!needs_restart) {
    if (can_read_again(setup.config.tls_key_file))
      problems.check(check_tls_files(running, setup.config));
    return problems.result();
  }

  const bool key_erased = fresh.encrypt_key.starts_with('\0');
  const bool same_keyring =
      !fresh.keyring_file.empty() && fresh.keyring_file == running.keyring_file;
  if (key_erased) fresh.encrypt_key.clear();
  if (same_keyring) fresh.keyring_file.clear();
  if (fresh.tags_file == running.tags_file) fresh.tags_file.clear();
  Keyring keys = placeholder_keys(key_erased || same_keyring || setup.has_credentials);
  const auto next = node_setup(fresh, keys, /*read_only=*/true);
  problems.check(check_startup(fresh, next));
  problems.check(check_later_steps(fresh));
  if (!next) return problems.result();
  const std::uint8_t protocol = next->options.protocol;
  problems.check(can_read_again(fresh.tags_file)
                     ? check_tags_file(fresh, protocol)
                     : check_services_fit(fresh.services, {}, {}, protocol));
  return problems.result();
}

}  // namespace

Result<Settings> reload_settings(const CommandLine& command_line, const Settings& running,
                                 const NodeSetup& setup) try {
  auto fresh = command_line.settings();
  if (!fresh) return fresh;
  bool needs_restart = false;
  for (const Setting& setting : all_settings()) {
    if (!setting.differs(running, *fresh) || std::ranges::count(reloaded_keys, setting.key) > 0)
      continue;
    fresh->notes.push_back(std::format("Warning: the new '{}' needs a restart", setting.key));
    needs_restart = true;
  }
  const auto checked = check_next_start(*fresh, running, setup, needs_restart);
  if (!checked) return checked.error();
  return fresh;
} catch (const std::bad_alloc&) {
  return Error{Errc::system, "", "out of memory while reading the configuration"};
}

}  // namespace gossipod::app::agent
