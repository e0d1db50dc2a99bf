#include "app/agent/rotation_guard.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>
#include <string>

namespace gossipod::app::agent {

Result<void> check_no_member_may_return(const Serf& node) {
  if (!node.stats().encrypted) return {};
  std::set<std::string> absent;
  for (const auto& [name, endpoint] : node.snapshot_peers()) absent.insert(name);
  for (const serf::Member& member : node.members()) {
    if (member.status == serf::Status::failed) {
      absent.insert(member.name);
    } else {
      absent.erase(member.name);
    }
  }
  if (absent.empty()) return {};
  return Error{Errc::key_absent, "",
               fmt::format("no key was changed, because these failed members could not return "
                           "afterwards: {}. Start them and repeat the rotation, remove them with "
                           "force-leave, or use -force",
                           fmt::join(absent, ", "))};
}

}  // namespace gossipod::app::agent
