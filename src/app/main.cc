// The command gossipod: `node` runs a member, `run` a service and its member, `demo` shows what
// members do, `keygen` makes a key. `agent` and its clients are Serf's, and read their own flags.
//
// Exit codes: 0 all is well, 1 it could not be done, 2 the command line makes no sense.
// Of `run`: the service's. Of `agent` and its clients: Serf's.
#include <gossipod/version.h>
#include <sys/auxv.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <sstream>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <variant>
#include <vector>

#include "app/agent/agent_command.h"
#include "app/agent/config/settings.h"
#include "app/client/commands.h"
#include "app/demo/demo.h"
#include "app/node/node_command.h"
#include "app/node/node_options.h"
#include "app/node/node_start.h"
#include "app/options/flag_hint.h"
#include "app/options/help_page.h"
#include "app/options/key_sources.h"
#include "app/os/orphan_reaper.h"
#include "app/os/output.h"
#include "app/reference.h"
#include "app/run/run_command.h"
#include "app/run/run_options.h"
#include "app/text/text.h"
#include "base/key_text.h"

namespace {

using namespace gossipod::app;
using Words = std::vector<std::string>;

constexpr int usage_error = 2;
// CMake defines the transports and the libraries.
constexpr const char* version_text =
    "gossipod " GOSSIPOD_VERSION_TEXT "\ntransports: " GOSSIPOD_TRANSPORTS
    "\nlibraries: " GOSSIPOD_LIBRARIES;

int refuse(const std::string& why) {
  // Escaped: what was typed may be part of it, and it is to be one line.
  print_error(escaped(why));
  return usage_error;
}

// 32 bytes for AES-256, in base64, as memberlist's and Serf's tools write keys.
int print_key() {
  std::array<std::uint8_t, 32> key{};
  if (getrandom(key.data(), key.size(), 0) != static_cast<ssize_t>(key.size()))
    return print_error("could not read random bytes from the system");
  if (is_open_to_all(STDOUT_FILENO) && fchmod(STDOUT_FILENO, S_IRUSR | S_IWUSR) != 0)
    return print_error("any user can read that file, so no key was written; chmod o-r it");
  return print(gossipod::to_base64(key) + "\n");
}

void begin_as(const NodeOptions& options) {
  forget_key_variable();
  if (options.log > gossipod::Fact::Level::warning) return;
  for (const std::string& warning : options.warnings) print_error(warning);
}

// The exit code; none if it is no command of Serf's.
std::optional<int> run_as_serf(Words& words) {
  if (words.front() != "agent") return client::run(words);
  raise_descriptor_limit();
  words.erase(words.begin());
  return agent::run_agent(std::move(words));
}

// For --help only.
void name_serfs_commands(CLI::App& app) {
  app.add_subcommand("agent", "Run a member of a Serf cluster, in place of serf agent");
  for (const auto& [name, text] : client::summaries()) {
    app.add_subcommand(std::string{name}, std::string{text})->group("Clients of a running agent");
  }
}

bool is_agent_flag(const std::string& name) {
  return name.starts_with("config-") ||
         std::ranges::count(agent::all_settings(), name, &agent::Setting::flag_name) > 0;
}

// Explains the first flag that is misspelled or written as the agent takes it; else returns "".
std::string flag_hint(const CLI::App& command, const Words& words) {
  Words names;
  for (const CLI::Option* option : command.get_options()) names.push_back(option->get_lnames()[0]);
  for (std::size_t at = 1; at < words.size() && words[at] != "--"; ++at) {
    const std::string flag = words[at].substr(0, words[at].find('='));
    const std::size_t dashes = flag.find_first_not_of('-');
    if (dashes == 0 || dashes == std::string::npos) continue;
    if (const CLI::Option* known = command.get_option_no_throw(flag)) {
      if (flag == words[at] && known->get_items_expected_max() > 0) ++at;  // skips its value
      continue;
    }
    const std::string name = flag.substr(dashes);
    const std::string similar = similar_flag(name, names);
    std::string unknown = flag + " is not a flag of gossipod " + command.get_name();
    if (!similar.empty()) return unknown.append("; did you mean --").append(similar).append("?");
    if (is_agent_flag(name)) return unknown + ", but of gossipod agent";
  }
  return {};
}

// CLI11's own layout differs between its versions, and the man page and the completions are
// generated from this text. `command` is the path to `app`, such as "gossipod node".
std::string help_text(const CLI::App* app, const std::string& command, CLI::AppFormatMode) {
  const auto subcommands = app->get_subcommands({});
  std::vector<HelpRow> rows;
  rows.reserve(subcommands.size());
  for (const CLI::App* subcommand : subcommands)
    rows.push_back(
        {subcommand->get_group(), subcommand->get_name(), subcommand->get_description()});
  for (const CLI::Option* option : app->get_options()) {
    if (option == app->get_help_ptr()) continue;
    std::string term = "--" + option->get_lnames().front();
    if (option->get_items_expected_max() > 0) term += " " + option->get_type_name();
    std::string text = with_default(option->get_description(), option->get_default_str());
    if (option->get_required()) text += " (required)";
    rows.push_back({option->get_group(), term, text});
  }
  rows.push_back({"Help", "--help", "Print this help"});
  const std::string usage =
      command + (subcommands.empty() ? " [options]" : " SUBCOMMAND [options]");
  const std::string& footer = app->get_footer();
  return help_page(usage, app->get_description() + "." + (footer.empty() ? "" : "\n" + footer),
                   rows);
}

// What to run. The parser and the arguments, which may hold keys, are destroyed by then.
using Action = std::variant<int, NodeOptions, RunOptions, DemoOptions>;  // int: the exit code

Action parse(Words words) {
  CLI::App app{"Cluster membership and failure detection, compatible with memberlist and Serf",
               "gossipod"};
  app.formatter_fn(help_text);
  app.option_defaults()->group(gossipod::options::group::common);
  app.set_version_flag("--version", version_text, "Print the version and the build options");
  app.require_subcommand(0, 1);
  app.group("Subcommands");  // inherited; the default differs between CLI11 versions

  NodeArguments node_arguments;
  CLI::App* node = app.add_subcommand("node", "Run one member that reads commands from stdin");
  node_arguments.declare(*node);

  RunArguments run_arguments;
  run_arguments.take_command(words);
  CLI::App* run = app.add_subcommand(
      RunArguments::name, "Run a service, and report its health and exit to the cluster");
  run_arguments.declare(*run);

  DemoOptions demo_options;
  CLI::App* demo = app.add_subcommand("demo", "Show failure detection in a small local cluster");
  declare(*demo, demo_options);

  CLI::App* keygen = app.add_subcommand("keygen", "Print a new encryption key");
  name_serfs_commands(app);
  CLI::App* help = app.add_subcommand("help", "Show the options of the subcommand that follows");
  help->add_flag("--json")->description("Print all options and agent settings as JSON");

  Words names;
  for (const CLI::App* command : app.get_subcommands({})) names.push_back(command->get_name());
  if (!words.empty() && !words[0].starts_with('-') && std::ranges::count(names, words[0]) == 0) {
    const std::string similar = similar_flag(words[0], names);
    return refuse(without_keys("there is no subcommand " + words[0], words) +
                  (similar.empty() ? "; see gossipod help" : "; did you mean " + similar + "?"));
  }
  for (const CLI::App* command : {node, run}) {
    const bool chosen = !words.empty() && words.front() == command->get_name();
    const std::string hint = chosen ? flag_hint(*command, words) : "";
    if (!hint.empty()) return refuse(hint);
  }
  try {
    app.parse(Words{words.rbegin(), words.rend()});
  } catch (const CLI::ParseError& error) {
    std::ostringstream text;  // for --help and --version
    if (error.get_exit_code() == 0 && app.exit(error, text) == 0) return print(text.str());
    std::string what = without_keys(error.what(), words);
    if (run->parsed()) what = run_arguments.explain(error, std::move(what));
    return refuse(what + "; see gossipod help");
  }
  if (keygen->parsed()) return print_key();
  if (help->parsed()) return print(option_reference());
  if (demo->parsed()) return demo_options;
  if (node->parsed()) {
    auto options = node_arguments.options();
    if (!options) return refuse(to_string(options.error()));
    begin_as(*options);
    return *std::move(options);
  }
  if (run->parsed()) {
    auto options = run_arguments.options();
    if (!options) return refuse(to_string(options.error()));
    begin_as(options->node);
    return *std::move(options);
  }
  return refuse("a subcommand is required: agent, node, run, demo or keygen; see gossipod help");
}

int run_subcommand(int argc, char** argv) try {
  Words words = take_arguments(argc, argv);
  if (!words.empty() && words.front() == "help") {
    if (words.size() == 1) {
      words = {"--help"};
    } else if (!words[1].starts_with('-')) {
      words = {words[1], "--help"};
    }
  }
  if (const auto exit_code = words.empty() ? std::nullopt : run_as_serf(words)) return *exit_code;
  Action action = parse(std::move(words));
  if (auto* options = std::get_if<NodeOptions>(&action)) {
    Output output{STDOUT_FILENO};
    return run_node(*options, output);
  }
  if (auto* options = std::get_if<RunOptions>(&action)) return run_service(*options);
  forget_key_variable();  // the demo's guests do not use it
  if (const auto* options = std::get_if<DemoOptions>(&action)) return run_demo(*options);
  return std::get<int>(action);
} catch (const std::system_error& error) {  // no more descriptors or threads
  return print_error(error.what());
}

// The signals that a long-running subcommand handles; nullopt for the other subcommands.
std::optional<Signals::Set> signals_of(std::string_view subcommand) {
  if (subcommand == "agent") return Signals::Set::daemon;
  if (subcommand == "node") return Signals::Set::stop;
  if (subcommand == "run") return Signals::Set::forwarded;
  return std::nullopt;
}

// Executes this program again with LD_BIND_NOW set, unless it is set already. Child processes do
// not inherit the variable. It returns if the program cannot be executed.
//
// glibc resolves a library function on its first call, and meanwhile saves the vector registers on
// the stack. If they hold a key, that copy outlives the key. Linking with -z now is not enough,
// because it does not apply to calls from shared libraries such as libstdc++.
void ensure_eager_binding(char** argv) {
  constexpr auto variable = "LD_BIND_NOW", marker = "gossipod";
  const char* const given = std::getenv(variable);
  const std::string_view value = given == nullptr ? "" : given;
  if (!value.empty() && value != marker) return;
  // The loader may remove the variable from a privileged process, which would then loop. Without
  // AT_BASE, the program is static or was passed to the loader, whose options would be lost.
  const bool restartable = getauxval(AT_SECURE) == 0 && getauxval(AT_BASE) != 0;
  if (value.empty() && restartable && setenv(variable, marker, 1) == 0) {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): the entry is an address
    execv(reinterpret_cast<const char*>(getauxval(AT_EXECFN)), argv);
  }
  unsetenv(variable);
}

}  // namespace

int main(int argc, char** argv) {
  const auto signals = signals_of(argc > 1 ? argv[1] : "");
  if (!signals) return run_subcommand(argc, argv);
  ensure_eager_binding(argv);
  return run_reaping_orphans(*signals, [&] { return run_subcommand(argc, argv); });
}
