// IsolationWatch: local isolation detection (Config::self_doubt).
//
// While no member answers, it checks additional members and pings lost ones, so that the node
// rejoins soon after the network recovers. It reports the start and end of the isolation.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <vector>

#include "swim/context.h"
#include "swim/detector/detector.h"
#include "swim/detector/probes.h"
#include "swim/members/member_table.h"
#include "swim/sync/push_pull.h"
#include "swim/sync/reconnect.h"
#include "swim/token_bucket.h"

namespace gossipod::swim {

class IsolationWatch final : private ProbeOwner {
 public:
  IsolationWatch(Context& context, MemberTable& table, Reconnect& reconnect, PushPull& push_pull,
                 Probes& probes, Detector& detector)
      : context_{context},
        table_{table},
        reconnect_{reconnect},
        push_pull_{push_pull},
        probes_{probes},
        detector_{detector} {}

  // Call after every input.
  void update(TimePoint now);
  void on_deadline(TimePoint now);

 private:
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;

  [[nodiscard]] bool has_others() const;
  void check_others(TimePoint now, std::size_t count);
  void begin(TimePoint now);
  void end(TimePoint now);
  void emit(Event::Kind kind);

  Context& context_;
  MemberTable& table_;
  Reconnect& reconnect_;
  PushPull& push_pull_;
  Probes& probes_;
  Detector& detector_;
  TokenBucket rejoins_{3, std::chrono::seconds{5}};
  std::vector<MemberIndex> picked_;  // scratch
};

}  // namespace gossipod::swim
