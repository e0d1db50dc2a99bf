// Prober: whom to ping next, when to ask others, and the verdict (SWIM 3.1, 4.3; Lifeguard's
// LHA-Probe). One member at a time, in round robin order: that of ProbeSchedule, else a random one.
//
//   start ── ping ──────────────────────────────► ack: alive
//     + ack_timeout ── ping-req to k others ────► ack, relayed or late: alive
//                   └─ ping by stream ──────────► ack: alive, and a warning
//     + indirect_ack_timeout ── verdict ────────► suspect
//
// Both times are stretched by local health. memberlist-compatible, but the ack timeout is stretched
// too, as Lifeguard has it, and the first probe comes at a really random time.
//
// By default others are asked sooner (adaptive_ack_timeout), the verdict falls when all of them say
// that they got no answer either (early_verdict), and whoever fails a probe is checked before it is
// suspected (private_checks): see Checks.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <optional>
#include <utility>
#include <vector>

#include "swim/checks.h"
#include "swim/claims.h"
#include "swim/context.h"
#include "swim/member_table.h"
#include "swim/probe_schedule.h"
#include "swim/reaper.h"
#include "swim/transmitter.h"

namespace gossipod::swim {

class Prober {
 public:
  Prober(Context& context, MemberTable& table, Claims& claims, Reaper& reaper,
         Transmitter& transmitter, Checks& checks)
      : context_{context},
        table_{table},
        claims_{claims},
        reaper_{reaper},
        transmitter_{transmitter},
        checks_{checks},
        schedule_{context, table} {}

  void begin(TimePoint now);
  void on_wall_clock(Duration ahead) { schedule_.on_wall_clock(ahead); }
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;

  // False: not ours.
  bool on_ack(TimePoint now, TimePoint arrived, const wire::Ack& ack);
  bool on_nack(TimePoint now, SequenceNumber sequence);
  // Whom we have asked with that number and at that address: the target, or who asks it for us.
  [[nodiscard]] std::optional<MemberIndex> asked(SequenceNumber sequence, const Endpoint& at) const;
  void on_stream_ack(SequenceNumber sequence);
  void on_stream_refused(TimePoint now, SequenceNumber sequence);
  // The process was stopped: what runs is void.
  void excuse(TimePoint now);

  // A member whose datagrams go unanswered and that is to be asked by stream.
  struct Fallback {
    IdentityRef target;
    SequenceNumber sequence;
    TimePoint deadline;
  };
  [[nodiscard]] std::optional<Fallback> poll_fallback();
  [[nodiscard]] bool wants_fallback() const { return fallback_.has_value(); }
  // Who answered a probe directly since this was last asked, if somebody did.
  [[nodiscard]] IdentityRef take_answered() { return std::exchange(answered_, IdentityRef{}); }

  // A ping the application asked for: one datagram, no consequences.
  void ping(TimePoint now, OperationId operation, const IdentityRef& target);

 private:
  struct Probe {
    MemberIndex target;
    IdentityRef identity;
    Incarnation incarnation;
    SequenceNumber sequence;
    TimePoint started;
    TimePoint ask_others_at;
    TimePoint verdict_at;
    std::uint32_t nacks_expected = 0;
    std::uint32_t nacks_received = 0;
    std::uint32_t asked = 0;  // others
    bool asked_others = false;
    bool contacted = false;  // by stream
    bool refused = false;    // the same
  };
  struct Ping {
    OperationId operation = 0;
    IdentityRef target;
    SequenceNumber sequence;
    TimePoint started;
    TimePoint deadline;
  };
  void begin_ticking(TimePoint now);
  void start(TimePoint now);
  void ask_others(TimePoint now);
  void ask(TimePoint now, bool tells_suspect);
  [[nodiscard]] Duration until_others_are_asked() const;
  void judge(TimePoint now);
  void succeed(TimePoint now);
  void tell_answer(TimePoint now, const Probe& probe, Duration took);
  void end_probe(TimePoint now);
  [[nodiscard]] std::optional<MemberIndex> next_target(TimePoint now);
  void expire_pings(TimePoint now);
  void tell_health(TimePoint now, std::uint32_t before);

  Context& context_;
  MemberTable& table_;
  Claims& claims_;
  Reaper& reaper_;
  Transmitter& transmitter_;
  Checks& checks_;
  ProbeSchedule schedule_;
  Duration round_trip_{};  // of probes, as TCP averages it; 0: none yet
  std::optional<Probe> probe_;
  std::optional<Fallback> fallback_;
  IdentityRef answered_;
  std::vector<Ping> pings_;
  std::vector<MemberIndex> helpers_;  // scratch
  TimePoint tick_at_ = never;
};

}  // namespace gossipod::swim
