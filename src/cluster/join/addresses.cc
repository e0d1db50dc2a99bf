#include "cluster/join/addresses.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <ranges>
#include <string>

#include "runtime/sockets/routes.h"
#include "swim/common/own_identity.h"

namespace gossipod::cluster {

void Addresses::open(const Config& config, bool retries_seeds) {
  retries_seeds_ = retries_seeds;
  lookups_.begin(engine_.shared().loop(), config);
  if (!address_) return;
  const auto chosen = [this](const OwnAddress::Choice& choice) {
    log_choice(choice);
    engine_.operate([](const auto&) {}, &swim::Node::move, choice.endpoint);
  };
  log_choice(address_->choice());
  address_->begin(engine_.shared().loop(), {[this] { return some_neighbours(); }, chosen});
}

void Addresses::close() {
  sources_.clear();
  address_.reset();
  lookups_.end(node_stopped());
}

// --- Seeds

// Returns true if it added a host name.
bool Addresses::keep(const Seed& seed) {
  if (!seed.place || sources_.size() >= limits::seed_names_max) return false;
  const auto same = [&](const auto& source) { return source->place == *seed.place; };
  if (std::ranges::any_of(sources_, same)) return false;
  sources_.push_back(std::make_shared<Source>());
  sources_.back()->place = *seed.place;
  const bool is_name = !seed.place->host.empty();
  if (!is_name) sources_.back()->found = {seed.place->endpoint};
  return is_name;
}

void Addresses::add_seed(const Seed& seed) {
  // The join resolves the name itself; the state machine only needs to learn that a name exists.
  if (retries_seeds_ && keep(seed)) publish();
  if (address_ && seed.place && seed.place->host.empty()) address_->on_seed(seed.place->endpoint);
}

void Addresses::set_seeds(const PendingPointer<void>& pending, const std::vector<Seed>& seeds) {
  if (!engine_.is_open()) return pending->complete(node_stopped());
  const auto before = std::exchange(sources_, {});
  for (const Seed& seed : seeds) keep(seed);
  for (auto& source : sources_) {
    const auto same = [&](const auto& known) { return known->place == source->place; };
    const auto known = std::ranges::find_if(before, same);
    if (known != before.end()) source = *known;
  }
  publish();
  resolve_seeds();
  pending->complete(check(seeds));
}

// Returns the first error that is known without a lookup.
Result<void> Addresses::check(const std::vector<Seed>& seeds) const {
  for (const Seed& seed : seeds) {
    if (!seed.place) return seed.place.error();
    if (!check_peer_ || !seed.place->host.empty()) continue;
    if (const auto refusal = check_peer_(seed.place->endpoint)) return *refusal;
  }
  return {};
}

void Addresses::resolve_seeds() {
  for (const auto& source : sources_) {
    if (source->resolving || source->place.host.empty()) continue;
    source->resolving = true;
    waiting_.push_back(source);
  }
  start_lookups();
}

void Addresses::start_lookups() {
  constexpr std::size_t at_once = 8;
  const auto always = [] { return true; };
  while (!waiting_.empty() && running_ < at_once) {
    const auto source = waiting_.back().lock();
    waiting_.pop_back();
    if (source == nullptr) continue;
    ++running_;
    const auto done = [this, weak = std::weak_ptr{source}](const auto& found) {
      --running_;
      if (const auto live = weak.lock()) {
        live->resolving = false;
        if (found) live->found = *found;
        publish();
      }
      start_lookups();
    };
    resolve(source->place, always, done, engine_.has_sockets());
  }
}

void Addresses::publish() {
  if (!engine_.is_open()) return;
  std::vector<Endpoint> all;
  for (const auto& source : sources_) all.append_range(source->found);
  std::erase_if(all, [this](const Endpoint& endpoint) { return engine_.is_own(endpoint); });
  if (address_) address_->on_seeds(all);
  engine_.machine().on_seeds(engine_.now(), all);
  engine_.touch();
}

void Addresses::resolve(const Place& place, std::function<bool()> wanted, Lookups::Done done,
                        bool reachable) {
  auto on_answer = [this, done = std::move(done)](const runtime::Resolver::Answer& found) {
    if (found && address_) {
      for (const Endpoint& seed : *found) address_->on_seed(seed);
    }
    if (!found && engine_.is_open()) {
      const std::string reason = to_string(found.error());
      engine_.log(engine_.now(), Fact::Level::info, Fact::Id::unresolved,
                  {{"name", found.error().field}, {"reason", reason}});
    }
    done(found);
  };
  lookups_.add(place, std::move(wanted), std::move(on_answer), reachable);
}

// --- The advertised address

std::optional<Endpoint> Addresses::choose_own(const Config& config) {
  if (!engine_.has_sockets() || config.advertise || !engine_.link().local().is_unspecified())
    return std::nullopt;
  address_ = std::make_unique<OwnAddress>();
  return address_->choose(config, engine_.link().local()).endpoint;
}

// Custom and virtual links have no hosts, and a chosen address follows the route to the seeds.
Addresses::PeerCheck Addresses::make_peer_check(const Config& config) {
  const Endpoint own = swim::advertised(config, engine_.link().local());
  if (!engine_.has_sockets() || address_ || !own.is_loopback()) return {};
  const std::string option = config.advertise ? "advertise" : "bind";
  check_peer_ = [own, option](const Endpoint& peer) -> std::optional<Error> {
    if (runtime::is_local_address(peer)) return std::nullopt;
    return Error{Errc::invalid_config, option,
                 to_string(peer) + " is on another host, which cannot reach this node's loopback " +
                     "address " + ip_to_string(own) + "; set bind" +
                     (option == "bind" ? "" : " and advertise") +
                     " to an address that other hosts can reach"};
  };
  return check_peer_;
}

void Addresses::after_iteration(TimePoint now) {
  if (!address_) return;
  const Counters& counts = engine_.counters();
  address_->on_failures(now, counts[Counter::probes_failed] + counts[Counter::push_pulls_failed]);
}

void Addresses::log_choice(const OwnAddress::Choice& choice) {
  const std::string address = to_string(choice.endpoint);
  engine_.log(engine_.now(), choice.fits ? Fact::Level::info : Fact::Level::warning,
              Fact::Id::address_chosen, {{"address", address}, {"why", choice.why}});
}

std::vector<Endpoint> Addresses::some_neighbours() const {
  const auto peers = engine_.machine().live_peers(limits::seeds_tried_max);
  return {std::from_range, std::views::transform(peers, &swim::Identity::endpoint)};
}

}  // namespace gossipod::cluster
