// Feed: what happens in the node, passed on to the directory, the event log and the target file.
#pragma once

#include <asio/steady_timer.hpp>

#include "app/agent/catalog/blindness.h"
#include "app/agent/catalog/context.h"
#include "app/agent/catalog/event_log.h"
#include "app/agent/catalog/target_file.h"
#include "app/agent/catalog/tracker.h"

namespace gossipod::app::agent {

class Feed {
 public:
  // Borrows all three.
  Feed(Context& context, Inbox& inbox, EventLog& events);

  void take_notices();
  void on_event(const Event& event, EventLog::Time happened);
  void on_user_event(const serf::Event& event);
  void on_joined();

 private:
  void publish(const Event& event, const MemberRecord* member);
  void publish(std::string_view kind, const MemberRecord& member);
  void count_members(bool goodbye);
  void follow_blindness();

  Context& context_;
  Inbox& inbox_;
  EventLog& events_;
  Tracker tracker_;
  TargetFile target_file_;
  Blindness blindness_;
  asio::steady_timer blind_timer_;
  bool may_be_alone_ = false;  // one seed, which may be ourselves
  EventLog::Time happened_;    // of the event in hand
};

}  // namespace gossipod::app::agent
