#include "swim/sync/name_check.h"

#include <string>
#include <utility>

namespace gossipod::swim {

std::optional<NameCheck::Doubt> NameCheck::doubt(TimePoint now, const PushPullRequest& request,
                                                 const wire::PushPull& remote) {
  // Two halves of a cluster that find each other may both have the name: the others compare too.
  const bool outsider = table_.live() == 1 || name_in_use_;
  const bool joins = request.join && (request.operation != 0 || outsider);
  if (!joins && !name_in_use_) return std::nullopt;
  auto found = find_doubt(request.to, remote);
  const std::string_view name = local_.identity()->name();
  // A peer may contact a restarted node before its own join is answered.
  const bool is_new = now - context_.started < context_.config.stream_timeout;
  if (found && found->namesake && (outsider || is_new) && !std::exchange(name_in_use_, true)) {
    rejected_while_alone_ = table_.live() == 1;
    const std::string address = to_string(found->namesake->endpoint);
    context_.reporter.tell(now, Fact::Level::warning, Fact::Id::name_in_use,
                           {{"member", name}, {"address", address}});
  } else if (!found && std::exchange(name_in_use_, false)) {
    context_.reporter.tell(now, Fact::Level::info, Fact::Id::name_released, {{"member", name}});
  }
  // If the namesake is suspected or dead, the cluster may accept this node before the next reply.
  name_is_taken_ = name_in_use_ && rejected_while_alone_ && found->namesake && !found->merge();
  return joins ? std::move(found) : std::nullopt;
}

std::optional<NameCheck::Doubt> NameCheck::find_doubt(const Endpoint& seed,
                                                      const wire::PushPull& remote) const {
  const Identity& self = *local_.identity();
  bool others = false;
  bool ours = false;
  bool is_another_node = false;  // a seed that has left still lists this node
  wire::Records records{remote};
  while (const auto record = records.next()) {
    const bool gone = record->state == static_cast<std::int64_t>(MemberState::dead) ||
                      record->state == static_cast<std::int64_t>(MemberState::left);
    const bool is_other = record->name != self.name();
    others = others || (is_other && !gone);
    if (is_other && others) continue;
    const auto at = Endpoint::from_address(record->address, context_.port_of(record->port));
    if (is_other) {
      const bool is_seed = at == seed && seed != self.endpoint();
      is_another_node = is_another_node || is_seed || !table_.find(record->name);
      continue;
    }
    const auto& former = local_.former();
    ours = at == self.endpoint() || (former && at == former->who->endpoint());
    if (!at || ours || record->state == static_cast<std::int64_t>(MemberState::left)) continue;
    const bool lives = record->state == static_cast<std::int64_t>(MemberState::alive);
    return Doubt{{Errc::name_taken, std::string{self.name()},
                  (lives ? "the member at " : "a member that may be dead, at ") + to_string(*at) +
                      (lives ? " has that name" : ", still has that name")},
                 JoinRetries::Namesake{*at, lives}};
  }
  if (others) return std::nullopt;
  const bool reached_self = ours && !is_another_node;
  const char* const why =
      reached_self ? "that is this node's own address" : "the seed reported no members";
  return Doubt{.why = {Errc::no_seed_answered, {}, why}, .reached_self = reached_self};
}

}  // namespace gossipod::swim
