// Observer: the one seam for logs, metrics and traces. The library states typed facts; the
// application turns them into lines, counters or spans. The command's --trace, the simulator's hash
// and a log are observers of the same facts.
#pragma once

#include <gossipod/export.h>
#include <gossipod/time.h>

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace gossipod::inline v0 {

struct Fact {
  enum class Level : std::uint8_t { trace, debug, info, warning, error };

  // Stable numbers. Their names are to_string(Id).
  //
  // The comment above each is its row in docs/metrics.md: "level: fields. When". `python3
  // tools/doc_tables.py` regenerates that page.
  enum class Id : std::uint16_t {
    // trace: message (`PING`, `PING-REQ`, `ACK`, `NACK`, `USER`, `MULTICAST`, `STATE`, or
    // `BROADCAST` and one of `JOIN`, `ALIVE`, `SUSPECT`, `CONFIRM`, `LEAVE`, `USER`), peer, member,
    // then sequence,
    // incarnation, bytes or id, and piggyback (1 if not the first message of its packet). A message
    // was sent in a packet.
    message_sent = 1,
    // trace: as for `message_sent`. A message was received in a packet.
    message_received = 2,
    // warning, limited: reason, from (omitted for `overload`, which has no single source), detail
    // (the local and remote settings if labels or keys differ; never a key). A packet was dropped.
    // The `drop_` counter for the reason counts it.
    packet_dropped = 3,
    // warning, limited: as for `packet_dropped`. A TCP connection was dropped. The `stream_drop_`
    // counter for the reason counts it. Info if a member that is not alive does not respond.
    stream_dropped = 4,
    // info: member. A probe timed out.
    probe_failed = 5,
    // info: member, by. The member is suspected of having failed.
    suspected = 6,
    // info: member, by. Another member confirmed the suspicion.
    confirmed = 7,
    // info: member, by. The member was declared dead.
    died = 8,
    // info: member, by. The member left gracefully.
    member_left = 9,
    // info: member, by (empty). The member joined or rejoined.
    joined = 10,
    // info: member, by (empty). The member's metadata changed.
    updated = 11,
    // info: member, by (empty). A suspect member is alive again.
    alive_again = 12,
    // warning, limited: incarnation, by. This node refuted a report that it had failed.
    refuted = 13,
    // warning, limited: member, known, claimed. Two addresses use the same member name.
    // Repetitions are not logged.
    conflict = 14,
    // warning, limited: peer, reason. A push-pull failed or was rejected. Info if a member that is
    // not alive does not respond.
    push_pull_failed = 15,
    // warning, limited: member. The member answers a new TCP connection, but not packets.
    stream_fallback = 16,
    // debug: score. The local health score changed.
    health_changed = 17,
    // warning, limited: lateness_ns. The event loop stalled: the process was stopped, swapped out
    // or starved of CPU, or the machine was suspended.
    late_turn = 18,
    // info, or warning: name, address, body, features, why. The node started. `body` is the I/O
    // backend. `features` lists the io_uring features in use (`single_issuer`, `multishot_receive`,
    // `registered_files`); each has a slower fallback. `why` explains why automatic selection did
    // not choose io_uring. The first node of a loop logs a warning if the system denies io_uring.
    started = 19,
    // info. The node stopped.
    stopped = 20,
    // debug, limited: peer, reason. The operating system failed to send a datagram.
    send_failed = 21,
    // warning, limited: member, reason. A membership update was invalid, exceeded a quota
    // (`drop_members`, `drop_names` or their per-source variants), or was rejected by the delegate.
    claim_refused = 22,
    // error: what. An application handler threw an exception.
    handler_failed = 23,
    // warning: by. This node was declared dead and is leaving, as set by `with_on_own_death`.
    gave_up = 24,
    // info: name, reason. A seed's host name has no address, or the lookup failed.
    unresolved = 25,
    // info, or warning: address, why. The node selected or changed its advertised address, because
    // it is bound to all addresses and `with_advertise` is not set. A warning means that no address
    // is suitable yet; the node retries when the network changes.
    address_chosen = 26,
    // warning: member (the last one that answered, if known), silence (always 1). No member has
    // answered for four probing intervals: this node is isolated, or all others have failed.
    isolated = 27,
    // warning: why. The node temporarily keeps no idle TCP connections (`with_watch_connections`).
    // Crashes are
    // then detected after 5 to 6 s.
    no_bonds = 28,
    // warning: member, remedy. Logged once if the member runs Serf but this node is a plain
    // `Gossipod`, which answers no queries, ignores key rotation, and appears as failed when it
    // leaves.
    serf_missing = 29,
    // info: event (`member-join`, `member-leave`, `member-failed`, `member-update`, `member-reap`),
    // member, ip, forced (1 after a force-leave). A Serf member event, before coalescing.
    serf_member = 30,
    // warning, limited: what, reason. The Serf layer rejected a message or had no space for it.
    serf_dropped = 31,
    // error: file, reason. The snapshot or keyring could not be written. Logged as a warning if a
    // snapshot line was skipped.
    serf_file = 32,
    // info, or warning: member, address. The node rejoined through a member from the snapshot. A
    // warning with empty fields means that none of them answered.
    serf_rejoined = 33,
    // warning, or error: ours, votes. The cluster voted on a conflict over this node's name. An
    // error means that this node lost the vote and shuts down.
    serf_name_vote = 34,
    // debug: member, took_ns, direct (0 if only a retry, an indirect ping or a TCP ping succeeded).
    // A probe succeeded.
    probe_answered = 35,
    // debug: member, state, by, cause, confirmations, evidence (numeric values of `MemberState`,
    // `Cause` and `Evidence`). A member's status changed, for example from alive to suspect.
    state_changed = 36,
    // debug: member. A dead or left member was removed from `Members::everyone`.
    forgotten = 37,
    // debug: member, status (numeric value of `serf::Status`; 0 if reaped). A member's Serf status
    // changed.
    serf_status = 38,
    // debug: members. The node starts to contact this number of members from the snapshot.
    serf_rejoining = 39,
    // info: duration_ns. The isolation ended: a member answered, or no member is expected to.
    reconnected = 40,
    // warning: member, address. A seed knows this node's name at another address. Unless a member
    // answers there, the join waits until the cluster has declared it dead and released the name.
    name_in_use = 41,
    // info: member. After `name_in_use`, a member accepted this node under its name.
    name_released = 42,
    // warning: peer, count. This node fell behind the sender's retention and missed messages.
    messages_missed = 43,
    // warning, limited: member, bytes. The member's map reads as absent, because it does not fit
    // into `with_state_bytes`.
    state_refused = 44,
    // error, limited: generation. A member knows a stamp for this node's map that cannot be
    // exceeded, so other members ignore its writes. Restart the node under another name.
    state_exhausted = 45,
    // warning: encryptions (this node's estimate for the whole cluster), limit, remedy.
    // The primary key has reached half of [its limit](../SECURITY.md#when-to-rotate-keys). Repeated
    // every hour until the key is rotated.
    key_rotation_due = 46,
    // warning, limited: peer, transport (`tcp`). Datagrams do not pass between this node and the
    // peer, so their packets use a TCP connection. Info, with `udp`, when datagrams pass again.
    transport_changed = 47,
    // warning, limited: peer, reason. A TLS handshake failed. Info if an open connection was closed
    // because the peer's certificate is no longer valid.
    tls_failed = 48,
    // info: expires_in_s. Changed TLS files took effect.
    tls_reloaded = 49,
    // error: option, reason. Changed TLS files are invalid, so the node keeps the previous ones.
    tls_reload_failed = 50,
  };
  using Value = std::variant<std::uint64_t, std::int64_t, std::string_view>;
  using Field = std::pair<std::string_view, Value>;

  Level level = Level::trace;
  Id id{};
  TimePoint at;
  std::span<const Field> fields;  // borrowed for the call

  // The field of that name; empty, or 0, if there is none of that type.
  [[nodiscard]] GOSSIPOD_EXPORT std::string_view text(std::string_view name) const;
  [[nodiscard]] GOSSIPOD_EXPORT std::int64_t number(std::string_view name) const;
};
using LogRecord = Fact;  // the standard name
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Fact::Level level);
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Fact::Id id);
// "warning packet_dropped reason=crc from=10.0.0.9:5555", without the time; what is not printable
// is escaped.
[[nodiscard]] GOSSIPOD_EXPORT std::string to_string(const Fact& fact);

// Called on the protocol thread, inside a turn: be quick, do not call back.
class Observer {
 public:
  virtual ~Observer() = default;
  // Facts below this level are not even put together.
  [[nodiscard]] virtual Fact::Level level() const noexcept { return Fact::Level::warning; }
  virtual void on_log_record(const LogRecord& record) noexcept = 0;
};

// The default: a line on stderr for each warning and error.
class GOSSIPOD_EXPORT StderrObserver final : public Observer {
 public:
  explicit StderrObserver(Fact::Level level = Fact::Level::warning) : level_{level} {}
  [[nodiscard]] Fact::Level level() const noexcept override { return level_; }
  void on_log_record(const Fact& fact) noexcept override;

 private:
  Fact::Level level_;
};

}  // namespace gossipod::inline v0
