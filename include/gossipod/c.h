// The C interface: a member of a cluster for C, and for every language that can call C. docs/c.md
// has a whole program; the C++ interface, gossipod.h, says more about what each call does.
//
// Results: 0, or the number of what went wrong. `error` may be NULL, and is written only on
//   failure. Nothing is kept for each thread.
// Ownership: what is returned as a pointer without const is yours: free it with the ..._free of its
//   type. What is const is borrowed: until the next call with the same cursor, or until what it
//   came from is freed. What you pass in is copied.
// Texts are a pointer and a size; GOSSIPOD_TEXT as the size means up to the NUL. Returned ones need
//   not end with a NUL: print them with %.*s.
// Times are nanoseconds. GOSSIPOD_FOREVER waits as long as it takes; 0 or less does not wait.
// Structs begin with struct_size, set by whose memory it is. Fields are only added, at the end:
//   before you read one that is newer than the first release, compare struct_size. gossipod_bytes,
//   gossipod_key and gossipod_error never change.
// Threads: a node takes calls from any thread, also in on_event; a cursor or a configuration from
//   one at a time. In the child of a fork a copied node does nothing, and says so; free it there.
// Exceptions: none leaves a function; without memory it is GOSSIPOD_SYSTEM, or NULL.
// Mistakes: a NULL handle ends the program, which says where.
//
// Not in here: delegates, links, loops, hosts of many nodes, virtual time. For these use C++.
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

typedef struct gossipod_config gossipod_config;    // one thread at a time
typedef struct gossipod_node gossipod_node;        // any thread
typedef struct gossipod_members gossipod_members;  // a cursor over one snapshot; one thread
typedef struct gossipod_stats gossipod_stats;      // the same over one set of counters

// --- Numbers. None is ever used again for something else; expect new ones.

