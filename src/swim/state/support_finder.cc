#include "swim/state/support_finder.h"

#include <algorithm>

namespace gossipod::swim {
namespace {

// Members with state answer their greetings meanwhile, and need no ping.
constexpr Duration hurried_ping_delay = std::chrono::milliseconds{10};
constexpr int pings_per_batch = 32;

}  // namespace

void SupportFinder::add(TimePoint now, MemberIndex member) {
  replicas_[member].ping_at = now + context_.config.probing_interval;
  due_ = std::min(due_, replicas_[member].ping_at);
}

void SupportFinder::hurry(TimePoint now) {
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    TimePoint& ping_at = replicas_[MemberIndex{slot}].ping_at;
    if (ping_at == never) continue;
    ping_at = std::min(ping_at, now + hurried_ping_delay);
    due_ = std::min(due_, ping_at);
  }
}

void SupportFinder::settle(TimePoint now) {
  if (due_ > now) return;
  due_ = never;
  if (context_.leaving) return;
  const Duration timeout = context_.config.ack_timeout;
  for (std::uint32_t slot = 0; slot < replicas_.slots(); ++slot) {
    const MemberIndex member{slot};
    Replica& replica = replicas_[member];
    if (replica.support != Replica::Support::unknown) replica.ping_at = never;
    if (replica.ping_at <= now && rate_.take(now)) {
      replica.ping_at = never;
      probes_.start(now, owner_, table_[member].identity,
                    {.timeout = timeout, .repeat_after = timeout / 2});
    }
    due_ = std::min(due_, std::max(replica.ping_at, now + pings_per_batch * ping_gap));
  }
}

}  // namespace gossipod::swim
