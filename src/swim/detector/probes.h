// Probes: the one mechanism by which this node asks whether a member is alive (SWIM 3.1).
//
//   start ─────────── ping, repeated at growing intervals if the plan says so
//   + helpers_after ─ indirect pings through other members, and a ping by stream
//   + timeout ─────── the owner is told that no ack came
//
// A probe only collects evidence. Its owner decides what follows.
//
// Threads: none. Allocates: only when helpers are asked, or several probes run at once.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/context.h"
#include "swim/members/member_table.h"
#include "swim/sync/comparison.h"
#include "swim/sync/exchanges.h"
#include "swim/transmitter.h"

namespace gossipod::swim {

class ProbeOwner;

struct ProbePlan {
  enum class Helpers : std::uint8_t {
    silent,     // they only relay an ack
    nacking,    // they also report that none came
    witnesses,  // they also try a stream, and report at once if it is refused
    holders,    // the same, and the holders of the target's bonds are among them
  };
  Duration timeout{};    // 0: the owner is not told of one
  Duration valid_for{};  // replies count for this long, and in any case until the timeout
  std::optional<Duration> helpers_after{};  // none: direct pings only
  Helpers helpers = Helpers::nacking;
  bool stream = false;  // together with the helpers
  // An ack by stream does not end the probe: the owner wants to know whether datagrams pass.
  bool awaits_datagram = false;
  bool buddy = false;                       // tell a suspect of the suspicion (Lifeguard)
  std::optional<Incarnation> accuses_at{};  // tell it so, whatever we believe
  // The ping is repeated after that long (0: never), then at twice the interval each time, up to
  // repeat_max (0: only once).
  Duration repeat_after{};
  Duration repeat_max{};
  bool repeats_all = false;  // the stream and unanswered indirect pings are repeated too
  OperationId operation = 0;
};

struct Probe {
  struct Helper {
    IdentityRef who;
    bool knows_nacks = false;
    bool nacked = false;
  };
  ProbeOwner* owner = nullptr;
  ProbePlan plan;
  IdentityRef target;
  SequenceNumber sequence;
  TimePoint started;
  TimePoint helpers_at = never;
  TimePoint repeat_at = never;
  TimePoint timeout_at = never;
  Duration shifted{};  // the timeout, by stalls of this process
  bool extended = false;
  std::vector<Helper> helpers{};
  bool asks_uptime = false;
  bool asked_helpers = false;
  bool listens = false;       // our stream was accepted
  bool stream_acked = false;  // with awaits_datagram
  bool refused = false;       // our stream was
  bool bond_stands = false;   // a helper was refused, but its bond to the target is open

  [[nodiscard]] std::size_t nacks() const {
    return static_cast<std::size_t>(std::ranges::count(helpers, true, &Helper::nacked));
  }
};

// The calls get a copy of the probe, and may start and stop others.
class ProbeOwner {
 public:
  // The probe is over.
  virtual void on_ack(TimePoint /*now*/, const Probe& /*probe*/, TimePoint /*arrived*/,
                      Bytes /*payload*/) {}
  // A nack came, our stream was refused, or it was answered (awaits_datagram).
  virtual void on_evidence(TimePoint /*now*/, const Probe& /*probe*/) {}
  virtual void on_timeout(TimePoint /*now*/, const Probe& /*probe*/) {}

 protected:
  ProbeOwner() = default;
  ProbeOwner(const ProbeOwner&) = default;
  ProbeOwner& operator=(const ProbeOwner&) = default;
  ~ProbeOwner() = default;
};

class Probes {
 public:
  Probes(Context& context, MemberTable& table, const Comparison& comparison,
         Transmitter& transmitter, Exchanges& exchanges);

  SequenceNumber start(TimePoint now, ProbeOwner& owner, const IdentityRef& target,
                       const ProbePlan& plan);
  // Nothing more is sent, and there is no timeout. Replies count while they are valid.
  void stop(SequenceNumber sequence);
  // The same for all of the owner's probes of that member. Replies count until `until` at most.
  void stop_all(const ProbeOwner& owner, std::string_view name, TimePoint until);
  // Repeats the ping now, and from then on at least every `gap`.
  void hurry(TimePoint now, SequenceNumber sequence, Duration gap);
  // No reply to the owner's probes of that member counts any more.
  void cancel(const ProbeOwner& owner, std::string_view name);
  [[nodiscard]] Probe* find(SequenceNumber sequence);

  // --- Replies. False: no probe has that number.
  bool on_ack(TimePoint now, const Arrival& arrival, const wire::Ack& ack);
  bool on_nack(TimePoint now, const Endpoint& from, const wire::Nack& nack);
  void on_stream_opened(SequenceNumber sequence);
  void on_stream_ack(TimePoint now, SequenceNumber sequence);
  void on_stream_refused(TimePoint now, SequenceNumber sequence);

  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;
  // This process did not run until now. A step or reply that was missed gets its time, once.
  void on_stall(TimePoint now, Duration stall);

  // Smoothed as TCP does it; 0: not known yet.
  [[nodiscard]] Duration round_trip() const { return round_trip_; }
  void add_round_trip(Duration sample);

 private:
  [[nodiscard]] Probe* find_valid(TimePoint now, SequenceNumber sequence);
  [[nodiscard]] Probe take(Probe& probe);
  void ping(TimePoint now, const Probe& probe);
  void ping_by_stream(TimePoint now, Probe& probe);
  void repeat(TimePoint now, Probe& probe);
  void choose_helpers(const Probe& probe);
  void ask_helpers(TimePoint now, Probe& probe);
  void ask(TimePoint now, const Probe& probe, const Probe::Helper& helper);

  Context& context_;
  MemberTable& table_;
  const Comparison& comparison_;
  Transmitter& transmitter_;
  Exchanges& exchanges_;
  std::vector<Probe> probes_;
  Duration round_trip_{};
  std::vector<MemberIndex> chosen_;  // scratch
  std::vector<MemberIndex> extra_;   // scratch
};

}  // namespace gossipod::swim
