#include "app/client/state_options.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>
#include <utility>

#include "base/text.h"
#include "runtime/posix/read_file.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app::client {
namespace {

// The flags that have to be checked against the action.
struct StateFlags {
  std::optional<std::string> file;
  std::vector<std::string> deleted;
  bool prefix = false;
};

void add_state_flags(Invocation& invocation, StateOptions& options, StateFlags& given) {
  Flags& flags = invocation.flags();
  flags.add("node NAME", "get, list, watch: read this member's map instead of the agent's own",
            [&](const std::string& name) {
              return !name.empty() && std::exchange(options.node, name).empty();
            });
  flags.add("all", "list, watch: read the maps of all members", options.all);
  flags.add("file FILE", "set: read the value of the only KEY from this file, or - for stdin",
            [&](const std::string& path) { return !std::exchange(given.file, path); });
  flags.add("delete KEY", "set: delete this key in the same batch. Repeatable", given.deleted);
  flags.add("clear", "set, delete: first delete all keys, in the same batch", options.update.clear);
  flags.add("prefix", "delete: delete all keys that start with one of the arguments", given.prefix);
  invocation.add_format_flag();
}

// These functions return a usage error, or "".

std::string check_state_flags(const std::string& action, const StateOptions& options,
                              const StateFlags& given) {
  const bool lists = action == "list" || action == "watch";
  const bool writes = action == "set" || action == "delete";
  if (!lists && !writes && action != "get") return "Give one of get, set, delete, list and watch";
  if (writes && !options.node.empty())
    return "A member can change only its own map; use -rpc-addr to reach its agent";
  if (options.all && !lists) return "-all is only for list and watch";
  if (options.all && !options.node.empty()) return "Give only one of -node and -all";
  if (options.update.clear && !writes) return "-clear is only for set and delete";
  if ((given.file || !given.deleted.empty()) && action != "set")
    return "-file and -delete are only for set";
  if (given.prefix && action != "delete")
    return "-prefix is only for delete; list and watch take a prefix as their argument";
  return {};
}

// Catches `set a=1 b=2` and `delete a -node b`, which would otherwise change the wrong keys.
std::string check_state_key(const Invocation& invocation, const std::string& key) {
  if (key.empty()) return "A key must not be empty";
  if (invocation.arguments_are_literal()) return {};
  if (key.starts_with('-'))
    return "Options must precede the keys; put -- before keys that start with a dash";
  if (invocation.action() == "set" && key.contains('='))
    return "Write KEY VALUE, not KEY=VALUE; put -- before keys that contain =";
  return {};
}

std::string take_state_pairs(const Invocation& invocation, const StateFlags& given,
                             rpc::UpdateStateRequest& update) {
  std::vector<std::string> words = invocation.arguments();
  if (given.file && words.size() != 1) return "With -file, give exactly one KEY";
  if (given.file) words.emplace_back();
  for (std::size_t i = 0; i < words.size(); i += 2) {
    if (auto error = check_state_key(invocation, words[i]); !error.empty()) return error;
    if (i + 1 < words.size()) update.set.push_back({{words[i]}, {words[i + 1]}});
  }
  if (words.empty() || words.size() % 2 != 0) return "Give a VALUE for each KEY, or use -file";
  for (const std::string& key : given.deleted) update.remove.push_back({key});
  return {};
}

std::string take_state_arguments(const Invocation& invocation, const StateFlags& given,
                                 StateOptions& options) {
  const std::vector<std::string>& words = invocation.arguments();
  if (invocation.action() == "set") return take_state_pairs(invocation, given, options.update);
  if (invocation.action() == "delete") {
    if (words.empty() != options.update.clear) return "Give either the keys to delete, or -clear";
    for (const std::string& key : words) {
      if (auto error = check_state_key(invocation, key); !error.empty()) return error;
      given.prefix ? options.prefixes.push_back(key) : options.update.remove.push_back({key});
    }
    return {};
  }
  if (!words.empty()) options.selector = words.front();
  if (invocation.action() == "get") {
    if (words.size() != 1) return "Give exactly one KEY, after the options";
    return check_state_key(invocation, options.selector);
  }
  return words.size() > 1 ? "Give at most one PREFIX, after the options" : "";
}

Result<std::string> read_state_value(const std::string& path) {
  if (path == "-") return runtime::read_file(STDIN_FILENO, limits::state_value_bytes_max);
  const runtime::Fd file{::open(path.c_str(), O_RDONLY | O_CLOEXEC)};
  if (!file) return Error{Errc::system, "", std::generic_category().message(errno)};
  return runtime::read_file(file.get(), limits::state_value_bytes_max);
}

}  // namespace

std::optional<int> StateOptions::parse(Invocation& invocation) {
  StateFlags given;
  add_state_flags(invocation, *this, given);
  if (const auto code = invocation.parse_with_action()) return code;
  std::string error = check_state_flags(invocation.action(), *this, given);
  if (error.empty()) error = take_state_arguments(invocation, given, *this);
  if (!error.empty()) return invocation.usage_error(error);
  if (!invocation.has_valid_format()) return unknown_format(invocation.format());
  if (invocation.wants_json()) format = StateFormat::json;
  if (!given.file) return std::nullopt;
  auto value = read_state_value(*given.file);
  if (!value) return fail("Error reading " + gossipod::quote(*given.file), value.error());
  update.set.front().second.bytes = *std::move(value);
  return std::nullopt;
}

}  // namespace gossipod::app::client
