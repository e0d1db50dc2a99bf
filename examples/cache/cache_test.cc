// Tests the cache on the virtual network. It needs no test framework, and works in any.
#include "cache.h"

#include <gossipod/virtual.h>

#include <chrono>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <vector>

using namespace std::chrono_literals;

namespace {

constexpr std::size_t keys = 100;

void expect(bool holds, const char* what) {
  std::cout << (holds ? "ok: " : "FAILED: ") << what << '\n' << std::flush;
  if (!holds) std::abort();
}

struct Cluster {
  void add(const std::string& ip) {
    caches.push_back(std::make_shared<Cache>([this](const std::string& key, const auto& value) {
      ++replies;
      if (value == "value of " + key) ++hits;
    }));
    gossipod::Components components;
    components.loop = network;
    components.handler = caches.back();
    const auto config = gossipod::ConfigBuilder{}.with_name(ip).with_addr(ip).build();
    nodes.push_back(*gossipod::Gossipod::start(*config, components));
    expect(nodes.back().join("10.0.0.1+self", 5s).has_value(), "a member joins");
  }

  void put_all(std::size_t member, const std::string& prefix) {
    bool sent = true;
    for (std::size_t key = 0; key < keys; ++key) {
      sent = sent && caches[member]->put(std::to_string(key), prefix + std::to_string(key));
    }
    expect(sent, "a member writes all keys");
  }

  // Lets the cluster settle, and asks the first member for all keys.
  std::size_t count_hits() {
    network->run_for(1min);
    replies = hits = 0;
    bool sent = true;
    for (std::size_t key = 0; key < keys; ++key) sent = sent && caches[0]->get(std::to_string(key));
    network->run_for(1s);
    expect(sent && replies == keys, "each request gets a reply");
    return hits;
  }

  std::size_t replies = 0;
  std::size_t hits = 0;
  std::shared_ptr<gossipod::VirtualLoop> network = std::make_shared<gossipod::VirtualLoop>();
  std::vector<std::shared_ptr<Cache>> caches;
  std::vector<gossipod::Gossipod> nodes;
};

// The second member joins, but does not receive its shard.
void interrupt_a_transfer(Cluster& cluster, const std::string& prefix) {
  cluster.add("10.0.0.1");
  cluster.put_all(0, prefix);
  cluster.network->reject_streams(cluster.nodes[0].local_endpoint(),
                                  *gossipod::Endpoint::from_ip("10.0.0.2", 7946));
  cluster.add("10.0.0.2");
  cluster.network->run_for(1min);
  cluster.network->heal_all();
  expect(cluster.caches[1]->size() == 0, "a transfer fails");
}

void test_failed_transfers() {
  Cluster retried;
  interrupt_a_transfer(retried, "value of ");
  retried.caches[0]->retry();
  retried.caches[0]->retry();
  expect(retried.count_hits() == keys, "it is repeated");
  expect(!retried.caches[0]->put("key", std::string(1 << 20, 'x')), "a huge entry is refused");

  Cluster overtaken;
  interrupt_a_transfer(overtaken, "worn-out value of ");
  overtaken.put_all(1, "value of ");
  expect(overtaken.caches[1]->leave() && overtaken.count_hits() == keys, "later writes win");
}

void test_leave_without_a_next_owner() {
  Cluster cluster;
  for (const char* ip : {"10.0.0.1", "10.0.0.2", "10.0.0.3"}) cluster.add(ip);
  expect(cluster.nodes[2].set_metadata("leaving", 5s).has_value(), "a member begins to leave");
  cluster.put_all(0, "value of ");
  cluster.network->lose_host(cluster.nodes[1].local_endpoint());
  expect(!cluster.caches[0]->leave() && cluster.caches[0]->size() > 0, "a failed leave keeps all");
}

// The writer has not heard of the leave yet, and is itself the next owner.
void test_write_during_a_leave() {
  Cluster cluster;
  cluster.add("10.0.0.1");
  cluster.add("10.0.0.2");
  expect(cluster.caches[1]->leave().has_value(), "a member has handed over its shard");
  expect(cluster.nodes[0].send_to(cluster.nodes[1].local_endpoint(), "put 0 key value").has_value(),
         "a late write arrives");
  cluster.network->run_for(1s);
  expect(cluster.caches[0]->size() == 1 && cluster.caches[1]->size() == 0, "it is forwarded");
}

void test_requests_of_an_unlisted_member() {
  Cluster cluster;
  cluster.add("10.0.0.1");
  cluster.add("10.0.0.2");
  expect(cluster.caches[1]->leave().has_value(), "a member leaves");
  const auto began = cluster.network->now();
  expect(cluster.caches[1]->get("key").has_value(), "it asks for a key");
  cluster.network->run_for(1s);
  expect(cluster.network->now() - began < 2s && cluster.replies == 0, "the owner does not wait");
  cluster.nodes[1].stop();
  cluster.add("10.0.0.2");
  cluster.network->run_for(1s);
  expect(cluster.replies == 1, "it replies once the sender has joined");

  cluster.nodes[2].stop();
  cluster.network->run_for(15s);
  cluster.put_all(0, "value of ");
  expect(cluster.caches[0]->leave().has_value(), "the last member leaves after a crash");
}

}  // namespace

int main() {
  test_failed_transfers();
  test_requests_of_an_unlisted_member();
  test_leave_without_a_next_owner();
  test_write_during_a_leave();

  Cluster cluster;
  cluster.add("10.0.0.1");
  cluster.add("10.0.0.2");
  cluster.put_all(1, "value of ");
  expect(cluster.count_hits() == keys, "one member reads what another has written");

  cluster.add("10.0.0.3");
  cluster.add("10.0.0.4");
  expect(cluster.count_hits() == keys && cluster.caches[3]->size() > 0, "new members get a shard");

  const std::size_t unreachable = cluster.caches[3]->size();
  cluster.network->set_group(cluster.nodes[3].local_endpoint(), 1);
  expect(cluster.count_hits() == keys - unreachable, "a partition hides one shard");
  cluster.network->heal_all();
  expect(cluster.count_hits() == keys, "the shard returns");

  expect(cluster.caches[1]->leave().has_value(), "a member leaves");
  cluster.nodes[1].stop();
  expect(cluster.count_hits() == keys, "a leave loses nothing");

  const std::size_t lost = cluster.caches[2]->size();
  cluster.network->kill(cluster.nodes[2].local_endpoint());
  expect(cluster.count_hits() == keys - lost, "a crash loses one shard");
}
