// Dispatcher: forwards the node's events to the directory, the service catalog, the event log and
// the target file.
#pragma once

#include "app/agent/catalog/context.h"
#include "app/agent/catalog/event_log.h"
#include "app/agent/catalog/service_discovery.h"
#include "app/agent/catalog/service_feed.h"
#include "app/agent/catalog/target_file.h"
#include "app/agent/catalog/tracker.h"
#include "app/agent/view/view_driver.h"

namespace gossipod::app::agent {

class Dispatcher {
 public:
  // Borrows all arguments.
  Dispatcher(Context& context, NoticeQueue& notices, EventLog& events,
             const ServiceDiscovery::Listeners& listeners);

  void take_notices();
  void on_event(const Event& event, EventLog::Time happened);
  void on_user_event(const serf::Event& event);
  void expect(const ServiceFeed::Changes& removals) { feed_.expect(removals); }
  void on_progress(JoinProgress progress) { status_.on_progress(progress); }

 private:
  void publish(const Event& event, const MemberRecord* member);
  void publish(std::string_view kind, const MemberRecord& member);
  void publish(const StateChanged& change);
  void update_services(const std::string& node, EventLog::Time happened);
  void publish(ServiceFeed::Changes changes, EventLog::Time happened);
  void on_view(const View& view);

  Context& context_;
  NoticeQueue& notices_;
  EventLog& events_;
  const ServiceDiscovery::Listeners& listeners_;
  Tracker tracker_;
  TargetFile target_file_;
  ServiceFeed feed_;
  ViewDriver status_;
  EventLog::Time happened_;  // time of the event being processed
};

}  // namespace gossipod::app::agent
