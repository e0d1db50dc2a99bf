// The values of Serf's layer: members with tags, events, queries, keys, and what can be set.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/export.h>
#include <gossipod/member.h>
#include <gossipod/time.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::serf {

using LamportTime = std::uint64_t;

// Encoded, all tags of a member have limits::metadata_bytes_max.
using Tags = std::map<std::string, std::string, std::less<>>;
// The tags in a member's metadata, as SWIM below has it. Other metadata is the tag "role".
[[nodiscard]] GOSSIPOD_EXPORT Tags tags_of(std::string_view metadata);

// The numbers are on the wire. A suspect is alive.
enum class Status : std::uint8_t { none = 0, alive = 1, leaving = 2, left = 3, failed = 4 };
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Status status);

struct Member {
  std::string name{};
  Endpoint endpoint{};
  Tags tags{};
  Status status = Status::none;
  Versions versions{};
};

// A message of SWIM below is Serf's if its first byte is less. Parts::handler gets the others.
inline constexpr std::uint8_t message_types = 10;

// Names a query that was asked of us, to respond to it.
using QueryId = std::uint64_t;

struct Event {
  enum class Kind : std::uint8_t {
    member_join = 0,    // we ourselves are the first
    member_leave = 1,   // by its own word, or forced
    member_failed = 2,  // without a word
    member_update = 3,  // its tags changed
    member_reap = 4,    // it is forgotten
    user = 5,
    query = 6,
    name_lost = 7,  // most members know somebody else by our name: the node stops
  };
  Kind kind = Kind::member_join;
  std::vector<Member> members{};     // one, unless they are coalesced
  std::string name{};                // user, query
  std::string payload{};             // user, query: any bytes
  LamportTime ltime = 0;             // user, query
  bool coalesce = false;             // user
  QueryId query = 0;                 // query
  std::string from{};                // query: who asks
  Duration timeout{};                // query: how long it could be answered when it came
  std::vector<std::string> nodes{};  // query: whom it names; none: all
  TimePoint at{};                    // when it could first be fetched, by the clock of Fact::at
};
// Serf's words: "member-join", "user".
[[nodiscard]] GOSSIPOD_EXPORT const char* to_string(Event::Kind kind);

struct QueryOptions {
  std::vector<std::string> nodes{};  // only these; none: all
  Tags tags{};                       // only members in whose tags each of these patterns is found
  bool acks = false;                 // each says that it was asked
  std::uint8_t relay_factor = 0;     // replies come through so many others as well
  Duration timeout{};                // 0: by the size of the cluster; 3.2 s for up to 9 members
};

struct Reply {
  std::string from{};
  bool ack = false;  // not a response
  std::string payload{};
};

enum class KeyAction : std::uint8_t {
  install,
  use,        // refused unless each live member says that it has the key
  force_use,  // whoever lacks it is cut off
  remove,
  list,
};

// What the members said to a KeyAction.
struct KeyReport {
  std::size_t nodes = 0;  // that live
  std::size_t responses = 0;
  std::size_t errors = 0;
  std::map<std::string, std::string> messages{};              // by member
  std::map<std::string, std::size_t> keys{};                  // list: base64, and how many have it
  std::map<std::string, std::size_t> primary_keys{};          // list: how many seal with it
  std::map<std::string, std::vector<std::string>> holders{};  // list: who has it
  std::vector<std::string> silent{};                          // who did not respond
  std::optional<Error> error{};                               // none: all have done it
};

// Events wait until none has come for `quiescent`, `period` at most; of each member, or of each
// name, the newest is told. 0: each at once.
struct Coalescing {
  Duration period{};
  Duration quiescent{};
};

// Beside Config, whose reconnect_timeout also says how long the failed are listed. Its metadata
// and delegate versions are this layer's to set.
struct Options {
  Tags tags{};
  std::uint8_t protocol = 5;  // Serf's: 2 has only the tag "role", 3 no queries
  // The longest wait until a leave, a force-leave or new tags are told.
  Duration broadcast_timeout = std::chrono::seconds{5};
  // After a goodbye we answer those who have not heard it yet, for so long.
  Duration leave_propagate_delay = std::chrono::seconds{1};
  Duration tombstone_timeout = std::chrono::hours{24};  // those who left are listed for so long
  // Bytes, encoded. Events may have 9,216; what fits no packet travels by push-pulls.
  std::size_t user_event_size_limit = 512;
  std::size_t query_size_limit = 1024;
  // Larger responses go by stream, up to limits::serf_response_bytes_max.
  std::size_t query_response_size_limit = 1024;
  Coalescing member_coalescing{};
  Coalescing user_coalescing{};
  bool coordinates = true;
  bool resolve_name_conflicts = true;
  bool validate_node_names = false;  // up to 128 of A-Z a-z 0-9 - . and no others are members
  // Remembers members and clocks: a new start joins again, and is not told events twice.
  std::string snapshot_path{};
  bool rejoin_after_leave = false;
  // Written when the cluster changes keys: a JSON list, base64, the primary first. Not read.
  std::string keyring_path{};
};

struct Stats {
  // --- Now
  std::uint64_t members = 0;  // the next two as well
  std::uint64_t failed = 0;
  std::uint64_t left = 0;
  LamportTime member_time = 0;
  LamportTime event_time = 0;
  LamportTime query_time = 0;
  std::uint64_t intent_queue = 0;
  std::uint64_t event_queue = 0;
  std::uint64_t query_queue = 0;
  bool encrypted = false;

  // --- Since the start
  std::uint64_t member_joins = 0;
  std::uint64_t member_leaves = 0;
  std::uint64_t member_failures = 0;
  std::uint64_t member_updates = 0;
  std::uint64_t member_flaps = 0;  // back within a minute of a failure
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
  std::uint64_t dropped = 0;  // see the log line serf_dropped
  std::uint64_t coordinates_rejected = 0;
  std::uint64_t coordinate_resets = 0;
};

}  // namespace gossipod::serf
