// SupportFinder: pings the new members that have not answered their greeting. The ack shows that a
// member runs without replicated state; silence leaves open whether UDP is blocked.
#pragma once

#include <chrono>

#include "base/token_bucket.h"
#include "swim/members/node_view.h"
#include "swim/state/replicas.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

class SupportFinder : private NodeView {
 public:
  // `owner` gets the results.
  SupportFinder(Context& context, const MemberTable& table, Replicas& replicas, Probes& probes,
                ProbeOwner& owner)
      : NodeView{context, table}, replicas_{replicas}, probes_{probes}, owner_{owner} {}

  void add(TimePoint now, MemberIndex member);
  // The application waits for the results.
  void hurry(TimePoint now);
  void settle(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return due_; }

 private:
  static constexpr Duration ping_gap = std::chrono::milliseconds{2};

  Replicas& replicas_;
  Probes& probes_;
  ProbeOwner& owner_;
  TimePoint due_ = never;
  TokenBucket rate_{128, ping_gap};
};

}  // namespace gossipod::swim
