// Routes for replicated state. Reads use snapshots and never wait for the protocol thread.
#include <gossipod/async.h>

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "app/agent/api/body.h"
#include "app/agent/api/call.h"
#include "app/agent/state_problem.h"
#include "app/text/state_json.h"
#include "app/text/text.h"

namespace gossipod::app::agent::api {
namespace {

// Sends an error response and returns false if state is off.
bool require_state(const Call& call) {
  if (call.context.config.state) return true;
  const StateProblem problem = StateProblem::off();
  call.reply(http::problem(409, problem.code, problem.detail));
  return false;
}

void answer_map(const Call& call, const std::string& member) {
  if (!require_state(call)) return;
  const auto state = call.context.node.state(member);
  if (!state) {
    const auto problem =
        StateProblem::missing(member, call.context.directory.find(member) != nullptr);
    return call.reply(http::problem(404, problem.code, problem.detail));
  }
  std::vector<std::string_view> prefixes;
  std::set<std::string_view> keys;
  for (const auto& [name, value] : call.query) {
    if (name == "prefix") prefixes.emplace_back(value);
    if (name == "key") keys.insert(value);
  }
  if (keys.empty() && prefixes.empty()) prefixes.emplace_back();
  const auto is_selected = [&](std::string_view key) {
    const auto matches = [key](std::string_view prefix) { return key.starts_with(prefix); };
    return keys.contains(key) || std::ranges::any_of(prefixes, matches);
  };
  Json entries = Json::array();
  for (const StateEntry entry : *state) {
    if (is_selected(entry.key)) entries.push_back(state_entry_json(entry));
  }
  Json json = state_summary_json(member, summary_of(state));
  json["entries"] = std::move(entries);
  call.reply(http::json_response(json));
}

StateBatch read_batch(Body& body) {
  const auto decoded = [&](std::string_view field, const std::string& text) {
    auto bytes = from_hex(text);
    if (!bytes) body.must_be(field, "written in pairs of hex digits");
    return std::move(bytes).value_or("");
  };
  StateBatch batch;
  if (body.flag("clear")) batch.clear();
  for (const std::string& key : body.texts("delete")) batch.erase(key);
  for (const std::string& key : body.texts("delete_hex")) batch.erase(decoded("delete_hex", key));
  for (const auto& [key, value] : body.tags("set")) batch.set(key, value);
  for (const auto& [key, value] : body.tags("set_hex"))
    batch.set(decoded("set_hex", key), decoded("set_hex", value));
  return batch;
}

}  // namespace

void get_states(const Call& call) {
  if (!require_state(call)) return;
  Json maps = Json::array();
  for (const auto& [member, state] : call.context.node.states())
    maps.push_back(state_summary_json(member, summary_of(state)));
  const bool isolated = call.context.directory.isolated();
  call.reply(http::json_response({{"maps", std::move(maps)}, {"blind", isolated}}));
}

void get_state(const Call& call) { answer_map(call, call.name); }

void get_own_state(const Call& call) { answer_map(call, call.context.config.name); }

void patch_state(const Call& call) {
  if (!require_state(call)) return;
  Body body{call.request.body};
  const StateBatch batch = read_batch(body);
  if (const auto fault = body.fault()) return call.reply(*fault);
  Context& context = call.context;
  const auto answer = [&context, reply = call.reply](const Result<Stamp>& stamp) {
    reply(http::json_response(stamp_json(context.config.name, *stamp)));
  };
  Async::update_state(context.node.node(), batch, {},
                      unless_failed<Stamp>(context, call.reply, answer));
}

}  // namespace gossipod::app::agent::api
