#include "app/agent/catalog/dispatcher.h"

#include "app/agent/catalog/limits.h"
#include "app/agent/catalog/member_json.h"
#include "app/agent/catalog/service_json.h"
#include "app/text/state_json.h"
#include "base/text.h"

namespace gossipod::app::agent {

Dispatcher::Dispatcher(Context& context, NoticeQueue& notices, EventLog& events,
                       const ServiceDiscovery::Listeners& listeners)
    : context_{context},
      notices_{notices},
      events_{events},
      listeners_{listeners},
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
      feed_{context.io, context.config.name, 5 * context.config.probing_interval,
            [this](ServiceFeed::Changes changes, EventLog::Time happened) {
              publish(std::move(changes), happened);
            }},
      status_{context.io, context.node, context.config, context.settings,
              [this](const View& view) { on_view(view); }} {}

void Dispatcher::take_notices() {
  bool has_absent = false;
  for (Notice& notice : notices_.take()) {
    has_absent = has_absent || (notice.status == serf::Status::failed &&
                                context_.directory.find(notice.member) == nullptr);
    tracker_.on_notice(std::move(notice));
  }
  if (!has_absent) return;
  for (const serf::Member& member : context_.node.members()) tracker_.add_absent(member);
}

void Dispatcher::on_event(const Event& event, EventLog::Time happened) {
  take_notices();
  if (event.kind == Event::Kind::state_changed) return publish(event.state);
  happened_ = happened;
  tracker_.on_event(event);
}

void Dispatcher::on_user_event(const serf::Event& event) {
  events_.add(user_event_json(event), notices_.steady_time(event.at));
}

void Dispatcher::publish(const Event& event, const MemberRecord* member) {
  status_.on_event(event);
  if (member != nullptr) target_file_.on_change();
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
  if (!member.is_live()) status_.on_removed(member);
  target_file_.on_change();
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
  const auto update = context_.catalog.update(node, context_.directory.find(node));
  if (update.first_malformed_tag) {
    context_.warn("agent: Ignoring the malformed " + std::string{services_tag} + " tag of " +
                  gossipod::quote(node) + "; the format is NAME:PORT:HEALTH;..., as in web:8080:p");
  }
  feed_.add(update.changes, happened);
}

void Dispatcher::publish(ServiceFeed::Changes changes, EventLog::Time happened) {
  if (!context_.settings.http_addr.empty()) {
    for (const ServiceChange& change : changes) events_.add(service_event_json(change), happened);
  }
  if (!listeners_.services) return;
  context_.on_agent(
      [&listener = listeners_.services, changes = std::move(changes)] { listener(changes); });
}

void Dispatcher::on_view(const View& view) {
  const View before = context_.directory.view();
  context_.directory.set_view(view);
  feed_.on_view(view);
  if (listeners_.view) context_.on_agent([&listener = listeners_.view, view] { listener(view); });
  if (context_.directory.members().size() > 1 && !first_interface(context_.settings).empty()) {
    if (view.isolated && !before.isolated) {
      context_.warn("agent: No peer is reachable; service discovery returns errors until one is");
    } else if (view.alone && view.incomplete && !before.alone) {
      context_.warn("agent: No peer is reachable; empty answers become errors until one is");
    }
  }
  target_file_.on_change();
}

}  // namespace gossipod::app::agent
