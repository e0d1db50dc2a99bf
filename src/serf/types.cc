#include <gossipod/serf/types.h>

#include <array>

namespace gossipod::serf {

const char* to_string(Status status) {
  constexpr std::array names{"none", "alive", "leaving", "left", "failed"};
  const auto at = static_cast<std::size_t>(status);
  return at < names.size() ? names[at] : "unknown";
}

const char* to_string(Event::Kind kind) {
  constexpr std::array names{"member-join", "member-leave", "member-failed", "member-update",
                             "member-reap", "user",         "query",         "name-lost",
                             "missed",      "state-changed"};
  const auto at = static_cast<std::size_t>(kind);
  return at < names.size() ? names[at] : "unknown";
}

}  // namespace gossipod::serf
