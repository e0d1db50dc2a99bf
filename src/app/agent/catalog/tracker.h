// Tracker: keeps the directory and the recorder in step with the node.
//
// SWIM's events say who a member is and how it is; none is lost, but they may lag. Notices say what
// only Serf's layer knows (leaving, forced out, reaped), and fill the recorder. Those of a turn
// must be given before its events.
#pragma once

#include <gossipod/event.h>

#include <deque>
#include <functional>
#include <map>
#include <string>

#include "app/agent/catalog/inbox.h"

namespace gossipod::app::agent {

class Tracker {
 public:
  // For changes that are no events of SWIM. `kind` is that of the stream.
  using OnChange = std::function<void(std::string_view kind, const MemberRecord&)>;
  // With the member after it; null if the event is about none.
  using OnEvent = std::function<void(const Event&, const MemberRecord*)>;

  // Borrows all three.
  Tracker(std::string self, const MemberMonitor& monitor, Directory& directory, Recorder& recorder,
          OnEvent on_event, OnChange on_change);

  void on_notice(Notice notice);
  void on_event(Event event);

 private:
  [[nodiscard]] serf::Status status_of(std::string_view name) const;
  void apply_status(const std::string& name);
  void mark_removed(MemberRecord member);
  void record(const std::string& name, Step step);
  [[nodiscard]] std::uint32_t confirmations(std::string_view name) const;

  std::string self_;
  const MemberMonitor& monitor_;
  Directory& directory_;
  Recorder& recorder_;
  OnEvent on_event_;
  OnChange on_change_;
  std::map<std::string, serf::Status, std::less<>> statuses_;
  std::deque<WallTime> late_turns_;
  std::uint32_t health_score_ = 0;
};

}  // namespace gossipod::app::agent
