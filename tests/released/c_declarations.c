// The declarations of c.h: constants, struct layouts and signatures. Checked at compile time.
#include "c_layout.inc"

HOLDS(SAME_TYPE(gossipod_status, int32_t));
HOLDS(GOSSIPOD_TEXT + 1 == 0);
HOLDS(GOSSIPOD_FOREVER == 0x7fffffffffffffff);
HOLDS(GOSSIPOD_SECONDS(5) == 5000000000);
HOLDS(GOSSIPOD_OK == 0);
HOLDS(GOSSIPOD_INVALID_CONFIG == 1);
HOLDS(GOSSIPOD_INVALID_ADDRESS == 2);
HOLDS(GOSSIPOD_ADDRESS_IN_USE == 3);
HOLDS(GOSSIPOD_NO_SEED_ANSWERED == 4);
HOLDS(GOSSIPOD_STOPPED == 5);
HOLDS(GOSSIPOD_TIMED_OUT == 6);
HOLDS(GOSSIPOD_UNKNOWN_MEMBER == 7);
HOLDS(GOSSIPOD_TOO_LARGE == 8);
HOLDS(GOSSIPOD_CONNECTION_FAILED == 9);
HOLDS(GOSSIPOD_PROTOCOL == 10);
HOLDS(GOSSIPOD_REMOTE == 11);
HOLDS(GOSSIPOD_VETOED == 12);
HOLDS(GOSSIPOD_KEY_ABSENT == 13);
HOLDS(GOSSIPOD_KEY_IN_USE == 14);
HOLDS(GOSSIPOD_UNSUPPORTED == 15);
HOLDS(GOSSIPOD_SYSTEM == 16);
HOLDS(GOSSIPOD_CANCELLED == 17);
HOLDS(GOSSIPOD_UNRESOLVED == 18);
HOLDS(GOSSIPOD_BUSY == 19);
HOLDS(GOSSIPOD_NAME_TAKEN == 20);
HOLDS(GOSSIPOD_ALREADY_LEFT == 21);
HOLDS(GOSSIPOD_ALIVE == 0);
HOLDS(GOSSIPOD_SUSPECT == 1);
HOLDS(GOSSIPOD_DEAD == 2);
HOLDS(GOSSIPOD_LEFT == 3);
HOLDS(GOSSIPOD_EVENT_JOIN == 0);
HOLDS(GOSSIPOD_EVENT_LEAVE == 1);
HOLDS(GOSSIPOD_EVENT_DEAD == 2);
HOLDS(GOSSIPOD_EVENT_SUSPECT == 3);
HOLDS(GOSSIPOD_EVENT_ALIVE == 4);
HOLDS(GOSSIPOD_EVENT_UPDATE == 5);
HOLDS(GOSSIPOD_EVENT_REFUTED == 6);
HOLDS(GOSSIPOD_EVENT_CONFLICT == 7);
HOLDS(GOSSIPOD_EVENT_MESSAGE == 8);
HOLDS(GOSSIPOD_CAUSE_UNKNOWN == 0);
HOLDS(GOSSIPOD_CAUSE_OWN_PROBE == 1);
HOLDS(GOSSIPOD_CAUSE_CLAIM == 2);
HOLDS(GOSSIPOD_CAUSE_SUSPICION == 3);
HOLDS(GOSSIPOD_CAUSE_GOODBYE == 4);
HOLDS(GOSSIPOD_CAUSE_REMOVAL == 5);
HOLDS(GOSSIPOD_EVIDENCE_NONE == 0);
HOLDS(GOSSIPOD_EVIDENCE_SILENCE == 1);
HOLDS(GOSSIPOD_EVIDENCE_REFUSED == 2);
HOLDS(GOSSIPOD_EVIDENCE_BOND_ENDED == 3);
HOLDS(GOSSIPOD_LOG_TRACE == 1);
HOLDS(GOSSIPOD_LOG_DEBUG == 2);
HOLDS(GOSSIPOD_LOG_INFO == 3);
HOLDS(GOSSIPOD_LOG_WARNING == 4);
HOLDS(GOSSIPOD_LOG_ERROR == 5);

