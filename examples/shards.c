/* shards NAME ADDRESS SEED: publishes a shard, and prints the shards of all members. */
#include <gossipod/c.h>
#include <stdio.h>
#include <stdlib.h>

static void print_shards(const gossipod_node* node) {
  gossipod_states* maps = gossipod_states_take(node);
  gossipod_bytes owner;
  const gossipod_state* map = NULL;
  while (maps != NULL && (map = gossipod_states_next(maps, &owner)) != NULL) {
    gossipod_state_entries* shards = gossipod_state_entries_take(map, "shard/", GOSSIPOD_TEXT);
    const gossipod_state_entry* entry = NULL;
    while (shards != NULL && (entry = gossipod_state_entries_next(shards)) != NULL)
      printf("%.*s %.*s\n", (int)owner.size, owner.data, (int)entry->key.size, entry->key.data);
    gossipod_state_entries_free(shards);
  }
  gossipod_states_free(maps);
}

int main(int count, char** arguments) {
  if (count != 4) {
    fprintf(stderr, "usage: shards NAME ADDRESS SEED\n");
    return 2;
  }
  gossipod_error error;
  gossipod_node* node = NULL;
  gossipod_config* config = gossipod_config_new();
  gossipod_status bad = gossipod_config_set(config, "name", arguments[1], GOSSIPOD_TEXT, &error);
  if (!bad) bad = gossipod_config_set(config, "bind", arguments[2], GOSSIPOD_TEXT, &error);
  const char* key = getenv("GOSSIPOD_KEY"); /* from `gossipod keygen` */
  if (!bad && key && *key) bad = gossipod_config_set(config, "key", key, GOSSIPOD_TEXT, &error);
  if (!bad) bad = gossipod_config_set(config, "state", "on", GOSSIPOD_TEXT, &error);
  if (!bad) bad = gossipod_start(config, NULL, &node, &error);
  gossipod_config_free(config);

  const gossipod_state_edit batch[] = {
      {GOSSIPOD_STATE_SET, {"schema", GOSSIPOD_TEXT}, {"12", GOSSIPOD_TEXT}},
      {GOSSIPOD_STATE_SET, {"shard/7", GOSSIPOD_TEXT}, {"primary", GOSSIPOD_TEXT}},
  };
  const char* const* seeds = (const char* const*)(arguments + 3);
  if (!bad) bad = gossipod_update_state(node, batch, 2, NULL, &error); /* atomic */
  if (!bad) bad = gossipod_join(node, seeds, 1, GOSSIPOD_SECONDS(10), NULL, &error);
  if (!bad) bad = gossipod_sync_state(node, GOSSIPOD_SECONDS(10), &error);
  if (!bad) print_shards(node);
  if (!bad) bad = gossipod_leave(node, GOSSIPOD_SECONDS(5), &error);
  if (bad) fprintf(stderr, "%s: %s\n", error.field, error.detail);
  gossipod_node_free(node);
  return bad ? 1 : 0;
}
