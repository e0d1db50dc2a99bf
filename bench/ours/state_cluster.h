// A Cluster whose nodes own maps of random values, with a record of deliveries and suspicions.
#pragma once

#include <cstddef>
#include <mutex>
#include <random>
#include <set>
#include <string>
#include <utility>

#include "cluster.h"
#include "state_deliveries.h"

namespace gossipod::bench {

class StateCluster {
 public:
  static constexpr std::size_t value_bytes = 100;

  // `nodes` is the size of the cluster before later joins. Without `keys`, state is off.
  StateCluster(const Options& options, std::size_t nodes, std::size_t keys);

  void start_node();  // with a full map
  // The nodes from number `first` on join node 0 concurrently.
  void join(std::size_t first);
  // Replaces the value of the owner's next key. Does nothing if the owner was killed.
  void write(std::size_t owner, bool timed);
  void kill(std::size_t node);

  // Whether the reader lists the original nodes as members, and has their current maps.
  [[nodiscard]] bool has_everything(std::size_t reader);
  [[nodiscard]] double payload_bytes() const;  // the keys and values of the original nodes
  // Suspicions and deaths of running nodes. Reports of the same incarnation count once.
  [[nodiscard]] std::size_t false_suspicions() const;

  [[nodiscard]] Cluster& members() { return cluster_; }
  [[nodiscard]] StateDeliveries& deliveries() { return deliveries_; }

 private:
  class Handler;
  void on_suspicion(const Member& member);
  [[nodiscard]] std::string random_value();

  std::size_t nodes_;
  std::size_t keys_;
  std::mt19937 random_{std::random_device{}()};
  StateDeliveries deliveries_;
  mutable std::mutex mutex_;  // for the next two
  std::set<std::string> killed_;
  std::set<std::pair<std::string, Incarnation>> false_suspicions_;
  Cluster cluster_;  // last, because its handlers use the other members
};

}  // namespace gossipod::bench
