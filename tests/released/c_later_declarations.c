// The declarations that c.h gained from 0.3.0 to 0.5.0. Checked at compile time.
#include "c_layout.inc"

HOLDS(GOSSIPOD_EVENT_ISOLATED == 9);
HOLDS(GOSSIPOD_EVENT_RECONNECTED == 10);
HOLDS(GOSSIPOD_EVENT_MISSED == 11);
HOLDS(GOSSIPOD_EVENT_STATE_CHANGED == 12);
HOLDS(GOSSIPOD_STATE_SET == 0);
HOLDS(GOSSIPOD_STATE_ERASE == 1);
HOLDS(GOSSIPOD_STATE_CLEAR == 2);
HOLDS(GOSSIPOD_SERF_NONE == 0);
HOLDS(GOSSIPOD_SERF_ALIVE == 1);
HOLDS(GOSSIPOD_SERF_LEAVING == 2);
HOLDS(GOSSIPOD_SERF_LEFT == 3);
HOLDS(GOSSIPOD_SERF_FAILED == 4);
HOLDS(GOSSIPOD_SERF_EVENT_MEMBER_JOIN == 0);
HOLDS(GOSSIPOD_SERF_EVENT_MEMBER_LEAVE == 1);
HOLDS(GOSSIPOD_SERF_EVENT_MEMBER_FAILED == 2);
HOLDS(GOSSIPOD_SERF_EVENT_MEMBER_UPDATE == 3);
HOLDS(GOSSIPOD_SERF_EVENT_MEMBER_REAP == 4);
HOLDS(GOSSIPOD_SERF_EVENT_USER == 5);
HOLDS(GOSSIPOD_SERF_EVENT_QUERY == 6);
HOLDS(GOSSIPOD_SERF_EVENT_NAME_LOST == 7);
HOLDS(GOSSIPOD_SERF_EVENT_MISSED == 8);
HOLDS(GOSSIPOD_SERF_EVENT_STATE_CHANGED == 9);
HOLDS(GOSSIPOD_KEYS_INSTALL == 0);
HOLDS(GOSSIPOD_KEYS_USE == 1);
HOLDS(GOSSIPOD_KEYS_FORCE_USE == 2);
HOLDS(GOSSIPOD_KEYS_REMOVE == 3);
HOLDS(GOSSIPOD_KEYS_LIST == 4);

struct state_change {
  size_t struct_size;
  gossipod_bytes member;
  const gossipod_state* before;
  const gossipod_state* after;
};
FIELD(state_change, struct_size);
FIELD(state_change, member);
FIELD(state_change, before);
FIELD(state_change, after);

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
  uint64_t missed;
  const gossipod_state_change* state;
};
FIELD(event, missed);
FIELD(event, state);

struct state_edit {
  int32_t action;
  gossipod_bytes key;
  gossipod_bytes value;
};
FIELD(state_edit, action);
FIELD(state_edit, key);
FIELD(state_edit, value);
HOLDS(sizeof(gossipod_state_edit) == sizeof(struct state_edit));

struct stamp {
  uint64_t generation;
  uint64_t version;
};
FIELD(stamp, generation);
FIELD(stamp, version);
HOLDS(sizeof(gossipod_stamp) == sizeof(struct stamp));

struct state_entry {
  gossipod_bytes key;
  gossipod_bytes value;
};
FIELD(state_entry, key);
FIELD(state_entry, value);
HOLDS(sizeof(gossipod_state_entry) == sizeof(struct state_entry));

struct state_difference {
  gossipod_bytes key;
  const gossipod_bytes* before;
  const gossipod_bytes* after;
};
FIELD(state_difference, key);
FIELD(state_difference, before);
FIELD(state_difference, after);
HOLDS(sizeof(gossipod_state_difference) == sizeof(struct state_difference));

struct tag {
  gossipod_bytes key;
  gossipod_bytes value;
};
FIELD(tag, key);
FIELD(tag, value);
HOLDS(sizeof(gossipod_tag) == sizeof(struct tag));

