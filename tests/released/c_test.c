// c_test OPTIONS: a C program that calls the functions of c.h in 0.2.0. OPTIONS is options.txt.
#include <unistd.h>

#include "c_checks.inc"

static const char first_key[] = "000102030405060708090a0b0c0d0e0f";

static void test_names(void) {
  CHECK(gossipod_version() == GOSSIPOD_VERSION);
  CHECK(gossipod_version() ==
        GOSSIPOD_VERSION_MAJOR * 1000000 + GOSSIPOD_VERSION_MINOR * 1000 + GOSSIPOD_VERSION_PATCH);
  CHECK(same(gossipod_version_text(), GOSSIPOD_VERSION_TEXT));
  check_names(gossipod_status_name,
              "ok invalid_config invalid_address address_in_use no_seed_answered stopped timed_out "
              "unknown_member too_large connection_failed protocol remote vetoed key_absent "
              "key_in_use unsupported system cancelled unresolved busy name_taken left");
  check_names(gossipod_state_name, "alive suspect dead left");
  check_names(gossipod_event_name, "join leave dead suspect alive update refuted conflict message");
  check_names(gossipod_cause_name, "unknown own_probe claim suspicion goodbye removal");
  check_names(gossipod_evidence_name, "none silence refused bond_ended");
}

static const char* kind_of(const char* option) {
  const char *name = NULL, *kind = NULL;
  for (size_t index = 0; (name = gossipod_config_option(index, &kind)) != NULL; ++index) {
    if (same(name, option)) return kind;
  }
  return "";
}

static void test_options(const char* path) {
  FILE* file = fopen(path, "r");
  CHECK(file != NULL);
  gossipod_config* config = gossipod_config_new();
  char name[64], kind[64], value[64];
  while (fscanf(file, "%63s %63s %63s", name, kind, value) == 3) {
    check(same(kind_of(name), kind), name, __LINE__);
    OK(gossipod_config_set(config, name, value, GOSSIPOD_TEXT, &error));
  }
  fclose(file);
  const char* const flags[] = {"true", "on", "yes", "1", "false", "off", "no", "0", NULL};
  for (const char* const* flag = flags; *flag; ++flag) {
    OK(gossipod_config_set(config, "compression", *flag, GOSSIPOD_TEXT, &error));
  }
  CHECK(gossipod_config_set_number(config, "no_such_option", 1, NULL) == GOSSIPOD_INVALID_CONFIG);
  CHECK(gossipod_config_set(config, "ack_timeout", "soon", 4, &error) == GOSSIPOD_INVALID_CONFIG);
  CHECK(error.code == GOSSIPOD_INVALID_CONFIG && same(error.field, "ack_timeout"));
  gossipod_config_free(config);
}

static gossipod_node* start(const char* name, const gossipod_handlers* handlers) {
  gossipod_config* config = gossipod_config_new();
  gossipod_node* node = NULL;
  gossipod_key key;
  OK(gossipod_config_set(config, "name", name, GOSSIPOD_TEXT, &error));
  OK(gossipod_config_set(config, "addr", "127.0.0.1", GOSSIPOD_TEXT, &error));
  OK(gossipod_config_set_number(config, "port", 0, &error));
  // Long timeouts, so that no ping fails on a loaded machine.
  OK(gossipod_config_set_number(config, "probing_interval", TIMEOUT, &error));
  OK(gossipod_config_set_number(config, "ack_timeout", TIMEOUT / 2, &error));
  OK(gossipod_key_parse(first_key, &key, &error));
  OK(gossipod_config_add_key(config, &key, &error));
  OK(gossipod_config_check(config, &error));
  OK(gossipod_start(config, handlers, &node, &error));
  gossipod_config_free(config);
  return node;
}

static gossipod_event* next_of(gossipod_node* node, int32_t kind) {
  for (;;) {
    wait_readable(gossipod_event_descriptor(node));
    gossipod_event* event = gossipod_next_event(node, TIMEOUT);
    CHECK(event != NULL);
    if (event->kind == kind) return event;
    gossipod_event_free(event);
  }
}

static void expect_message(gossipod_node* node, const char* data, int32_t reliable) {
  gossipod_event* event = next_of(node, GOSSIPOD_EVENT_MESSAGE);
  CHECK(has_text(event->data, data) && event->reliable == reliable && event->member == NULL);
  gossipod_event_free(event);
}

static void expect_member(gossipod_node* node, int32_t kind, const char* metadata) {
  gossipod_event* event = next_of(node, kind);
  CHECK(has_text(event->member->name, "bert") && has_text(event->member->metadata, metadata));
  gossipod_event_free(event);
}

static int64_t finish(gossipod_node* node, uint64_t tag) {
  wait_readable(gossipod_done_descriptor(node));
  gossipod_done* done = gossipod_next_done(node);
  CHECK(done != NULL && done->tag == tag && done->error.code == GOSSIPOD_OK);
  const int64_t number = done->number;
  gossipod_done_free(done);
  return number;
}

