// Prober: SWIM's protocol period (SWIM 3.1, 4.3) with Lifeguard's local health (LHA-Probe). It
// probes one member per interval and reports the result to the detector. Nothing else in the
// detector delays or cancels this.
//
// Both timeouts of a probe are stretched by local health; memberlist stretches only the second.
// The order is that of ProbeSchedule, else a shuffled round robin.
//
// It also sends the pings that the application asks for.
#pragma once

#include <gossipod/swim/types.h>

#include <optional>
#include <utility>

#include "swim/detector/detector.h"
#include "swim/detector/probe_schedule.h"
#include "swim/health/observations.h"
#include "swim/members/peer_selector.h"
#include "swim/sync/reaper.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

struct ProberParts {
  Context& context_;
  MemberTable& table_;
  Reaper& reaper_;
  Probes& probes_;
  Detector& detector_;
  Observations& observed_;
  const JoinPhase& phase_;
};

class Prober final : private ProberParts, private ProbeOwner {
 public:
  explicit Prober(const ProberParts& parts) : ProberParts{parts} {}

  // Also call after an address change, because acks to the old address are lost.
  void begin(TimePoint now);
  void on_wall_clock(Duration ahead) { schedule_.on_wall_clock(ahead); }
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return running_ ? never : tick_at_; }

  // Returns the target or helper of the running probe that has this address.
  [[nodiscard]] std::optional<MemberIndex> asked(SequenceNumber sequence, const Endpoint& at) const;
  [[nodiscard]] std::optional<MemberIndex> asked_helper(SequenceNumber sequence,
                                                        const Endpoint& at) const;
  // Returns the member that answered a probe directly since the last call, if any.
  [[nodiscard]] const IdentityRef& answered() const { return answered_; }
  [[nodiscard]] IdentityRef take_answered() { return std::exchange(answered_, IdentityRef{}); }
  // The same for an answer that came late, through a helper or over TCP.
  [[nodiscard]] IdentityRef take_answered_indirectly() {
    return std::exchange(answered_indirectly_, IdentityRef{});
  }

  // Sends one ping for the application. The result does not affect failure detection.
  void ping(TimePoint now, OperationId operation, const IdentityRef& target, bool stream = false);

 private:
  struct Running {
    SequenceNumber sequence;
    Incarnation incarnation;
  };
  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;
  void on_evidence(TimePoint now, const Probe& probe) override;
  void on_timeout(TimePoint now, const Probe& probe) override;

  [[nodiscard]] bool is_running(const Probe& probe) const {
    return running_ && running_->sequence == probe.sequence;
  }
  [[nodiscard]] const Probe* find_running(SequenceNumber sequence) const;
  [[nodiscard]] std::optional<MemberIndex> next_target(TimePoint now);
  [[nodiscard]] Duration until_helpers_are_asked() const;
  void start(TimePoint now);
  void end(TimePoint now);
  void succeed(TimePoint now, const Probe& probe, Duration took);
  void judge(TimePoint now, const Probe& probe);

  ProbeSchedule schedule_{context_, observed_, phase_, table_};
  std::optional<Running> running_;
  IdentityRef answered_;
  IdentityRef answered_indirectly_;
  PeerSelector peers_{context_, table_};
  TimePoint tick_at_ = never;
};

}  // namespace gossipod::swim
