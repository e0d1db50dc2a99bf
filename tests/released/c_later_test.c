// c_later_test OPTIONS: a C program that calls the functions that c.h gained from 0.3.0 to 0.5.0.
// OPTIONS is serf_options.txt.
#include "c_checks.inc"

#define TEXT(text) (text), GOSSIPOD_TEXT

static const gossipod_key first_key = {16, {1}}, second_key = {16, {2}};
static char address[64];  // anna's
static const char* const seed = address;

static void test_names_and_options(const char* path) {
  CHECK(same(gossipod_event_name(9), "isolated") && same(gossipod_event_name(10), "reconnected"));
  CHECK(same(gossipod_event_name(11), "missed") && same(gossipod_event_name(12), "state_changed"));
  check_names(gossipod_serf_status_name, "none alive leaving left failed");
  check_names(gossipod_serf_event_name,
              "member-join member-leave member-failed member-update member-reap user query "
              "name-lost missed state-changed");
  FILE* file = fopen(path, "r");
  CHECK(file != NULL);
  gossipod_config* config = gossipod_config_new();
  char name[64], kind[64], value[64];
  while (fscanf(file, "%63s %63s %63s", name, kind, value) == 3) {
    const char *listed = NULL, *listed_kind = NULL;
    size_t index = 0;
    while ((listed = gossipod_config_serf_option(index, &listed_kind)) && !same(listed, name)) {
      ++index;
    }
    check(listed && same(listed_kind, kind), name, __LINE__);
    OK(gossipod_config_set_serf(config, name, TEXT(value), &error));
  }
  fclose(file);
  CHECK(gossipod_config_set_serf_number(config, "no_such", 1, NULL) == GOSSIPOD_INVALID_CONFIG);
  gossipod_config_free(config);
}

static gossipod_node* start(const char* name, int serf) {
  gossipod_config* config = gossipod_config_new();
  gossipod_node* node = NULL;
  OK(gossipod_config_set(config, "name", TEXT(name), &error));
  OK(gossipod_config_set(config, "bind", TEXT("127.0.0.1:0"), &error));
  // Long timeouts, so that no ping fails on a loaded machine.
  OK(gossipod_config_set_number(config, "probing_interval", TIMEOUT, &error));
  OK(gossipod_config_set_number(config, "ack_timeout", TIMEOUT / 2, &error));
  OK(gossipod_config_set_number(config, "state", 1, &error));
  OK(gossipod_config_add_key(config, &first_key, &error));
  if (serf) {
    OK(gossipod_config_set_tag(config, TEXT("role"), TEXT(name), &error));
    OK(gossipod_config_set_serf_number(config, "leave_propagate_delay", 0, &error));
    OK(gossipod_serf_start(config, NULL, NULL, &node, &error));
  } else {
    OK(gossipod_start(config, NULL, &node, &error));
  }
  gossipod_config_free(config);
  CHECK(gossipod_is_serf(node) == serf && gossipod_is_isolated(node) == 0);
  if (same(name, "anna")) gossipod_local_address(node, address, sizeof address);
  return node;
}

// These three results are valid until the next call of the same function. A NULL node frees them.
static gossipod_done* finish(gossipod_node* node, uint64_t tag) {
  static gossipod_done* done;
  gossipod_done_free(done);
  if (node == NULL) return done = NULL;
  wait_readable(gossipod_done_descriptor(node));
  done = gossipod_next_done(node);
  CHECK(done != NULL && done->tag == tag);
  error = done->error;
  OK(done->error.code);
  return done;
}

static const gossipod_event* next_of(gossipod_node* node, int32_t kind) {
  static gossipod_event* event;
  do {
    gossipod_event_free(event);
    if (node == NULL) return event = NULL;
    CHECK((event = gossipod_next_event(node, TIMEOUT)) != NULL);
  } while (event->kind != kind);
  return event;
}

static const gossipod_serf_event* next_serf(gossipod_node* node, int32_t kind) {
  static gossipod_serf_event* event;
  do {
    gossipod_serf_event_free(event);
    if (node == NULL) return event = NULL;
    wait_readable(gossipod_serf_event_descriptor(node));
    CHECK((event = gossipod_next_serf_event(node, TIMEOUT)) != NULL);
  } while (event->kind != kind);
  return event;
}

