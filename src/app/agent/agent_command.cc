#include "app/agent/agent_command.h"

#include <algorithm>
#include <format>
#include <memory>
#include <utility>

#include "app/agent/agent.h"
#include "app/agent/config/default_paths.h"
#include "app/agent/config/validation.h"
#include "app/agent/log/fact_log.h"
#include "app/net/start_retry.h"
#include "app/options/key_sources.h"
#include "app/os/output.h"
#include "app/text/text.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/value_text.h"

namespace gossipod::app::agent {
namespace {

// Takes ownership of the arguments and keys, so that it can erase them once the node has started.
Result<int> start_and_run(std::vector<std::string> words, Keyring credentials, Console& console) {
  auto command_line = CommandLine::parse(std::exchange(words, {}));
  if (!command_line) return command_line.error();
  if (!command_line->help().empty()) return print(command_line->help());
  const bool validates = command_line->validate_only();
  Problems problems;
  auto settings = command_line->settings(problems);
  if (!settings) return settings.error();
  auto setup =
      node_setup(*settings, std::exchange(credentials, {}), validates || !problems.empty());
  if (setup) {
    settings->notes.insert(settings->notes.end(), setup->warnings.begin(), setup->warnings.end());
    for (const auto& [name, value] : ServiceDiscovery::tags(*settings))
      setup->options.tags[name] = value;
  }
  problems.check(check_startup(*settings, setup));
  problems.check(ScriptJournal::read(*settings));  // before the node accepts any event
  // A real start makes these checks itself, and must read a token file only once: it may be a pipe.
  if (validates || !problems.empty()) {
    problems.check(ServiceDiscovery::check(*settings));
    problems.check(check_later_steps(*settings));
  }
  if (validates) {
    for (const std::string& note : settings->notes) print_error(escaped(note));
  }
  if (!problems.empty()) return problems.error();
  const MaintenanceFile maintenance_file{*settings};
  auto maintenance = maintenance_file.read();
  if (!maintenance) return maintenance.error();
  serf::Options options = setup->options;
  const auto fit =
      check_services_fit(settings->services, *maintenance, options.tags, options.protocol);
  if (!fit) return fit.error();
  // A drained service must not be listed even for a moment.
  options.tags =
      with_services(options.tags, initial_services_tag(settings->services, *maintenance));
  if (validates) return print(effective_settings(*settings, setup->config));

  Signals::ignore_unused();
  Signals::block();  // the console's first line starts a thread
  for (const std::string& note : settings->notes) console.warn(note);
  if (!settings->interface.empty()) {
    console.say(std::format("Using interface '{}' address '{}'", settings->interface,
                            ip_to_string(setup->config.bind)));
  }
  console.say("Starting Serf agent...");

  Log log;
  asio::io_context io{1};
  Parts parts;
  const auto facts =
      std::make_shared<FactLog>(io, log, parse_level(settings->log_level) == Log::Level::trace);
  parts.observer = facts;
  ServiceDiscovery discovery{io, log, *settings, parts};
  const auto drain_inbox = std::make_shared<DrainInbox>(parts.handler);
  parts.handler = drain_inbox;
  auto node = start_with_retry([&] {
    const auto lock = lock_snapshot(*settings);
    return Serf::start(setup->config, options, nullptr, parts);
  });
  if (!node) return start_error(*settings, node.error());
  // From here on only the node's keyring holds keys, so that removing one there erases it.
  command_line->forget_key();
  replace_with_checksum(settings->encrypt_key);
  for (auto& key : setup->config.keys) wipe(key);
  Agent agent(io, console, log, *facts, *command_line, *settings, *setup, *node, *drain_inbox,
              discovery, maintenance_file, *maintenance);
  return agent.run();
}

}  // namespace

int run_agent(std::vector<std::string> words) {
  auto given = gather_keys({}, {});
  if (!given) return print_error(to_string(given.error()));
  forget_key_variable();
  reserve_standard_streams();
  // With -validate, stdout is reserved for the JSON.
  const bool validates = std::ranges::any_of(words, [](std::string_view word) {
    const std::string_view flag = take_until(word, '=');
    return (flag == "-validate" || flag == "--validate") && parse_bool(word).value_or(true);
  });
  Console console;
  const auto exit_code = start_and_run(std::move(words), std::move(given->keys), console);
  if (exit_code) return *exit_code;
  for (const std::string& line : problem_lines(exit_code.error())) {
    if (validates) {
      print_error(line);
    } else {
      console.error(line);
    }
  }
  return 1;
}

}  // namespace gossipod::app::agent
