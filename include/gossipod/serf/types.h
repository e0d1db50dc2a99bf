// The value types of the Serf layer: members, tags, events, queries, keys, options and statistics.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/export.h>
#include <gossipod/member.h>
#include <gossipod/state.h>
#include <gossipod/time.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::serf {

using LamportTime = std::uint64_t;

// The encoded tags of a member must fit in limits::metadata_bytes_max.
using Tags = std::map<std::string, std::string, std::less<>>;
// Decodes tags from SWIM-level metadata. Metadata that is not a tag map becomes the tag "role".
[[nodiscard]] GOSSIPOD_EXPORT Tags tags_of(std::string_view metadata);

// The numeric values are part of the wire format. A suspected member counts as alive.
enum class Status : std::uint8_t { none = 0, alive = 1, leaving = 2, left = 3, failed = 4 };
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Status status);

struct Member {
  std::string name{};
  Endpoint endpoint{};
  Tags tags{};
  Status status = Status::none;
  Versions versions{};
};

// A SWIM user message belongs to Serf if its first byte is less than this value. Other messages go
// to Parts::handler.
inline constexpr std::uint8_t message_types = 10;

// Identifies a received query, for Serf::respond().
using QueryId = std::uint64_t;

struct Event {
  enum class Kind : std::uint8_t {
    member_join = 0,    // the first event is the local node's own join
    member_leave = 1,   // graceful leave or force-leave
    member_failed = 2,  // declared dead without having left
    member_update = 3,  // its tags changed
    member_reap = 4,    // removed from the member list
    user = 5,
    query = 6,
    name_lost = 7,  // this node lost a name conflict vote and stops
    // Up to `missed` events or queries will never be delivered. Either this node fell behind the
    // retention of their sender, `from`, or its own event queue was full and `from` is empty.
    missed = 8,
    state_changed = 9,  // as gossipod::Event::Kind::state_changed
  };
  Kind kind = Kind::member_join;
  std::vector<Member> members{};     // one member, or several if coalesced
  std::string name{};                // user, query
  std::string payload{};             // user, query: arbitrary bytes
  LamportTime ltime = 0;             // user, query
  bool coalesce = false;             // user
  QueryId query = 0;                 // query
  std::string from{};                // query, missed: the sender's name
  Duration timeout{};                // query: the time to respond, from its arrival
  std::vector<std::string> nodes{};  // query: its node filter; empty means all
  TimePoint at{};                    // when it was queued, on the clock of Fact::at
  std::uint64_t missed = 0;          // missed: the number of messages
  StateChanged state{};              // state_changed
  Duration remaining{};              // query: the time left to respond when it was handed out
};
// Serf's name for the event kind, such as "member-join" or "user".
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Event::Kind kind);

struct QueryOptions {
  std::vector<std::string> nodes{};  // only these members; empty means all
  Tags tags{};                       // only members whose tags match all of these patterns
  bool acks = false;                 // request an acknowledgement from each recipient
  std::uint8_t relay_factor = 0;     // also relay each reply through this many members
  Duration timeout{};                // 0 scales with cluster size: 3.2 s up to 9 members
};

struct Reply {
  std::string from{};
  bool ack = false;  // an acknowledgement, not a response
  std::string payload{};
};

enum class KeyAction : std::uint8_t {
  install,
  use,        // makes the key primary, only if every live member confirms that it has the key
  force_use,  // skips that check; members without the key lose contact with the cluster
  remove,
  list,
};

// The members' responses to a KeyAction.
struct KeyReport {
  std::size_t nodes = 0;  // live members
  std::size_t responses = 0;
  std::size_t errors = 0;
  std::map<std::string, std::string> messages{};              // by member name
  std::map<std::string, std::size_t> keys{};                  // list: member count by base64 key
  std::map<std::string, std::size_t> primary_keys{};          // list: the same for primary keys
  std::map<std::string, std::vector<std::string>> holders{};  // list: member names by key
  std::vector<std::string> silent{};                          // members that did not respond
  std::optional<Error> error{};                               // empty if all members succeeded
  std::map<std::string, std::string> primary_key_of{};        // list: the base64 key by member name
  // list: members that may return with their old keys, as far as any responder knows them
  std::set<std::string> failed{};
  // list: members that have left in the middle of a rotation, with more than one key
  std::set<std::string> left{};
};

