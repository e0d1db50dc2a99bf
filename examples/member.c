/* member NAME ADDRESS [SEED]: prints what happens until its input ends. */
#include <gossipod/c.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>

static int say(const gossipod_error* error) {
  fprintf(stderr, "%s: %s\n", error->field, error->detail);
  return 1;
}

int main(int count, char** arguments) {
  if (count < 3) {
    fprintf(stderr, "usage: member NAME ADDRESS [SEED]\n");
    return 2;
  }
  gossipod_error error;
  gossipod_node* node = NULL;
  gossipod_config* config = gossipod_config_new();
  gossipod_status bad = gossipod_config_set(config, "name", arguments[1], GOSSIPOD_TEXT, &error);
  if (!bad) bad = gossipod_config_set(config, "bind", arguments[2], GOSSIPOD_TEXT, &error);
  const char* key = getenv("GOSSIPOD_KEY"); /* from `gossipod keygen` */
  if (!bad && key && *key) bad = gossipod_config_set(config, "key", key, GOSSIPOD_TEXT, &error);
  if (!bad) bad = gossipod_start(config, NULL, &node, &error);
  gossipod_config_free(config);
  if (bad) return say(&error);

  const char* const* seeds = (const char* const*)(arguments + 3);
  if (count > 3 && gossipod_join(node, seeds, 1, GOSSIPOD_SECONDS(10), NULL, &error)) say(&error);

  struct pollfd waits[] = {{0, POLLIN, 0}, {gossipod_event_descriptor(node), POLLIN, 0}};
  while (poll(waits, 2, -1) > 0 && !waits[0].revents) {
    gossipod_event* event;
    while ((event = gossipod_next_event(node, 0)) != NULL) {
      const gossipod_bytes who = event->member ? event->member->name : event->from;
      printf("%s %.*s\n", gossipod_event_name(event->kind), (int)who.size, who.data);
      gossipod_event_free(event);
    }
    fflush(stdout);
  }

  bad = gossipod_leave(node, GOSSIPOD_SECONDS(5), &error);
  gossipod_node_free(node);
  return bad ? say(&error) : 0;
}
