// state: reads, changes and watches replicated state.

#include <algorithm>
#include <format>
#include <map>
#include <utility>

#include "app/agent/state_problem.h"
#include "app/client/invocation.h"
#include "app/client/state_options.h"
#include "app/client/state_output.h"
#include "base/text.h"

namespace gossipod::app::client {
namespace {

constexpr int exit_no_key = 3;
constexpr int exit_no_map = 4;

bool lacks_map(const rpc::StateRecord& response) {
  return response.code == agent::StateProblem::unknown_member ||
         response.code == agent::StateProblem::no_state;
}

// Prints the error and returns the exit code.
int fail_state(std::string_view what, const Error& error, const rpc::StateRecord& response = {}) {
  if (error.code == Errc::unsupported) return unsupported_command();
  const int code = fail(what, error);
  return lacks_map(response) ? exit_no_map : code;
}

int get_state_value(Client& client, const StateOptions& options) {
  rpc::StateRecord map;
  const rpc::StateRequest request{.node = options.node, .key = {options.selector}};
  if (const auto read = client.call(request, map); !read)
    return fail_state("Error reading state", read.error(), map);
  if (!map.set.empty()) return print_state_value(map, options.format);
  fail(std::format("{} has no key {}", gossipod::quote(map.node),
                   gossipod::quote(options.selector)));
  return exit_no_key;
}

int list_state(Client& client, const StateOptions& options) {
  rpc::StateRecord map;
  const rpc::StateRequest request{.node = options.node, .prefix = {options.selector}};
  if (const auto read = client.call(request, map); !read)
    return fail_state("Error reading state", read.error(), map);
  print_state_map(map, options.format);
  return 0;
}

// One request per member, because all maps together may exceed the size of a response.
int list_all_states(Client& client, const StateOptions& options) {
  const auto members = client.call(rpc::MembersRequest{});
  if (!members) return fail_state("Error reading state", members.error());
  std::vector<rpc::StateRecord> maps;
  for (const rpc::MemberRecord& member : members->members) {
    rpc::StateRecord map;
    const auto read =
        client.call(rpc::StateRequest{.node = member.name, .prefix = {options.selector}}, map);
    if (!read && !lacks_map(map)) return fail_state("Error reading state", read.error());
    if (read) maps.push_back(std::move(map));
  }
  print_state_maps(maps, options.format);
  return 0;
}

// The agent closes the connection on an oversized request, without giving a reason.
bool fits_request(const rpc::UpdateStateRequest& update) {
  return update.set.size() <= limits::state_keys_max &&
         update.remove.size() <= limits::state_keys_max &&
         rpc::encode(update).size() <= limits::rpc_request_bytes_max;
}

int update_state(Client& client, StateOptions& options) {
  constexpr std::string_view failure = "Error changing state";
  if (!options.prefixes.empty()) {
    auto own = client.call(rpc::StateRequest{});
    if (!own) return fail_state(failure, own.error());
    for (const auto& entry : own->set) {
      const auto matches = [&](const std::string& start) {
        return entry.first.bytes.starts_with(start);
      };
      if (std::ranges::any_of(options.prefixes, matches))
        options.update.remove.push_back(entry.first);
    }
  }
  if (!fits_request(options.update)) {
    return fail(std::format("{}: a map is limited to {} keys and {} bytes", failure,
                            limits::state_keys_max, limits::state_map_bytes_max));
  }
  const auto written = client.call(options.update);
  if (!written) return fail_state(failure, written.error());
  print_state_stamp(*written, options.format);
  return 0;
}

Result<rpc::StateRecord> next_state_record(Client& client) {
  if (const auto asked = client.call(rpc::NextStateRequest{}); !asked) return asked.error();
  if (const auto header = client.receive<rpc::ResponseHeader>(); !header) return header.error();
  return client.receive<rpc::StateRecord>();
}

int watch_state(Client& client, const StateOptions& options) {
  constexpr std::string_view failure = "Error watching state";
  rpc::StateRecord response;
  const rpc::WatchStateRequest request{options.node, options.all, {options.selector}};
  if (const auto started = client.call(request, response); !started)
    return fail_state(failure, started.error(), response);
  client.begin_endless_output();
  std::map<std::string, std::uint64_t> generations;
  auto record = next_state_record(client);
  for (; record; record = next_state_record(client)) {
    const auto known = generations.extract(record->node);
    const bool starts = record->present && (!known || known.mapped() != record->generation);
    if (record->present) generations[record->node] = record->generation;
    print_state_change(*record, starts, options.format);
  }
  if (record.error().code == Errc::cancelled) return 0;
  if (record.error().code != Errc::connection_failed) return fail(failure, record.error());
  return fail(std::format("{}: the agent closed the connection", failure));
}

}  // namespace

int run_state(Invocation& invocation) {
  StateOptions options;
  if (const auto code = options.parse(invocation)) return *code;
  auto client = invocation.connect();
  if (!client) return 1;
  const std::string& action = invocation.action();
  if (action == "get") return get_state_value(*client, options);
  if (action == "watch") return watch_state(*client, options);
  if (action != "list") return update_state(*client, options);
  return options.all ? list_all_states(*client, options) : list_state(*client, options);
}

}  // namespace gossipod::app::client
