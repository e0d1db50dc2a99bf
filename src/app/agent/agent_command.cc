#include "app/agent/agent_command.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <memory>
#include <system_error>
#include <utility>

#include "app/agent/agent.h"
#include "app/agent/config/validation.h"
#include "app/agent/log/fact_log.h"
#include "app/net/start_retry.h"
#include "app/options/key_sources.h"
#include "app/text/text.h"
#include "base/secret.h"

namespace gossipod::app::agent {
namespace {

// Otherwise a socket or the snapshot could get the descriptor of a closed stdout.
void fill_standard_descriptors() {
  for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(descriptor, F_GETFD) < 0 && open("/dev/null", O_RDWR) < 0) return;
  }
}

// Takes ownership of the arguments and keys, so that it can erase them once the node has started.
Result<int> start_and_run(std::vector<std::string> words, Keyring credentials, Console& console) {
  auto command_line = CommandLine::parse(std::exchange(words, {}));
  if (!command_line) return command_line.error();
  if (!command_line->help().empty()) {
    std::fputs(command_line->help().c_str(), stdout);
    return 0;
  }
  auto settings = command_line->settings();
  if (!settings) return settings.error();
  auto setup = node_setup(*settings, std::exchange(credentials, {}), command_line->validate_only());
  if (!setup) return setup.error();
  for (const auto& [name, value] : Outlets::tags(*settings)) setup->options.tags[name] = value;
  if (command_line->validate_only()) {
    const auto effective = validate(*settings, *setup);
    if (!effective) return effective.error();
    for (const std::string& note : settings->notes)
      std::fprintf(stderr, "==> %s\n", escaped(note).c_str());
    return std::fputs(effective->c_str(), stdout) < 0 || std::fflush(stdout) != 0 ? 1 : 0;
  }

  Signals::block();  // the console's first line starts a thread
  for (const std::string& note : settings->notes) console.say(note);
  if (!settings->interface.empty()) {
    console.say(fmt::format("Using interface '{}' address '{}'", settings->interface,
                            ip_to_string(setup->config.bind)));
  }
  console.say("Starting Serf agent...");

  Log log;
  asio::io_context io{1};
  Parts parts;
  parts.observer =
      std::make_shared<FactLog>(io, log, parse_level(settings->log_level) == Log::Level::trace);
  Outlets outlets{io, log, *settings, parts};
  auto node =
      start_patiently([&] { return Serf::start(setup->config, setup->options, nullptr, parts); });
  if (!node) return start_error(*settings, node.error());
  // From here on only the node's keyring holds keys, so that removing one there erases it.
  command_line->forget_key();
  replace_with_checksum(settings->encrypt_key);
  for (auto& key : setup->config.keys) wipe(key);
  return Agent{io, console, log, *command_line, *settings, *setup, *node, outlets}.run();
}

}  // namespace

int run_agent(std::vector<std::string> words) {
  auto given = gather_keys({}, {});
  if (!given) return report(given.error());
  forget_key_variable();
  fill_standard_descriptors();
  Console console;
  try {
    const auto exit_code = start_and_run(std::move(words), std::move(given->keys), console);
    if (exit_code) return *exit_code;
    console.error(to_string(exit_code.error()));
  } catch (const std::system_error& error) {  // no more descriptors or threads
    std::fprintf(stderr, "gossipod: %s\n", error.what());
  }
  return 1;
}

}  // namespace gossipod::app::agent
