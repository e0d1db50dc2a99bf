/* fleet_member NAME ADDRESS SEED [KEY]: joins a fleet of agents, prints user events and answers the
 * query "language". Leaves on SIGTERM or Ctrl-C. The key may also be in GOSSIPOD_KEY. */
#include <ctype.h>
#include <gossipod/c.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static volatile sig_atomic_t stopping = 0;

static void request_stop(int number) { stopping = number; }

static int report(const gossipod_error* error) {
  fprintf(stderr, "%s: %s\n", error->field, error->detail);
  return 1;
}

/* Names and payloads are arbitrary bytes. */
static void print_word(gossipod_bytes word) {
  putchar(' ');
  for (size_t i = 0; i < word.size; ++i) {
    putchar(iscntrl((unsigned char)word.data[i]) ? '?' : word.data[i]);
  }
}

static int equals(gossipod_bytes bytes, const char* text) {
  return bytes.size == strlen(text) && memcmp(bytes.data, text, bytes.size) == 0;
}

static void handle(gossipod_node* node, const gossipod_serf_event* event) {
  gossipod_error error;
  if (event->kind == GOSSIPOD_SERF_EVENT_USER) {
    printf("event");
    print_word(event->name);
    print_word(event->payload);
    putchar('\n');
    fflush(stdout);
  } else if (event->kind == GOSSIPOD_SERF_EVENT_QUERY && equals(event->name, "language")) {
    if (gossipod_respond(node, event->query, "c", GOSSIPOD_TEXT, &error)) report(&error);
  }
}

int main(int count, char** arguments) {
  if (count < 4) {
    fprintf(stderr, "usage: fleet_member NAME ADDRESS SEED [KEY]\n");
    return 2;
  }
  signal(SIGTERM, request_stop);
  signal(SIGINT, request_stop);
  const char* key = count > 4 ? arguments[4] : getenv("GOSSIPOD_KEY");

  gossipod_error error;
  gossipod_node* node = NULL;
  gossipod_config* config = gossipod_config_new();
  gossipod_status bad = gossipod_config_set(config, "name", arguments[1], GOSSIPOD_TEXT, &error);
  if (!bad) bad = gossipod_config_set(config, "bind", arguments[2], GOSSIPOD_TEXT, &error);
  if (!bad && key && *key) bad = gossipod_config_set(config, "key", key, GOSSIPOD_TEXT, &error);
  if (!bad) bad = gossipod_config_set_tag(config, "language", GOSSIPOD_TEXT, "c", 1, &error);
  if (!bad) bad = gossipod_serf_start(config, NULL, NULL, &node, &error);
  gossipod_config_free(config);

  const char* seed = arguments[3];
  if (!bad) bad = gossipod_join(node, &seed, 1, GOSSIPOD_SECONDS(10), NULL, &error);
  if (!bad) {
    puts("joined");
    fflush(stdout);
  }
  while (!bad && !stopping && gossipod_is_running(node)) {
    gossipod_serf_event* event = gossipod_next_serf_event(node, GOSSIPOD_SECONDS(1) / 5);
    if (event) handle(node, event);
    gossipod_serf_event_free(event);
  }

  if (!bad) bad = gossipod_leave(node, GOSSIPOD_SECONDS(15), &error);
  gossipod_node_free(node);
  return bad ? report(&error) : 0;
}
