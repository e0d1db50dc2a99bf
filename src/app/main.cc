// The command gossipod: `node` runs a member, `run` a service and its member, `demo` shows what
// members do, `keygen` makes a key. `agent` and its clients are Serf's, and read their own flags.
//
// Exit codes: 0 all is well, 1 it could not be done, 2 the command line makes no sense.
// Of `run`: the service's. Of `agent` and its clients: Serf's.
#include <sys/random.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <array>
#include <cstdint>
#include <cstdio>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/agent/agent_command.h"
#include "app/client/commands.h"
#include "app/demo/demo.h"
#include "app/node/node_command.h"
#include "app/node/node_options.h"
#include "app/node/node_start.h"
#include "app/options/help_text.h"
#include "app/options/key_sources.h"
#include "app/run/run_command.h"
#include "app/run/run_options.h"
#include "app/text/duration.h"
#include "app/version.h"
#include "base/key_text.h"

namespace {

constexpr int usage_error = 2;

int refuse(const std::string& why) {
  // Escaped: what was typed may be part of it, and it is to be one line.
  std::fprintf(stderr, "gossipod: %s\n", gossipod::app::escaped(why).c_str());
  return usage_error;
}

// 32 bytes for AES-256, in base64, as memberlist's and Serf's tools write keys.
int print_key() {
  std::array<std::uint8_t, 32> key{};
  if (getrandom(key.data(), key.size(), 0) != static_cast<ssize_t>(key.size())) {
    std::fputs("gossipod: the system gives no random bytes\n", stderr);
    return 1;
  }
  std::puts(gossipod::to_base64(key).c_str());
  if (gossipod::app::is_open_to_all(STDOUT_FILENO)) {
    std::fputs("gossipod: any user can read that file; chmod o-r it\n", stderr);
  }
  return 0;
}

void begin_as(const gossipod::app::NodeOptions& options) {
  gossipod::app::forget_key_variable();
  if (options.log > gossipod::Fact::Level::warning) return;
  for (const std::string& warning : options.warnings) {
    std::fprintf(stderr, "gossipod: %s\n", warning.c_str());
  }
}

#ifdef GOSSIPOD_WITH_AGENT
// The exit code; none if it is no command of Serf's.
std::optional<int> run_as_serf(const std::vector<std::string>& words) {
  if (words.front() != "agent") return gossipod::app::client::run(words);
  const auto given = gossipod::app::gather_keys({}, {});
  if (!given) return gossipod::report(given.error());
  gossipod::app::forget_key_variable();
  gossipod::app::take_all_descriptors();
  return gossipod::app::agent::run_agent(std::span{words}.subspan(1), given->keys);
}

// For --help only.
void name_serfs_commands(CLI::App& app) {
  app.add_subcommand("agent", "Run a member of a Serf cluster, as serf agent does");
  for (const auto& [name, text] : gossipod::app::client::summaries()) {
    app.add_subcommand(std::string{name}, std::string{text});
  }
}
#else
std::optional<int> run_as_serf(const std::vector<std::string>& words) {
  if (words.front() != "agent") return std::nullopt;
  return refuse("this build has no agent: it needs -DGOSSIPOD_ASIO=ON");
}

void name_serfs_commands(CLI::App&) {}
#endif

}  // namespace

int main(int argc, char** argv) {
  if (argc > 1) {
    if (const auto exit_code = run_as_serf({argv + 1, argv + argc})) return *exit_code;
  }

  CLI::App app{"Cluster membership and failure detection, on memberlist's wire", "gossipod"};
  app.formatter_fn(gossipod::app::help_text);
  app.set_version_flag("--version", gossipod::app::version_text());
  app.require_subcommand(0, 1);

  gossipod::app::NodeArguments node_arguments;
  CLI::App* node = app.add_subcommand("node", "Run one member; commands are read from stdin");
  node_arguments.declare(*node);

  gossipod::app::DemoOptions demo_options;
  CLI::App* demo = app.add_subcommand("demo", "Watch a cluster of real processes for a moment");
  gossipod::app::declare(*demo, demo_options);

  gossipod::app::RunArguments run_arguments;
  run_arguments.take_command(argc, argv);
  CLI::App* run =
      app.add_subcommand(gossipod::app::RunArguments::name,
                         "Start the service behind --, and be its member until it ends");
  run_arguments.declare(*run);

  CLI::App* keygen = app.add_subcommand("keygen", "Print a new key");
  name_serfs_commands(app);

  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    if (error.get_exit_code() == 0) return app.exit(error);  // --help, --version
    std::string what = gossipod::app::without_keys(error.what(), {argv, argv + argc});
    if (run->parsed()) what = run_arguments.explain(error, std::move(what));
    return refuse(what);
  }
  if (keygen->parsed()) return print_key();
  if (demo->parsed()) {
    gossipod::app::forget_key_variable();  // its guests do not know it
    return gossipod::app::run_demo(demo_options);
  }
  if (node->parsed()) {
    const auto options = node_arguments.options();
    if (!options) return refuse(to_string(options.error()));
    begin_as(*options);
    return gossipod::app::run_node(*options);
  }
  if (run->parsed()) {
    const auto options = run_arguments.options();
    if (!options) return refuse(to_string(options.error()));
    begin_as(options->node);
    return gossipod::app::run_service(*options);
  }
  return refuse("what? agent, node, run, demo or keygen; see gossipod --help");
}
