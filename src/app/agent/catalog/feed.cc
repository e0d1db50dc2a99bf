#include "app/agent/catalog/feed.h"

#include <set>

#include "app/agent/catalog/limits.h"
#include "app/agent/catalog/member_json.h"
#include "app/agent/catalog/outlets.h"
#include "app/net/on_io.h"

namespace gossipod::app::agent {

Feed::Feed(Context& context, Inbox& inbox, EventLog& events)
    : context_{context},
      inbox_{inbox},
      events_{events},
      tracker_{
          context.config.name,
          context.monitor,
          context.directory,
          context.recorder,
          [this](const Event& event, const MemberRecord* member) { publish(event, member); },
          [this](std::string_view kind, const MemberRecord& member) { publish(kind, member); }},
      target_file_{context},
      blindness_{context.settings.blind_max},
      blind_timer_{context.io} {
  std::set<std::string> seeds{context.settings.start_join.begin(),
                              context.settings.start_join.end()};
  seeds.insert(context.settings.retry_join.begin(), context.settings.retry_join.end());
  may_be_alone_ = seeds.size() == 1;
  if (!seeds.empty()) blindness_.expect_others(std::chrono::steady_clock::now());
  follow_blindness();
}

void Feed::take_notices() {
  for (Notice& notice : inbox_.take()) {
    if (notice.id == Fact::Id::serf_rejoining) {
      may_be_alone_ = false;
      blindness_.expect_others(std::chrono::steady_clock::now());
      follow_blindness();
    } else {
      tracker_.on_notice(std::move(notice));
    }
  }
}

void Feed::on_event(const Event& event, EventLog::Time happened) {
  take_notices();
  happened_ = happened;
  if (event.kind == Event::Kind::isolated) {
    blindness_.on_isolated(std::chrono::steady_clock::now());
    follow_blindness();
  } else if (event.kind == Event::Kind::reconnected) {
    blindness_.on_reconnected();
    follow_blindness();
  }
  tracker_.on_event(event);
}

void Feed::on_user_event(const serf::Event& event) {
  Json json = json_of_kind("user");
  json["name"] = event.name;
  set_bytes(json, "payload", event.payload);
  json["ltime"] = event.ltime;
  json["coalesce"] = event.coalesce;
  events_.add(json, inbox_.steady_time(event.at));
}

// If others came with it, their events end the blindness.
void Feed::on_joined() {
  if (!may_be_alone_ || context_.node.node().members().size() > 1) return;
  blindness_.on_seed_answered();
  follow_blindness();
}

void Feed::publish(const Event& event, const MemberRecord* member) {
  if (member != nullptr) count_members(event.kind == Event::Kind::leave);
  if (context_.settings.http_addr.empty()) return;
  Json json = event_json(event, client_limits::message_bytes);
  if (event.cause != Cause::unknown) json["cause"] = to_string(event.cause);
  if (member != nullptr) {
    if (!member->accuser.empty()) json["accuser"] = member->accuser;
    json["member"] = member_json(*member, context_.monitor);
  }
  events_.add(json, happened_);
}

void Feed::publish(std::string_view kind, const MemberRecord& member) {
  count_members(true);  // the last failed member may have been removed
  if (context_.settings.http_addr.empty()) return;
  Json json = json_of_kind(kind);
  set_member(json, "node", member);
  if (kind != "reap") json["member"] = member_json(member, context_.monitor);
  events_.add(json, std::chrono::steady_clock::now());
}

void Feed::count_members(bool goodbye) {
  const Directory& directory = context_.directory;
  target_file_.on_change();
  // A join brings many at once, and a part of them would be a wrong answer.
  if (directory.blind() && directory.living() < context_.node.node().members().size()) return;
  const MemberRecord* self = directory.find(context_.config.name);
  const std::size_t own = self != nullptr && self->state == MemberState::alive ? 1 : 0;
  blindness_.on_members(std::chrono::steady_clock::now(), directory.living() - own,
                        directory.count(MemberState::dead), goodbye);
  follow_blindness();
}

void Feed::follow_blindness() {
  const auto now = std::chrono::steady_clock::now();
  const auto until = blindness_.until(now);
  if (until) call_after(blind_timer_, *until - now, [this] { follow_blindness(); });
  if (until.has_value() == context_.directory.blind()) return;
  context_.directory.set_blind(until.has_value());
  if (until && context_.directory.members().size() > 1 && !first_outlet(context_.settings).empty())
    context_.warn("agent: No member is heard; the outlets answer with errors until one is");
  target_file_.on_change();
}

}  // namespace gossipod::app::agent
