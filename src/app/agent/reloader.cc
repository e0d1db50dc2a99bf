#include "app/agent/reloader.h"

namespace gossipod::app::agent {

Result<void> Reloader::apply(const Settings& fresh) {
  // Tags and services change together, because either may need the room that the other gives up.
  const serf::Tags tags = tags_.tags_after(reloaded_tags(fresh.tags));
  auto accepted =
      check_services_fit(fresh.services, services_.maintenance(), tags, tags_.protocol());
  if (accepted && tags != tags_.tags())
    accepted = tags_.store(tags, longest_services_tag(fresh.services, services_.maintenance()));
  if (!accepted) return accepted;
  configured_tags_ = fresh.tags;
  for (const std::string& note : fresh.notes) console_.warn(note);
  log_level_ = *parse_level(fresh.log_level);
  scripts_.configure(fresh);
  services_.configure(fresh.services);  // also gossips the tags
  return {};
}

// Only the tags that changed in the files, so tags set by clients are preserved.
TagKeeper::Change Reloader::reloaded_tags(const serf::Tags& tags) const {
  TagKeeper::Change change{tags};
  for (const auto& [name, value] : configured_tags_) {
    const auto now = tags.find(name);
    if (now == tags.end()) {
      change.remove.push_back(name);
    } else if (now->second == value) {
      change.set.erase(name);
    }
  }
  return change;
}

}  // namespace gossipod::app::agent
