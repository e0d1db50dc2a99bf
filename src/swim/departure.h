// Departure: completes a leave. The process may exit right afterwards, so a leave succeeds only
// once a member has acknowledged it and every live member has this node's multicast messages.
//
// Threads: not thread-safe.
#pragma once

#include <gossipod/swim/types.h>

#include <chrono>
#include <string>
#include <vector>

#include "swim/detector/bonds.h"
#include "swim/detector/detector.h"
#include "swim/gossip/dissemination.h"
#include "swim/gossip/piggyback.h"
#include "swim/health/observations.h"
#include "swim/members/node_view.h"
#include "swim/members/reconnect.h"
#include "swim/multicast/broadcasts.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

// After this, a leave refuses new messages, because a steady stream is never all acknowledged.
inline constexpr Duration leave_sending_grace = std::chrono::seconds{1};

struct DepartureParts : NodeView {
  const Dissemination& dissemination_;
  const Piggyback& piggyback_;
  Broadcasts& broadcasts_;
  const Reconnect& reconnect_;
  Probes& probes_;
  Detector& detector_;
  const Bonds& bonds_;
  const Observations& observed_;
};

class Departure final : private DepartureParts, private ProbeOwner {
 public:
  // `by` is the member in whose name the leave is announced.
  Departure(const DepartureParts& parts, IdentityRef by);

  // Call for each request to leave, after the leave message has been queued.
  void begin(TimePoint now, OperationId operation);
  // Call once the inputs have been processed, and after each packet that is sent.
  void settle(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return round_at_; }
  // What the leave waits for besides gossip, as of the last round. Empty if nothing.
  [[nodiscard]] const std::string& obstacle() const { return obstacle_; }

 private:
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;
  void on_timeout(TimePoint now, const Probe& probe) override;
  [[nodiscard]] bool take_turn_to_check(TimePoint now);
  void run_round(TimePoint now);
  void announce(TimePoint now);
  void gossip_by_pings(TimePoint now);
  [[nodiscard]] const std::vector<MemberIndex>& next_live_members(std::size_t count) {
    return peers_.select(count, Peers::live, {}, InTurn{next_slot_});
  }
  void announce_if_others_leave(TimePoint now);
  void announce_to(TimePoint now, const IdentityRef& member);
  void check(TimePoint now, MemberIndex member);
  void check_udp(TimePoint now, const std::vector<Outbox::Laggard>& behind);
  [[nodiscard]] bool is_gossiped(TimePoint now) const;
  [[nodiscard]] bool may_be_cut_off() const;
  [[nodiscard]] bool doubts_death(TimePoint now, const Row& member) const;
  [[nodiscard]] std::vector<Outbox::Laggard> laggards(TimePoint now) const;
  void finish(TimePoint now, bool succeeded);

  PeerSelector peers_{context_, table_};
  IdentityRef by_;
  std::vector<OperationId> operations_;
  std::vector<IdentityRef> without_udp_;  // they have answered only over TCP since the request
  std::string obstacle_;
  TimePoint began_{};
  TimePoint first_began_ = never;  // if the request was repeated
  TimePoint round_at_ = never;
  TimePoint checked_at_ = TimePoint::min();
  std::uint32_t rounds_ = 0;     // since the last request
  std::uint32_t next_slot_ = 0;  // in the member table
  bool acknowledged_ = false;
  bool was_cut_off_ = false;  // with no member left
  bool had_members_ = false;
};

}  // namespace gossipod::swim
