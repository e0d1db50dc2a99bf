// IsolationWatch: local isolation detection (Config::self_doubt).
//
// While no member answers, it checks additional members, so that the node notices soon when the
// network recovers. It reports the start and end of the isolation.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>

#include "swim/detector/detector.h"
#include "swim/health/observations.h"
#include "swim/members/peer_selector.h"
#include "swim/members/reconnect.h"
#include "swim/sync/push_pull_schedule.h"

namespace gossipod::swim {

struct IsolationWatchParts : NodeView {
  Reconnect& reconnect_;
  PushPullSchedule& push_pull_;
  Detector& detector_;
  Observations& observed_;
  const JoinPhase& phase_;
};

class IsolationWatch : private IsolationWatchParts {
 public:
  explicit IsolationWatch(const IsolationWatchParts& parts) : IsolationWatchParts{parts} {}

  // Call after every input.
  void update(TimePoint now);
  void on_deadline(TimePoint now);

 private:
  [[nodiscard]] bool has_others() const;
  void check_others(TimePoint now, std::size_t count);
  void begin(TimePoint now);
  void end(TimePoint now);
  void emit(Event::Kind kind);

  PeerSelector peers_{context_, table_};
};

}  // namespace gossipod::swim
