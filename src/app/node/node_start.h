// Startup steps shared by the commands that run a node.
#pragma once

#include <gossipod/gossipod.h>

#include <functional>
#include <thread>

#include "app/node/presenter.h"
#include "app/os/output.h"
#include "app/seeds/seed_feed.h"

namespace gossipod::app {

// Retries briefly if the port is in use. Wipes the keys in `config`, so that only the node has
// them.
[[nodiscard]] Result<Gossipod> start_node(Config& config, const Parts& parts);

// True if the join failed because of this node's own options, so that no retry can succeed.
[[nodiscard]] bool is_misconfigured(const Result<JoinReport>& report);

// The results of the next two borrow the arguments. Stop the node before destroying them.

// Joins through a feed's first seeds, and updates the node's seeds when a list changes. Calls
// `on_misconfigured` after it has printed such a failure of the join.
[[nodiscard]] SeedFeed::Listener join_from_feed(Gossipod& node, const Presenter& presenter,
                                                Output& output,
                                                std::function<void()> on_misconfigured);

// Waits until the cluster has that many members, then reports it in the output and to the service
// manager (sd_notify(3), Type=notify). With 0, it only notifies the service manager, immediately.
// Destroying the thread while it waits stops the node.
[[nodiscard]] std::jthread report_readiness(Gossipod& node, std::size_t members,
                                            const Presenter& presenter, Output& output);

// Raises the soft descriptor limit to the hard limit. Each connection needs a descriptor, and the
// common soft limit of 1,024 exists only for programs that use select(2).
void raise_descriptor_limit();

}  // namespace gossipod::app