struct serf_member {
  size_t struct_size;
  gossipod_bytes name;
  gossipod_bytes address;
  const gossipod_tag* tags;
  size_t tag_count;
  int32_t status;
  uint8_t protocol[3];
  uint8_t delegate[3];
};
FIELD(serf_member, struct_size);
FIELD(serf_member, name);
FIELD(serf_member, address);
FIELD(serf_member, tags);
FIELD(serf_member, tag_count);
FIELD(serf_member, status);
FIELD(serf_member, protocol);
FIELD(serf_member, delegate);

struct serf_event {
  size_t struct_size;
  int32_t kind;
  int32_t coalesce;
  const gossipod_serf_member* const* members;
  size_t member_count;
  gossipod_bytes name;
  gossipod_bytes payload;
  uint64_t ltime;
  uint64_t query;
  gossipod_bytes from;
  int64_t timeout;
  uint64_t missed;
  const gossipod_state_change* state;
};
FIELD(serf_event, struct_size);
FIELD(serf_event, kind);
FIELD(serf_event, coalesce);
FIELD(serf_event, members);
FIELD(serf_event, member_count);
FIELD(serf_event, name);
FIELD(serf_event, payload);
FIELD(serf_event, ltime);
FIELD(serf_event, query);
FIELD(serf_event, from);
FIELD(serf_event, timeout);
FIELD(serf_event, missed);
FIELD(serf_event, state);

struct query_options {
  size_t struct_size;
  const gossipod_bytes* nodes;
  size_t node_count;
  const gossipod_tag* tags;
  size_t tag_count;
  int64_t timeout;
  int32_t acks;
  int32_t relay_factor;
};
FIELD(query_options, struct_size);
FIELD(query_options, nodes);
FIELD(query_options, node_count);
FIELD(query_options, tags);
FIELD(query_options, tag_count);
FIELD(query_options, timeout);
FIELD(query_options, acks);
FIELD(query_options, relay_factor);

struct reply {
  size_t struct_size;
  gossipod_bytes from;
  gossipod_bytes payload;
  int32_t ack;
};
FIELD(reply, struct_size);
FIELD(reply, from);
FIELD(reply, payload);
FIELD(reply, ack);

struct key_usage {
  gossipod_bytes key;
  size_t members;
  size_t primary;
  const gossipod_bytes* holders;
  size_t holder_count;
};
FIELD(key_usage, key);
FIELD(key_usage, members);
FIELD(key_usage, primary);
FIELD(key_usage, holders);
FIELD(key_usage, holder_count);
HOLDS(sizeof(gossipod_key_usage) == sizeof(struct key_usage));

struct key_report {
  size_t struct_size;
  size_t nodes;
  size_t responses;
  size_t errors;
  const gossipod_tag* messages;
  size_t message_count;
  const gossipod_key_usage* keys;
  size_t key_count;
  const gossipod_bytes* silent;
  size_t silent_count;
  gossipod_error error;
};
FIELD(key_report, struct_size);
FIELD(key_report, nodes);
FIELD(key_report, responses);
FIELD(key_report, errors);
FIELD(key_report, messages);
FIELD(key_report, message_count);
FIELD(key_report, keys);
FIELD(key_report, key_count);
FIELD(key_report, silent);
FIELD(key_report, silent_count);
FIELD(key_report, error);

struct participant {
  gossipod_bytes name;
  gossipod_bytes metadata;
  const gossipod_tag* tags;
  size_t tag_count;
};
FIELD(participant, name);
FIELD(participant, metadata);
FIELD(participant, tags);
FIELD(participant, tag_count);
HOLDS(sizeof(gossipod_participant) == sizeof(struct participant));

