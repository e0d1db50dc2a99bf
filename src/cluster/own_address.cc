#include "cluster/own_address.h"

#include <gossipod/limits.h>

#include <algorithm>

#include "cluster/node_config.h"
#include "runtime/sockets/routes.h"

namespace gossipod::cluster {

NetworkQueries NetworkQueries::real() {
  return {.towards = runtime::source_towards,
          .by_default =
              [](bool v4) {
                return runtime::default_source(v4 ? runtime::Family::v4 : runtime::Family::v6);
              },
          .addresses = runtime::own_addresses};
}

const OwnAddress::Choice& OwnAddress::choose(const Config& config, const Endpoint& bound) {
  allowed_ = config.allowed;
  bound_ = bound;
  prefers_v4_ = config.bind.is_v4();
  choice_ = find();
  return choice_;
}

void OwnAddress::begin(Loop& loop, Uses uses) {
  loop_ = &loop;
  uses_ = std::move(uses);
  settled_.emplace(loop, [this](TimePoint) {
    watch();  // first, so that no change is missed
    choose_again();
  });
  watch();
}

void OwnAddress::on_seed(const Endpoint& seed) {
  const bool known = std::ranges::find(seeds_, seed) != seeds_.end();
  if (loop_ == nullptr || known || seeds_.size() >= limits::seeds_tried_max) return;
  seeds_.push_back(seed);
  choose_again();
}

void OwnAddress::on_seeds(std::span<const Endpoint> all) {
  all = all.first(std::min(all.size(), limits::seeds_tried_max));
  if (loop_ == nullptr || all.empty() || std::ranges::equal(all, seeds_)) return;
  seeds_.assign(all.begin(), all.end());
  choose_again();
}

// --- Reacting to network changes

void OwnAddress::watch() {
  watch_ = runtime::watch_network();
  if (!watch_) return;
  // One notification is enough, so further ones are not read.
  const auto watched = loop_->watch(watch_.get(), {.read = true}, [this](Loop::Interest) {
    unwatch();
    settled_->set(loop_->now() + debounce);
  });
  if (!watched) watch_ = {};
}

void OwnAddress::unwatch() {
  if (!watch_) return;
  loop_->unwatch(watch_.get());
  watch_ = {};
}

void OwnAddress::choose_again() {
  again_at_ = loop_->now() + recheck_interval;
  Choice found = find();
  if (!found.fits) {  // keep the advertised address if there is no better one
    found.endpoint = choice_.endpoint;
    found.routed = choice_.routed;
  }
  const bool same = found.endpoint == choice_.endpoint && found.fits == choice_.fits;
  choice_ = std::move(found);
  if (!same) uses_.chosen(choice_);
}

// --- Address selection

OwnAddress::Choice OwnAddress::find() const {
  if (bound_.is_v4()) return find(true);
  if (prefers_v4_) {
    if (Choice found = find(true); found.fits) return found;
  }
  return find(false);
}

OwnAddress::Choice OwnAddress::find(bool only_v4) const {
  if (auto found = find_towards(seeds_, only_v4)) return *found;
  if (uses_.members) {
    if (auto found = find_towards(uses_.members(), only_v4)) return *found;
  }
  std::vector<bool> families{true};  // true means IPv4
  if (!only_v4) families = {false, true};
  const auto here = [&](std::optional<Endpoint> address, const char* why) {
    address->port = bound_.port;
    return Choice{.endpoint = *address, .why = why};
  };
  for (const bool v4 : families) {
    const auto address = network_.by_default(v4);
    if (!fits(address)) continue;
    Choice found = here(address, "source address of the default route");
    found.routed = true;
    return found;
  }
  // After a routed address was advertised, never fall back to an unrouted one, such as a local
  // bridge that remains when the cable is unplugged.
  const auto addresses = network_.addresses();
  const Endpoint current{choice_.endpoint.ip, 0};
  if (choice_.routed && std::ranges::find(addresses, current) != addresses.end()) {
    return {choice_.endpoint, "already advertised and still assigned to an interface", true};
  }
  for (const bool v4 : families) {
    if (choice_.routed) break;
    const auto address = find_any(v4, addresses);
    if (fits(address)) return here(address, "interface address; there is no default route");
  }
  const bool local = !seeds_.empty() && std::ranges::all_of(seeds_, &Endpoint::is_loopback);
  const auto loopback = local ? network_.towards(seeds_.front()) : std::nullopt;
  if (loopback) return here(loopback, "all seeds are on this machine");
  Choice none = here(Endpoint::from_ip("127.0.0.1", 0),
                     "no address is reachable by other members; set the option advertise");
  none.fits = false;
  return none;
}

std::optional<OwnAddress::Choice> OwnAddress::find_towards(const std::vector<Endpoint>& others,
                                                           bool only_v4) const {
  // Container networks appear and disappear, so keep the current address while it reaches any peer.
  std::optional<Choice> found;
  for (const Endpoint& other : others) {
    if (only_v4 && !other.is_v4()) continue;
    auto address = network_.towards(other);
    if (!fits(address)) continue;
    address->port = bound_.port;
    const bool current = choice_.fits && *address == choice_.endpoint;
    if (!found || current) {
      found = {.endpoint = *address,
               .why = "source address of the route to " + to_string(other),
               .routed = true};
    }
    if (current) break;
  }
  return found;
}

std::optional<Endpoint> OwnAddress::find_any(bool v4, std::vector<Endpoint> addresses) const {
  std::erase_if(addresses, [&](const Endpoint& address) { return !fits(address); });
  return choose_advertised(*Endpoint::from_ip(v4 ? "0.0.0.0" : "::", 0), addresses);
}

bool OwnAddress::fits(const std::optional<Endpoint>& address) const {
  if (!address || address->is_loopback() || address->is_unspecified()) return false;
  if (address->is_link_local()) return false;
  return allowed_.empty() || std::ranges::any_of(allowed_, [&](const Prefix& prefix) {
           return prefix.contains(*address);
         });
}

}  // namespace gossipod::cluster
