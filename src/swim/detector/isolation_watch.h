// IsolationWatch: what this node does while nobody answers it (Config::self_doubt).
//
// It has more members checked, tells the application when the isolation begins and ends, and pings
// the members it has lost, so that it rejoins them soon after the network is back.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <vector>

#include "swim/context.h"
#include "swim/credit.h"
#include "swim/detector/detector.h"
#include "swim/detector/probes.h"
#include "swim/members/member_table.h"
#include "swim/sync/push_pull.h"
#include "swim/sync/reconnect.h"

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

  // After every input.
  void update(TimePoint now);
  void on_deadline(TimePoint now);

 private:
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;

  [[nodiscard]] bool has_others() const;
  void check_others(TimePoint now, std::size_t count);
  void begin(TimePoint now);
  void end(TimePoint now);
  void tell(Event::Kind kind);

  Context& context_;
  MemberTable& table_;
  Reconnect& reconnect_;
  PushPull& push_pull_;
  Probes& probes_;
  Detector& detector_;
  Credit rejoins_{3, std::chrono::seconds{5}};
  std::vector<MemberIndex> picked_;  // scratch
};

}  // namespace gossipod::swim
