#include "app/text/event_json.h"

#include "app/text/state_json.h"
#include "app/text/text.h"

namespace gossipod::app {
namespace {

void set_message(Json& into, const Event& event, std::size_t data_bytes_max) {
  into["from"] = to_string(event.from);
  into["sender_name"] = event.sender_name;
  into["reliable"] = event.reliable;
  into["size"] = event.data.size();
  if (event.data.size() > shown_message_bytes) into["fnv1a"] = digest(event.data);
  if (event.data.size() <= data_bytes_max) set_bytes(into, "data", event.data);
}

}  // namespace

double epoch_seconds(std::chrono::system_clock::time_point time) {
  return std::chrono::duration<double>(time.time_since_epoch()).count();
}

Json json_of_kind(std::string_view kind) {
  return {{"kind", kind}, {"t", epoch_seconds(std::chrono::system_clock::now())}};
}

std::string json_line(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n";
}

void set_bytes(Json& into, const std::string& name, const std::string& bytes) {
  if (is_utf8(bytes)) {
    into[name] = bytes;
  } else {
    into[name + "_hex"] = to_hex(bytes);
  }
}

void set_member(Json& into, const char* name, const Member& member) {
  into[name] = member.name;
  into["addr"] = to_string(member.endpoint);
  set_bytes(into, "meta", member.metadata);
  into["incarnation"] = member.incarnation.value();
}

Json event_json(const Event& event, std::size_t data_bytes_max) {
  Json json = json_of_kind(to_string(event.kind));
  switch (event.kind) {
    case Event::Kind::message:
      set_message(json, event, data_bytes_max);
      break;
    case Event::Kind::missed:
      if (event.from != Endpoint{}) json["from"] = to_string(event.from);
      json["count"] = event.missed;
      break;
    case Event::Kind::state_changed:
      json = state_event_json(event.state.member, summary_of(event.state.after));
      json["changes"] = state_changes_json(event.state.differences());
      break;
    case Event::Kind::refuted:
      json["incarnation"] = event.member.incarnation.value();
      break;
    case Event::Kind::conflict:
      set_member(json, "node", event.member);
      json["other"] = to_string(event.other);
      break;
    default:
      set_member(json, "node", event.member);
      break;
  }
  if (!event.by.empty()) json["by"] = event.by;
  if (event.kind == Event::Kind::dead) json["confirmations"] = event.confirmations;
  if (event.evidence != Evidence::none) json["evidence"] = to_string(event.evidence);
  return json;
}

Json user_event_json(const serf::Event& event) {
  Json json = json_of_kind("user");
  json["name"] = event.name;
  set_bytes(json, "payload", event.payload);
  json.update({{"ltime", event.ltime}, {"coalesce", event.coalesce}});
  return json;
}

Json seeds_json(const JoinReport& report) {
  Json seeds = Json::array();
  for (const JoinReport::Seed& seed : report.seeds) {
    seeds.push_back(
        {{"address", seed.address}, {"error", seed.error ? Json(to_string(*seed.error)) : Json{}}});
  }
  return seeds;
}

}  // namespace gossipod::app
