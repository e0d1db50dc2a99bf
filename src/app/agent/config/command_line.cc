#include "app/agent/config/command_line.h"

#include <algorithm>
#include <array>
#include <format>
#include <string_view>
#include <utility>

#include "app/agent/config/adjustments.h"
#include "app/agent/config/config_file.h"
#include "app/agent/config/config_sources.h"
#include "app/agent/log/log.h"
#include "app/agent/scripts/event_script.h"
#include "app/options/flags.h"
#include "app/options/help_page.h"
#include "app/text/secrets.h"
#include "app/text/text.h"

namespace gossipod::app::agent {
namespace {

// The flags that -help shows.
constexpr auto common_flags = std::to_array<std::string_view>({
    "config-file",
    "config-dir",
    "validate",
    "node",
    "bind",
    "advertise",
    "join",
    "retry-join",
    "tag",
    "profile",
    "event-handler",
    "snapshot",
    "keyring-file",
    "log-level",
    "iface",
    "rejoin",
    "discover",
    "rpc-addr",
    "http-addr",
    "http-token-file",
    "dns-addr",
    "leave-on-terminate",
    "encrypt",
    "allowed",
    "probing-interval",
    "witness-timeout",
    "help-all",
});

std::string flag_help(const Setting& setting) {
  const bool repeatable = setting.holds<Setting::List>() || setting.holds<serf::Tags>();
  const std::string value = setting.default_text();
  return with_default(std::format("{}{}", setting.help, repeatable ? ". Repeatable" : ""),
                      value == "off" ? "" : value);
}

Result<void> take_flag(GivenSettings& given, const Setting& setting, const std::string& text) {
  if (text.empty() && setting.holds<Duration>()) return {};
  auto value = setting.parse(text);
  if (!value) return value.error();
  given.emplace_back(&setting, *std::move(value));
  return {};
}

Setting::Merge merge_of_flag(const Setting& setting) {
  return setting.zero == Setting::Zero::overrides_in_flag ? Setting::Merge::replace
                                                          : Setting::Merge::as_serf;
}

// False for a flag that has no effect, such as -protocol=0.
bool is_set_by_flag(const GivenSettings& flags, const Setting& setting) {
  Settings trial;
  for (const auto& [flag, value] : flags) flag->merge(trial, value, "", merge_of_flag(*flag));
  return trial.origins.contains(setting.original_key());
}

// In "TOKEN=x notify", the split at = separates the secret from the name that reveals it.
std::string shown_command(const std::string& handler, const EventScript& script) {
  return without_secrets(handler) == handler ? script.command : "<hidden>";
}

// In Consul, either of its two switches allows the command checks of configuration files.
Result<void> check_script_checks(const Settings& settings) {
  const auto& switches = settings.script_check_switches;
  if (switches.empty() || std::ranges::any_of(switches, [](const auto& on) { return on.second; }))
    return {};
  for (const ServiceDefinition& service : settings.services) {
    for (const NamedCheck& check : service.checks) {
      if (check.definition.kind != CheckDefinition::Kind::command) continue;
      return Error{
          Errc::invalid_config, "",
          std::format("The service '{}' has a command check, but {} is false; remove one of them",
                      service.name, switches.begin()->first)};
    }
  }
  return {};
}

void check_settings(const Settings& settings, Problems& problems) {
  problems.check(settings.config_builder());
  for (const Setting& setting : all_settings()) {
    if (setting.range.most == 0) continue;
    const Setting::Value value = setting.value_in(settings);
    const std::int64_t number = setting.holds<Duration>() ? std::get<Duration>(value).count()
                                                          : std::get<std::int64_t>(value);
    if (number >= setting.range.least && number <= setting.range.most) continue;
    problems.add(
        settings.invalid(std::string{setting.key}, "must be from " + setting.range_text()));
  }
  for (const std::string& handler : settings.event_handlers) {
    for (const EventScript& script : parse_event_scripts({&handler, 1})) {
      if (script.filter.valid()) continue;
      problems.add(settings.complaint(
          handler,
          std::format("Invalid event script: Event '{}' invoking '{}'; before the first = write "
                      "member-join, member-leave, member-failed, member-update, member-reap, "
                      "user[:NAME], query[:NAME], service[:NAME] or *",
                      script.filter.event, shown_command(handler, script))));
    }
  }
  if (!parse_level(settings.log_level)) {
    problems.add(settings.complaint(
        "log_level",
        std::format("Invalid log level: {}. Valid log levels are: [TRACE DEBUG INFO WARN ERR]",
                    upper_case(settings.log_level))));
  }
  if (!settings.tags_file.empty() && !settings.tags.empty()) {
    problems.add(settings.complaint(
        "tags", "Failed to setup the Serf agent: Tags config not allowed while using tag files"));
  }
  if (!settings.keyring_file.empty() && !settings.encrypt_key.empty()) {
    problems.add(settings.complaint(
        "encrypt_key",
        "Failed to setup the Serf agent: Encryption key not allowed while using a keyring"));
  }
  problems.check(check_script_checks(settings));
  if (!settings.mdns_interface.empty() && settings.discover.empty()) {
    problems.add(settings.complaint("mdns.interface",
                                    "mDNS interface specified without enabling mDNS discovery"));
  }
  if (!settings.discover.empty() && settings.mdns_disable_ipv4 && settings.mdns_disable_ipv6) {
    problems.add(settings.complaint("mdns.disable_ipv6",
                                    "Invalid mDNS configuration: both IPv4 and IPv6 are disabled"));
  }
}

}  // namespace

Result<CommandLine> CommandLine::parse(std::span<const std::string> words) {
  CommandLine line;
  std::vector<std::string> pairs;
  std::string reason;  // why a value was refused
  Flags flags{
      "agent [options]",
      "Run a member of a Serf cluster, in place of serf agent.\n"
      "Each setting is also a key in config files and a GOSSIPOD_<KEY> environment variable.\n"
      "Flags override the environment, which overrides files. Turn a boolean off with "
      "-FLAG=false."};
  flags.begin_group(options::group::common);
  flags.add("config-file FILE", "JSON config file; later files override earlier ones. Repeatable",
            line.config_paths_);
  flags.add("config-dir DIR", "Read each .json file in this folder, in name order. Repeatable",
            line.config_paths_);
  flags.add("validate", "Check the settings, print their effective values as JSON, and exit",
            line.validate_only_);
  for (const Setting& setting : all_settings()) {
    flags.begin_group(setting.group);
    if (setting.holds<serf::Tags>()) {
      flags.add(setting.flag, flag_help(setting), pairs);
    } else if (!setting.flag.empty()) {
      flags.add(setting.flag, flag_help(setting), [&](const std::string& text) {
        const auto taken = take_flag(line.given_, setting, text);
        if (!taken) reason = " (" + taken.error().detail + ")";
        return taken.has_value();
      });
    }
  }
  flags.begin_group(options::group::network);
  flags.add("disable-compression", "The same as -enable-compression=false",
            line.disable_compression_);
  flags.add_help_all();

  const auto parsed = flags.parse(words);
  if (!parsed)
    return Error{Errc::invalid_config, "",
                 parsed.error().detail + reason + "; see gossipod agent -help"};
  if (parsed->help) {
    line.help_ = parsed->help_all ? flags.help() : flags.help(common_flags);
    return line;
  }
  // An empty argument is what a script's "$EXTRA_FLAGS" leaves. Others are not shown: one may be a
  // key.
  if (!std::ranges::all_of(parsed->arguments, &std::string::empty)) {
    return Error{
        Errc::invalid_config, "",
        std::format("Error: word {} after 'agent' is not a flag; repeat a flag for each value, "
                    "and give a boolean flag its value after =, as in -refusals=off",
                    words.size() - parsed->arguments.size() + 1)};
  }
  auto tags = parse_tags(pairs);
  if (!tags) return Error{Errc::invalid_config, "", "Error: " + tags.error().detail};
  line.tags_ = *std::move(tags);
  line.environment_ = take_environment();
  for (const auto& [setting, error] : line.environment_.invalid) {
    const bool overridden = is_set_by_flag(line.given_, *setting) ||
                            (line.disable_compression_ && setting->key == "enable_compression");
    if (!overridden) return error;
    line.environment_.warnings.push_back(
        std::format("Warning: {}; a flag overrides it", error.detail));
  }
  return line;
}

void CommandLine::forget_key() {
  for (GivenSettings* given : {&given_, &environment_.given}) {
    for (auto& [setting, value] : *given) {
      if (setting->key == "encrypt_key") replace_with_checksum(std::get<std::string>(value));
    }
  }
}

Result<Settings> CommandLine::settings() const {
  Problems problems;
  auto read = settings(problems);
  if (!problems.empty()) return problems.error();
  return read;
}

Result<Settings> CommandLine::settings(Problems& problems) const {
  Settings given, settings;
  apply_to(given);
  bool complete = true;
  for (const ConfigSource& source : read_config_sources(config_paths_, given, settings.notes)) {
    if (problems.check(source.json)) {
      problems.check(merge_config(settings, *source.json, source.path));
    } else {
      complete = false;
    }
  }
  if (!complete) return problems.error();
  apply_to(settings);
  adjust_settings(settings);
  check_settings(settings, problems);
  for (std::string& note : settings.notes) note = without_secrets(note);
  return settings;
}

void CommandLine::apply_to(Settings& settings) const {
  settings.notes.append_range(environment_.warnings);
  for (const auto& [setting, value] : environment_.given)
    setting->merge(settings, value, setting->variable(), Setting::Merge::replace);
  for (const auto& [setting, value] : given_) {
    // A flag replaces a variable's list, but adds to a file's.
    const bool overrides_list =
        settings.origins[std::string{setting->key}] == setting->variable() &&
        (setting->holds<Setting::List>() || setting->option() != nullptr);
    setting->merge(settings, value, "",
                   overrides_list ? Setting::Merge::replace : merge_of_flag(*setting));
  }
  for (const auto& [name, text] : tags_) settings.tags[name] = text;
  if (disable_compression_) settings.enable_compression = false;
}

}  // namespace gossipod::app::agent
