#include "swim/multicast/route_finder.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "swim/common/digest.h"

namespace gossipod::swim {
namespace {

constexpr Duration direct_trial_interval = std::chrono::seconds{1};
constexpr std::uint32_t timeouts_before_search = 2;  // a single one is probably a lost packet
constexpr std::size_t timeouts_per_search = 3;       // until every other member was tried
constexpr std::size_t relays_skipped_max = 256;

}  // namespace

void RouteFinder::on_timeout(TimePoint now, Recipient& recipient) {
  if (recipient.timeouts() < timeouts_before_search || recipient.lacks_multicast()) return;
  if (recipient.route.relay) try_direct(now, recipient);
  const std::vector<Recipient>& all = recipients_.all();
  rate_.set_rate(burst,
                 Duration{std::chrono::seconds{1}} /
                     static_cast<Duration::rep>(std::max<std::size_t>(2 * all.size(), burst)));
  const std::size_t wanted = all.size() / timeouts_per_search + 1;
  std::size_t tried = 0;
  for (std::size_t seen = 0; tried < wanted && seen < all.size(); ++seen) {
    // Each member gets one trial even if many are unreachable.
    if ((tried > 0 && !rate_.covers(now)) || seen - tried > relays_skipped_max) return;
    // The token spreads the first trials for different members over the relays.
    const Recipient& relay = all[(recipient.token() + recipient.route.trials++) % all.size()];
    if (!relay.is_served() || relay.lacks_multicast() ||
        relay.timeouts() >= timeouts_before_search) {
      continue;
    }
    if (tried++ > 0) rate_.spend(now);
    trials_.push({recipient.token(), relay.who});
    if (split_mix(recipient.route.trials) % tried == 0) recipient.route.guess = relay.who;
  }
}

void RouteFinder::try_direct(TimePoint now, Recipient& recipient) {
  recipient.route.try_direct_at = now + direct_trial_interval;
  trials_.push({recipient.token()});
}

const IdentityRef& RouteFinder::likely_relay(const Recipient& recipient) {
  const Recipient::Route& route = recipient.route;
  return route.relay && recipient.timeouts() < timeouts_before_search ? route.relay : route.guess;
}

void RouteFinder::on_ack(TimePoint now, Recipient& recipient, IdentityRef relay) {
  if (relay && recipient.timeouts() == 0) return;  // another route has answered first
  recipient.route.relay = std::move(relay);
  recipient.route.try_direct_at = now + direct_trial_interval;
}

}  // namespace gossipod::swim
