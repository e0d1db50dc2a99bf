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
//   gossipod_bytes, gossipod_key and gossipod_error never change.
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
  GOSSIPOD_EVENT_RECONNECTED = 10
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

typedef struct gossipod_event {  // allocated by the library
  size_t struct_size;
  int32_t kind;
  int32_t cause;                  // for suspect, dead, leave and refuted
  const gossipod_member* member;  // NULL for a message
  gossipod_bytes from;            // message: the sender's address; conflict: the other address
  gossipod_bytes data;            // message
  gossipod_bytes by;              // the member that reported it, if known
  gossipod_bytes accuser;         // dead: the first member that suspected it
  uint32_t confirmations;         // dead: number of other members that suspected it
  int32_t reliable;               // message: 1 if it arrived over TCP
  int32_t evidence;               // dead: how this node detected the failure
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
// one status per seed.
GOSSIPOD_EXPORT gossipod_status gossipod_join(gossipod_node* node, const char* const* seeds,
                                              size_t count, int64_t longest, gossipod_status* each,
                                              gossipod_error* error);
// Replaces the seeds that the node uses to rejoin a lost cluster. Does not block.
GOSSIPOD_EXPORT gossipod_status gossipod_set_seeds(gossipod_node* node, const char* const* seeds,
                                                   size_t count, gossipod_error* error);
// Leaves the cluster gracefully. Blocks until the leave message has been gossiped. Idempotent.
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

// --- Messages

// Send a UDP datagram to a member or to "ip:port". Delivery is best effort.
GOSSIPOD_EXPORT gossipod_status gossipod_send(gossipod_node* node, const char* member, size_t size,
                                              const void* data, size_t data_size,
                                              gossipod_error* error);
GOSSIPOD_EXPORT gossipod_status gossipod_send_to(gossipod_node* node, const char* address,
                                                 const void* data, size_t data_size,
                                                 gossipod_error* error);
// Sends a message over TCP.
GOSSIPOD_EXPORT gossipod_status gossipod_send_reliable(gossipod_node* node, const char* member,
                                                       size_t size, const void* data,
                                                       size_t data_size, int64_t longest,
                                                       gossipod_error* error);
// Gossips a message to all members. It must fit into one packet.
GOSSIPOD_EXPORT gossipod_status gossipod_broadcast(gossipod_node* node, const void* data,
                                                   size_t data_size, gossipod_error* error);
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
GOSSIPOD_EXPORT void gossipod_begin_set_metadata(gossipod_node* node, const void* data,
                                                 size_t data_size, uint64_t tag);
GOSSIPOD_EXPORT void gossipod_begin_ping(gossipod_node* node, const char* member, size_t size,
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

#ifdef __cplusplus
}
#endif
