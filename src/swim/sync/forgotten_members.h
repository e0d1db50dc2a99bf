// ForgottenMembers: the members that the reaper has removed from the table.
//
// A member that was paused or cut off may still report them as alive. A restarted process can have
// the same name, address and incarnation, so such a report cannot be rejected. It is applied when
// the forgotten member has answered a ping.
//
// Bounded: the oldest of limits::lost_members_max entries is evicted. While many pings are under
// way, as after a long partition, further reports are applied at once.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <string>
#include <vector>

#include "swim/claims/claims.h"
#include "swim/members/node_view.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

class ForgottenMembers final : private NodeView, private ProbeOwner {
 public:
  ForgottenMembers(Context& context, const MemberTable& table, Claims& claims, Probes& probes)
      : NodeView{context, table}, claims_{claims}, probes_{probes} {}

  void add(const Row& row);
  // Returns true if the claim waits for a ping. `sender` is the address of the reporting member.
  [[nodiscard]] bool defers(TimePoint now, const wire::Alive& claim, const Sender& sender);

 private:
  struct Entry {
    std::string name;
    Endpoint endpoint;
    Incarnation incarnation;
    TimePoint gone_at;
    TimePoint pinged_until = TimePoint::min();
  };

  [[nodiscard]] bool knows_of_end(const Endpoint& sender, const Entry& entry) const;
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;

  Claims& claims_;
  Probes& probes_;
  std::vector<Entry> entries_;
};

}  // namespace gossipod::swim
