#include "swim/multicast/route_finder.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "base/hash.h"

namespace gossipod::swim {
namespace {

constexpr Duration direct_trial_interval = std::chrono::seconds{1};
constexpr std::uint32_t timeouts_before_search = 2;  // a single one is probably a lost packet
// A congested link causes short series of timeouts, and a test of UDP would add to its load.
constexpr Duration silence_before_doubt = std::chrono::milliseconds{400};
constexpr std::size_t timeouts_per_search = 3;  // until every other member was tried
constexpr std::size_t relays_skipped_max = 256;

}  // namespace

void RouteFinder::on_timeout(TimePoint now, Recipient& recipient) {
  if (recipient.timeouts() <= 1) recipient.route.silent_since = now;
  if (recipient.timeouts() < timeouts_before_search || recipient.lacks_multicast()) return;
  if (context_.falls_back() && now - recipient.route.silent_since >= silence_before_doubt) {
    context_.path_doubts.push({recipient.who, Context::PathDoubt::Evidence::timeouts});
  }
  if (recipient.route.relay) try_direct(now, recipient);
  const std::vector<Recipient>& all = recipients_.all();
  rate_.set_rate(burst,
                 Duration{std::chrono::seconds{1}} /
                     static_cast<Duration::rep>(std::max<std::size_t>(2 * all.size(), burst)));
  // Each member gets one trial even if many are unreachable.
  std::size_t count = 1;
  while (count <= all.size() / timeouts_per_search && rate_.covers(now, count)) ++count;
  const auto can_relay = [&](MemberIndex member) {
    const Recipient* const relay = recipients_.at(member);
    return relay != nullptr && relay->is_served() && !relay->lacks_multicast() &&
           relay->timeouts() < timeouts_before_search;
  };
  // The token spreads the first trials for different members over the relays.
  std::uint32_t cursor = recipient.token() + recipient.route.trials;
  const auto& relays = peers_.select(count, Peers::listed, can_relay,
                                     InTurn{.cursor = cursor, .rejected_max = relays_skipped_max});
  recipient.route.trials = cursor - recipient.token();
  if (relays.empty()) return;
  rate_.spend(now, relays.size() - 1);
  for (const MemberIndex relay : relays)
    trials_.push({recipient.token(), recipients_.at(relay)->who});
  recipient.route.guess = recipients_.at(relays[split_mix(cursor) % relays.size()])->who;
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
  if (!relay && recipient.timeouts() >= timeouts_before_search && context_.falls_back()) {
    context_.path_doubts.push({recipient.who, Context::PathDoubt::Evidence::answered});
  }
  recipient.route.relay = std::move(relay);
  recipient.route.try_direct_at = now + direct_trial_interval;
}

}  // namespace gossipod::swim
