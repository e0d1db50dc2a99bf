// Options: the validated dns_* settings.
#pragma once

#include <gossipod/error.h>
#include <gossipod/prefix.h>

#include <cstdint>
#include <string>
#include <vector>

#include "app/agent/config/settings.h"

namespace gossipod::app::agent::dns {

struct Options {
  std::string domain;  // in lower case
  std::uint16_t ttl_seconds = 0;
  std::string service_tag;
  std::string port_tag;
  std::vector<Prefix> allowed{};  // empty allows only loopback
  std::size_t rate_limit = 0;     // UDP responses per second to an allowed network; 0 is unlimited

  static Result<Options> from(const Settings& settings);
  [[nodiscard]] bool allows(const Endpoint& client) const;
};

}  // namespace gossipod::app::agent::dns
