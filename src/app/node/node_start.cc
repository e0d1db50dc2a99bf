#include "app/node/node_start.h"

#include <sys/resource.h>

#include "app/net/start_retry.h"
#include "base/secret.h"

namespace gossipod::app {

Result<Gossipod> start_node(Config& config, const Parts& parts) {
  auto node = start_with_retry([&] { return Gossipod::start(config, parts); });
  for (auto& key : config.keys) wipe(key);
  return node;
}

void raise_descriptor_limit() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);  // on failure the old limit stays
}

}  // namespace gossipod::app
