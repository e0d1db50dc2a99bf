#include "app/node/node_options.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/net/addresses.h"
#include "app/options/cli.h"
#include "app/options/front_ends.h"
#include "app/options/key_sources.h"
#include "app/seeds/seed_lists.h"

namespace gossipod::app {
namespace {

// Names the flag instead of the library's option.
Error with_flag(Error error) {
  if (const auto* option = options::find(error.field)) {
    const std::string flag = node_flag_of(*option).name;
    error.field = "--" + (flag.empty() ? "bind" : flag);
  }
  return error;
}

std::optional<Fact::Level> log_level(std::string_view log) {
  using enum Fact::Level;
  for (const Fact::Level level : {trace, debug, info, warning, error}) {
    if (log == to_string(level)) return level;
  }
  return std::nullopt;
}

}  // namespace

void NodeArguments::declare(CLI::App& app) {
  const auto declare_group = [&](bool common) {
    for (const options::Option& option : options::all()) {
      if (common == (std::string_view{option.group} == options::group::common))
        declare_option(app, option);
    }
  };
  declare_group(true);
  app.get_option("--name")->default_str("the host name");
  app.add_option("--join", seeds_,
                 "Comma-separated seeds to join: HOST[:PORT], dnssrv+SERVICE, file:PATH or "
                 "exec:COMMAND. Repeatable")
      ->type_name("SEEDS")
      ->allow_extra_args(false);
  app.add_option("--key-file", key_files_,
                 "File with one encryption key per line, in hex or base64. Repeatable")
      ->type_name("FILE")
      ->allow_extra_args(false);
  app.add_option("--wait-for", wait_for_, "Print \"gathered\" once there are this many members")
      ->type_name("NUMBER");
  app.add_flag("--json", json_, "Print one JSON object per line");
  app.add_option("--log", log_, "Lowest level of the log on stderr")
      ->type_name("{trace,debug,info,warning,error}")
      ->capture_default_str();
  app.add_flag("--trace", trace_, "Print each protocol message that is sent or received");
  declare_group(false);
  app.add_flag("--no-compress", no_compression_, "The same as --compression off")
      ->group(options::group::network);
}

void NodeArguments::declare_option(CLI::App& app, const options::Option& option) {
  const std::string flag = node_flag_of(option).name;
  if (flag.empty()) return;
  std::string names = "--" + flag;
  if (dashed(option.name) != flag) names += ",--" + dashed(option.name);
  const auto keep = [this, &option](const std::string& text) {
    given_.emplace_back(&option, text);
  };
  const std::string default_text = option.default_text();
  CLI::Option* added = nullptr;
  if (option.kind == options::Kind::flag && default_text == "off") {
    added = app.add_flag_function(
        names, [keep](std::int64_t count) { keep(count > 0 ? "on" : "off"); }, option.help);
  } else if (flag == "key" || flag == "cidr") {
    added = app.add_option(names, flag == "key" ? keys_ : allowed_, option.help);
    added->type_name(value_name(option))->allow_extra_args(false);
  } else {
    added = app.add_option_function<std::string>(names, keep, option.help);
    added->type_name(value_name(option))->default_str(default_text);
  }
  added->group(option.group);
}

bool NodeArguments::has(std::string_view option) const {
  return std::ranges::any_of(given_, [&](const auto& each) { return each.first->name == option; });
}

Result<NodeOptions> NodeArguments::options() const {
  ConfigBuilder builder;
  builder.with_name(host_name());
  for (const auto& [option, text] : given_) {
    if (auto set = option->set(builder, text); !set) return with_flag(set.error());
  }
  if (no_compression_) builder.with_compression(false);
  for (const std::string& network : allowed_) builder.with_allowed(network);
  auto given = gather_keys(keys_, key_files_);
  if (!given) return given.error();
  for (const auto& key : given->keys) builder.with_key(key);
  auto config = builder.build();
  if (!config) return with_flag(config.error());
  const auto level = log_level(log_);
  if (!level)
    return Error{Errc::invalid_config, "--log", "must be trace, debug, info, warning or error"};

  std::vector<std::string> seeds;
  for (const std::string& list : seeds_) {
    for (std::string& seed : split_seed_list(list)) seeds.push_back(std::move(seed));
  }
  return NodeOptions{.config = *config,
                     .seeds = std::move(seeds),
                     .wait_for = wait_for_,
                     .log = *level,
                     .trace = trace_,
                     .json = json_,
                     .warnings = std::move(given->warnings)};
}

}  // namespace gossipod::app
