#include "app/agent/catalog/member_json.h"

#include <algorithm>

#include "app/agent/diagnostics/explanation.h"
#include "app/text/text.h"
#include "base/utf8.h"

namespace gossipod::app::agent {
namespace {

Json or_null(const std::string& text) { return text.empty() ? Json() : Json(text); }
Json or_null(Cause cause) { return cause == Cause::unknown ? Json() : Json(to_string(cause)); }
Json or_null(std::optional<WallTime> time) { return time ? Json(epoch_seconds(*time)) : Json(); }

void set_tags(Json& into, const MemberRecord& member) {
  if (!member.metadata.starts_with('\xff')) return set_bytes(into, "meta", member.metadata);
  const serf::Tags tags = member.tags();
  into["tags"] = tags_json(tags);
  const auto is_text = [](const auto& tag) { return is_utf8(tag.first) && is_utf8(tag.second); };
  const bool unreadable = tags.empty() && member.metadata.size() > 2;
  if (unreadable || !std::ranges::all_of(tags, is_text)) set_bytes(into, "meta", member.metadata);
}

}  // namespace

Json tags_json(const serf::Tags& tags) {
  Json json = Json::object();
  for (const auto& [name, value] : tags) json.emplace(valid_utf8(name), value);
  return json;
}

Json microseconds_json(std::optional<Duration> time) {
  return time ? Json(std::chrono::ceil<std::chrono::microseconds>(*time).count()) : Json();
}

Json member_json(const MemberRecord& member, const MemberMonitor& monitor) {
  const MemberStats probes =
      monitor.find(member.name).value_or(member.last_probes ? *member.last_probes : MemberStats{});
  Json json = Json::object();
  json.get_ref<Json::object_t&>().reserve(24);  // growing would copy every field
  json["name"] = member.name;
  set_bytes(json, "name", member.name);
  json["addr"] = to_string(member.endpoint);
  json["state"] = to_string(member.state);
  json["leaving"] = member.leaving;
  set_tags(json, member);
  json["incarnation"] = member.incarnation.value();
  json["since"] = epoch_seconds(member.since);
  json["by"] = or_null(member.by);
  json["accuser"] = or_null(member.accuser);
  json["cause"] = or_null(member.cause);
  json["confirmations"] = member.confirmations;
  json["rtt_us"] = microseconds_json(probes.round_trip);
  json["probed"] = or_null(probes.probed);
  json["answered"] = or_null(probes.answered);
  json["probes"] = probes.probes;
  json["lost"] = probes.lost;
  const Versions& v = member.versions;
  json["versions"] = {v.protocol_min, v.protocol_max, v.protocol_current,
                      v.delegate_min, v.delegate_max, v.delegate_current};
  return json;
}

Json history_json(std::span<const Step> history) {
  Json list = Json::array();
  std::string accuser;
  for (const Step& step : history) {
    if (step.kind == Step::Kind::suspect) accuser = step.by;
    if (step.kind == Step::Kind::join || step.kind == Step::Kind::alive) accuser.clear();
    Json& json = list.emplace_back();
    json["t"] = epoch_seconds(step.at);
    json["kind"] = kind_name(step.kind);
    json["text"] = step_text(step);
    json["by"] = or_null(step.by);
    json["accuser"] = or_null(accuser);
    json["cause"] = or_null(step.cause);
    json["confirmations"] = step.confirmations;
    json["evidence"] = step.evidence == Evidence::none ? Json() : Json(to_string(step.evidence));
    json["health_score"] = step.health_score;
    json["late_turns"] = step.late_turns;
  }
  return list;
}

}  // namespace gossipod::app::agent
