// Detector: the state machine of each member that may have failed. docs/failure_detection.md has
// the diagram and the guarantees.
//
// Every failed probe leads to an ack or to a suspicion whose ordinary timeout starts at that probe,
// or for a late member (History::patience) when its ack is overdue.
// The states here decide only whether the member is declared dead sooner, and whether the suspicion
// is gossiped. Healthy members and ordinary suspects have no case.
//
// detector.cc has the transitions, and last_calls.cc the final probes of ordinary suspects.
//
// Threads: not thread-safe. Allocates only when a member is checked.
#pragma once

#include <gossipod/swim/types.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/token_bucket.h"
#include "swim/claims/claims.h"
#include "swim/detector/verdicts.h"
#include "swim/gossip/gossip_schedule.h"
#include "swim/health/observations.h"
#include "swim/health/stall_shift.h"
#include "swim/members/comparison.h"
#include "swim/members/node_view.h"
#include "swim/sync/push_pull_schedule.h"
#include "swim/unicast/probes.h"

namespace gossipod::swim {

struct DetectorParts : NodeView {
  Claims& claims_;
  Comparison& comparison_;
  const GossipSchedule& gossip_;
  PushPullSchedule& push_pull_;
  Probes& probes_;
  Observations& observed_;
  Verdicts& verdicts_;
};

class Detector final : private DetectorParts, private ProbeOwner {
 public:
  // Why a member is checked, from the weakest reason to the strongest.
  enum class Trigger : std::uint8_t {
    peer_suspicion,  // another member suspects it
    silence,         // no member answers this node
    probe_failed,    // the regular probe failed
    bond_broken,     // a bond was refused, or ended in a way that a middlebox may have caused
    bond_closed,     // a direct bond was closed in order, so its process has ended
  };

  explicit Detector(const DetectorParts& parts) : DetectorParts{parts} {}

  void on_probe_answered(TimePoint now, const Probe& probe);
  // `incarnation` is the target's incarnation when the probe started.
  void on_probe_failed(TimePoint now, const Probe& probe, Incarnation incarnation);
  void check(TimePoint now, MemberIndex member, Trigger trigger);
  // The members whose outgoing bonds have closed normally report the crash. This node checks only
  // if they do not, because further suspicions would delay the report of the death.
  void on_incoming_bond_closed(TimePoint now, MemberIndex holder);
  // Notifies a member that it is accused, so that it can refute the accusation.
  void challenge(TimePoint now, const IdentityRef& who, Incarnation incarnation);
  // This node's isolation has ended.
  void on_reconnected(TimePoint now);

  [[nodiscard]] bool is_checking(std::string_view name) const;
  [[nodiscard]] bool is_checking() const { return !cases_.empty(); }
  // Returns how many more checks a weak trigger may start.
  [[nodiscard]] std::size_t room() const;

  // Must run before Verdicts expires suspicions.
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;
  void on_stall(TimePoint now, Duration stall);

 private:
  enum class State : std::uint8_t {
    opened,       // the initial state, left within the same call
    standby,      // other members are expected to check it first, or its ack to be late
    checking,     // it is probed by all routes at once
    refused,      // its process has ended and its port is closed; it may be restarting
    accused,      // the refusals persisted; it has a short time to refute the suspicion
    confirming,   // it is probed for the last time
    confirmed,    // it was refused again, and is dead at dead_at
    unreachable,  // suspected only locally, because there is no witness
  };
  struct Case {
    IdentityRef who;
    Incarnation incarnation;
    Trigger trigger = Trigger::peer_suspicion;
    State state = State::opened;
    TimePoint began;
    TimePoint silent_since;
    TimePoint suspect_at = never;  // when plain SWIM would have suspected it
    TimePoint next_at = never;     // when this state ends, unless a probe ends it
    TimePoint dead_at = never;     // the earliest time at which refusals make it dead
    StallShift shift{};
    std::size_t cluster_size = 0;  // when a probe of the protocol period failed
    std::optional<SequenceNumber> probe{};
    std::uint8_t checks_while_connected = 0;
    bool witnessed = false;                 // a helper could not reach it either
    bool was_refused = false;               // in any probe
    bool vetoed = false;                    // a helper's bond to it is open
    std::optional<SequenceNumber> watch{};  // the pings that go on until it answers
  };

  void on_ack(TimePoint now, const Probe& probe, TimePoint arrived, Bytes payload) override;
  void on_evidence(TimePoint now, const Probe& probe) override;
  void on_timeout(TimePoint now, const Probe& probe) override;

  [[nodiscard]] Case* find(std::string_view name);
  [[nodiscard]] Case* case_of(const Probe& probe);
  [[nodiscard]] std::optional<MemberIndex> member_of(const Identity& who) const;
  // Returns nullopt if the member is gone, has moved or has a new incarnation.
  [[nodiscard]] std::optional<MemberIndex> subject(const Case& one) const;
  [[nodiscard]] std::ptrdiff_t watched() const;
  // Returns null if the member needs no check or the limit is reached.
  Case* open(TimePoint now, MemberIndex member, Trigger trigger);
  void close(const Case& one);  // also ignores further replies to its probes
  void erase(const Case& one);

  void escalate(TimePoint now, Case& one, Trigger trigger);
  void start_probe(TimePoint now, Case& one, State state);
  void wait(Case& one, State state, TimePoint until);
  void advance(TimePoint now, Case& one);

  [[nodiscard]] bool has_crashed(const Case& one, const Probe& probe, bool timed_out) const;
  void on_refusal(TimePoint now, Case& one, MemberIndex member);
  void on_silence(TimePoint now, Case& one, MemberIndex member, bool host_listens);
  void watch(TimePoint now, Case& one);
  void on_alive(TimePoint now, const Case& one);
  void declare_dead(TimePoint now, const Case& one, MemberIndex member);
  [[nodiscard]] Finding finding(TimePoint now, const Case& one, MemberIndex member,
                                bool host_listens) const;

  // --- last_calls.cc
  void send_final_probes(TimePoint now);
  // An ack is valid once and briefly, so that a replayed ack cannot keep a dead member alive.
  [[nodiscard]] Duration final_probe_validity(const Identity& who) const {
    return 4 * context_.config.ack_timeout + 2 * observed_.round_trip_to(who.name());
  }
  [[nodiscard]] bool verifies(TimePoint now, const Suspicions::Call& call);
  [[nodiscard]] bool calls_by_stream(const Suspicions::Call& call) const;

  std::vector<Case> cases_;
  // 16 per ack timeout: enough for a lossy network, and little when half of the cluster is cut off.
  TokenBucket final_probes_{16, context_.config.ack_timeout / 16};
};

}  // namespace gossipod::swim
