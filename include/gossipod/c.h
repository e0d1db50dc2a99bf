// The C API, for C and for any language with a C foreign function interface. docs/c.md has a
// complete program. The C++ API in gossipod.h describes each call in more detail.
//
// Results: functions return 0 or an error code. `error` may be NULL and is written only on failure.
//   There is no thread-local error state.
// Ownership: the caller owns a returned non-const pointer and frees it with the ..._free function
//   of its type. A const pointer is borrowed: it is valid until the next call on the same cursor,
//   or until the object it came from is freed. Arguments are copied.
// Strings are a pointer and a size. Pass GOSSIPOD_TEXT as the size of a NUL-terminated string.
//   Returned strings may lack a NUL terminator, so print them with %.*s.
// Durations are in nanoseconds. `longest` is a timeout: GOSSIPOD_FOREVER waits indefinitely, and 0
//   or less does not wait.
// Structs begin with struct_size, which is set by the side that allocates the struct. New fields
//   are only appended, so check struct_size before reading a field added after the first release.
//   gossipod_bytes, gossipod_key, gossipod_error and the structs without struct_size never change.
// Threads: a node is thread-safe and may be called from on_event. A cursor or a configuration must
//   be used by one thread at a time. In a forked child, calls on an inherited node fail with an
//   error; free the node there.
// Exceptions never escape. An allocation failure is reported as GOSSIPOD_SYSTEM or NULL.
// Misuse: a NULL handle aborts the program with an assertion message.
//
// Delegates, links, loops, multi-node hosts and virtual time are available only in C++.
#pragma once

#include <gossipod/export.h>
#include <gossipod/version.h>

#include <stddef.h>
#include <stdint.h>

#define GOSSIPOD_TEXT       SIZE_MAX
#define GOSSIPOD_FOREVER    INT64_MAX
#define GOSSIPOD_SECONDS(n) ((n)*INT64_C(1000000000))

