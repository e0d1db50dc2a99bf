// SeedFeed: expands file: and exec: seeds on its own thread, because a command may be slow.
#pragma once

#include <gossipod/gossipod.h>

#include <functional>
#include <future>
#include <memory>
#include <string>
#include <vector>

#include "app/seeds/seed_lists.h"

namespace gossipod::app {

class SeedFeed {
 public:
  // Called on the feed's thread, until the destructor returns.
  struct Listener {
    SeedLists::OnError on_error;
    std::function<void(const std::vector<std::string>& seeds, bool changed)> on_read;
  };

  // Reads the lists once or, with a `node`, repeatedly at a pace that depends on its members.
  SeedFeed(std::vector<std::string> seeds, Listener listener, const Gossipod* node,
           std::shared_ptr<Shell> shell = std::make_shared<Shell>());
  // Stops, and waits for the thread. Unless the thread borrows a node, it abandons a read that is
  // stuck, as on an unresponsive network file system.
  ~SeedFeed();
  SeedFeed(const SeedFeed&) = delete;
  SeedFeed& operator=(const SeedFeed&) = delete;

  // Kills a running command. Does not wait.
  void stop();
  // Blocks until the first on_read has returned.
  void await_first_read(Duration timeout) const { first_read_.wait_for(timeout); }

 private:
  struct Shared;
  const std::shared_ptr<Shared> shared_;
  std::future<void> first_read_, finished_;
};

}  // namespace gossipod::app
