// UptimeQueries: pings that only ask a member for its uptime, when History wants to know whether
// it is still the same process, or still slow. Probes adds the question and passes the answer on.
#pragma once

#include "swim/health/observations.h"
#include "swim/members/node_view.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

class UptimeQueries final : private NodeView, private ProbeOwner {
 public:
  UptimeQueries(Context& context, Observations& observed, const MemberTable& table, Probes& probes)
      : NodeView{context, table}, observed_{observed}, probes_{probes} {}

  void on_deadline(TimePoint now) {
    const Config& config = context_.config;
    while (const IdentityRef who = observed_.history.poll_query(now, config.probing_interval)) {
      const auto member = table_.find_live(who->name());
      if (!member) continue;
      probes_.start(now, *this, table_[*member].identity,
                    {.valid_for = probes_.slowest_ack(), .measures = true});
    }
  }

 private:
  Observations& observed_;
  Probes& probes_;
};

}  // namespace gossipod::swim
