#include "app/agent/catalog/dispatcher.h"

#include "app/agent/catalog/limits.h"
#include "app/agent/catalog/member_json.h"
#include "app/agent/catalog/service_json.h"
#include "app/net/on_io.h"
#include "app/text/state_json.h"
#include "base/text.h"

namespace gossipod::app::agent {

Dispatcher::Dispatcher(Context& context, NoticeQueue& notices, EventLog& events,
                       const ServiceListener& service_listener)
    : context_{context},
      notices_{notices},
      events_{events},
      service_listener_{service_listener},
      tracker_{context.config.name,
               context.monitor,
               context.directory,
               context.recorder,
               [this](const Event& event, const MemberRecord* member) {
                 publish(event, member);
                 if (member != nullptr && event.kind != Event::Kind::message)
                   update_services(member->name, happened_);
               },
               [this](std::string_view kind, const MemberRecord& member) {
                 publish(kind, member);
                 update_services(member.name, std::chrono::steady_clock::now());
               }},
      target_file_{context},
      guard_{context.settings.blind_max},
      blind_timer_{context.io} {
  if (!context.settings.start_join.empty() || !context.settings.retry_join.empty())
    guard_.expect_peers(std::chrono::steady_clock::now());
  update_blind_state();
}

void Dispatcher::take_notices() {
  for (Notice& notice : notices_.take()) {
    if (notice.id == Fact::Id::serf_rejoining) {
      rejoins_ = true;
      guard_.expect_peers(std::chrono::steady_clock::now());
      update_blind_state();
    } else {
      tracker_.on_notice(std::move(notice));
    }
  }
}

void Dispatcher::on_event(const Event& event, EventLog::Time happened) {
  take_notices();
  if (event.kind == Event::Kind::state_changed) return publish(event.state);
  happened_ = happened;
  if (event.kind == Event::Kind::isolated) {
    guard_.on_isolated(std::chrono::steady_clock::now());
    update_blind_state();
  } else if (event.kind == Event::Kind::reconnected) {
    guard_.on_reconnected();
    update_blind_state();
  }
  tracker_.on_event(event);
}

void Dispatcher::on_user_event(const serf::Event& event) {
  Json json = json_of_kind("user");
  json["name"] = event.name;
  set_bytes(json, "payload", event.payload);
  json["ltime"] = event.ltime;
  json["coalesce"] = event.coalesce;
  events_.add(json, notices_.steady_time(event.at));
}

// If there are peers, their events end the blind state.
void Dispatcher::on_only_seed() {
  if (rejoins_ || context_.node.node().members().size() > 1) return;
  guard_.on_seed_answered();
  update_blind_state();
}

void Dispatcher::publish(const Event& event, const MemberRecord* member) {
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

void Dispatcher::publish(std::string_view kind, const MemberRecord& member) {
  count_members(true);  // the last failed member may have been removed
  if (context_.settings.http_addr.empty()) return;
  Json json = json_of_kind(kind);
  set_member(json, "node", member);
  if (kind != "reap") json["member"] = member_json(member, context_.monitor);
  events_.add(json, std::chrono::steady_clock::now());
}

void Dispatcher::publish(const StateChanged& change) {
  if (context_.settings.http_addr.empty()) return;
  events_.send_latest(change.member, state_event_json(change.member, summary_of(change.after)));
}

void Dispatcher::update_services(const std::string& node, EventLog::Time happened) {
  auto update = context_.catalog.update(node, context_.directory.find(node));
  if (update.first_malformed_tag) {
    context_.warn("agent: Ignoring the malformed " + std::string{services_tag} + " tag of " +
                  gossipod::quote(node) + "; the format is NAME:PORT:HEALTH;..., as in web:8080:p");
  }
  if (!context_.settings.http_addr.empty()) {
    for (const ServiceChange& change : update.changes)
      events_.add(service_event_json(change), happened);
  }
  if (update.changes.empty() || !service_listener_) return;
  context_.on_agent(
      [&listener = service_listener_, changes = std::move(update.changes)] { listener(changes); });
}

void Dispatcher::count_members(bool graceful_leave) {
  const Directory& directory = context_.directory;
  target_file_.on_change();
  // A join adds many members at once. Stay blind until the directory has all of them.
  if (directory.blind() && directory.live_count() < context_.node.node().members().size()) return;
  const MemberRecord* self = directory.find(context_.config.name);
  const std::size_t own = self != nullptr && self->state == MemberState::alive ? 1 : 0;
  guard_.on_members(std::chrono::steady_clock::now(), directory.live_count() - own,
                    directory.count(MemberState::dead), graceful_leave);
  update_blind_state();
}

void Dispatcher::update_blind_state() {
  const auto now = std::chrono::steady_clock::now();
  const auto until = guard_.until(now);
  if (until) call_after(blind_timer_, *until - now, [this] { update_blind_state(); });
  if (until.has_value() == context_.directory.blind()) return;
  context_.directory.set_blind(until.has_value());
  if (until && context_.directory.members().size() > 1 &&
      !first_interface(context_.settings).empty())
    context_.warn("agent: No peer is reachable; service discovery returns errors until one is");
  target_file_.on_change();
}

}  // namespace gossipod::app::agent
