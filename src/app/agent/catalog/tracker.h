// Tracker: keeps the directory and the recorder in sync with the node.
//
// SWIM events give each member's identity and state; they may lag but are never lost. Notices add
// the Serf status (leaving, forced out, reaped) and fill the recorder. Pass the notices of an
// event-loop iteration before its events.
#pragma once

#include <gossipod/event.h>

#include <deque>
#include <functional>
#include <map>
#include <string>

#include "app/agent/catalog/notice_queue.h"

namespace gossipod::app::agent {

class Tracker {
 public:
  // Reports changes that have no SWIM event. `kind` is the event kind in the HTTP stream.
  using OnChange = std::function<void(std::string_view kind, const MemberRecord&)>;
  // Receives the updated member, or null if the event does not concern a known member.
  using OnEvent = std::function<void(const Event&, const MemberRecord*)>;

  // Borrows the three references.
  Tracker(std::string self, const MemberMonitor& monitor, Directory& directory, Recorder& recorder,
          OnEvent on_event, OnChange on_change);

  void on_notice(Notice notice);
  void on_event(Event event);
  // Adds a failed member that is known from the snapshot, and so has no SWIM event.
  void add_absent(const serf::Member& absent);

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
