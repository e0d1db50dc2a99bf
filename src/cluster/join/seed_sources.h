// SeedSources: every seed passed to join(), whether or not it responded. DNS records change, so
// names are resolved again whenever the state machine requests its seeds (swim/sync/seeds.h). A
// name whose lookup fails keeps its previous addresses.
//
// Threads: the event loop. Bounded: keeps the first limits::seed_names_max seeds.
#pragma once

#include <gossipod/endpoint.h>

#include <cstddef>
#include <functional>
#include <memory>
#include <vector>

#include "cluster/join/seeds.h"
#include "runtime/resolver/resolver.h"

namespace gossipod::cluster {

class SeedSources {
 public:
  using Done = runtime::Resolver::Done;
  // `done` is called in a later event-loop iteration, or never.
  using LookUp = std::function<void(const Place&, Done done)>;
  // Receives the addresses of all seeds.
  using Publish = std::function<void(const std::vector<Endpoint>&)>;

  SeedSources(LookUp look_up, Publish publish)
      : look_up_{std::move(look_up)}, publish_{std::move(publish)} {}

  // Ignores invalid and duplicate seeds.
  void add(const Seed& seed);
  void replace(const std::vector<Seed>& seeds);
  // Resolves all names again.
  void ask();
  void clear() { sources_.clear(); }

 private:
  struct Source {
    Place place;
    std::vector<Endpoint> found;
    bool resolving = false;
  };
  bool keep(const Seed& seed);
  void start_lookups();
  void publish() const;

  const LookUp look_up_;
  const Publish publish_;
  std::vector<std::shared_ptr<Source>> sources_;  // a lookup may outlive its source
  std::vector<std::weak_ptr<Source>> waiting_;
  std::size_t running_ = 0;
};

}  // namespace gossipod::cluster