static void test_blocking_calls(void) {
  gossipod_node *anna = start("anna", NULL), *bert = start("bert", NULL);
  char address[64];
  const size_t length = gossipod_local_address(anna, address, sizeof address);
  CHECK(length == strlen(address));
  const char* seed = address;
  gossipod_status each = GOSSIPOD_SYSTEM;
  CHECK(gossipod_wait_members(anna, 2, 0, NULL) == GOSSIPOD_TIMED_OUT);
  OK(gossipod_join(bert, &seed, 1, GOSSIPOD_FOREVER, &each, &error));
  OK(each);
  OK(gossipod_set_seeds(bert, &seed, 1, &error));
  OK(gossipod_wait_members(anna, 2, TIMEOUT, &error));

  OK(gossipod_send(bert, "anna", 4, "one", 3, &error));
  expect_message(anna, "one", 0);
  OK(gossipod_send_to(bert, address, "two", 3, &error));
  expect_message(anna, "two", 0);
  OK(gossipod_send_reliable(bert, "anna", GOSSIPOD_TEXT, "three", 5, TIMEOUT, &error));
  expect_message(anna, "three", 1);
  OK(gossipod_broadcast(bert, "four", 4, &error));
  expect_message(anna, "four", 0);
  int64_t round_trip = -1;
  OK(gossipod_ping(bert, "anna", 4, &round_trip, &error));
  CHECK(round_trip >= 0);
  OK(gossipod_set_metadata(bert, "meta", 4, TIMEOUT, &error));
  expect_member(anna, GOSSIPOD_EVENT_UPDATE, "meta");
  OK(gossipod_leave(bert, TIMEOUT, &error));
  expect_member(anna, GOSSIPOD_EVENT_LEAVE, "meta");
  CHECK(gossipod_remove(anna, "carl", 4, NULL) == GOSSIPOD_UNKNOWN_MEMBER);

  gossipod_members* members = gossipod_members_take(anna, 0);
  CHECK(gossipod_members_count(members) == 1 && gossipod_members_epoch(members) > 0);
  CHECK(has_text(gossipod_members_next(members)->address, address));
  CHECK(gossipod_members_next(members) == NULL);
  CHECK(gossipod_members_find(members, "bert", 4)->state == GOSSIPOD_LEFT);
  gossipod_members_free(members);
  CHECK(gossipod_is_running(anna) == 1);
  gossipod_stop(anna);
  CHECK(gossipod_is_running(anna) == 0);
  gossipod_node_free(anna);
  gossipod_node_free(bert);
}

static void test_nonblocking_calls(void) {
  gossipod_node *anna = start("anna", NULL), *bert = start("bert", NULL);
  char address[64];
  gossipod_local_address(anna, address, sizeof address);
  const char* seed = address;
  gossipod_begin_join(bert, &seed, 1, 1);
  gossipod_cancel(bert, 99);
  CHECK(finish(bert, 1) == 1);
  gossipod_begin_send_reliable(bert, "anna", 4, "hello", 5, 2);
  finish(bert, 2);
  expect_message(anna, "hello", 1);
  gossipod_begin_ping(bert, "anna", 4, 3);
  finish(bert, 3);
  gossipod_begin_set_metadata(bert, "meta", 4, 4);
  finish(bert, 4);
  gossipod_begin_leave(bert, 5);
  finish(bert, 5);
  expect_member(anna, GOSSIPOD_EVENT_LEAVE, "meta");
  gossipod_node_free(anna);
  gossipod_node_free(bert);
}

static void test_keys_and_stats(void) {
  gossipod_node* node = start("anna", NULL);
  const gossipod_key added = {24, {7}};
  gossipod_key keys[2];
  CHECK(gossipod_use_key(node, &added, NULL) == GOSSIPOD_KEY_ABSENT);
  OK(gossipod_add_key(node, &added, &error));
  OK(gossipod_use_key(node, &added, &error));
  CHECK(gossipod_keys(node, keys, 2) == 2 && keys[0].size == 24 && keys[1].bytes[15] == 15);
  CHECK(gossipod_remove_key(node, &keys[0], NULL) == GOSSIPOD_KEY_IN_USE);
  OK(gossipod_remove_key(node, &keys[1], &error));

  gossipod_stats* stats = gossipod_stats_take(node);
  const gossipod_metric* metric = gossipod_stats_next(stats);
  while (metric && !same(metric->name, "members_alive")) metric = gossipod_stats_next(stats);
  CHECK(metric && metric->is_gauge && metric->value == 1 && same(metric->unit, "members"));
  gossipod_stats_free(stats);
  gossipod_node_free(node);
}

// Each callback reports by a pipe of its own.
struct Pipes {
  int event[2], log[2], end[2];
};

static void on_event(void* user, const gossipod_event* event) {
  CHECK(write(((struct Pipes*)user)->event[1], event->member->name.data, 1) == 1);
}

static void on_log(void* user, int32_t level, const char* line) {
  CHECK(level >= GOSSIPOD_LOG_INFO && write(((struct Pipes*)user)->log[1], line, 1) == 1);
}

static void on_end(void* user) { CHECK(write(((struct Pipes*)user)->end[1], "", 1) == 1); }

static void test_handlers(void) {
  static struct Pipes pipes;
  CHECK(pipe(pipes.event) == 0 && pipe(pipes.log) == 0 && pipe(pipes.end) == 0);
  // The size as released, which is what an existing binary passes.
  const gossipod_handlers handlers = {.struct_size = offsetof(gossipod_handlers, log_level) + 8,
                                      .user = &pipes,
                                      .on_event = on_event,
                                      .on_log = on_log,
                                      .on_end = on_end,
                                      .log_level = GOSSIPOD_LOG_INFO};
  gossipod_node* node = start("anna", &handlers);
  CHECK(gossipod_event_descriptor(node) == -1);
  wait_readable(pipes.event[0]);
  wait_readable(pipes.log[0]);
  gossipod_node_free(node);
  wait_readable(pipes.end[0]);
}

int main(int argc, char** argv) {
  CHECK(argc == 2);
  test_names();
  test_options(argv[1]);
  test_blocking_calls();
  test_nonblocking_calls();
  test_keys_and_stats();
  test_handlers();
  return 0;
}