static void test_state_writes(gossipod_node* anna) {
  gossipod_stamp first, second;
  OK(gossipod_set_state(anna, TEXT("old"), "0", 1, &first, &error));
  OK(gossipod_erase_state(anna, TEXT("absent"), &second, &error));
  CHECK(first.generation == second.generation && first.version == second.version);
  const gossipod_state_edit edits[] = {{GOSSIPOD_STATE_CLEAR, {NULL, 0}, {NULL, 0}},
                                       {GOSSIPOD_STATE_SET, {TEXT("a/1")}, {TEXT("x")}},
                                       {GOSSIPOD_STATE_SET, {TEXT("b/1")}, {TEXT("y")}},
                                       {GOSSIPOD_STATE_ERASE, {TEXT("c/1")}, {NULL, 0}}};
  OK(gossipod_update_state(anna, edits, 2, &second, &error));
  gossipod_begin_update_state(anna, edits + 2, 2, 1);
  CHECK(gossipod_done_stamp(finish(anna, 1))->version == first.version + 2);
  CHECK(gossipod_set_state(anna, "", 0, "", 0, NULL, NULL) == GOSSIPOD_INVALID_CONFIG);
}

static void test_state_reads(gossipod_node* bert) {
  OK(gossipod_sync_state(bert, TIMEOUT, &error));
  gossipod_begin_sync_state(bert, 2);
  finish(bert, 2);
  gossipod_state* state = NULL;
  OK(gossipod_state_take(bert, TEXT("nobody"), &state, &error));
  CHECK(state == NULL);
  OK(gossipod_state_take(bert, TEXT("anna"), &state, &error));
  gossipod_bytes bytes;
  CHECK(gossipod_state_count(state) == 2 && gossipod_state_bytes(state) == 8);
  CHECK(gossipod_state_get(state, TEXT("a/1"), &bytes) == 1 && has_text(bytes, "x"));
  gossipod_state_entries* entries = gossipod_state_entries_take(state, TEXT("b/"));
  const gossipod_state_entry* entry = gossipod_state_entries_next(entries);
  CHECK(has_text(entry->key, "b/1") && has_text(entry->value, "y"));
  CHECK(gossipod_state_entries_next(entries) == NULL);
  gossipod_state_entries_free(entries);
  gossipod_states* states = gossipod_states_take(bert);
  const gossipod_stamp stamp = gossipod_state_stamp(gossipod_states_next(states, &bytes));
  CHECK(has_text(bytes, "anna") && stamp.version == gossipod_state_stamp(state).version);
  gossipod_states_free(states);
  gossipod_state_free(state);

  const gossipod_state_change* change = NULL;
  do {
    change = next_of(bert, GOSSIPOD_EVENT_STATE_CHANGED)->state;
  } while (!has_text(change->member, "anna"));
  state = gossipod_state_copy(change->after);
  gossipod_state_differences* all = gossipod_state_differences_take(change->before, state, "b", 1);
  const gossipod_state_difference* added = gossipod_state_differences_next(all);
  CHECK(has_text(added->key, "b/1") && added->before == NULL && has_text(*added->after, "y"));
  gossipod_state_differences_free(all);
  gossipod_state_free(state);
}

static void test_plain_nodes(void) {
  gossipod_node *anna = start("anna", 0), *bert = start("bert", 0);
  test_state_writes(anna);
  OK(gossipod_join(bert, &seed, 1, TIMEOUT, NULL, &error));
  test_state_reads(bert);
  OK(gossipod_broadcast_within(bert, "one", 3, TIMEOUT, &error));
  CHECK(has_text(next_of(anna, GOSSIPOD_EVENT_MESSAGE)->data, "one"));
  gossipod_begin_broadcast_within(bert, "two", 3, TIMEOUT, 3);
  finish(bert, 3);
  CHECK(has_text(next_of(anna, GOSSIPOD_EVENT_MESSAGE)->data, "two"));
  CHECK(gossipod_set_tags(anna, NULL, 0, NULL) == GOSSIPOD_UNSUPPORTED);
  CHECK(gossipod_serf_members_take(anna) == NULL && gossipod_serf_event_descriptor(anna) == -1);
  gossipod_node_free(anna);
  gossipod_node_free(bert);
}

