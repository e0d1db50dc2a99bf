#include "app/agent/config/command_line.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <optional>

#include "app/agent/config/config_file.h"
#include "app/agent/log/log.h"
#include "app/agent/scripts/event_script.h"
#include "app/net/addresses.h"
#include "app/options/flags.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

std::optional<Setting::Value> flag_value(const Setting& setting, const std::string& text) {
  if (setting.holds<bool>()) return text == "true";
  if (setting.holds<std::string>()) return text;
  if (setting.holds<std::vector<std::string>>()) return std::vector{text};
  if (setting.holds<Duration>()) {
    const auto duration = parse_go_duration(text);
    if (!duration || *duration < Duration{}) return std::nullopt;
    return *duration;
  }
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return number;
}

void adjust_settings(Settings& settings) {
  if (settings.node_name.empty()) settings.node_name = host_name();
  if (!settings.role.empty()) {
    settings.notes.emplace_back("Deprecation warning: 'Role' has been replaced with 'Tags'");
    settings.tags["role"] = settings.role;
  }
  const auto raise = [&](Duration& time, std::string_view name) {
    if (time >= std::chrono::seconds{1}) return;
    time = std::chrono::seconds{1};
    settings.notes.push_back(fmt::format("Warning: '{}' is too low. Setting to 1s", name));
  };
  raise(settings.retry_interval, "RetryInterval");
  raise(settings.broadcast_timeout, "BroadcastTimeout");
  if (settings.rejoin_after_leave && settings.snapshot_path.empty()) {
    settings.notes.emplace_back("Warning: 'RejoinAfterLeave' enabled without snapshot file");
  }
}

Result<void> check_settings(const Settings& settings) {
  for (const std::string& handler : settings.event_handlers) {
    for (const EventScript& script : parse_event_scripts({&handler, 1})) {
      if (script.filter.valid()) continue;
      return settings.complaint(
          handler,
          fmt::format("Invalid event script: Event '{}' invoking '{}'; before the first = write "
                      "member-join, member-leave, member-failed, member-update, member-reap, "
                      "user[:NAME], query[:NAME] or *",
                      script.filter.event, script.command));
    }
  }
  if (!parse_level(settings.log_level)) {
    return settings.complaint(
        "log_level",
        fmt::format("Invalid log level: {}. Valid log levels are: [TRACE DEBUG INFO WARN ERR]",
                    upper_case(settings.log_level)));
  }
  if (!settings.tags_file.empty() && !settings.tags.empty()) {
    return settings.complaint(
        "tags", "Failed to setup the Serf agent: Tags config not allowed while using tag files");
  }
  if (!settings.keyring_file.empty() && !settings.encrypt_key.empty()) {
    return settings.complaint(
        "encrypt_key",
        "Failed to setup the Serf agent: Encryption key not allowed while using a keyring");
  }
  if (!settings.mdns_interface.empty() && settings.discover.empty()) {
    return settings.complaint("mdns.interface",
                              "mDNS interface specified without enabling mDNS discovery");
  }
  if (!settings.discover.empty() && settings.mdns_disable_ipv4 && settings.mdns_disable_ipv6) {
    return settings.complaint("mdns.disable_ipv6",
                              "Invalid mDNS configuration: both IPv4 and IPv6 are disabled");
  }
  return {};
}

}  // namespace

Result<CommandLine> CommandLine::parse(std::span<const std::string> words) {
  CommandLine line;
  std::vector<std::string> pairs;
  Flags flags{"agent [options]", "Run a member of a Serf cluster, as serf agent does."};
  flags.add("config-file FILE", "Settings in JSON; repeatable, the later wins", line.config_paths_);
  flags.add("config-dir DIR", "Each .json file there, by name; repeatable", line.config_paths_);
  for (const Setting& setting : all_settings()) {
    if (setting.holds<serf::Tags>()) {
      flags.add(setting.flag, std::string{setting.help}, pairs);
    } else if (!setting.flag.empty()) {
      flags.add(setting.flag, std::string{setting.help},
                [&line, &setting](const std::string& text) {
                  const auto value = flag_value(setting, text);
                  if (value) line.given_.emplace_back(&setting, *value);
                  return value.has_value();
                });
    }
  }
  flags.add("disable-compression", "Do not compress messages", line.disable_compression_);

  const auto parsed = flags.parse(words);
  if (!parsed)
    return Error{Errc::invalid_config, "", parsed.error().detail + "; see gossipod agent -help"};
  if (parsed->help) line.help_ = flags.help();
  if (!parsed->arguments.empty()) {  // not shown: it may be a key
    return Error{
        Errc::invalid_config, "",
        fmt::format("Error: word {} after 'agent' is no flag; repeat a flag for each value, "
                    "and write switches as -replay=true",
                    words.size() - parsed->arguments.size() + 1)};
  }
  auto tags = parse_tags(pairs);
  if (!tags) return Error{Errc::invalid_config, "", "Error: " + tags.error().detail};
  line.tags_ = *std::move(tags);
  return line;
}

Result<Settings> CommandLine::settings() const {
  Settings settings;
  for (const std::string& path : config_paths_) {
    if (auto merged = merge_config_path(settings, path); !merged) return merged.error();
  }
  for (const auto& [setting, value] : given_) setting->merge(settings, value, "");
  for (const auto& [name, text] : tags_) settings.tags[name] = text;
  if (disable_compression_) settings.enable_compression = false;
  adjust_settings(settings);
  if (auto checked = check_settings(settings); !checked) return checked.error();
  return settings;
}

}  // namespace gossipod::app::agent
