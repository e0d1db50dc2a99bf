// UnitTrials: finds out whether the path to a member carries units of datagrams, which a firewall
// or a faulty driver may drop without notice. User datagrams have no acks, so they form units only
// after a trial: a unit of padding that ends with a ping, which the member must answer.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/time.h>

#include <cstdint>
#include <vector>

#include "swim/gossip/transmitter.h"
#include "swim/members/member_table.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

class UnitTrials final : private ProbeOwner {
 public:
  UnitTrials(const MemberTable& table, Transmitter& transmitter, Probes& probes)
      : table_{table}, transmitter_{transmitter}, probes_{probes} {}

  [[nodiscard]] bool allows_units(TimePoint now, const Endpoint& to) const;
  // A datagram was queued that must not be in a unit. A burst of them starts a trial.
  void on_single(TimePoint now, const Endpoint& to);

 private:
  struct Path {
    Endpoint to;
    TimePoint expires_at{};
    bool carries_units = false;
  };

  void start(TimePoint now, const Endpoint& to);
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;

  const MemberTable& table_;
  Transmitter& transmitter_;
  Probes& probes_;
  std::vector<Path> paths_;
  Endpoint burst_to_;
  std::uint32_t burst_datagrams_ = 0;
  TimePoint burst_at_ = TimePoint::min();
};

}  // namespace gossipod::swim
