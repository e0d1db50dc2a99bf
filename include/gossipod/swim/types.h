// Types shared by the SWIM state machine and its driver: initial context, output and events.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/cause.h>
#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/link.h>
#include <gossipod/member.h>
#include <gossipod/numbers.h>
#include <gossipod/observer.h>
#include <gossipod/state.h>
#include <gossipod/stats.h>
#include <gossipod/swim/delegate.h>
#include <gossipod/swim/identity.h>
#include <gossipod/time.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace gossipod::swim {

// Everything a node needs at startup besides Config.
struct NodeContext {
  std::uint64_t seed = 0;
  Endpoint local;                 // the bound address; the default advertised address
  bool sends_from_local = false;  // datagrams are sent from `local`; see Link
  bool keeps_streams = false;     // idle streams may be kept open; see Link
  Incarnation incarnation{1};     // initial value; see Config::incarnation_from_clock
  std::shared_ptr<IdentityPool> pool;
  Delegate* delegate = nullptr;  // may be null; must outlive the node
  Observer* observer = nullptr;  // may be null; must outlive the node
  Counters* counters = nullptr;  // must outlive the node
  // Retry each join() seed while no live member is there. If false, only those of Node::on_seeds
  // are retried.
  bool retries_seeds = true;
  Duration wall_clock{};  // time since 1970 at the start; see Config::state_generation
  // Calls Link::ends. Without it, a closed bond is no evidence of a crash.
  std::function<std::optional<StreamEnds>(StreamId)> stream_ends{};
  // User messages whose first byte is lower belong to a protocol layer, and carry no sender name.
  std::uint8_t layer_message_types = 0;
  bool packs_messages = false;  // only for the library's own use: see Event::packed
  // Only for the library's own use: asks the link to send that member's packets over a new
  // connection, and passes the round trip of a slow one. Empty without packet connections.
  std::function<void(const Endpoint&, Duration)> use_connection{};
  // Only for the library's own use: returns an error if a member at that address could not reach
  // this node, which then does not join it. Empty if any address may be joined.
  std::function<std::optional<Error>(const Endpoint&)> check_peer{};
};

// Chosen by the caller to match a result to its request. 0 means no request.
using OperationId = std::uint64_t;

struct Transmit {
  Peer to;                 // the name is borrowed until the next call
  std::size_t bytes = 0;   // bytes written to the caller's buffer
  bool wants_crc = false;  // the receiver supports protocol version 5
  // It is one of several packets of equal size for this receiver. Compression would change that.
  bool in_run = false;
  // The link may pass it to the kernel in one unit with its neighbours. Some paths drop units.
  bool may_combine = false;
};

// A command for a stream (TCP connection). The sequence is open (for outgoing streams), any number
// of writes, then finish or reset.
struct StreamOrder {
  enum class Kind : std::uint8_t {
    open,    // connect to `peer`; the whole exchange must end by `deadline`
    write,   // `bytes` is one complete message, type byte first
    finish,  // close after writing; no more input is expected
    keep,    // keep open and idle after writing, without a deadline; report when it closes
    reset,   // abort immediately
  };
  Kind kind = Kind::open;
  StreamId stream;
  Peer peer;
  TimePoint deadline;
  SharedBytes bytes;
  bool peer_down = false;  // open: the peer is suspect, dead or left, so no response is expected
};

class GossipSink;

struct MulticastOptions {
  TimePoint deadline = never;  // from then on the message is neither sent nor delivered
  bool also_gossip = false;    // produce a GossipCopy even if no member needs one
  // Only for the library's own layers: it gets the copy and the tag. Without it, no copy is made.
  GossipSink* sink = nullptr;
  std::uint64_t tag = 0;
  // When it was admitted against Node::multicast_credit(). It is then never `busy`.
  std::optional<TimePoint> admitted_at{};
};

// What a message counts against Node::multicast_credit(), in addition to its size.
inline constexpr std::size_t multicast_message_overhead = 96;

// A multicast message that its sender must also gossip, for members without multicast.
struct GossipCopy {
  std::vector<std::uint8_t> payload;
  TimePoint deadline = never;
  TimePoint accepted{};
  std::string id{};  // opaque; it should be gossiped with the payload
};

// The new replicated map of a member, which may be this node.
struct StateUpdate {
  IdentityRef who;
  Incarnation incarnation;
  MemberState member_state = MemberState::alive;
  std::optional<State> map;  // nullopt: the map is gone
};

struct Event {
  enum class Kind : std::uint8_t {
    join,         // a new or returning member
    leave,        // it left gracefully
    dead,         // it was declared dead
    suspect,      // it may have failed
    alive,        // a suspect member refuted the suspicion
    update,       // its metadata or address changed
    refuted,      // this node refuted a suspicion; incarnation is its new one
    conflict,     // `who` is known, `other` claims its name
    message,      // payload, from
    done,         // the operation ended; error is set if it failed
    pong,         // the operation, an on-demand ping, was answered after `round_trip`
    delayed,      // the operation is still pending; error gives the reason
    isolated,     // no other member answers; `who` is this node
    reconnected,  // the isolation has ended; `who` is this node
    missed,       // `missed` multicast messages of `from` can no longer arrive
  };
  Kind kind = Kind::join;
  IdentityRef who{};
  IdentityRef other{};  // conflict: the claimant; suspect, dead, refuted: the reporter, if known
  Incarnation incarnation{};
  Cause cause = Cause::unknown;        // suspect, dead, leave, refuted
  IdentityRef accuser{};               // dead: the first member to suspect it, if any
  std::uint32_t confirmations = 0;     // dead by suspicion: number of confirmations
  Evidence evidence = Evidence::none;  // dead: how this node detected the failure
  std::vector<std::uint8_t> payload{};
  Endpoint from{};            // message: the sender's address
  bool reliable = false;      // message
  bool reached_self = false;  // done: a join failed because its seed is this node
  OperationId operation = 0;
  std::optional<Error> error{};
  Duration round_trip{};
  MemberState state = MemberState::alive;  // the state of `who` after this event
  // message: when its sender accepted it, if it came by multicast and therefore comes only once
  std::optional<TimePoint> multicast_at{};
  std::uint64_t missed = 0;
  TimePoint arrived{};  // message: before it waited in the socket
  // missed: the sender's multicast session, if its number identifies the sender's name
  std::optional<std::uint64_t> session{};
  std::string sender_name{};  // message: empty if it is unknown
  // message, with NodeContext::packs_messages: unless 0, `payload` holds this many of one sender
  std::uint32_t packed = 0;
};

}  // namespace gossipod::swim
