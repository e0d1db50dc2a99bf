// Validates a node's configuration and fills in the values that depend on the link.
#pragma once

#include <gossipod/config.h>
#include <gossipod/endpoint.h>
#include <gossipod/error.h>
#include <gossipod/link.h>

#include <optional>
#include <span>

namespace gossipod::cluster {

// Minimal validation for a Config that was filled in by hand. ConfigBuilder checks much more.
[[nodiscard]] Result<void> check_config(const Config& config);

// For a node with sockets. Fails if it advertises an address on which it cannot receive.
[[nodiscard]] Result<void> check_reachable(const Config& config);

// Limits the packet size to what the link carries and sets the advertised address. `found` is the
// address that OwnAddress chose, if any.
[[nodiscard]] Result<Config> fit_config(const Config& config, const Link& link,
                                        const std::optional<Endpoint>& found);

// Chooses the address to advertise for a wildcard bind. The result has the family and port of
// `bound`. Private addresses are preferred, then public ones, then loopback.
[[nodiscard]] std::optional<Endpoint> choose_advertised(const Endpoint& bound,
                                                        std::span<const Endpoint> addresses);

}  // namespace gossipod::cluster
