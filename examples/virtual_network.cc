// A partition and a crash in virtual time, without sockets or threads.
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>

int main() {
  const auto network = std::make_shared<gossipod::VirtualLoop>();
  gossipod::Components components;
  components.loop = network;
  std::vector<gossipod::Gossipod> nodes;
  for (const char* ip : {"10.0.0.1", "10.0.0.2", "10.0.0.3"}) {
    const auto config = gossipod::ConfigBuilder{}.with_name(ip).with_addr(ip).build();
    nodes.push_back(*gossipod::Gossipod::start(*config, components));
    if (!nodes.back().join("10.0.0.1+self", std::chrono::seconds{5})) return 1;
  }
  const auto members_later = [&] {
    network->run_for(std::chrono::minutes{1});
    return nodes[0].members().size();
  };
  network->set_group(nodes[2].local_endpoint(), 1);  // a partition
  if (members_later() != 2) return 1;
  network->heal_all();
  if (members_later() != 3) return 1;
  network->kill(nodes[1].local_endpoint());  // a crash
  return members_later() == 2 ? 0 : 1;
}
