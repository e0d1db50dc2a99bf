#include "app/agent/rotation_guard.h"

#include <format>
#include <vector>

#include "app/text/text.h"

namespace gossipod::app::agent {

Result<void> check_rotation(serf::KeyAction action, const std::string& key,
                            const serf::KeyReport& listing, const View& view) {
  const auto refusal = [](const std::string& why) {
    return Error{Errc::key_absent, "", "no key was changed, because " + why + ", or use -force"};
  };
  if (listing.keys.empty()) return {};  // without encryption, the change itself reports that
  if (!listing.failed.empty()) {
    return refusal(
        std::format("these failed members could not return afterwards: {}. Start them and repeat "
                    "the rotation, remove them with force-leave",
                    join(listing.failed)));
  }
  if (listing.nodes == 1 && view.awaits_seed)
    return refusal("this agent has not joined its cluster and could not join afterwards. Wait");
  if (action != serf::KeyAction::remove) return {};

  if (!listing.left.empty()) {
    return refusal(
        std::format("these members have left during the rotation, and would return with their old "
                    "keys: {}. Start them and repeat the rotation",
                    join(listing.left)));
  }

  // A member keeps its primary key, but the others would drop it.
  std::vector<std::string> users = listing.silent;
  for (const auto& [name, primary] : listing.primary_key_of) {
    if (primary == key) users.push_back(name);
  }
  if (users.empty() || users.size() == listing.nodes) return {};
  return refusal(
      std::format("it may still be the primary key of {}. Repeat keys -use first", join(users)));
}

}  // namespace gossipod::app::agent