struct bytes {
  const char* data;
  size_t size;
};
FIELD(bytes, data);
FIELD(bytes, size);
HOLDS(sizeof(gossipod_bytes) == sizeof(struct bytes));

struct key {
  uint8_t size;
  uint8_t bytes[32];
};
FIELD(key, size);
FIELD(key, bytes);
HOLDS(sizeof(gossipod_key) == sizeof(struct key));

struct error {
  gossipod_status code;
  char field[60];
  char detail[448];
};
FIELD(error, code);
FIELD(error, field);
FIELD(error, detail);
HOLDS(sizeof(gossipod_error) == sizeof(struct error));

struct member {
  size_t struct_size;
  gossipod_bytes name;
  gossipod_bytes metadata;
  gossipod_bytes address;
  uint32_t incarnation;
  int32_t state;
  uint8_t protocol[3];
  uint8_t delegate[3];
};
FIELD(member, struct_size);
FIELD(member, name);
FIELD(member, metadata);
FIELD(member, address);
FIELD(member, incarnation);
FIELD(member, state);
FIELD(member, protocol);
FIELD(member, delegate);

struct event {
  size_t struct_size;
  int32_t kind;
  int32_t cause;
  const gossipod_member* member;
  gossipod_bytes from;
  gossipod_bytes data;
  gossipod_bytes by;
  gossipod_bytes accuser;
  uint32_t confirmations;
  int32_t reliable;
  int32_t evidence;
};
FIELD(event, struct_size);
FIELD(event, kind);
FIELD(event, cause);
FIELD(event, member);
FIELD(event, from);
FIELD(event, data);
FIELD(event, by);
FIELD(event, accuser);
FIELD(event, confirmations);
FIELD(event, reliable);
FIELD(event, evidence);

struct done {
  size_t struct_size;
  uint64_t tag;
  gossipod_error error;
  int64_t number;
};
FIELD(done, struct_size);
FIELD(done, tag);
FIELD(done, error);
FIELD(done, number);

struct metric {
  size_t struct_size;
  const char* name;
  const char* unit;
  int32_t is_gauge;
  uint64_t value;
};
FIELD(metric, struct_size);
FIELD(metric, name);
FIELD(metric, unit);
FIELD(metric, is_gauge);
FIELD(metric, value);

struct handlers {
  size_t struct_size;
  void* user;
  void (*on_event)(void* user, const gossipod_event* event);
  void (*on_log)(void* user, int32_t level, const char* line);
  void (*on_end)(void* user);
  int32_t log_level;
  int32_t reserved;
};
FIELD(handlers, struct_size);
FIELD(handlers, user);
FIELD(handlers, on_event);
FIELD(handlers, on_log);
FIELD(handlers, on_end);
FIELD(handlers, log_level);
FIELD(handlers, reserved);

FUNCTION(gossipod_version, uint32_t(void));
FUNCTION(gossipod_version_text, const char*(void));
FUNCTION(gossipod_status_name, const char*(gossipod_status));
FUNCTION(gossipod_state_name, const char*(int32_t));
FUNCTION(gossipod_event_name, const char*(int32_t));
FUNCTION(gossipod_cause_name, const char*(int32_t));
FUNCTION(gossipod_evidence_name, const char*(int32_t));
FUNCTION(gossipod_config_new, gossipod_config*(void));
FUNCTION(gossipod_config_free, void(gossipod_config*));
FUNCTION(gossipod_config_set,
         gossipod_status(gossipod_config*, const char*, const char*, size_t, gossipod_error*));
FUNCTION(gossipod_config_set_number,
         gossipod_status(gossipod_config*, const char*, int64_t, gossipod_error*));
FUNCTION(gossipod_config_add_key,
         gossipod_status(gossipod_config*, const gossipod_key*, gossipod_error*));
FUNCTION(gossipod_config_check, gossipod_status(const gossipod_config*, gossipod_error*));
FUNCTION(gossipod_config_option, const char*(size_t, const char**));
FUNCTION(gossipod_start, gossipod_status(const gossipod_config*, const gossipod_handlers*,
                                         gossipod_node**, gossipod_error*));
FUNCTION(gossipod_join, gossipod_status(gossipod_node*, const char* const*, size_t, int64_t,
                                        gossipod_status*, gossipod_error*));
