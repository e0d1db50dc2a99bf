// The embedding project's public API, which does not expose gossipod.
#include <gossipod/gossipod.h>

#include <cstddef>

std::size_t members_of_one_alone();

std::size_t members_of_one_alone() {
  auto config = gossipod::ConfigBuilder{}.with_name("part").with_port(0).build();
  if (!config) return 0;
  auto node = gossipod::Gossipod::start(*config);
  return node ? node->members().size() : 0;
}
