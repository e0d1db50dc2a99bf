// The types that the machine's parts share, and that it has in common with whoever turns it: what
// it is given to begin with, what it wants sent, and what it tells the application.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/cause.h>
#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/link.h>
#include <gossipod/member.h>
#include <gossipod/numbers.h>
#include <gossipod/observer.h>
#include <gossipod/stats.h>
#include <gossipod/swim/delegate.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace gossipod::swim {

// All that a node needs to begin and does not find in Config.
struct NodeContext {
  std::uint64_t seed = 0;
  Endpoint local;                 // what was bound; the advertised endpoint derives from it
  bool sends_from_local = false;  // datagrams leave from `local`; see Link
  bool keeps_streams = false;     // so they may be kept open in silence; see Link
  Incarnation incarnation{1};     // to begin with; see Config::incarnation_from_clock
  std::shared_ptr<IdentityPool> pool;
  Delegate* delegate = nullptr;  // may be null; must outlive the node
  Observer* observer = nullptr;  // may be null; must outlive the node
  Counters* counters = nullptr;  // must outlive the node
  bool retries_seeds = true;     // whom join() was given, as long as no member lives there
};

// Ties the outcome of something asked for to the question; the caller's to choose. 0: not asked.
using OperationId = std::uint64_t;

struct Transmit {
  Peer to;                 // the name is borrowed until the next call
  std::size_t bytes = 0;   // how much of the lent buffer was used
  bool wants_crc = false;  // the receiver speaks protocol 5
};

// What the machine wants of a stream. For each stream: open (unless it came in), any number of
// writes, then finish or reset.
struct StreamOrder {
  enum class Kind : std::uint8_t {
    open,    // connect to `peer`; be done altogether by `deadline`
    write,   // `bytes`: one whole message, type byte first
    finish,  // close when written; nothing more is expected from the peer
    keep,    // stays open in silence when written, without a deadline; its end is told
    reset,   // gone at once
  };
  Kind kind = Kind::open;
  StreamId stream;
  Peer peer;
  TimePoint deadline;
  SharedBytes bytes;
};

struct Event {
  enum class Kind : std::uint8_t {
    join,         // a member we did not have, or had lost
    leave,        // it said goodbye
    dead,         // it is believed to have failed
    suspect,      // it may have failed
    alive,        // a suspect that is well again
    update,       // its metadata or address changed
    refuted,      // somebody accused us; incarnation is our new one
    conflict,     // `who` is known, `other` claims its name
    message,      // payload, from
    done,         // the operation is over; error says why it failed
    pong,         // the operation, an on-demand ping, was answered after `round_trip`
    delayed,      // the operation goes on; error says what it waits for
    isolated,     // no other member answers; `who` is this node
    reconnected,  // the isolation has ended; `who` is this node
  };
  Kind kind = Kind::join;
  IdentityRef who;
  IdentityRef other;  // conflict: the claimant; suspect, dead, refuted: who said so, if known
  Incarnation incarnation;
  Cause cause = Cause::unknown;        // suspect, dead, leave, refuted
  IdentityRef accuser;                 // dead: who began the suspicion, if there was one
  std::uint32_t confirmations = 0;     // dead by suspicion: how many others agreed
  Evidence evidence = Evidence::none;  // dead, as we found out ourselves
  std::vector<std::uint8_t> payload;
  Endpoint from;          // message: the address it came from
  bool reliable = false;  // message
  OperationId operation = 0;
  std::optional<Error> error;
  Duration round_trip{};
  MemberState state = MemberState::alive;  // what is believed of `who` with this event
};

}  // namespace gossipod::swim
