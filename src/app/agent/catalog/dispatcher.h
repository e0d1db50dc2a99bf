// Dispatcher: forwards the node's events to the directory, the service catalog, the event log and
// the target file.
#pragma once

#include <asio/steady_timer.hpp>

#include "app/agent/catalog/context.h"
#include "app/agent/catalog/event_log.h"
#include "app/agent/catalog/isolation_guard.h"
#include "app/agent/catalog/service_discovery.h"
#include "app/agent/catalog/target_file.h"
#include "app/agent/catalog/tracker.h"

namespace gossipod::app::agent {

class Dispatcher {
 public:
  // Borrows all arguments.
  Dispatcher(Context& context, NoticeQueue& notices, EventLog& events,
             const ServiceListener& service_listener);

  void take_notices();
  void on_event(const Event& event, EventLog::Time happened);
  void on_user_event(const serf::Event& event);
  void on_only_seed();

 private:
  void publish(const Event& event, const MemberRecord* member);
  void publish(std::string_view kind, const MemberRecord& member);
  void publish(const StateChanged& change);
  void update_services(const std::string& node, EventLog::Time happened);
  void count_members(bool graceful_leave);
  void update_blind_state();

  Context& context_;
  NoticeQueue& notices_;
  EventLog& events_;
  const ServiceListener& service_listener_;
  Tracker tracker_;
  TargetFile target_file_;
  IsolationGuard guard_;
  asio::steady_timer blind_timer_;
  bool rejoins_ = false;     // the snapshot has other members
  EventLog::Time happened_;  // time of the event being processed
};

}  // namespace gossipod::app::agent