HOLDS(SAME_TYPE(gossipod_serf_callback, void (*)(void*, const gossipod_serf_event*)));
HOLDS(SAME_TYPE(gossipod_weigh, uint32_t (*)(void*, const gossipod_member*)));
FUNCTION(gossipod_is_isolated, int32_t(const gossipod_node*));
FUNCTION(gossipod_broadcast_within, gossipod_status(gossipod_node*, const void*, size_t, int64_t, gossipod_error*));
FUNCTION(gossipod_begin_broadcast_within, void(gossipod_node*, const void*, size_t, int64_t, uint64_t));
FUNCTION(gossipod_update_state, gossipod_status(gossipod_node*, const gossipod_state_edit*, size_t, gossipod_stamp*, gossipod_error*));
FUNCTION(gossipod_set_state, gossipod_status(gossipod_node*, const char*, size_t, const void*, size_t, gossipod_stamp*, gossipod_error*));
FUNCTION(gossipod_erase_state, gossipod_status(gossipod_node*, const char*, size_t, gossipod_stamp*, gossipod_error*));
FUNCTION(gossipod_sync_state, gossipod_status(gossipod_node*, int64_t, gossipod_error*));
FUNCTION(gossipod_begin_update_state, void(gossipod_node*, const gossipod_state_edit*, size_t, uint64_t));
FUNCTION(gossipod_begin_sync_state, void(gossipod_node*, uint64_t));
FUNCTION(gossipod_done_stamp, const gossipod_stamp*(const gossipod_done*));
FUNCTION(gossipod_state_take, gossipod_status(const gossipod_node*, const char*, size_t, gossipod_state**, gossipod_error*));
FUNCTION(gossipod_state_copy, gossipod_state*(const gossipod_state*));
FUNCTION(gossipod_state_free, void(gossipod_state*));
FUNCTION(gossipod_state_stamp, gossipod_stamp(const gossipod_state*));
FUNCTION(gossipod_state_count, size_t(const gossipod_state*));
FUNCTION(gossipod_state_bytes, size_t(const gossipod_state*));
FUNCTION(gossipod_state_get, int32_t(const gossipod_state*, const char*, size_t, gossipod_bytes*));
FUNCTION(gossipod_state_entries_take, gossipod_state_entries*(const gossipod_state*, const char*, size_t));
FUNCTION(gossipod_state_entries_next, const gossipod_state_entry*(gossipod_state_entries*));
FUNCTION(gossipod_state_entries_free, void(gossipod_state_entries*));
FUNCTION(gossipod_state_differences_take, gossipod_state_differences*(const gossipod_state*, const gossipod_state*, const char*, size_t));
FUNCTION(gossipod_state_differences_next, const gossipod_state_difference*(gossipod_state_differences*));
FUNCTION(gossipod_state_differences_free, void(gossipod_state_differences*));
FUNCTION(gossipod_states_take, gossipod_states*(const gossipod_node*));
FUNCTION(gossipod_states_next, const gossipod_state*(gossipod_states*, gossipod_bytes*));
FUNCTION(gossipod_states_free, void(gossipod_states*));
FUNCTION(gossipod_serf_status_name, const char*(int32_t));
FUNCTION(gossipod_serf_event_name, const char*(int32_t));
FUNCTION(gossipod_config_set_tag, gossipod_status(gossipod_config*, const char*, size_t, const char*, size_t, gossipod_error*));
FUNCTION(gossipod_config_set_serf, gossipod_status(gossipod_config*, const char*, const char*, size_t, gossipod_error*));
FUNCTION(gossipod_config_set_serf_number, gossipod_status(gossipod_config*, const char*, int64_t, gossipod_error*));
FUNCTION(gossipod_config_serf_option, const char*(size_t, const char**));
FUNCTION(gossipod_serf_start, gossipod_status(const gossipod_config*, const gossipod_handlers*, gossipod_serf_callback, gossipod_node**, gossipod_error*));
FUNCTION(gossipod_is_serf, int32_t(const gossipod_node*));
FUNCTION(gossipod_join_replaying, gossipod_status(gossipod_node*, const char* const*, size_t, int64_t, gossipod_status*, gossipod_error*));
FUNCTION(gossipod_leave_for_restart, gossipod_status(gossipod_node*, int64_t, gossipod_error*));
FUNCTION(gossipod_force_leave, gossipod_status(gossipod_node*, const char*, size_t, int32_t, gossipod_error*));
FUNCTION(gossipod_serf_members_take, gossipod_serf_members*(const gossipod_node*));
FUNCTION(gossipod_serf_members_next, const gossipod_serf_member*(gossipod_serf_members*));
FUNCTION(gossipod_serf_members_find, const gossipod_serf_member*(const gossipod_serf_members*, const char*, size_t));
FUNCTION(gossipod_serf_members_free, void(gossipod_serf_members*));
FUNCTION(gossipod_set_tags, gossipod_status(gossipod_node*, const gossipod_tag*, size_t, gossipod_error*));
FUNCTION(gossipod_rtt, gossipod_status(const gossipod_node*, const char*, size_t, const char*, size_t, int64_t*, gossipod_error*));
FUNCTION(gossipod_serf_event_descriptor, int32_t(const gossipod_node*));
FUNCTION(gossipod_next_serf_event, gossipod_serf_event*(gossipod_node*, int64_t));
FUNCTION(gossipod_serf_event_free, void(gossipod_serf_event*));
FUNCTION(gossipod_send_event, gossipod_status(gossipod_node*, const char*, size_t, const void*, size_t, int32_t, gossipod_error*));
FUNCTION(gossipod_send_event_within, gossipod_status(gossipod_node*, const char*, size_t, const void*, size_t, int32_t, int64_t, gossipod_error*));
FUNCTION(gossipod_send_query, gossipod_status(gossipod_node*, const char*, size_t, const void*, size_t, const gossipod_query_options*, gossipod_query**, gossipod_error*));
FUNCTION(gossipod_query_next, const gossipod_reply*(gossipod_query*));
FUNCTION(gossipod_query_free, void(gossipod_query*));
FUNCTION(gossipod_respond, gossipod_status(gossipod_node*, uint64_t, const void*, size_t, gossipod_error*));
FUNCTION(gossipod_cluster_keys, gossipod_status(gossipod_node*, int32_t, const gossipod_key*, gossipod_key_report**, gossipod_error*));
FUNCTION(gossipod_key_report_free, void(gossipod_key_report*));
FUNCTION(gossipod_begin_join_replaying, void(gossipod_node*, const char* const*, size_t, uint64_t));
FUNCTION(gossipod_begin_leave_for_restart, void(gossipod_node*, uint64_t));
FUNCTION(gossipod_begin_force_leave, void(gossipod_node*, const char*, size_t, int32_t, uint64_t));
FUNCTION(gossipod_begin_set_tags, void(gossipod_node*, const gossipod_tag*, size_t, uint64_t));
FUNCTION(gossipod_begin_send_event, void(gossipod_node*, const char*, size_t, const void*, size_t, int32_t, uint64_t));
FUNCTION(gossipod_begin_send_event_within, void(gossipod_node*, const char*, size_t, const void*, size_t, int32_t, int64_t, uint64_t));
FUNCTION(gossipod_begin_send_query, void(gossipod_node*, const char*, size_t, const void*, size_t, const gossipod_query_options*, uint64_t));
FUNCTION(gossipod_begin_query_next, void(gossipod_node*, gossipod_query*, uint64_t));
FUNCTION(gossipod_begin_respond, void(gossipod_node*, uint64_t, const void*, size_t, uint64_t));
FUNCTION(gossipod_begin_cluster_keys, void(gossipod_node*, int32_t, const gossipod_key*, uint64_t));
FUNCTION(gossipod_done_take_query, gossipod_query*(gossipod_done*));
FUNCTION(gossipod_done_reply, const gossipod_reply*(const gossipod_done*));
FUNCTION(gossipod_done_key_report, const gossipod_key_report*(const gossipod_done*));
FUNCTION(gossipod_participants_take, gossipod_members*(const gossipod_node*));
FUNCTION(gossipod_members_from, gossipod_status(const gossipod_participant*, size_t, gossipod_members**, gossipod_error*));
FUNCTION(gossipod_member_tag, int32_t(const gossipod_member*, const char*, size_t, gossipod_bytes*));
FUNCTION(gossipod_rendezvous_new, gossipod_rendezvous*(const gossipod_members*, gossipod_weigh, void*));
FUNCTION(gossipod_rendezvous_owner, const gossipod_member*(const gossipod_rendezvous*, const char*, size_t));
FUNCTION(gossipod_rendezvous_owners, size_t(const gossipod_rendezvous*, const char*, size_t, const gossipod_member**, size_t));
FUNCTION(gossipod_rendezvous_partitions, gossipod_status(const gossipod_rendezvous*, uint32_t, uint32_t, const gossipod_member**, gossipod_error*));
FUNCTION(gossipod_rendezvous_score, uint64_t(const char*, size_t, const char*, size_t, uint32_t));
FUNCTION(gossipod_rendezvous_free, void(gossipod_rendezvous*));
FUNCTION(gossipod_candidacy, uint64_t(const gossipod_members*));
FUNCTION(gossipod_leader_hint, const gossipod_member*(gossipod_members*));
