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
  // tools/doc_tables.py` writes that page anew.
  enum class Id : std::uint16_t {
    // trace: message (`PING`, `PING-REQ`, `ACK`, `NACK`, `USER`, or `BROADCAST` and one of `JOIN`,
    // `ALIVE`, `SUSPECT`, `CONFIRM`, `LEAVE`, `USER`), peer, member, then sequence, incarnation,
    // bytes or id, and piggyback (1: it is not the first of its packet). A message left in a
    // packet.
    message_sent = 1,
    // trace: the same. A message came in a packet.
    message_received = 2,
    // warning, limited: reason, from (not with `overload`: that is owed to many), detail (if labels
    // or keys differ: theirs and ours, but never a key). Counted by the `drop_` counter of that
    // reason.
    packet_dropped = 3,
    // warning, limited: reason, from, detail (the same). Counted by the `stream_drop_` counter of
    // that reason.
    stream_dropped = 4,
    // info: member. No sign of life in time.
    probe_failed = 5,
    // info: member, by. It may have failed.
    suspected = 6,
    // info: member, by. Another one agrees that it may have failed.
    confirmed = 7,
    // info: member, by. It is believed to have failed.
    died = 8,
    // info: member, by. It said goodbye.
    member_left = 9,
    // info: member, by (empty). It is new, or back.
    joined = 10,
    // info: member, by (empty). Its metadata changed.
    updated = 11,
    // info: member, by (empty). A suspect is well.
    alive_again = 12,
    // warning, limited: incarnation, by. Somebody accused us, and we contradicted.
    refuted = 13,
    // warning, limited: member, known, claimed. Two addresses for one name.
    conflict = 14,
    // warning, limited: peer, reason. A push-pull failed or was refused.
    push_pull_failed = 15,
    // warning, limited: member. Datagrams do not arrive there, streams do.
    stream_fallback = 16,
    // debug: score. Local health changed.
    health_changed = 17,
    // warning, limited: lateness_ns. We were stopped, swapped or starved, or slept.
    late_turn = 18,
    // info, or warning: name, address, body, features, why. `features`: on io_uring, what it uses
    // of
    // the kernel (`single_issuer`, `multishot_receive`, `registered_files`);
    // one
    // that is missing is done in a slower way. `why`: the loop does not run on io_uring though it
    // might have been chosen; a warning if this machine refuses it, for the first node of a loop.
    started = 19,
    // info. The node ended.
    stopped = 20,
    // debug, limited: peer, reason. The operating system refused to send a datagram.
    send_failed = 21,
    // warning, limited: member, reason. A claim is outside the limits, or one too many
    // (`drop_members`, `drop_names` and theirs for one source), or the delegate vetoed it.
    claim_refused = 22,
    // error: what. A handler of yours threw.
    handler_failed = 23,
    // warning: by. We were declared dead, and are configured to leave then (`with_on_own_death`).
    gave_up = 24,
    // info: name, reason. The host name of a seed leads nowhere, or nobody could tell.
    unresolved = 25,
    // info, or warning: address, why. What others are told to reach us by, where all addresses are
    // bound and none is advertised by `with_advertise`; told again when it changes. A warning: none
    // is fit yet, and it is looked for again when the network changes.
    address_chosen = 26,
    // warning: member (the last one that answered, if known), silence (always 1). No member has
    // answered for four probing intervals: this node is isolated, or all others have failed.
    isolated = 27,
    // warning: why. No idle streams are kept to others (`with_bonds`), for a while: a process that
    // dies is found by refusals then, after about 3 s.
    no_bonds = 28,
    // warning: member, remedy. Once: that member is Serf's, and we are a plain `Gossipod`, which
    // answers no queries, follows no change of keys, and is seen to fail when it leaves.
    serf_missing = 29,
    // info: event (`member-join`, `member-leave`, `member-failed`, `member-update`, `member-reap`),
    // member, ip, forced (1: by a force-leave). In Serf's layer, before events are coalesced.
    serf_member = 30,
    // warning, limited: what, reason. Serf's layer did not take a message, or had no room for it.
    serf_dropped = 31,
    // error: file, reason. The snapshot or the keyring could not be written. A warning: a line of
    // the snapshot was left out.
    serf_file = 32,
    // info, or warning: member, address. We joined a member that the snapshot remembered; a
    // warning, and both empty: none of them answered.
    serf_rejoined = 33,
    // warning, or error: ours, votes. Somebody else has our name, and the members were asked whose
    // it is. An error: we have lost, and stop.
    serf_name_vote = 34,
    // debug: member, took_ns, direct (0: only when asked again, through others or by stream). A
    // probe of ours got a sign of life.
    probe_answered = 35,
    // debug: member, state, by, cause, confirmations, evidence (the numbers of `MemberState`,
    // `Cause` and `Evidence`). Each change of a state, with all that is known of why.
    state_changed = 36,
    // debug: member. It has been gone for long, and is no longer in `Members::everyone`.
    forgotten = 37,
    // debug: member, status (the number of `serf::Status`; 0: it is reaped). Each change of it.
    serf_status = 38,
    // debug: members. The snapshot remembers so many, and they are tried now.
    serf_rejoining = 39,
    // info: duration_ns. The isolation has ended: a member answered, or none is expected any more.
    reconnected = 40,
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
  virtual void on_fact(const Fact& fact) noexcept = 0;
};

// The default: a line on stderr for each warning and error.
class GOSSIPOD_EXPORT StderrObserver final : public Observer {
 public:
  explicit StderrObserver(Fact::Level level = Fact::Level::warning) : level_{level} {}
  [[nodiscard]] Fact::Level level() const noexcept override { return level_; }
  void on_fact(const Fact& fact) noexcept override;

 private:
  Fact::Level level_;
};

}  // namespace gossipod::inline v0
