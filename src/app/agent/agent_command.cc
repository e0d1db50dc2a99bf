#include "app/agent/agent_command.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <memory>
#include <system_error>

#include "app/agent/agent.h"
#include "app/agent/log/fact_log.h"
#include "app/net/start_retry.h"

namespace gossipod::app::agent {
namespace {

// Else a socket or the snapshot would become stdout.
void fill_standard_descriptors() {
  for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(descriptor, F_GETFD) < 0 && open("/dev/null", O_RDWR) < 0) return;
  }
}

Result<int> start_and_run(std::span<const std::string> words, const Keyring& credentials,
                          Console& console) {
  const auto command_line = CommandLine::parse(words);
  if (!command_line) return command_line.error();
  if (!command_line->help().empty()) {
    std::fputs(command_line->help().c_str(), stdout);
    return 0;
  }
  const auto settings = command_line->settings();
  if (!settings) return settings.error();
  auto setup = node_setup(*settings, credentials);
  if (!setup) return setup.error();
  for (const auto& [name, value] : Outlets::tags(*settings)) setup->options.tags[name] = value;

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
  return Agent{io, console, log, *command_line, *settings, *setup, *node, outlets}.run();
}

}  // namespace

int run_agent(std::span<const std::string> words, const Keyring& credentials) {
  fill_standard_descriptors();
  Console console;
  try {
    const auto exit_code = start_and_run(words, credentials, console);
    if (exit_code) return *exit_code;
    console.error(to_string(exit_code.error()));
  } catch (const std::system_error& error) {  // no more descriptors or threads
    std::fprintf(stderr, "gossipod: %s\n", error.what());
  }
  return 1;
}

}  // namespace gossipod::app::agent