typedef int32_t gossipod_status;
enum {  // gossipod::Errc; error.h says what each means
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
  GOSSIPOD_ALREADY_LEFT = 21  // Errc::left: we have said goodbye
};
enum {  // gossipod::MemberState
  GOSSIPOD_ALIVE = 0,
  GOSSIPOD_SUSPECT = 1,
  GOSSIPOD_DEAD = 2,
  GOSSIPOD_LEFT = 3
};
enum {  // gossipod::Event::Kind; event.h says when each comes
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
enum {  // gossipod::Cause; cause.h says what each means
  GOSSIPOD_CAUSE_UNKNOWN = 0,
  GOSSIPOD_CAUSE_OWN_PROBE = 1,
  GOSSIPOD_CAUSE_CLAIM = 2,
  GOSSIPOD_CAUSE_SUSPICION = 3,
  GOSSIPOD_CAUSE_GOODBYE = 4,
  GOSSIPOD_CAUSE_REMOVAL = 5
};
enum {  // gossipod::Evidence; the same
  GOSSIPOD_EVIDENCE_NONE = 0,
  GOSSIPOD_EVIDENCE_SILENCE = 1,
  GOSSIPOD_EVIDENCE_REFUSED = 2,
  GOSSIPOD_EVIDENCE_BOND_ENDED = 3
};
enum {  // of log lines
  GOSSIPOD_LOG_TRACE = 1,
  GOSSIPOD_LOG_DEBUG = 2,
  GOSSIPOD_LOG_INFO = 3,
  GOSSIPOD_LOG_WARNING = 4,
  GOSSIPOD_LOG_ERROR = 5
};

// --- Structs

typedef struct gossipod_bytes {
  const char* data;  // no NUL at the end is promised
  size_t size;
} gossipod_bytes;

typedef struct gossipod_key {
  uint8_t size;  // 16, 24 or 32
  uint8_t bytes[32];
} gossipod_key;

// Yours. Both texts end with a NUL, and are cut between characters if they are too long.
typedef struct gossipod_error {
  gossipod_status code;
  char field[60];    // which input: "ack_timeout"; or empty
  char detail[448];  // for people: the value, and what is wrong with it
} gossipod_error;

typedef struct gossipod_member {  // the library's
  size_t struct_size;
  gossipod_bytes name;
  gossipod_bytes metadata;
  gossipod_bytes address;  // "10.0.0.1:7946", "[::1]:7946"
  uint32_t incarnation;
  int32_t state;
  uint8_t protocol[3];  // versions: least, most, current
  uint8_t delegate[3];
} gossipod_member;

typedef struct gossipod_event {  // the library's
  size_t struct_size;
  int32_t kind;
  int32_t cause;                  // of suspect, dead, leave, refuted
  const gossipod_member* member;  // NULL for a message
  gossipod_bytes from;            // message: where it came from; conflict: the other address
  gossipod_bytes data;            // message
  gossipod_bytes by;              // who said so, if known
  gossipod_bytes accuser;         // dead: who suspected it first
  uint32_t confirmations;         // dead: how many others suspected it too
  int32_t reliable;               // message: 1 if it came by stream
  int32_t evidence;               // dead: what showed it to us
} gossipod_event;

typedef struct gossipod_done {  // the library's: how an operation ended
  size_t struct_size;
  uint64_t tag;
  gossipod_error error;  // code 0: all went well
  int64_t number;        // join: seeds that answered; ping: the round trip
} gossipod_done;

typedef struct gossipod_metric {  // the library's; docs/metrics.md describes each
  size_t struct_size;
  const char* name;  // both live as long as the library
  const char* unit;  // "bytes"; empty: a plain number
  int32_t is_gauge;  // 0: a counter, which only grows
  uint64_t value;
} gossipod_metric;

// Yours: struct_size = sizeof(gossipod_handlers), the rest may be 0.
typedef struct gossipod_handlers {
  size_t struct_size;
  void* user;  // handed to each of these
  // On a thread of its own, one at a time; may call the node, and may free it. NULL: fetch events
  // with gossipod_next_event.
  void (*on_event)(void* user, const gossipod_event* event);
  // On the protocol's thread: be quick, do not call the node. NULL: they go to stderr.
  void (*on_log)(void* user, int32_t level, const char* line);
  // Once, after the last of the others; also if gossipod_start fails.
  void (*on_end)(void* user);
  int32_t log_level;  // the least that is told; 0: GOSSIPOD_LOG_WARNING
  int32_t reserved;   // 0
} gossipod_handlers;

// --- Names and versions. Static texts, never NULL.

GOSSIPOD_EXPORT uint32_t gossipod_version(void);  // of the library that runs, as GOSSIPOD_VERSION
GOSSIPOD_EXPORT const char* gossipod_version_text(void);                   // "0.1.0"
GOSSIPOD_EXPORT const char* gossipod_status_name(gossipod_status status);  // "timed_out"
GOSSIPOD_EXPORT const char* gossipod_state_name(int32_t state);            // "alive"
GOSSIPOD_EXPORT const char* gossipod_event_name(int32_t kind);             // "join"
GOSSIPOD_EXPORT const char* gossipod_cause_name(int32_t cause);            // "own_probe"
GOSSIPOD_EXPORT const char* gossipod_evidence_name(int32_t evidence);      // "refused"

// --- Configuration

GOSSIPOD_EXPORT gossipod_config* gossipod_config_new(void);  // the defaults; NULL: no memory
GOSSIPOD_EXPORT void gossipod_config_free(gossipod_config* config);  // NULL is fine, as always
// Any option of docs/configuration.md, without "with_", as text: "200ms", "lan", "true". "key" and
// "allowed" add one. Wrong texts are refused at once, contradictions by gossipod_config_check.
GOSSIPOD_EXPORT gossipod_status gossipod_config_set(gossipod_config* config, const char* option,
                                                    const char* text, size_t size,
                                                    gossipod_error* error);
// The same for numbers, flags and times.
GOSSIPOD_EXPORT gossipod_status gossipod_config_set_number(gossipod_config* config,
                                                           const char* option, int64_t value,
                                                           gossipod_error* error);
GOSSIPOD_EXPORT gossipod_status gossipod_config_add_key(gossipod_config* config,
                                                        const gossipod_key* key,
                                                        gossipod_error* error);  // the first seals
// What gossipod_start would say of it.
GOSSIPOD_EXPORT gossipod_status gossipod_config_check(const gossipod_config* config,
                                                      gossipod_error* error);
// The options in turn, then NULL. `kind`, which may be NULL, becomes "text", "number", "flag",
// "time" or "choice".
GOSSIPOD_EXPORT const char* gossipod_config_option(size_t index, const char** kind);

// --- A node

// Is a cluster of one when this returns. `handlers` may be NULL. On failure *node is NULL.
GOSSIPOD_EXPORT gossipod_status gossipod_start(const gossipod_config* config,
                                               const gossipod_handlers* handlers,
                                               gossipod_node** node, gossipod_error* error);
// Success: at least one seed answered, and we are a member. `each`: NULL, or room for one outcome a
// seed.
GOSSIPOD_EXPORT gossipod_status gossipod_join(gossipod_node* node, const char* const* seeds,
                                              size_t count, int64_t longest, gossipod_status* each,
                                              gossipod_error* error);
// Looks for a lost cluster at these from now on, instead of those that were joined. Does not wait.
GOSSIPOD_EXPORT gossipod_status gossipod_set_seeds(gossipod_node* node, const char* const* seeds,
                                                   size_t count, gossipod_error* error);
// Says goodbye and waits until the word is out. Twice is fine.
GOSSIPOD_EXPORT gossipod_status gossipod_leave(gossipod_node* node, int64_t longest,
                                               gossipod_error* error);
// Takes out a member that is gone for good.
GOSSIPOD_EXPORT gossipod_status gossipod_remove(gossipod_node* node, const char* member,
                                                size_t size, gossipod_error* error);
// Without a word. Calls that wait end with GOSSIPOD_STOPPED. Twice is fine.
GOSSIPOD_EXPORT void gossipod_stop(gossipod_node* node);
// 1 until gossipod_stop; 0 in a forked child.
GOSSIPOD_EXPORT int32_t gossipod_is_running(const gossipod_node* node);
// 1 while no other member answers (see GOSSIPOD_EVENT_ISOLATED); 0 after gossipod_stop.
GOSSIPOD_EXPORT int32_t gossipod_is_isolated(const gossipod_node* node);
// Stops it. No other thread may begin a call any more. Allowed in on_event.
GOSSIPOD_EXPORT void gossipod_node_free(gossipod_node* node);

// --- Members

// A snapshot, without waiting. `everyone`: dead and left ones too. NULL: no memory.
GOSSIPOD_EXPORT gossipod_members* gossipod_members_take(const gossipod_node* node,
                                                        int32_t everyone);
// The next one, then NULL. Valid until the next call with this cursor, as is what find returns.
GOSSIPOD_EXPORT const gossipod_member* gossipod_members_next(gossipod_members* members);
// Of everyone, or NULL. Linear; does not move the cursor.
GOSSIPOD_EXPORT const gossipod_member* gossipod_members_find(gossipod_members* members,
                                                             const char* name, size_t size);
// Alive or suspect, ourselves included.
GOSSIPOD_EXPORT size_t gossipod_members_count(const gossipod_members* members);
GOSSIPOD_EXPORT uint64_t gossipod_members_epoch(const gossipod_members* members);  // only grows
GOSSIPOD_EXPORT void gossipod_members_free(gossipod_members* members);  // also after the node's end
// Until so many count.
GOSSIPOD_EXPORT gossipod_status gossipod_wait_members(gossipod_node* node, size_t least,
                                                      int64_t longest, gossipod_error* error);
// What others are told to reach us by. Like snprintf: returns what it would take, without the NUL.
GOSSIPOD_EXPORT size_t gossipod_local_address(const gossipod_node* node, char* text, size_t room);

// --- Events, without on_event

// Readable while an event waits; only to be polled. The node's; -1 with on_event.
GOSSIPOD_EXPORT int32_t gossipod_event_descriptor(const gossipod_node* node);
// Free it. NULL: none came in that time, or the node was stopped; what waited then is gone.
GOSSIPOD_EXPORT gossipod_event* gossipod_next_event(gossipod_node* node, int64_t longest);
GOSSIPOD_EXPORT void gossipod_event_free(gossipod_event* event);

// --- Messages

// A datagram, which may get lost, to a member or to "ip:port".
GOSSIPOD_EXPORT gossipod_status gossipod_send(gossipod_node* node, const char* member, size_t size,
                                              const void* data, size_t data_size,
                                              gossipod_error* error);
GOSSIPOD_EXPORT gossipod_status gossipod_send_to(gossipod_node* node, const char* address,
                                                 const void* data, size_t data_size,
                                                 gossipod_error* error);
// By stream.
GOSSIPOD_EXPORT gossipod_status gossipod_send_reliable(gossipod_node* node, const char* member,
                                                       size_t size, const void* data,
                                                       size_t data_size, int64_t longest,
                                                       gossipod_error* error);
// To everybody, by gossip; at most about a packet.
GOSSIPOD_EXPORT gossipod_status gossipod_broadcast(gossipod_node* node, const void* data,
                                                   size_t data_size, gossipod_error* error);
// At most 512 bytes. Waits until the word is out.
GOSSIPOD_EXPORT gossipod_status gossipod_set_metadata(gossipod_node* node, const void* data,
                                                      size_t data_size, int64_t longest,
                                                      gossipod_error* error);
// Directly. `round_trip` may be NULL.
GOSSIPOD_EXPORT gossipod_status gossipod_ping(gossipod_node* node, const char* member, size_t size,
                                              int64_t* round_trip, gossipod_error* error);

// --- The same without waiting. Each of these gives exactly one gossipod_done, with your tag,
// whatever becomes of the node.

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
// It still ends once, mostly with GOSSIPOD_CANCELLED. Unknown tags are ignored.
GOSSIPOD_EXPORT void gossipod_cancel(gossipod_node* node, uint64_t tag);
// Readable while a gossipod_done waits; only to be polled. The node's.
GOSSIPOD_EXPORT int32_t gossipod_done_descriptor(const gossipod_node* node);
// At once; free it. NULL: none waits.
GOSSIPOD_EXPORT gossipod_done* gossipod_next_done(gossipod_node* node);
GOSSIPOD_EXPORT void gossipod_done_free(gossipod_done* done);

// --- Keys, while the node runs

GOSSIPOD_EXPORT gossipod_status gossipod_key_parse(const char* text, gossipod_key* key,
                                                   gossipod_error* error);  // hex or base64
GOSSIPOD_EXPORT gossipod_status gossipod_add_key(gossipod_node* node, const gossipod_key* key,
                                                 gossipod_error* error);  // opens from now on
GOSSIPOD_EXPORT gossipod_status gossipod_use_key(gossipod_node* node, const gossipod_key* key,
                                                 gossipod_error* error);  // seals from now on
GOSSIPOD_EXPORT gossipod_status
gossipod_remove_key(gossipod_node* node, const gossipod_key* key,
                    gossipod_error* error);  // not the one that seals
// Returns how many there are, and fills at most `room`; the first one seals.
GOSSIPOD_EXPORT size_t gossipod_keys(const gossipod_node* node, gossipod_key* keys, size_t room);

// --- Counters and gauges

GOSSIPOD_EXPORT gossipod_stats* gossipod_stats_take(const gossipod_node* node);  // NULL: no memory
GOSSIPOD_EXPORT const gossipod_metric* gossipod_stats_next(gossipod_stats* stats);  // then NULL
GOSSIPOD_EXPORT void gossipod_stats_free(gossipod_stats* stats);

#ifdef __cplusplus
}
#endif
