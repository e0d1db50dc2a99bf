#include "app/agent/rotation_guard.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>
#include <string>

namespace gossipod::app::agent {

Result<void> check_rotation(const Serf& node, const View& view) {
  if (!node.stats().encrypted) return {};
  std::set<std::string> absent;
  for (const auto& [name, endpoint] : node.snapshot_peers()) absent.insert(name);
  const auto members = node.members();
  for (const serf::Member& member : members) {
    if (member.status == serf::Status::failed) {
      absent.insert(member.name);
    } else {
      absent.erase(member.name);
    }
  }
  if (absent.empty()) {
    if (members.size() > 1 || !view.awaits_seed) return {};
    return Error{Errc::key_absent, "",
                 "no key was changed, because this agent has not joined its cluster and could not "
                 "join afterwards. Wait for the join, or use -force"};
  }
  return Error{Errc::key_absent, "",
               fmt::format("no key was changed, because these failed members could not return "
                           "afterwards: {}. Start them and repeat the rotation, remove them with "
                           "force-leave, or use -force",
                           fmt::join(absent, ", "))};
}

}  // namespace gossipod::app::agent
