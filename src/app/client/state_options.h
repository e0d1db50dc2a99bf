// The command line of `gossipod state`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/client/invocation.h"
#include "app/client/state_output.h"

namespace gossipod::app::client {

struct StateOptions {
  // Returns an exit code after help or an error.
  [[nodiscard]] std::optional<int> parse(Invocation& invocation);

  StateFormat format = StateFormat::text;
  std::string node;  // empty means the agent itself
  bool all = false;
  std::string selector;               // the key for get; the prefix for list and watch
  rpc::UpdateStateRequest update;     // for set and delete
  std::vector<std::string> prefixes;  // for delete
};

}  // namespace gossipod::app::client
