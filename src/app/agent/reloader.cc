#include "app/agent/reloader.h"

namespace gossipod::app::agent {

Result<void> Reloader::apply(const Settings& fresh) {
  // Tags and services change together, because either may need the room that the other gives up.
  const StoredTags next = tags_.reconfigured(fresh.tags);
  auto accepted =
      check_services_fit(fresh.services, services_.maintenance(), next.tags, tags_.protocol());
  if (accepted && next.configured != tags_.configured())
    accepted = tags_.store(next, longest_services_tag(fresh.services, services_.maintenance()));
  if (!accepted) return accepted;
  for (const std::string& note : fresh.notes) console_.warn(note);
  log_level_ = *parse_level(fresh.log_level);
  scripts_.configure(fresh);
  services_.configure(fresh.services);  // also gossips the tags
  return {};
}

}  // namespace gossipod::app::agent
