#include "swim/sync/forgotten_members.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "swim/claims/claim_checks.h"
#include "swim/common/formulas.h"

namespace gossipod::swim {
namespace {

constexpr std::ptrdiff_t pings_max = 128;

}  // namespace

void ForgottenMembers::add(const Row& row) {
  const Identity& who = *row.identity;
  std::erase_if(entries_, [&](const Entry& one) { return one.name == who.name(); });
  if (entries_.size() == limits::lost_members_max) entries_.erase(entries_.begin());
  entries_.push_back({std::string{who.name()}, who.endpoint(), row.incarnation, row.changed});
}

// A member that has been alive without interruption has heard of the death or leave too.
bool ForgottenMembers::knows_of_end(const Endpoint& sender, const Entry& entry) const {
  const auto member = table_.find(sender);
  if (!member) return sender == entry.endpoint;
  return table_[*member].state == MemberState::alive && table_[*member].changed < entry.gone_at;
}

bool ForgottenMembers::defers(TimePoint now, const wire::Alive& claim, const Sender& sender) {
  if (entries_.empty() || table_.find(claim.node) || !within_limits(claim)) return false;
  const auto endpoint = Endpoint::from_address(claim.address, claim.port);
  const auto entry = std::ranges::find_if(entries_, [&](const Entry& one) {
    return one.endpoint == endpoint && one.name == claim.node;
  });
  if (entry == entries_.end() || claim.incarnation > entry->incarnation) return false;
  if (sender && knows_of_end(*sender, *entry)) return false;
  const auto is_pinged = [now](const Entry& one) { return one.pinged_until > now; };
  if (is_pinged(*entry)) return true;
  if (context_.pool->full() || std::ranges::count_if(entries_, is_pinged) >= pings_max)
    return false;

  entry->pinged_until = now + context_.config.probing_interval;
  const Duration gap = challenge_gap(context_.config);
  probes_.start(now, *this, context_.pool->intern(fields_of(claim)),
                {.valid_for = probes_.slowest_ack(),
                 .helpers_after = gap,
                 .helpers = ProbePlan::Helpers::silent,
                 .stream = true,
                 .repeat_after = 2 * gap,
                 .owner_data = claim.incarnation.value()});
  return true;
}

void ForgottenMembers::on_ack(TimePoint now, const Probe& probe, TimePoint /*arrived*/,
                              Bytes /*payload*/) {
  const Incarnation incarnation{static_cast<std::uint32_t>(probe.plan.owner_data)};
  claims_.on_deferred_alive(now, *probe.target, incarnation);
}

}  // namespace gossipod::swim