static void test_user_events(gossipod_node* anna, gossipod_node* bert) {
  OK(gossipod_send_event(bert, TEXT("deploy"), "v42", 3, 1, &error));
  const gossipod_serf_event* event = next_serf(anna, GOSSIPOD_SERF_EVENT_USER);
  CHECK(has_text(event->name, "deploy") && has_text(event->payload, "v42"));
  CHECK(event->coalesce == 1 && event->ltime > 0);
  OK(gossipod_send_event_within(bert, TEXT("one"), "", 0, 0, TIMEOUT, &error));
  CHECK(has_text(next_serf(anna, GOSSIPOD_SERF_EVENT_USER)->name, "one"));
  gossipod_begin_send_event(bert, TEXT("two"), "", 0, 0, 1);
  finish(bert, 1);
  CHECK(has_text(next_serf(anna, GOSSIPOD_SERF_EVENT_USER)->name, "two"));
  gossipod_begin_send_event_within(bert, TEXT("three"), "", 0, 0, TIMEOUT, 2);
  finish(bert, 2);
  CHECK(has_text(next_serf(anna, GOSSIPOD_SERF_EVENT_USER)->name, "three"));
}

static void test_queries(gossipod_node* anna, gossipod_node* bert) {
  const gossipod_bytes only = {TEXT("anna")};
  // The size as released, which is what an existing binary passes.
  const gossipod_query_options options = {
      .struct_size = offsetof(gossipod_query_options, relay_factor) + 4,
      .nodes = &only,
      .node_count = 1,
      .timeout = TIMEOUT,
      .acks = 1};
  gossipod_query* query = NULL;
  OK(gossipod_send_query(bert, TEXT("load"), "cpu", 3, &options, &query, &error));
  const gossipod_serf_event* asked = next_serf(anna, GOSSIPOD_SERF_EVENT_QUERY);
  CHECK(has_text(asked->name, "load") && has_text(asked->payload, "cpu"));
  CHECK(has_text(asked->from, "bert") && asked->timeout > 0 && asked->timeout <= TIMEOUT);
  CHECK(gossipod_query_next(query)->ack == 1);
  OK(gossipod_respond(anna, asked->query, "low", 3, &error));
  const gossipod_reply* reply = gossipod_query_next(query);
  CHECK(has_text(reply->from, "anna") && has_text(reply->payload, "low") && reply->ack == 0);
  gossipod_query_free(query);

  gossipod_begin_send_query(bert, TEXT("load"), "", 0, &options, 1);
  query = gossipod_done_take_query(finish(bert, 1));
  gossipod_begin_query_next(bert, query, 2);
  CHECK(gossipod_done_reply(finish(bert, 2))->ack == 1);
  gossipod_begin_respond(anna, next_serf(anna, GOSSIPOD_SERF_EVENT_QUERY)->query, "high", 4, 3);
  finish(anna, 3);
  CHECK(has_text(gossipod_query_next(query)->payload, "high"));
  gossipod_query_free(query);
}

// On a single member, whose own response does not depend on the machine's load.
static void test_cluster_keys(gossipod_node* anna) {
  gossipod_key_report* report = NULL;
  OK(gossipod_cluster_keys(anna, GOSSIPOD_KEYS_INSTALL, &second_key, NULL, &error));
  OK(gossipod_cluster_keys(anna, GOSSIPOD_KEYS_USE, &second_key, NULL, &error));
  OK(gossipod_cluster_keys(anna, GOSSIPOD_KEYS_FORCE_USE, &first_key, NULL, &error));
  OK(gossipod_cluster_keys(anna, GOSSIPOD_KEYS_REMOVE, &second_key, &report, &error));
  CHECK(report->nodes == 1 && report->responses == 1 && report->errors == 0);
  gossipod_key_report_free(report);
  gossipod_begin_cluster_keys(anna, GOSSIPOD_KEYS_LIST, NULL, 1);
  const gossipod_key_report* list = gossipod_done_key_report(finish(anna, 1));
  CHECK(list->key_count == 1 && has_text(list->keys->key, "AQAAAAAAAAAAAAAAAAAAAA=="));
  CHECK(list->keys->members == 1 && list->keys->primary == 1);
  CHECK(list->keys->holder_count == 1 && has_text(*list->keys->holders, "anna"));
}

