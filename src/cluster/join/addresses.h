// Addresses: keeps the state machine supplied with the addresses of its seeds, and with its own
// address, which depends on the routes to them.
//
// It keeps every seed passed to join(), whether or not it responded. DNS records change, so names
// are resolved again whenever the state machine requests its seeds. A name whose lookup fails keeps
// its previous addresses.
//
// Threads: the event loop. Bounded: keeps the first limits::seed_names_max seeds.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "cluster/engine.h"
#include "cluster/join/lookups.h"
#include "cluster/own_address.h"

namespace gossipod::cluster {

class Addresses {
 public:
  using PeerCheck = std::function<std::optional<Error>(const Endpoint&)>;

  explicit Addresses(Engine& engine) : engine_{engine} {}

  // Call before open(). Returns nullopt if the configuration or the link determines the address.
  [[nodiscard]] std::optional<Endpoint> choose_own(const Config& config);
  // Call after choose_own(). For swim::NodeContext::check_peer: if the node is fixed to a loopback
  // address, the result refuses other hosts. Otherwise it is empty.
  [[nodiscard]] PeerCheck make_peer_check(const Config& config);
  void open(const Config& config, bool retries_seeds);
  void close();
  void after_iteration(TimePoint now);

  // Ignores invalid and duplicate seeds.
  void add_seed(const Seed& seed);
  void set_seeds(const PendingPointer<void>& pending, const std::vector<Seed>& seeds);
  void resolve_seeds();
  // For a join that has ended before it contacted all of its seeds.
  void retry_seeds() {
    if (retries_seeds_) publish();
  }
  void clear_seeds() { sources_.clear(); }
  // As in Lookups.
  void resolve(const Place& place, std::function<bool()> wanted, Lookups::Done done,
               bool reachable = false);
  void sweep() { lookups_.sweep(); }

 private:
  struct Source {
    Place place;
    std::vector<Endpoint> found;
    bool resolving = false;
  };
  bool keep(const Seed& seed);
  [[nodiscard]] Result<void> check(const std::vector<Seed>& seeds) const;
  void start_lookups();
  void publish();
  void log_choice(const OwnAddress::Choice& choice);
  [[nodiscard]] std::vector<Endpoint> some_neighbours() const;

  Engine& engine_;
  Lookups lookups_;
  std::unique_ptr<OwnAddress> address_;  // null if there is nothing to choose
  PeerCheck check_peer_;
  bool retries_seeds_ = true;
  std::vector<std::shared_ptr<Source>> sources_;  // a lookup may outlive its source
  std::vector<std::weak_ptr<Source>> waiting_;
  std::size_t running_ = 0;
};

}  // namespace gossipod::cluster
