// Probes: sends every liveness probe of this node (SWIM 3.1).
//
//   start ─────────── ping, repeated at growing intervals if the plan says so
//   + helpers_after ─ indirect pings through other members, and a TCP ping
//   + timeout ─────── the owner is notified that no ack arrived
//
// A probe only collects evidence. Its owner decides what follows.
//
// Threads: not thread-safe. Allocates only for helpers and for concurrent probes.
#pragma once

#include <gossipod/swim/types.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "swim/gossip/transmitter.h"
#include "swim/health/observations.h"
#include "swim/members/comparison.h"
#include "swim/members/peer_selector.h"
#include "swim/unicast/exchanges.h"
#include "wire/nack_meaning.h"

namespace gossipod::swim {

inline constexpr std::uint8_t first_protocol_with_stream_pings = 3;

class ProbeOwner;

struct ProbePlan {
  enum class Helpers : std::uint8_t {
    silent,     // they only relay an ack
    nacking,    // they also report that none came
    witnesses,  // they also try TCP, and report a refused connection at once
  };
  Duration timeout{};    // 0: the owner gets no timeout callback
  Duration valid_for{};  // replies count for this long, and in any case until the timeout
  std::optional<Duration> helpers_after{};  // none: direct pings only
  Helpers helpers = Helpers::nacking;
  bool stream = false;  // also ping over TCP when the helpers are asked, or else at once
  // A TCP ack does not end the probe, because the owner wants to know whether UDP works.
  bool awaits_datagram = false;
  bool measures = false;                    // the ack is a sample of the round-trip time
  bool buddy = false;                       // notify a suspect of the suspicion (Lifeguard)
  std::optional<Incarnation> accuses_at{};  // send this suspicion regardless of local state
  // The ping is repeated after that long (0: never), then at twice the interval each time, up to
  // repeat_max (0: only once).
  Duration repeat_after{};
  Duration repeat_max{};
  bool repeats_all = false;      // the stream and unanswered indirect pings are repeated too
  std::uint64_t owner_data = 0;  // any value that the owner needs with the result
  std::uint64_t session = 0;     // wire::Ping::session; unless 0, it asks for Probe::support
  IdentityRef only_through{};    // one indirect ping through this member, instead of a direct one
  IdentityRef leave_by{};        // the ping carries this node's leave, in that member's name
  bool ends_unit = false;        // see UnitTrials
  bool is_short = false;         // neither the ping nor its ack carries gossip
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
  TimePoint stream_at = never;  // when the first TCP ping began
  TimePoint repeat_at = never;
  TimePoint timeout_at = never;
  Duration shifted{};  // how far local stalls have postponed the timeout
  bool extended = false;
  std::vector<Helper> helpers{};
  bool asks_uptime = false;
  bool asked_helpers = false;
  bool listens = false;       // the TCP connection was accepted
  bool stream_acked = false;  // with awaits_datagram
  bool refused = false;       // the TCP connection was refused
  std::uint8_t support = 0;   // wire::Ack::multicast
  bool has_state = false;     // according to its ack
  bool cold = false;          // Arrival::cold of its ack
  bool bond_open = false;     // a helper was refused, but its bond to the target is open

  [[nodiscard]] std::size_t nacks() const {
    return static_cast<std::size_t>(std::ranges::count(helpers, true, &Helper::nacked));
  }
};

// Callbacks receive a copy of the probe, and may start and stop probes.
class ProbeOwner {
 public:
  // The probe is over.
  virtual void on_ack(TimePoint /*now*/, const Probe& /*probe*/, TimePoint /*arrived*/,
                      Bytes /*payload*/) {}
  // A nack arrived, or the TCP ping was refused or (with awaits_datagram or a session)
  // acknowledged.
  virtual void on_evidence(TimePoint /*now*/, const Probe& /*probe*/) {}
  virtual void on_timeout(TimePoint /*now*/, const Probe& /*probe*/) {}

 protected:
  ~ProbeOwner() = default;
};

struct ProbesParts {
  Context& context_;
  MemberTable& table_;
  const Comparison& comparison_;
  Transmitter& transmitter_;
  Exchanges& exchanges_;
  Observations& observed_;
};

class Probes final : private ProbesParts, private StreamOwner {
 public:
  explicit Probes(const ProbesParts& parts) : ProbesParts{parts} { probes_.reserve(1); }

  SequenceNumber start(TimePoint now, ProbeOwner& owner, const IdentityRef& target,
                       const ProbePlan& plan);
  // Stops sending and cancels the timeout. Replies are still accepted while they are valid.
  void stop(SequenceNumber sequence);
  // Stops all of the owner's probes of a member. Replies are accepted until `until` at the latest.
  void stop_all(const ProbeOwner& owner, std::string_view name, TimePoint until);
  // Repeats the ping now, and from then on at least every `gap`.
  void hurry(TimePoint now, SequenceNumber sequence, Duration gap);
  // Discards the owner's probes of a member, so that replies are ignored.
  void cancel(const ProbeOwner& owner, std::string_view name);
  [[nodiscard]] Probe* find(SequenceNumber sequence);
  // True if a probe may still report a timeout.
  [[nodiscard]] bool is_waiting() const;
  [[nodiscard]] bool is_waiting_for(std::string_view name) const;

  // --- Replies. These return false if no probe has the sequence number.
  bool on_ack(TimePoint now, const Arrival& arrival, const wire::Ack& ack);
  bool on_nack(TimePoint now, const Endpoint& from, const wire::ProbeNack& nack);

  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;
  // Handles an event-loop stall that ended now. A missed step or reply is given extra time once.
  void on_stall(TimePoint now, Duration stall);

  // The longest round trip that is measured.
  [[nodiscard]] Duration slowest_ack() const;

 private:
  // TCP pings. Their owner_data is ProbePlan::session.
  void on_opened(const Exchange& exchange) override;
  void on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) override;
  void on_closed(TimePoint now, const Exchange& exchange, const Error* why) override;

  [[nodiscard]] Probe* find_valid(TimePoint now, SequenceNumber sequence);
  [[nodiscard]] Probe take(Probe& probe);
  void measure(TimePoint now, const Probe& probe, Duration took, bool is_from_target);
  void ping(TimePoint now, const Probe& probe);
  void ping_by_stream(TimePoint now, Probe& probe);
  void repeat(TimePoint now, Probe& probe);
  void choose_helpers(const Probe& probe);
  void ask_helpers(TimePoint now, Probe& probe);
  void ask(TimePoint now, const Probe& probe, const Probe::Helper& helper);

  std::vector<Probe> probes_;
  std::vector<MemberIndex> chosen_;  // scratch
  PeerSelector peers_{context_, table_};
};

}  // namespace gossipod::swim