static void test_tags_and_leaving(gossipod_node* anna, gossipod_node* bert) {
  const gossipod_tag tag = {{TEXT("candidate")}, {TEXT("7")}};
  OK(gossipod_set_tags(bert, &tag, 1, &error));
  const gossipod_serf_member* member = *next_serf(anna, GOSSIPOD_SERF_EVENT_MEMBER_UPDATE)->members;
  CHECK(has_text(member->name, "bert") && member->status == GOSSIPOD_SERF_ALIVE);
  CHECK(member->tag_count == 1 && has_text(member->tags->value, "7"));
  gossipod_members* participants = gossipod_participants_take(anna);
  CHECK(has_text(gossipod_leader_hint(participants)->name, "bert"));
  gossipod_members_free(participants);
  gossipod_begin_set_tags(bert, &tag, 1, 1);
  finish(bert, 1);
  CHECK(gossipod_rtt(anna, TEXT("nobody"), "", 0, NULL, NULL) == GOSSIPOD_UNKNOWN_MEMBER);

  OK(gossipod_leave_for_restart(bert, TIMEOUT, &error));
  gossipod_begin_leave_for_restart(bert, 2);
  finish(bert, 2);
  next_serf(anna, GOSSIPOD_SERF_EVENT_MEMBER_LEAVE);
  gossipod_serf_members* members = gossipod_serf_members_take(anna);
  member = gossipod_serf_members_next(members);
  CHECK(has_text(member->address, address) && has_text(member->tags->value, "anna"));
  CHECK(gossipod_serf_members_find(members, TEXT("bert"))->status == GOSSIPOD_SERF_LEFT);
  gossipod_serf_members_free(members);
  OK(gossipod_force_leave(anna, TEXT("bert"), 0, &error));
  gossipod_begin_force_leave(anna, TEXT("bert"), 1, 3);
  finish(anna, 3);
  next_serf(anna, GOSSIPOD_SERF_EVENT_MEMBER_REAP);
}

static void test_serf_members(void) {
  gossipod_node *anna = start("anna", 1), *bert = start("bert", 1);
  test_cluster_keys(anna);
  OK(gossipod_send_event(anna, TEXT("past"), "", 0, 0, &error));
  next_serf(anna, GOSSIPOD_SERF_EVENT_USER);
  OK(gossipod_join_replaying(bert, &seed, 1, TIMEOUT, NULL, &error));
  CHECK(has_text(next_serf(bert, GOSSIPOD_SERF_EVENT_USER)->name, "past"));
  gossipod_begin_join_replaying(bert, &seed, 1, 1);
  CHECK(finish(bert, 1)->number == 1);
  test_user_events(anna, bert);
  test_queries(anna, bert);
  OK(gossipod_set_state(anna, TEXT("key"), "", 0, NULL, &error));
  CHECK(next_serf(anna, GOSSIPOD_SERF_EVENT_STATE_CHANGED)->state != NULL);
  test_tags_and_leaving(anna, bert);
  gossipod_node_free(anna);
  gossipod_node_free(bert);
}

static uint32_t weigh(void* user, const gossipod_member* member) {
  gossipod_bytes value;
  return gossipod_member_tag(member, TEXT((const char*)user), &value) ? 3 : 1;
}

// The results are those of sharing_test.cc.
static void test_sharing(void) {
  const gossipod_tag tag = {{TEXT("large")}, {TEXT("yes")}};
  const gossipod_participant list[] = {{{TEXT("anna")}, {NULL, 0}, &tag, 1},
                                       {{TEXT("bert")}, {TEXT("candidate=7")}, NULL, 0}};
  gossipod_members* members = NULL;
  OK(gossipod_members_from(list, 2, &members, &error));
  CHECK(has_text(gossipod_leader_hint(members)->name, "bert") && gossipod_candidacy(members) > 7);
  CHECK(gossipod_rendezvous_score(TEXT("anna"), TEXT("customer 17"), 1) == 0xee35a0232d3353e9);
  char heavy[] = "large";
  gossipod_rendezvous* work = gossipod_rendezvous_new(members, weigh, heavy);
  gossipod_members_free(members);
  const gossipod_member* owners[24];
  CHECK(gossipod_rendezvous_owners(work, TEXT("customer 17"), owners, 3) == 2);
  CHECK(has_text(gossipod_rendezvous_owner(work, TEXT("customer 17"))->name, "anna"));
  OK(gossipod_rendezvous_partitions(work, 24, 0, owners, &error));
  for (int i = 0; i < 24; ++i) CHECK(*owners[i]->name.data == "aaaabababaaaaaaaaaaaabbb"[i]);
  gossipod_rendezvous_free(work);
}

int main(int argc, char** argv) {
  CHECK(argc == 2);
  test_names_and_options(argv[1]);
  test_plain_nodes();
  test_serf_members();
  test_sharing();
  finish(NULL, 0);
  next_of(NULL, 0);
  next_serf(NULL, 0);
  return 0;
}
