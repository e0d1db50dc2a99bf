// shard_router: workers publish the shards they hold as replicated state, and a router follows them
// through a crash. All three members run in one process here; normally each has its own.
#include <gossipod/gossipod.h>

#include <chrono>
#include <cstddef>
#include <cstdio>
#include <map>
#include <set>
#include <string>
#include <string_view>

using gossipod::Gossipod;
using gossipod::Result;
using gossipod::StateBatch;
using namespace std::chrono_literals;

// The workers that serve each shard. State is eventually consistent, so a shard that is moving may
// briefly have two workers, or none.
class Routes {
 public:
  // When a worker dies its whole map disappears, so a crash needs no code of its own.
  void apply(const gossipod::StateChanged& change) {
    for (const gossipod::StateDifference& shard : change.differences("shard/")) {
      if (shard.after == "serving") {
        workers_[shard.key].insert(change.member);
      } else {
        workers_[shard.key].erase(change.member);
        if (workers_[shard.key].empty()) workers_.erase(shard.key);
      }
    }
  }

  [[nodiscard]] std::size_t shards() const { return workers_.size(); }

  void print(const char* title) const {
    std::printf("%s:", title);
    for (const auto& [shard, workers] : workers_) {
      for (const std::string& worker : workers)
        std::printf(" %s=%s", shard.c_str(), worker.c_str());
    }
    std::puts("");
  }

 private:
  std::map<std::string, std::set<std::string>> workers_;
};

// Applies the router's events until exactly `shards` shards have a route.
bool follow(Gossipod& router, Routes& routes, std::size_t shards) {
  while (routes.shards() != shards) {
    const auto event = router.next_event(30s);
    if (!event) return false;
    if (event->kind == gossipod::Event::Kind::state_changed) routes.apply(event->state);
  }
  return true;
}

Result<Gossipod> start(std::string_view name) {
  const auto config = gossipod::ConfigBuilder{}
                          .with_name(name)
                          .with_port(0)
                          .with_network_type(gossipod::NetworkType::local)
                          .with_state(true)
                          .build();
  if (!config) return config.error();
  return Gossipod::start(*config);
}

Result<Gossipod> start_worker(std::string_view name, const StateBatch& shards,
                              std::string_view seed) {
  auto worker = start(name);
  if (!worker) return worker;
  if (auto written = worker->update_state(shards); !written) return written.error();
  if (auto joined = worker->join(seed, 10s); !joined) return joined.error();
  return worker;
}

int main() {
  auto router = start("router");
  if (!router) return gossipod::report(router.error());
  const std::string seed = to_string(router->local_endpoint());

  auto east =
      start_worker("east", StateBatch{}.set("shard/1", "serving").set("shard/2", "standby"), seed);
  if (!east) return gossipod::report(east.error());
  auto west =
      start_worker("west", StateBatch{}.set("shard/2", "serving").set("shard/3", "serving"), seed);
  if (!west) return gossipod::report(west.error());

  Routes routes;
  if (!follow(*router, routes, 3)) return 1;
  routes.print("started");

  west->stop();  // without notifying its peers, like a crash
  if (!follow(*router, routes, 1)) return 1;
  routes.print("west crashed");

  // A scheduler would decide this. The router sees both changes of the batch at once.
  const auto taken =
      east->update_state(StateBatch{}.set("shard/2", "serving").set("shard/3", "serving"));
  if (!taken) return gossipod::report(taken.error());
  if (!follow(*router, routes, 3)) return 1;
  routes.print("east took over");
}
