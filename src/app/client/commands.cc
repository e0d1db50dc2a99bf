#include "app/client/commands.h"

#include <algorithm>
#include <array>
#include <ranges>

#include "app/client/invocation.h"

namespace gossipod::app::client {
namespace {

struct Command {
  std::string_view name;
  std::string_view usage;
  std::string_view summary;
  int (*run)(Invocation&);
  std::string_view details{};  // follows the summary in the command's own help
};

constexpr std::array commands{
    Command{"event", " [options] NAME [PAYLOAD]", "Send an event to all members", run_event},
    Command{"explain", " [options] NODE", "Explain why a member is suspected, failed or recovered",
            run_explain},
    Command{"force-leave", " [options] NODE", "Mark a failed member as left", run_force_leave},
    Command{"info", " [options]", "Show an agent's counters, tags and handlers", run_info},
    Command{"join", " [options] ADDRESS...", "Make an agent join a cluster", run_join},
    Command{"keys", " [options]", "List or change the cluster's encryption keys", run_keys},
    Command{"leave", " [options]", "Make an agent leave gracefully and exit", run_leave},
    Command{"maint", " [options]", "Drain or restore a service or a host", run_maint},
    Command{"members", " [options]", "List the members of the cluster", run_members},
    Command{"monitor", " [options]", "Stream an agent's log and events", run_monitor},
    Command{"query", " [options] NAME [PAYLOAD]", "Send a query and show the responses", run_query},
    Command{"reach", " [options] [NODE...]", "Test connectivity between members", run_reach},
    Command{"reachability", " [options]", "Test whether all live members respond",
            run_reachability},
    Command{"reload", " PID", "Send SIGHUP to an agent, and fail if its reload fails", run_reload},
    Command{"rtt", " [options] NODE [NODE]", "Estimate the round-trip time between two members",
            run_rtt},
    Command{"services", " [options] [NAME]", "List the services of the cluster", run_services},
    Command{"state", " ACTION [options] [ARGUMENT...]", "Read, change or watch replicated state",
            run_state,
            "\nActions: get KEY, set KEY VALUE..., delete KEY..., list [PREFIX], watch [PREFIX].\n"
            "Exits with 3 if the key does not exist, and with 4 if the member has no map."},
    Command{"tags", " [options]", "Change an agent's tags", run_tags},
    Command{"version", "", "Print the gossipod and Serf protocol versions", run_version},
};

}  // namespace

std::vector<Summary> summaries() {
  const auto summary = [](const Command& each) { return Summary{each.name, each.summary}; };
  return {std::from_range, std::views::transform(commands, summary)};
}

std::optional<int> run(std::span<const std::string> words) {
  if (words.empty()) return std::nullopt;
  const auto* const command = std::ranges::find(commands, words.front(), &Command::name);
  if (command == commands.end()) return std::nullopt;
  Invocation invocation{Flags{words.front() + std::string{command->usage},
                              std::string{command->summary} + "." + std::string{command->details}},
                        words.subspan(1)};
  return command->run(invocation);
}

}  // namespace gossipod::app::client
