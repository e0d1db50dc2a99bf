// Events: what an application is told, and the handler that is told it.
//
// Membership events of one member come in the order in which they happened, and none is lost: if
// the application is slow, those that still wait are merged per member, so that what it is told
// always leads to the newest state. User messages are bounded in bytes. Joining, we ourselves are
// the first `join`.
#pragma once

#include <gossipod/cause.h>
#include <gossipod/export.h>
#include <gossipod/member.h>
#include <gossipod/state.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace gossipod::inline v0 {

class Gossipod;

struct Event {
  enum class Kind : std::uint8_t {
    join = 0,      // a new member, or one that was lost is back
    leave = 1,     // it said goodbye
    dead = 2,      // it is believed to have failed
    suspect = 3,   // it may have failed; it still counts as a member
    alive = 4,     // a suspect that is well again
    update = 5,    // its metadata or address changed
    refuted = 6,   // somebody accused us and we contradicted; member.incarnation is our new one
    conflict = 7,  // a claim for the name of `member` came from another address, `other`
    message = 8,   // a user message
    // No other member has answered for four probing intervals: this node is cut off, or all others
    // have failed. `member` is this node. Requires Config::self_doubt.
    isolated = 9,
    // The isolation has ended: a member answered, or none is expected to any more. `member` is this
    // node. The two kinds alternate, starting with `isolated`.
    reconnected = 10,
    // Up to `missed` messages will never be delivered. Either this node fell behind the retention
    // of their sender, `from`, or its own event queue was full and `from` is unspecified.
    missed = 11,
    // The replicated map of `member`, which may be this node, has changed: see `state`. Requires
    // Config::state. While one waits, later changes of that member are merged into it.
    state_changed = 12,
  };
  Kind kind = Kind::join;
  Member member;                       // not for message and missed
  Endpoint other;                      // conflict
  Cause cause = Cause::unknown;        // suspect, dead, leave, refuted
  std::string by;                      // the same: who said so, if known; may be ourselves
  std::string accuser;                 // dead: who was the first to suspect it, if anybody did
  std::uint32_t confirmations = 0;     // dead: how many others suspected it too
  Evidence evidence = Evidence::none;  // dead: what showed it to us
  Endpoint from;     // message: the address it came from; of a broadcast, the sender's or a relay's
  std::string data;  // message: any bytes
  bool reliable = false;     // message: came by stream
  std::uint64_t missed = 0;  // missed: the number of messages
  StateChanged state;        // state_changed
  // message: the member that sent it; for a broadcast its origin, not a relay. It can be empty if
  // the message comes from memberlist: see docs/cpp.md.
  std::string sender_name{};
};
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Event::Kind kind);

// Asynchronous: called on the dispatcher's thread (one per loop) or the executor given, one event
// at a time, outside of the protocol, so it may be slow and may call back into the node; what the
// other nodes of its loop are to be told waits meanwhile, unless it has an executor. If it throws,
// that is caught and counted; in a library built without exceptions the program ends. Override
// what you need; on_event gets everything, also what the others are not told (by whom a member is
// suspected, why it is believed dead), and by default hands it to the others.
class EventHandler {
 public:
  virtual ~EventHandler() = default;
  virtual void on_join(const Member& /*member*/) {}
  virtual void on_leave(const Member& /*member*/) {}
  virtual void on_dead(const Member& /*member*/) {}
  virtual void on_suspect(const Member& /*member*/) {}
  virtual void on_alive(const Member& /*member*/) {}
  virtual void on_update(const Member& /*member*/) {}
  virtual void on_refuted(Incarnation /*incarnation*/) {}
  virtual void on_conflict(const Member& /*known*/, const Endpoint& /*claimed*/) {}
  virtual void on_message(const Endpoint& /*from*/, std::string_view /*data*/) {}

  virtual void on_event(const Event& event) {
    switch (event.kind) {
      case Event::Kind::join:
        return on_join(event.member);
      case Event::Kind::leave:
        return on_leave(event.member);
      case Event::Kind::dead:
        return on_dead(event.member);
      case Event::Kind::suspect:
        return on_suspect(event.member);
      case Event::Kind::alive:
        return on_alive(event.member);
      case Event::Kind::update:
        return on_update(event.member);
      case Event::Kind::refuted:
        return on_refuted(event.member.incarnation);
      case Event::Kind::conflict:
        return on_conflict(event.member, event.other);
      case Event::Kind::message:
        return on_message(event.from, event.data);
      case Event::Kind::isolated:
        return on_isolated();
      case Event::Kind::reconnected:
        return on_reconnected();
      case Event::Kind::missed:
        return on_missed(event.from, event.missed);
      case Event::Kind::state_changed:
        return on_state_changed(event.state);
    }
  }

  virtual void on_isolated() {}
  virtual void on_reconnected() {}
  virtual void on_missed(const Endpoint& /*from*/, std::uint64_t /*count*/) {}
  virtual void on_state_changed(const StateChanged& /*change*/) {}
  // Called once by start(), on the caller's thread, before any event. `node` refers to the same
  // member as the result of start(), and stays valid until that result, wherever it was moved, has
  // been destroyed. Do not move from it or assign to it.
  virtual void on_start(Gossipod& /*node*/) {}
};

}  // namespace gossipod::inline v0
