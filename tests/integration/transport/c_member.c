/* c_member SEED [OPTION VALUE]...: joins through the C API, and leaves. */
#include <gossipod/c.h>
#include <stdio.h>

int main(int count, char** arguments) {
  gossipod_error error;
  gossipod_node* node = NULL;
  gossipod_config* config = gossipod_config_new();
  gossipod_status status = GOSSIPOD_OK;
  for (int i = 2; !status && i + 1 < count; i += 2) {
    status = gossipod_config_set(config, arguments[i], arguments[i + 1], GOSSIPOD_TEXT, &error);
  }
  if (!status) status = gossipod_start(config, NULL, &node, &error);
  const char* const* seeds = (const char* const*)(arguments + 1);
  if (!status) status = gossipod_join(node, seeds, 1, GOSSIPOD_SECONDS(20), NULL, &error);
  if (!status) status = gossipod_leave(node, GOSSIPOD_SECONDS(20), &error);
  gossipod_node_free(node);
  gossipod_config_free(config);
  if (!status) return 0;
  fprintf(stderr, "%s %s: %s\n", gossipod_status_name(status), error.field, error.detail);
  return 1;
}
