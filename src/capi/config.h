// What a gossipod_config is.
#pragma once

#include <gossipod/c.h>
#include <gossipod/config.h>
#include <gossipod/serf/types.h>

#include <optional>

struct gossipod_config {
  gossipod::ConfigBuilder builder;
  std::optional<gossipod::serf::Options> serf;  // set by the first tag or Serf option
};
