// SeedSources: all that join() was given, kept whatever came of it. Names may lead elsewhere
// tomorrow, so they are looked up whenever the machine asks where its seeds are
// (swim/sync/seeds.h), and it tries what is new to it. Who did not answer this time led where he
// did before.
//
// Threads: the loop's. Bounded: limits::seed_names_max; the first ones stay.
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
  // `done` is called on a later turn, or never.
  using LookUp = std::function<void(const Place&, Done done)>;
  // Where all of them lead.
  using Tell = std::function<void(const std::vector<Endpoint>&)>;

  SeedSources(LookUp look_up, Tell tell) : look_up_{std::move(look_up)}, tell_{std::move(tell)} {}

  // Keeps those that make sense, once each.
  void add(const Seed& seed);
  // Those instead of all before.
  void replace(const std::vector<Seed>& seeds);
  // It is time to look them up.
  void ask();
  void clear() { sources_.clear(); }

 private:
  struct Source {
    Place place;
    std::vector<Endpoint> found;
    bool asked = false;  // and has not answered
  };
  bool keep(const Seed& seed);
  void ask_more();
  void tell() const;

  const LookUp look_up_;
  const Tell tell_;
  std::vector<std::shared_ptr<Source>> sources_;  // a lookup may outlast one
  std::vector<std::weak_ptr<Source>> waiting_;
  std::size_t running_ = 0;
};

}  // namespace gossipod::cluster
