// reload: makes a local agent read its configuration again, and reports the result.
#include <limits>

#include "app/client/invocation.h"
#include "app/net/reload_request.h"
#include "base/value_text.h"

namespace gossipod::app::client {

int run_reload(Invocation& invocation) {
  if (const auto code = invocation.parse_own_flags()) return *code;
  const auto& arguments = invocation.arguments();
  const auto pid = arguments.size() == 1 ? parse_integer(arguments.front()).value_or(0) : 0;
  if (pid <= 0 || pid > std::numeric_limits<pid_t>::max())
    return invocation.usage_error("Give the agent's process id");
  if (const auto reloaded = request_reload(static_cast<pid_t>(pid)); !reloaded)
    return fail("Error reloading", reloaded.error());
  print_line("Configuration reloaded");
  return 0;
}

}  // namespace gossipod::app::client