// Events are buffered until none has arrived for `quiescent`, but no longer than `period`. Only the
// newest event for each member or event name is delivered, except that a leave or failure precedes
// the member's reap and its join at another address. Zero disables coalescing.
struct Coalescing {
  Duration period{};
  Duration quiescent{};
};

// Options in addition to Config. Config::reconnect_timeout also sets how long failed members stay
// listed. The Serf layer overwrites the metadata and the delegate versions of Config.
struct Options {
  Tags tags{};
  std::uint8_t protocol = 5;  // Serf protocol: 2 supports only the tag "role"; queries need 4
  // Timeout for gossiping a leave intent, a force-leave or new tags.
  Duration broadcast_timeout = std::chrono::seconds{5};
  // How long the node keeps answering probes after a graceful leave, while the leave propagates.
  Duration leave_propagate_delay = std::chrono::seconds{1};
  Duration tombstone_timeout = std::chrono::hours{24};  // how long left members stay listed
  // Encoded sizes in bytes. The event limit can be raised to 9,216. Events that do not fit in a
  // packet reach members without multicast only through anti-entropy (push-pull).
  std::size_t user_event_size_limit = 512;
  std::size_t query_size_limit = 1024;
  // Larger responses are sent over TCP, up to limits::serf_response_bytes_max.
  std::size_t query_response_size_limit = 1024;
  Coalescing member_coalescing{};
  Coalescing user_coalescing{};
  bool coordinates = true;
  bool resolve_name_conflicts = true;
  bool validate_node_names = false;  // admit only names of up to 128 of A-Z a-z 0-9 - .
  // Persists members and Lamport clocks, so that a restarted node rejoins and skips old events.
  std::string snapshot_path{};
  bool rejoin_after_leave = false;
  // Keeps key changes across restarts: a JSON list of base64 keys, primary first. If the file
  // exists, its keys replace Config::keys.
  std::string keyring_path{};
  // Stores the keys elsewhere, instead of keyring_path. It gets the whole keyring, primary first,
  // on a thread that may block. An error refuses the cluster's change. It must not throw.
  std::function<Result<void>(std::span<const std::vector<std::uint8_t>>)> keyring_writer{};
  // Keeps retrying the seeds of each join, as a plain node does. Config::join_retry implies this.
  bool retry_seeds = true;

  // A timeout for Serf::leave: one broadcast_timeout for the leave intent, one for the leave, and
  // the delay.
  [[nodiscard]] Duration leave_timeout() const {
    const Duration step =
        std::clamp<Duration>(broadcast_timeout, std::chrono::seconds{1}, std::chrono::hours{1});
    return 2 * step + std::min<Duration>(leave_propagate_delay, std::chrono::years{1});
  }
};

struct Stats {
  // --- Gauges
  std::uint64_t members = 0;  // includes failed and left members
  std::uint64_t failed = 0;
  std::uint64_t left = 0;
  LamportTime member_time = 0;
  LamportTime event_time = 0;
  LamportTime query_time = 0;
  std::uint64_t intent_queue = 0;
  std::uint64_t event_queue = 0;
  std::uint64_t query_queue = 0;
  bool encrypted = false;

  // --- Counters since the start
  std::uint64_t member_joins = 0;
  std::uint64_t member_leaves = 0;
  std::uint64_t member_failures = 0;
  std::uint64_t member_updates = 0;
  std::uint64_t member_flaps = 0;  // rejoins within a minute of a failure
  std::uint64_t events = 0;
  std::uint64_t queries = 0;
  std::uint64_t query_acks = 0;
  std::uint64_t query_responses = 0;
  std::uint64_t query_duplicate_acks = 0;
  std::uint64_t query_duplicate_responses = 0;
  std::uint64_t messages_received = 0;
  std::uint64_t messages_received_bytes = 0;
  std::uint64_t messages_sent = 0;  // by gossip
  std::uint64_t messages_sent_bytes = 0;
  std::uint64_t dropped = 0;  // see the log record serf_dropped
  std::uint64_t coordinates_rejected = 0;
  std::uint64_t coordinate_resets = 0;
};

}  // namespace gossipod::serf