FUNCTION(gossipod_set_seeds,
         gossipod_status(gossipod_node*, const char* const*, size_t, gossipod_error*));
FUNCTION(gossipod_leave, gossipod_status(gossipod_node*, int64_t, gossipod_error*));
FUNCTION(gossipod_remove, gossipod_status(gossipod_node*, const char*, size_t, gossipod_error*));
FUNCTION(gossipod_stop, void(gossipod_node*));
FUNCTION(gossipod_is_running, int32_t(const gossipod_node*));
FUNCTION(gossipod_node_free, void(gossipod_node*));
FUNCTION(gossipod_members_take, gossipod_members*(const gossipod_node*, int32_t));
FUNCTION(gossipod_members_next, const gossipod_member*(gossipod_members*));
FUNCTION(gossipod_members_find, const gossipod_member*(gossipod_members*, const char*, size_t));
FUNCTION(gossipod_members_count, size_t(const gossipod_members*));
FUNCTION(gossipod_members_epoch, uint64_t(const gossipod_members*));
FUNCTION(gossipod_members_free, void(gossipod_members*));
FUNCTION(gossipod_wait_members, gossipod_status(gossipod_node*, size_t, int64_t, gossipod_error*));
FUNCTION(gossipod_local_address, size_t(const gossipod_node*, char*, size_t));
FUNCTION(gossipod_event_descriptor, int32_t(const gossipod_node*));
FUNCTION(gossipod_next_event, gossipod_event*(gossipod_node*, int64_t));
FUNCTION(gossipod_event_free, void(gossipod_event*));
FUNCTION(gossipod_send, gossipod_status(gossipod_node*, const char*, size_t, const void*, size_t,
                                        gossipod_error*));
FUNCTION(gossipod_send_to,
         gossipod_status(gossipod_node*, const char*, const void*, size_t, gossipod_error*));
FUNCTION(gossipod_send_reliable, gossipod_status(gossipod_node*, const char*, size_t, const void*,
                                                 size_t, int64_t, gossipod_error*));
FUNCTION(gossipod_broadcast, gossipod_status(gossipod_node*, const void*, size_t, gossipod_error*));
FUNCTION(gossipod_set_metadata,
         gossipod_status(gossipod_node*, const void*, size_t, int64_t, gossipod_error*));
FUNCTION(gossipod_ping,
         gossipod_status(gossipod_node*, const char*, size_t, int64_t*, gossipod_error*));
FUNCTION(gossipod_begin_join, void(gossipod_node*, const char* const*, size_t, uint64_t));
FUNCTION(gossipod_begin_leave, void(gossipod_node*, uint64_t));
FUNCTION(gossipod_begin_send_reliable,
         void(gossipod_node*, const char*, size_t, const void*, size_t, uint64_t));
FUNCTION(gossipod_begin_set_metadata, void(gossipod_node*, const void*, size_t, uint64_t));
FUNCTION(gossipod_begin_ping, void(gossipod_node*, const char*, size_t, uint64_t));
FUNCTION(gossipod_cancel, void(gossipod_node*, uint64_t));
FUNCTION(gossipod_done_descriptor, int32_t(const gossipod_node*));
FUNCTION(gossipod_next_done, gossipod_done*(gossipod_node*));
FUNCTION(gossipod_done_free, void(gossipod_done*));
FUNCTION(gossipod_key_parse, gossipod_status(const char*, gossipod_key*, gossipod_error*));
FUNCTION(gossipod_add_key, gossipod_status(gossipod_node*, const gossipod_key*, gossipod_error*));
FUNCTION(gossipod_use_key, gossipod_status(gossipod_node*, const gossipod_key*, gossipod_error*));
FUNCTION(gossipod_remove_key,
         gossipod_status(gossipod_node*, const gossipod_key*, gossipod_error*));
FUNCTION(gossipod_keys, size_t(const gossipod_node*, gossipod_key*, size_t));
FUNCTION(gossipod_stats_take, gossipod_stats*(const gossipod_node*));
FUNCTION(gossipod_stats_next, const gossipod_metric*(gossipod_stats*));
FUNCTION(gossipod_stats_free, void(gossipod_stats*));