#ifdef __cplusplus
extern "C" {
#endif

typedef struct gossipod_config gossipod_config;    // not thread-safe
typedef struct gossipod_node gossipod_node;        // thread-safe
typedef struct gossipod_members gossipod_members;  // cursor over a snapshot; not thread-safe
typedef struct gossipod_stats gossipod_stats;      // cursor over metrics; not thread-safe
typedef struct gossipod_state gossipod_state;      // a replicated map; immutable and thread-safe

// --- Constants. Values are never reused, and later releases may add new ones.

typedef int32_t gossipod_status;
enum {  // gossipod::Errc, documented in error.h
  GOSSIPOD_OK = 0,
  GOSSIPOD_INVALID_CONFIG = 1,
  GOSSIPOD_INVALID_ADDRESS = 2,
  GOSSIPOD_ADDRESS_IN_USE = 3,
  GOSSIPOD_NO_SEED_ANSWERED = 4,
  GOSSIPOD_STOPPED = 5,
  GOSSIPOD_TIMED_OUT = 6,
  GOSSIPOD_UNKNOWN_MEMBER = 7,
  GOSSIPOD_TOO_LARGE = 8,
  GOSSIPOD_CONNECTION_FAILED = 9,
  GOSSIPOD_PROTOCOL = 10,
  GOSSIPOD_REMOTE = 11,
  GOSSIPOD_VETOED = 12,
  GOSSIPOD_KEY_ABSENT = 13,
  GOSSIPOD_KEY_IN_USE = 14,
  GOSSIPOD_UNSUPPORTED = 15,
  GOSSIPOD_SYSTEM = 16,
  GOSSIPOD_CANCELLED = 17,
  GOSSIPOD_UNRESOLVED = 18,
  GOSSIPOD_BUSY = 19,
  GOSSIPOD_NAME_TAKEN = 20,
  GOSSIPOD_ALREADY_LEFT = 21  // Errc::left: this node has left the cluster
};
enum {  // gossipod::MemberState
  GOSSIPOD_ALIVE = 0,
  GOSSIPOD_SUSPECT = 1,
  GOSSIPOD_DEAD = 2,
  GOSSIPOD_LEFT = 3
};
enum {  // gossipod::Event::Kind, documented in event.h
  GOSSIPOD_EVENT_JOIN = 0,
  GOSSIPOD_EVENT_LEAVE = 1,
  GOSSIPOD_EVENT_DEAD = 2,
  GOSSIPOD_EVENT_SUSPECT = 3,
  GOSSIPOD_EVENT_ALIVE = 4,
  GOSSIPOD_EVENT_UPDATE = 5,
  GOSSIPOD_EVENT_REFUTED = 6,
  GOSSIPOD_EVENT_CONFLICT = 7,
  GOSSIPOD_EVENT_MESSAGE = 8,
  GOSSIPOD_EVENT_ISOLATED = 9,
  GOSSIPOD_EVENT_RECONNECTED = 10,
  GOSSIPOD_EVENT_MISSED = 11,
  GOSSIPOD_EVENT_STATE_CHANGED = 12
};
enum {  // gossipod::Cause, documented in cause.h
  GOSSIPOD_CAUSE_UNKNOWN = 0,
  GOSSIPOD_CAUSE_OWN_PROBE = 1,
  GOSSIPOD_CAUSE_CLAIM = 2,
  GOSSIPOD_CAUSE_SUSPICION = 3,
  GOSSIPOD_CAUSE_GOODBYE = 4,
  GOSSIPOD_CAUSE_REMOVAL = 5
};
enum {  // gossipod::Evidence, documented in cause.h
  GOSSIPOD_EVIDENCE_NONE = 0,
  GOSSIPOD_EVIDENCE_SILENCE = 1,
  GOSSIPOD_EVIDENCE_REFUSED = 2,
  GOSSIPOD_EVIDENCE_BOND_ENDED = 3
};
enum {  // log levels
  GOSSIPOD_LOG_TRACE = 1,
  GOSSIPOD_LOG_DEBUG = 2,
  GOSSIPOD_LOG_INFO = 3,
  GOSSIPOD_LOG_WARNING = 4,
  GOSSIPOD_LOG_ERROR = 5
};

// --- Structs

typedef struct gossipod_bytes {
  const char* data;  // not necessarily NUL-terminated
  size_t size;
} gossipod_bytes;

typedef struct gossipod_key {
  uint8_t size;  // 16, 24 or 32
  uint8_t bytes[32];
} gossipod_key;

// Allocated by the caller. Both strings are NUL-terminated and, if too long, truncated at a UTF-8
// character boundary.
typedef struct gossipod_error {
  gossipod_status code;
  char field[60];    // the offending input, such as "ack_timeout"; may be empty
  char detail[448];  // human-readable description
} gossipod_error;

typedef struct gossipod_member {  // allocated by the library
  size_t struct_size;
  gossipod_bytes name;
  gossipod_bytes metadata;
  gossipod_bytes address;  // "10.0.0.1:7946", "[::1]:7946"
  uint32_t incarnation;
  int32_t state;
  uint8_t protocol[3];  // versions: minimum, maximum, current
  uint8_t delegate[3];
} gossipod_member;

typedef struct gossipod_state_change {  // allocated by the library
  size_t struct_size;
  gossipod_bytes member;         // the owner's name
  const gossipod_state* before;  // NULL: this node held no map for the member
  const gossipod_state* after;   // NULL: the map is gone, usually with its owner
} gossipod_state_change;

typedef struct gossipod_event {  // allocated by the library
  size_t struct_size;
  int32_t kind;
  int32_t cause;                  // for suspect, dead, leave and refuted
  const gossipod_member* member;  // NULL for message and missed
  gossipod_bytes from;            // message, missed: the sender; conflict: the other address
  gossipod_bytes data;            // message
  gossipod_bytes by;              // the member that reported it, if known
  gossipod_bytes accuser;         // dead: the first member that suspected it
  uint32_t confirmations;         // dead: number of other members that suspected it
  int32_t reliable;               // message: 1 if it arrived over TCP
  int32_t evidence;               // dead: how this node detected the failure
  uint64_t missed;                // missed: the number of messages
  // state_changed; NULL for other kinds
  const gossipod_state_change* state;
  gossipod_bytes sender_name;  // message: the member that sent it, or empty if that is unknown
} gossipod_event;

typedef struct gossipod_done {  // result of an asynchronous operation; allocated by the library
  size_t struct_size;
  uint64_t tag;
  gossipod_error error;  // code is 0 on success
  int64_t number;        // join: number of seeds that answered; ping: round-trip time
} gossipod_done;

typedef struct gossipod_metric {  // allocated by the library; see docs/metrics.md
  size_t struct_size;
  const char* name;  // name and unit are static strings
  const char* unit;  // such as "bytes"; empty for a plain count
  int32_t is_gauge;  // 0 for a monotonic counter
  uint64_t value;
} gossipod_metric;

// Allocated by the caller. Set struct_size to sizeof(gossipod_handlers). Other fields may be 0.
typedef struct gossipod_handlers {
  size_t struct_size;
  void* user;  // passed to each callback
  // Runs on a dedicated thread, one event at a time. It may call or free the node. If it is NULL,
  // fetch events with gossipod_next_event.
  void (*on_event)(void* user, const gossipod_event* event);
  // Runs on the protocol thread, so it must not block or call the node. NULL logs to stderr.
  void (*on_log)(void* user, int32_t level, const char* line);
  // Called once after the last callback, even if gossipod_start fails.
  void (*on_end)(void* user);
  int32_t log_level;  // minimum level; 0 means GOSSIPOD_LOG_WARNING
  int32_t reserved;   // must be 0
} gossipod_handlers;

// --- Names and versions. The returned strings are static and never NULL.

GOSSIPOD_EXPORT uint32_t gossipod_version(void);          // GOSSIPOD_VERSION of the loaded library
GOSSIPOD_EXPORT const char* gossipod_version_text(void);  // "0.1.0"
GOSSIPOD_EXPORT const char* gossipod_status_name(gossipod_status status);  // "timed_out"
GOSSIPOD_EXPORT const char* gossipod_state_name(int32_t state);            // "alive"
GOSSIPOD_EXPORT const char* gossipod_event_name(int32_t kind);             // "join"
GOSSIPOD_EXPORT const char* gossipod_cause_name(int32_t cause);            // "own_probe"
GOSSIPOD_EXPORT const char* gossipod_evidence_name(int32_t evidence);      // "refused"

// --- Configuration

GOSSIPOD_EXPORT gossipod_config* gossipod_config_new(void);  // defaults; NULL if out of memory
GOSSIPOD_EXPORT void gossipod_config_free(gossipod_config* config);  // every ..._free accepts NULL
// Sets any option of docs/configuration.md from a string such as "200ms", "lan" or "true". Omit the
// "with_" prefix. "key" and "allowed" append a value. An invalid value is rejected here, and
// conflicting options are rejected by gossipod_config_check.
GOSSIPOD_EXPORT gossipod_status gossipod_config_set(gossipod_config* config, const char* option,
                                                    const char* text, size_t size,
                                                    gossipod_error* error);
// Sets a numeric, boolean or duration option.
GOSSIPOD_EXPORT gossipod_status gossipod_config_set_number(gossipod_config* config,
                                                           const char* option, int64_t value,
                                                           gossipod_error* error);
// Adds an encryption key. The first key is the primary key.
GOSSIPOD_EXPORT gossipod_status gossipod_config_add_key(gossipod_config* config,
                                                        const gossipod_key* key,
                                                        gossipod_error* error);
// Validates the configuration as gossipod_start does.
GOSSIPOD_EXPORT gossipod_status gossipod_config_check(const gossipod_config* config,
                                                      gossipod_error* error);
// Returns the name of the option at `index`, or NULL past the end. If `kind` is not NULL, it
// receives "text", "number", "flag", "time" or "choice".
GOSSIPOD_EXPORT const char* gossipod_config_option(size_t index, const char** kind);

// --- A node

// Starts a node as a single-member cluster. `handlers` may be NULL. On failure *node is NULL.
GOSSIPOD_EXPORT gossipod_status gossipod_start(const gossipod_config* config,
                                               const gossipod_handlers* handlers,
                                               gossipod_node** node, gossipod_error* error);
// Joins a cluster. Succeeds if at least one seed answered. `each` is NULL or an array that receives
// one status per seed. A node with a loopback address cannot join other hosts, and gets
// GOSSIPOD_INVALID_CONFIG: set "bind".
GOSSIPOD_EXPORT gossipod_status gossipod_join(gossipod_node* node, const char* const* seeds,
                                              size_t count, int64_t longest, gossipod_status* each,
                                              gossipod_error* error);
// Replaces the seeds that the node uses to rejoin a lost cluster. Does not block.
GOSSIPOD_EXPORT gossipod_status gossipod_set_seeds(gossipod_node* node, const char* const* seeds,
                                                   size_t count, gossipod_error* error);
// Leaves the cluster gracefully. Succeeds once a member has acknowledged that and all live members
// have this node's broadcasts, or if no member is left. Otherwise it fails with GOSSIPOD_TIMED_OUT,
// possibly before `longest`, and the error's detail says what is missing. So does the detail of a
// cancelled gossipod_begin_leave. Idempotent.
GOSSIPOD_EXPORT gossipod_status gossipod_leave(gossipod_node* node, int64_t longest,
                                               gossipod_error* error);
// Removes a member that has failed permanently.
GOSSIPOD_EXPORT gossipod_status gossipod_remove(gossipod_node* node, const char* member,
                                                size_t size, gossipod_error* error);
// Stops the node without notifying peers. Blocked calls return GOSSIPOD_STOPPED. Idempotent.
GOSSIPOD_EXPORT void gossipod_stop(gossipod_node* node);
// Returns 1 until gossipod_stop is called, and 0 in a forked child.
GOSSIPOD_EXPORT int32_t gossipod_is_running(const gossipod_node* node);
// Returns 1 while no other member answers (see GOSSIPOD_EVENT_ISOLATED), and 0 after gossipod_stop.
GOSSIPOD_EXPORT int32_t gossipod_is_isolated(const gossipod_node* node);
// Stops and frees the node. No thread may start a call afterwards. May be called from on_event.
GOSSIPOD_EXPORT void gossipod_node_free(gossipod_node* node);

// --- Members

// Takes a snapshot without blocking. A nonzero `everyone` includes dead and left members. Returns
// NULL if out of memory.
GOSSIPOD_EXPORT gossipod_members* gossipod_members_take(const gossipod_node* node,
                                                        int32_t everyone);
// Returns the next member, or NULL at the end. It is valid until the next call on this cursor.
GOSSIPOD_EXPORT const gossipod_member* gossipod_members_next(gossipod_members* members);
// Finds a member in any state by linear search, or returns NULL. The result is valid until the next
// call on this cursor. The cursor does not move.
GOSSIPOD_EXPORT const gossipod_member* gossipod_members_find(gossipod_members* members,
                                                             const char* name, size_t size);
// Returns the number of alive and suspect members, including this node.
GOSSIPOD_EXPORT size_t gossipod_members_count(const gossipod_members* members);
GOSSIPOD_EXPORT uint64_t gossipod_members_epoch(const gossipod_members* members);  // monotonic
GOSSIPOD_EXPORT void gossipod_members_free(gossipod_members* members);  // may outlive the node
// Blocks until gossipod_members_count would be at least `least`.
GOSSIPOD_EXPORT gossipod_status gossipod_wait_members(gossipod_node* node, size_t least,
                                                      int64_t longest, gossipod_error* error);
// Writes the advertised address. Like snprintf, it returns the full length without the NUL.
GOSSIPOD_EXPORT size_t gossipod_local_address(const gossipod_node* node, char* text, size_t room);

// --- Events, without on_event

// Returns a descriptor that is readable while an event is queued, or -1 if on_event is set. The
// node owns it: poll it, but do not read or close it.
GOSSIPOD_EXPORT int32_t gossipod_event_descriptor(const gossipod_node* node);
// Returns the next event, which the caller frees. Returns NULL on timeout or if the node is
// stopped, which discards queued events.
GOSSIPOD_EXPORT gossipod_event* gossipod_next_event(gossipod_node* node, int64_t longest);
GOSSIPOD_EXPORT void gossipod_event_free(gossipod_event* event);

// Many events at once, for languages in which each call of a C function is expensive.
typedef struct gossipod_event_runs gossipod_event_runs;  // cursor; not thread-safe

// An event, and the messages that directly follow it and differ from it only in their data.
typedef struct gossipod_event_run {  // allocated by the library
  size_t struct_size;
  const gossipod_event* first;
  gossipod_bytes data;  // of the following messages, back to back
  const size_t* sizes;  // of each of them
  size_t count;         // excludes `first`; 0 unless that is a message
} gossipod_event_run;

// Takes up to `limit` queued events without blocking. Returns NULL if out of memory. The cursor may
// outlive the node.
GOSSIPOD_EXPORT gossipod_event_runs* gossipod_event_runs_take(gossipod_node* node, size_t limit);
// Returns the next run, or NULL at the end. It is valid until the next call on this cursor.
GOSSIPOD_EXPORT const gossipod_event_run* gossipod_event_runs_next(gossipod_event_runs* runs);
GOSSIPOD_EXPORT void gossipod_event_runs_free(gossipod_event_runs* runs);

// --- Messages

// Send a UDP datagram to a member or to "ip:port". Delivery is best effort.
GOSSIPOD_EXPORT gossipod_status gossipod_send(gossipod_node* node, const char* member, size_t size,
                                              const void* data, size_t data_size,
                                              gossipod_error* error);
GOSSIPOD_EXPORT gossipod_status gossipod_send_to(gossipod_node* node, const char* address,
                                                 const void* data, size_t data_size,
                                                 gossipod_error* error);
// Sends a message over TCP. GOSSIPOD_BUSY: too many earlier messages are still queued.
GOSSIPOD_EXPORT gossipod_status gossipod_send_reliable(gossipod_node* node, const char* member,
                                                       size_t size, const void* data,
                                                       size_t data_size, int64_t longest,
                                                       gossipod_error* error);
// The size of the largest message that gossipod_broadcast accepts.
GOSSIPOD_EXPORT size_t gossipod_max_broadcast_bytes(const gossipod_node* node);
// Sends a message to all other members; see docs/delivery.md. It must fit into one packet. Fails
// with GOSSIPOD_BUSY if this node sends too fast.
GOSSIPOD_EXPORT gossipod_status gossipod_broadcast(gossipod_node* node, const void* data,
                                                   size_t data_size, gossipod_error* error);
// The same, but waits up to `longest` for capacity.
GOSSIPOD_EXPORT gossipod_status gossipod_broadcast_within(gossipod_node* node, const void* data,
                                                          size_t data_size, int64_t longest,
                                                          gossipod_error* error);
// Calls gossipod_broadcast for `count` messages that lie back to back in `data`, and stops at the
// first failure. Adds the number of messages sent to *sent, also on failure, unless `sent` is NULL.
GOSSIPOD_EXPORT gossipod_status gossipod_broadcast_many(gossipod_node* node, const void* data,
                                                        const size_t* sizes, size_t count,
                                                        size_t* sent, gossipod_error* error);
// Sets this node's metadata (at most 512 bytes). Blocks until the update has been gossiped.
GOSSIPOD_EXPORT gossipod_status gossipod_set_metadata(gossipod_node* node, const void* data,
                                                      size_t data_size, int64_t longest,
                                                      gossipod_error* error);
// Pings a member directly. `round_trip` may be NULL.
GOSSIPOD_EXPORT gossipod_status gossipod_ping(gossipod_node* node, const char* member, size_t size,
                                              int64_t* round_trip, gossipod_error* error);

// --- Asynchronous calls. Each produces exactly one gossipod_done with the given tag, even if the
// node stops.

GOSSIPOD_EXPORT void gossipod_begin_join(gossipod_node* node, const char* const* seeds,
                                         size_t count, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_leave(gossipod_node* node, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_send_reliable(gossipod_node* node, const char* member,
                                                  size_t size, const void* data, size_t data_size,
                                                  uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_broadcast_within(gossipod_node* node, const void* data,
                                                     size_t data_size, int64_t longest,
                                                     uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_set_metadata(gossipod_node* node, const void* data,
                                                 size_t data_size, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_ping(gossipod_node* node, const char* member, size_t size,
                                         uint64_t tag);
// Completes once gossipod_members_epoch would differ from `epoch`.
GOSSIPOD_EXPORT void gossipod_begin_wait_for_change(gossipod_node* node, uint64_t epoch,
                                                    uint64_t tag);
// The operation still completes once, usually with GOSSIPOD_CANCELLED. Unknown tags are ignored.
GOSSIPOD_EXPORT void gossipod_cancel(gossipod_node* node, uint64_t tag);
// Returns a descriptor that is readable while a result is queued. The node owns it: only poll it.
GOSSIPOD_EXPORT int32_t gossipod_done_descriptor(const gossipod_node* node);
// Returns the next result, which the caller frees, or NULL if there is none. Does not block.
GOSSIPOD_EXPORT gossipod_done* gossipod_next_done(gossipod_node* node);
GOSSIPOD_EXPORT void gossipod_done_free(gossipod_done* done);

// --- Key rotation

GOSSIPOD_EXPORT gossipod_status gossipod_key_parse(const char* text, gossipod_key* key,
                                                   gossipod_error* error);  // hex or base64
GOSSIPOD_EXPORT gossipod_status gossipod_add_key(gossipod_node* node, const gossipod_key* key,
                                                 gossipod_error* error);  // used for decryption
GOSSIPOD_EXPORT gossipod_status gossipod_use_key(gossipod_node* node, const gossipod_key* key,
                                                 gossipod_error* error);  // makes it primary
GOSSIPOD_EXPORT gossipod_status
gossipod_remove_key(gossipod_node* node, const gossipod_key* key,
                    gossipod_error* error);  // any key but the primary key
// Copies at most `room` keys and returns the total. The first is the primary key, which encrypts.
GOSSIPOD_EXPORT size_t gossipod_keys(const gossipod_node* node, gossipod_key* keys, size_t room);

// --- Counters and gauges

// Takes a snapshot. Returns NULL if out of memory.
GOSSIPOD_EXPORT gossipod_stats* gossipod_stats_take(const gossipod_node* node);
GOSSIPOD_EXPORT const gossipod_metric* gossipod_stats_next(gossipod_stats* stats);  // or NULL
GOSSIPOD_EXPORT void gossipod_stats_free(gossipod_stats* stats);

// --- Replicated state, for plain and Serf members. It requires the option "state". Keys and values
// are arbitrary bytes. See gossipod/state.h and docs/state.md.

// Cursors, which are not thread-safe. Each may outlive the node and the snapshots it came from.
typedef struct gossipod_states gossipod_states;
typedef struct gossipod_state_entries gossipod_state_entries;
typedef struct gossipod_state_differences gossipod_state_differences;

enum {  // the methods of gossipod::StateBatch
  GOSSIPOD_STATE_SET = 0,
  GOSSIPOD_STATE_ERASE = 1,
  GOSSIPOD_STATE_CLEAR = 2  // erases all keys, except those that are set afterwards
};

typedef struct gossipod_state_edit {  // a size may be GOSSIPOD_TEXT
  int32_t action;
  gossipod_bytes key;    // for set and erase
  gossipod_bytes value;  // for set
} gossipod_state_edit;

typedef struct gossipod_stamp {  // ordered by generation, then by version
  uint64_t generation;           // changes when the owner restarts
  uint64_t version;              // incremented by each batch that changes the map
} gossipod_stamp;

typedef struct gossipod_state_entry {
  gossipod_bytes key;
  gossipod_bytes value;
} gossipod_state_entry;

typedef struct gossipod_state_difference {
  gossipod_bytes key;
  const gossipod_bytes* before;  // NULL: the key was added
  const gossipod_bytes* after;   // NULL: the key was erased
} gossipod_state_difference;

// Applies the edits to this node's map in order, as one atomic batch. A batch that fails changes
// nothing. `stamp` may be NULL.
GOSSIPOD_EXPORT gossipod_status gossipod_update_state(gossipod_node* node,
                                                      const gossipod_state_edit* edits,
                                                      size_t count, gossipod_stamp* stamp,
                                                      gossipod_error* error);
GOSSIPOD_EXPORT gossipod_status gossipod_set_state(gossipod_node* node, const char* key,
                                                   size_t size, const void* value,
                                                   size_t value_size, gossipod_stamp* stamp,
                                                   gossipod_error* error);
GOSSIPOD_EXPORT gossipod_status gossipod_erase_state(gossipod_node* node, const char* key,
                                                     size_t size, gossipod_stamp* stamp,
                                                     gossipod_error* error);
// Blocks until this node has the map of every member that it listed at the time of the call.
GOSSIPOD_EXPORT gossipod_status gossipod_sync_state(gossipod_node* node, int64_t longest,
                                                    gossipod_error* error);
// Asynchronous versions. Their results arrive through gossipod_next_done.
GOSSIPOD_EXPORT void gossipod_begin_update_state(gossipod_node* node,
                                                 const gossipod_state_edit* edits, size_t count,
                                                 uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_sync_state(gossipod_node* node, uint64_t tag);
// The stamp of a successful update, or NULL for any other result.
GOSSIPOD_EXPORT const gossipod_stamp* gossipod_done_stamp(const gossipod_done* done);

// Takes a snapshot of a member's map without blocking. If this node holds none, the call succeeds
// and *state is NULL. It fails only if out of memory.
GOSSIPOD_EXPORT gossipod_status gossipod_state_take(const gossipod_node* node, const char* member,
                                                    size_t size, gossipod_state** state,
                                                    gossipod_error* error);
// Keeps a borrowed snapshot, without copying its entries. Returns NULL if out of memory.
GOSSIPOD_EXPORT gossipod_state* gossipod_state_copy(const gossipod_state* state);
GOSSIPOD_EXPORT void gossipod_state_free(gossipod_state* state);  // may outlive the node
GOSSIPOD_EXPORT gossipod_stamp gossipod_state_stamp(const gossipod_state* state);
GOSSIPOD_EXPORT size_t gossipod_state_count(const gossipod_state* state);  // the number of keys
GOSSIPOD_EXPORT size_t gossipod_state_bytes(const gossipod_state* state);  // of keys and values
// Returns 1 if the key exists, and writes `value` unless it is NULL. The value points into `state`.
GOSSIPOD_EXPORT int32_t gossipod_state_get(const gossipod_state* state, const char* key,
                                           size_t size, gossipod_bytes* value);

// The entries whose keys start with `prefix`, sorted bytewise. An empty prefix selects all. Returns
// NULL if out of memory.
GOSSIPOD_EXPORT gossipod_state_entries* gossipod_state_entries_take(const gossipod_state* state,
                                                                    const char* prefix,
                                                                    size_t size);
GOSSIPOD_EXPORT const gossipod_state_entry* gossipod_state_entries_next(
    gossipod_state_entries* entries);  // or NULL
GOSSIPOD_EXPORT void gossipod_state_entries_free(gossipod_state_entries* entries);

// The keys that start with `prefix` and differ between two snapshots, sorted bytewise. A NULL
// snapshot counts as empty. Returns NULL if out of memory.
GOSSIPOD_EXPORT gossipod_state_differences* gossipod_state_differences_take(
    const gossipod_state* before, const gossipod_state* after, const char* prefix, size_t size);
GOSSIPOD_EXPORT const gossipod_state_difference* gossipod_state_differences_next(
    gossipod_state_differences* differences);  // or NULL
GOSSIPOD_EXPORT void gossipod_state_differences_free(gossipod_state_differences* differences);

// All maps that this node holds, sorted by member name. Returns NULL if out of memory.
GOSSIPOD_EXPORT gossipod_states* gossipod_states_take(const gossipod_node* node);
// Returns the next map, or NULL at the end. Writes its owner's name to `member` unless that is
// NULL. Both are valid until the next call on this cursor.
GOSSIPOD_EXPORT const gossipod_state* gossipod_states_next(gossipod_states* states,
                                                           gossipod_bytes* member);
GOSSIPOD_EXPORT void gossipod_states_free(gossipod_states* states);

// --- Serf members: full members of a fleet of agents. See gossipod/serf.h and docs/serf.md.
//
// A Serf member is a gossipod_node, so all functions above accept it, with these differences:
//   gossipod_join and gossipod_leave follow Serf's protocol, and gossipod_remove is a force-leave.
//   gossipod_set_metadata is unsupported; use gossipod_set_tags.
//   A message must start with a byte of 10 or more, because Serf reserves the others.
//   gossipod_next_event returns only messages, missed, isolated and reconnected.
// On a plain node, the functions of this section report GOSSIPOD_UNSUPPORTED or return NULL or -1.

typedef struct gossipod_serf_members gossipod_serf_members;  // cursor; not thread-safe
typedef struct gossipod_query gossipod_query;                // cursor over replies; not thread-safe

enum {  // gossipod::serf::Status
  GOSSIPOD_SERF_NONE = 0,
  GOSSIPOD_SERF_ALIVE = 1,  // includes suspects
  GOSSIPOD_SERF_LEAVING = 2,
  GOSSIPOD_SERF_LEFT = 3,
  GOSSIPOD_SERF_FAILED = 4
};
enum {  // gossipod::serf::Event::Kind, documented in serf/types.h
  GOSSIPOD_SERF_EVENT_MEMBER_JOIN = 0,
  GOSSIPOD_SERF_EVENT_MEMBER_LEAVE = 1,
  GOSSIPOD_SERF_EVENT_MEMBER_FAILED = 2,
  GOSSIPOD_SERF_EVENT_MEMBER_UPDATE = 3,
  GOSSIPOD_SERF_EVENT_MEMBER_REAP = 4,
  GOSSIPOD_SERF_EVENT_USER = 5,
  GOSSIPOD_SERF_EVENT_QUERY = 6,
  GOSSIPOD_SERF_EVENT_NAME_LOST = 7,
  GOSSIPOD_SERF_EVENT_MISSED = 8,
  GOSSIPOD_SERF_EVENT_STATE_CHANGED = 9
};
enum {  // gossipod::serf::KeyAction, documented in serf/types.h
  GOSSIPOD_KEYS_INSTALL = 0,
  GOSSIPOD_KEYS_USE = 1,
  GOSSIPOD_KEYS_FORCE_USE = 2,
  GOSSIPOD_KEYS_REMOVE = 3,
  GOSSIPOD_KEYS_LIST = 4
};

typedef struct gossipod_tag {  // in arguments, a size may be GOSSIPOD_TEXT
  gossipod_bytes key;
  gossipod_bytes value;
} gossipod_tag;

typedef struct gossipod_serf_member {  // allocated by the library
  size_t struct_size;
  gossipod_bytes name;
  gossipod_bytes address;
  const gossipod_tag* tags;  // sorted by key
  size_t tag_count;
  int32_t status;
  uint8_t protocol[3];  // versions: minimum, maximum, current
  uint8_t delegate[3];
} gossipod_serf_member;

typedef struct gossipod_serf_event {  // allocated by the library
  size_t struct_size;
  int32_t kind;
  int32_t coalesce;                            // user
  const gossipod_serf_member* const* members;  // member events: one, or several if coalesced
  size_t member_count;
  gossipod_bytes name;     // user, query
  gossipod_bytes payload;  // user, query
  uint64_t ltime;          // user, query: Lamport time
  uint64_t query;          // query: for gossipod_respond
  gossipod_bytes from;     // query, missed: the sender's name
  int64_t timeout;         // query: the time left to respond; expired queries are skipped
  uint64_t missed;         // missed: the number of messages
  // state_changed; NULL for other kinds
  const gossipod_state_change* state;
} gossipod_serf_event;

// Allocated by the caller. Set struct_size to its size. Other fields may be 0.
typedef struct gossipod_query_options {
  size_t struct_size;
  const gossipod_bytes* nodes;  // only these members
  size_t node_count;
  const gossipod_tag* tags;  // only members whose tags match all of these regular expressions
  size_t tag_count;
  int64_t timeout;       // 0 scales with the cluster size
  int32_t acks;          // nonzero: request an acknowledgement from each recipient
  int32_t relay_factor;  // 0 to 255: also relay each reply through this many members
} gossipod_query_options;

typedef struct gossipod_reply {  // allocated by the library
  size_t struct_size;
  gossipod_bytes from;
  gossipod_bytes payload;
  int32_t ack;  // 1 for an acknowledgement, 0 for a response
} gossipod_reply;

typedef struct gossipod_key_usage {
  gossipod_bytes key;             // base64
  size_t members;                 // how many members have it
  size_t primary;                 // how many of them encrypt with it
  const gossipod_bytes* holders;  // their names
  size_t holder_count;
} gossipod_key_usage;

typedef struct gossipod_key_report {  // allocated by the library
  size_t struct_size;
  size_t nodes;  // live members
  size_t responses;
  size_t errors;
  const gossipod_tag* messages;  // key: a member's name; value: its message
  size_t message_count;
  const gossipod_key_usage* keys;  // for GOSSIPOD_KEYS_LIST
  size_t key_count;
  const gossipod_bytes* silent;  // members that did not respond
  size_t silent_count;
  gossipod_error error;  // code is 0 if all members succeeded
} gossipod_key_report;

GOSSIPOD_EXPORT const char* gossipod_serf_status_name(int32_t status);  // "alive"
GOSSIPOD_EXPORT const char* gossipod_serf_event_name(int32_t kind);     // "member-join"

// Adds or replaces a tag. gossipod_serf_start checks the total size.
GOSSIPOD_EXPORT gossipod_status gossipod_config_set_tag(gossipod_config* config, const char* key,
                                                        size_t size, const char* value,
                                                        size_t value_size, gossipod_error* error);
// Like gossipod_config_set, ..._set_number and ..._option, for the fields of serf::Options:
//   text    snapshot_path, keyring_path
//   number  protocol, user_event_size_limit, query_size_limit, query_response_size_limit
//   flag    rejoin_after_leave, coordinates, resolve_name_conflicts, validate_node_names
//   time    broadcast_timeout, leave_propagate_delay, tombstone_timeout, member_coalesce_period,
//           member_quiescent_period, user_coalesce_period, user_quiescent_period
GOSSIPOD_EXPORT gossipod_status gossipod_config_set_serf(gossipod_config* config,
                                                         const char* option, const char* text,
                                                         size_t size, gossipod_error* error);
GOSSIPOD_EXPORT gossipod_status gossipod_config_set_serf_number(gossipod_config* config,
                                                                const char* option, int64_t value,
                                                                gossipod_error* error);
GOSSIPOD_EXPORT const char* gossipod_config_serf_option(size_t index, const char** kind);
// A timeout for gossipod_leave that suits these options. The agent uses the same.
GOSSIPOD_EXPORT int64_t gossipod_config_serf_leave_timeout(const gossipod_config* config);

// Receives the `user` of gossipod_handlers, and runs like on_event, on the same thread.
typedef void (*gossipod_serf_callback)(void* user, const gossipod_serf_event* event);
// Starts a Serf member. If `on_serf_event` is NULL, fetch events with gossipod_next_serf_event.
// gossipod_start rejects a configuration with tags or Serf options.
GOSSIPOD_EXPORT gossipod_status gossipod_serf_start(const gossipod_config* config,
                                                    const gossipod_handlers* handlers,
                                                    gossipod_serf_callback on_serf_event,
                                                    gossipod_node** node, gossipod_error* error);
GOSSIPOD_EXPORT int32_t gossipod_is_serf(const gossipod_node* node);
// Like gossipod_join, but this node also receives recent user events from before the join.
GOSSIPOD_EXPORT gossipod_status gossipod_join_replaying(gossipod_node* node,
                                                        const char* const* seeds, size_t count,
                                                        int64_t longest, gossipod_status* each,
                                                        gossipod_error* error);
// Like gossipod_leave, but the snapshot keeps its members, so that the next start rejoins them.
GOSSIPOD_EXPORT gossipod_status gossipod_leave_for_restart(gossipod_node* node, int64_t longest,
                                                           gossipod_error* error);
// Marks a failed member as left on all members. A nonzero `prune` also removes it from their lists.
GOSSIPOD_EXPORT gossipod_status gossipod_force_leave(gossipod_node* node, const char* member,
                                                     size_t size, int32_t prune,
                                                     gossipod_error* error);

// Copies the member list, sorted by name and including failed and left members. It is empty after
// gossipod_stop. Returns NULL if out of memory. Members are valid until the cursor is freed.
GOSSIPOD_EXPORT gossipod_serf_members* gossipod_serf_members_take(const gossipod_node* node);
GOSSIPOD_EXPORT const gossipod_serf_member* gossipod_serf_members_next(
    gossipod_serf_members* members);
GOSSIPOD_EXPORT const gossipod_serf_member* gossipod_serf_members_find(
    const gossipod_serf_members* members, const char* name, size_t size);
GOSSIPOD_EXPORT void gossipod_serf_members_free(gossipod_serf_members* members);
// Replaces all tags. Blocks until the update has been gossiped, at most for broadcast_timeout.
GOSSIPOD_EXPORT gossipod_status gossipod_set_tags(gossipod_node* node, const gossipod_tag* tags,
                                                  size_t count, gossipod_error* error);
// Estimates the round-trip time between `member` and `other`, or this node if `other` is empty.
// Reports GOSSIPOD_UNKNOWN_MEMBER until this node has probed them. Sends nothing.
GOSSIPOD_EXPORT gossipod_status gossipod_rtt(const gossipod_node* node, const char* member,
                                             size_t size, const char* other, size_t other_size,
                                             int64_t* round_trip, gossipod_error* error);

// Like gossipod_event_descriptor, gossipod_next_event and gossipod_event_free, except that events
// queued before gossipod_stop can still be fetched.
GOSSIPOD_EXPORT int32_t gossipod_serf_event_descriptor(const gossipod_node* node);
GOSSIPOD_EXPORT gossipod_serf_event* gossipod_next_serf_event(gossipod_node* node, int64_t longest);
GOSSIPOD_EXPORT void gossipod_serf_event_free(gossipod_serf_event* event);

// Sends a user event that every member, including this one, delivers once.
GOSSIPOD_EXPORT gossipod_status gossipod_send_event(gossipod_node* node, const char* name,
                                                    size_t size, const void* payload,
                                                    size_t payload_size, int32_t coalesce,
                                                    gossipod_error* error);
// The same, but waits up to `longest` for capacity instead of failing with GOSSIPOD_BUSY.
GOSSIPOD_EXPORT gossipod_status gossipod_send_event_within(gossipod_node* node, const char* name,
                                                           size_t size, const void* payload,
                                                           size_t payload_size, int32_t coalesce,
                                                           int64_t longest, gossipod_error* error);
// Like gossipod_broadcast_many, for the payloads of user events that have the same name.
GOSSIPOD_EXPORT gossipod_status gossipod_send_event_many(gossipod_node* node, const char* name,
                                                         size_t size, int32_t coalesce,
                                                         const void* data, const size_t* sizes,
                                                         size_t count, size_t* sent,
                                                         gossipod_error* error);
// Sends a query and does not wait for replies. `options` may be NULL. On failure *query is NULL.
GOSSIPOD_EXPORT gossipod_status gossipod_send_query(gossipod_node* node, const char* name,
                                                    size_t size, const void* payload,
                                                    size_t payload_size,
                                                    const gossipod_query_options* options,
                                                    gossipod_query** query, gossipod_error* error);
// Blocks until the next reply. Returns NULL once the query times out or the node stops.
GOSSIPOD_EXPORT const gossipod_reply* gossipod_query_next(gossipod_query* query);
GOSSIPOD_EXPORT void gossipod_query_free(gossipod_query* query);  // may outlive the node
// Responds to a query, at most once and before its timeout.
GOSSIPOD_EXPORT gossipod_status gossipod_respond(gossipod_node* node, uint64_t query,
                                                 const void* payload, size_t payload_size,
                                                 gossipod_error* error);

// Runs a GOSSIPOD_KEYS_ action on all members, and fails unless all succeed. `key` is ignored for a
// list. If `report` is not NULL, it receives the members' responses, also after a partial failure,
// or NULL if nothing was sent.
GOSSIPOD_EXPORT gossipod_status gossipod_cluster_keys(gossipod_node* node, int32_t action,
                                                      const gossipod_key* key,
                                                      gossipod_key_report** report,
                                                      gossipod_error* error);
GOSSIPOD_EXPORT void gossipod_key_report_free(gossipod_key_report* report);

// Asynchronous versions. Their results arrive through gossipod_next_done.
GOSSIPOD_EXPORT void gossipod_begin_join_replaying(gossipod_node* node, const char* const* seeds,
                                                   size_t count, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_leave_for_restart(gossipod_node* node, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_force_leave(gossipod_node* node, const char* member,
                                                size_t size, int32_t prune, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_set_tags(gossipod_node* node, const gossipod_tag* tags,
                                             size_t count, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_send_event(gossipod_node* node, const char* name, size_t size,
                                               const void* payload, size_t payload_size,
                                               int32_t coalesce, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_send_event_within(gossipod_node* node, const char* name,
                                                      size_t size, const void* payload,
                                                      size_t payload_size, int32_t coalesce,
                                                      int64_t longest, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_send_query(gossipod_node* node, const char* name, size_t size,
                                               const void* payload, size_t payload_size,
                                               const gossipod_query_options* options, uint64_t tag);
// Cancelling it loses no reply. The query may be freed meanwhile.
GOSSIPOD_EXPORT void gossipod_begin_query_next(gossipod_node* node, gossipod_query* query,
                                               uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_respond(gossipod_node* node, uint64_t query,
                                            const void* payload, size_t payload_size, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_cluster_keys(gossipod_node* node, int32_t action,
                                                 const gossipod_key* key, uint64_t tag);
// The value in a result, or NULL if it has none. The caller frees the query, which can be taken
// once. The others are borrowed. After the last reply, a result has no error and no reply.
GOSSIPOD_EXPORT gossipod_query* gossipod_done_take_query(gossipod_done* done);
GOSSIPOD_EXPORT const gossipod_reply* gossipod_done_reply(const gossipod_done* done);
GOSSIPOD_EXPORT const gossipod_key_report* gossipod_done_key_report(const gossipod_done* done);

// --- Sharing work, for plain and Serf members. See gossipod/rendezvous.h and gossipod/leader.h.

typedef struct gossipod_rendezvous gossipod_rendezvous;  // immutable and thread-safe

typedef struct gossipod_participant {  // a size may be GOSSIPOD_TEXT
  gossipod_bytes name;
  gossipod_bytes metadata;  // ignored if there are tags
  const gossipod_tag* tags;
  size_t tag_count;
} gossipod_participant;

// Like gossipod_members_take(node, 0), but a Serf member's snapshot also omits leaving members.
GOSSIPOD_EXPORT gossipod_members* gossipod_participants_take(const gossipod_node* node);
// Makes a snapshot of alive members from a list, without a node. Names must be unique.
GOSSIPOD_EXPORT gossipod_status gossipod_members_from(const gossipod_participant* list,
                                                      size_t count, gossipod_members** members,
                                                      gossipod_error* error);
// Returns 1 and writes `value` if the member's metadata has this tag. The value points into it.
GOSSIPOD_EXPORT int32_t gossipod_member_tag(const gossipod_member* member, const char* key,
                                            size_t size, gossipod_bytes* value);

// Returns a member's relative share of the keys, up to 1,000, or 0 to exclude it.
typedef uint32_t (*gossipod_weigh)(void* user, const gossipod_member* member);
// Assigns keys to the alive and suspect members. `weigh` may be NULL and runs only during this
// call. `members` may be freed afterwards. Returns NULL if out of memory.
GOSSIPOD_EXPORT gossipod_rendezvous* gossipod_rendezvous_new(const gossipod_members* members,
                                                             gossipod_weigh weigh, void* user);
// Returns NULL if no member takes part. Members are valid until gossipod_rendezvous_free.
GOSSIPOD_EXPORT const gossipod_member* gossipod_rendezvous_owner(
    const gossipod_rendezvous* rendezvous, const char* key, size_t size);
// Writes the owner and its successors, at most `room`. Returns their number, or 0 if out of memory.
GOSSIPOD_EXPORT size_t gossipod_rendezvous_owners(const gossipod_rendezvous* rendezvous,
                                                  const char* key, size_t size,
                                                  const gossipod_member** owners, size_t room);
// Writes the owners of `count` partitions, or NULLs if no member takes part. No member gets more
// than its fair share plus `slack` percent. The default in C++ is 25.
GOSSIPOD_EXPORT gossipod_status gossipod_rendezvous_partitions(
    const gossipod_rendezvous* rendezvous, uint32_t count, uint32_t slack,
    const gossipod_member** owners, gossipod_error* error);
GOSSIPOD_EXPORT uint64_t gossipod_rendezvous_score(const char* member, size_t size, const char* key,
                                                   size_t key_size, uint32_t place);
GOSSIPOD_EXPORT void gossipod_rendezvous_free(gossipod_rendezvous* rendezvous);

// Returns the number N that ranks this node behind all current candidates, or 0 if out of memory.
// A plain member puts "candidate=N" in its metadata. A Serf member sets the tag "candidate" to N.
GOSSIPOD_EXPORT uint64_t gossipod_candidacy(const gossipod_members* members);
// Returns the oldest candidate, or NULL. It is valid until the next call on this cursor.
GOSSIPOD_EXPORT const gossipod_member* gossipod_leader_hint(gossipod_members* members);

#ifdef __cplusplus
}
#endif
