#include "app/node/node_start.h"

#include <sys/resource.h>

#include "app/net/start_retry.h"

namespace gossipod::app {

Result<Gossipod> start_node(const Config& config, const Parts& parts) {
  return start_patiently([&] { return Gossipod::start(config, parts); });
}

void take_all_descriptors() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);  // on failure the old limit stays
}

}  // namespace gossipod::app
