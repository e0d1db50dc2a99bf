// The /v1/keys routes. Keys are identified by an id; HTTP responses never contain a key.

#include <format>
#include <set>

#include "app/agent/api/body.h"
#include "app/agent/api/call.h"
#include "app/agent/config/key_store.h"
#include "app/agent/rotation_guard.h"
#include "base/key_text.h"

namespace gossipod::app::agent::api {
namespace {

using serf::KeyAction;
using serf::KeyReport;
using KeyBytes = std::vector<std::uint8_t>;

std::string listed_key_id(const std::string& base64) {
  return key_id(from_base64(base64).value_or(KeyBytes{}));
}

Json keys_json(const KeyReport& report) {
  constexpr std::size_t names_max = 100;
  std::set<std::string_view> answered;
  for (const auto& [key, holders] : report.holders) answered.insert(holders.begin(), holders.end());
  Json json;
  json["keys"] = Json::array();
  for (const auto& [key, holders] : report.holders) {
    const std::set<std::string_view> having{holders.begin(), holders.end()};
    const auto primary = report.primary_keys.find(key);
    Json& entry = json["keys"].emplace_back();
    entry["id"] = listed_key_id(key);
    entry["members"] = having.size();
    entry["primary"] = primary == report.primary_keys.end() ? 0 : primary->second;
    Json& missing = entry["missing"] = Json::array();
    for (auto name = answered.begin(); name != answered.end() && missing.size() < names_max;
         ++name) {
      if (!having.contains(*name)) missing.push_back(*name);
    }
  }
  json["nodes"] = report.nodes;
  json["responses"] = report.responses;
  json["silent"] = report.silent;
  auto errors = report.messages;
  for (const std::string& name : report.silent) errors.erase(name);
  json["errors"] = errors;
  return json;
}

http::Response key_problem(const KeyReport& report) {
  std::string detail = report.error->detail;
  if (report.error->code == Errc::key_absent)
    return http::problem(409, "key_missing_on_members", detail);
  if (const auto first = report.messages.begin(); first != report.messages.end())
    detail += std::format("; {}: {}", first->first, first->second);
  return problem_of({report.error->code, "", detail});
}

// Copied from one query to the next.
struct KeyJob {
  Context& context;
  http::Reply reply;

  void ask(KeyAction action, const KeyBytes& key,
           std::function<void(const Result<KeyReport>&)> then) const {
    if (context.config.keys.empty()) {
      return reply(
          http::problem(422, "bad_value",
                        "encryption is not enabled on this agent; start it with a keyring_file"));
    }
    SerfAsync::keys(context.node, action, key, {},
                    unless_failed<KeyReport>(context, reply, std::move(then)));
  }

  void list() const {
    ask(KeyAction::list, {},
        [*this](const auto& report) { reply(http::json_response(keys_json(*report))); });
  }

  void change(KeyAction action, const KeyBytes& key) const {
    ask(action, key, [*this, action](const Result<KeyReport>& report) {
      report->error&& action != KeyAction::force_use ? reply(key_problem(*report)) : list();
    });
  }

  // The key may be one that only other members have.
  void change_by_id(KeyAction action, const std::string& id, bool force) const {
    ask(KeyAction::list, {}, [*this, action, id, force](const Result<KeyReport>& report) {
      for (const auto& [key, count] : report->keys) {
        if (listed_key_id(key) != id) continue;
        const auto allowed = check_rotation(action, key, *report, context.directory.view());
        if (allowed || force) return change(action, from_base64(key).value_or(KeyBytes{}));
        return reply(http::problem(409, "key_missing_on_members", allowed.error().detail));
      }
      reply(
          http::problem(404, "unknown_key", "no member has a key with that id; see GET /v1/keys"));
    });
  }
};

}  // namespace

void get_keys(const Call& call) { KeyJob{call.context, call.reply}.list(); }

void post_key(const Call& call) {
  Body body{call.request.body};
  const auto key = key_from_text(body.required_text("key"), KeySyntax::base64);
  if (!key) body.must_be("key", "16, 24 or 32 bytes in base64, as gossipod keygen prints them");
  if (const auto fault = body.fault()) return call.reply(*fault);
  KeyJob{call.context, call.reply}.change(KeyAction::install, *key);
}

void put_primary_key(const Call& call) {
  Body body{call.request.body};
  const std::string id = body.required_text("id");
  const bool force = body.flag("force");
  if (const auto fault = body.fault()) return call.reply(*fault);
  KeyJob{call.context, call.reply}.change_by_id(force ? KeyAction::force_use : KeyAction::use, id,
                                                force);
}

void delete_key(const Call& call) {
  if (const auto force = query_flag(call, "force"))
    KeyJob{call.context, call.reply}.change_by_id(KeyAction::remove, call.name, *force);
}

}  // namespace gossipod::app::agent::api
