#include "swim/sync/compatibility.h"

#include <gossipod/limits.h>

#include <cstdint>

#include "swim/claims/claim_checks.h"
#include "wire/codec.h"

namespace gossipod::swim {
namespace {

bool within(std::uint8_t least, std::uint8_t version, std::uint8_t most) {
  return least <= version && version <= most;
}

bool can_speak(const Versions& who, const Versions& what) {
  return within(who.protocol_min, what.protocol_current, who.protocol_max) &&
         within(who.delegate_min, what.delegate_current, who.delegate_max);
}

bool is_serf(const Versions& who) { return who.delegate_min == 2 && who.delegate_max == 5; }

}  // namespace

std::optional<std::string> incompatible(const Versions& ours, const wire::PushPull& remote) {
  std::optional<std::string> odd_one;
  wire::Records records{remote};
  while (const auto record = records.next()) {
    const bool alive = record->state == static_cast<std::int64_t>(MemberState::alive);
    if (!alive || record->versions.size() < limits::versions_bytes) continue;
    const Versions theirs = versions_of(record->versions);
    if (can_speak(theirs, theirs) && can_speak(theirs, ours) && can_speak(ours, theirs)) {
      return std::nullopt;
    }
    if (!odd_one) odd_one = record->name;
  }
  return odd_one;
}

std::string_view version_remedy(const Versions& ours, const wire::PushPull& remote) {
  wire::Records records{remote};
  while (const auto record = records.next()) {
    if (record->versions.size() < limits::versions_bytes) continue;
    const Versions theirs = versions_of(record->versions);
    if (ours.delegate_max == 0 && is_serf(theirs)) {
      return ": it belongs to an agent fleet, and this is a plain node. Join the fleet with "
             "`gossipod run --fleet`, `gossipod agent` or the library's Serf API";
    }
    if (is_serf(ours) && theirs.delegate_max == 0) {
      return ": it is a plain node, and this is a fleet member. Start that member with "
             "`gossipod run --fleet`, `gossipod agent` or the library's Serf API, or join it with "
             "`gossipod node` or `gossipod run` without --fleet, --tag and --service";
    }
  }
  return {};
}

}  // namespace gossipod::swim
