// Readiness: waits until the cluster has a given number of members, then reports that once in the
// output and to the service manager (sd_notify(3), Type=notify).
//
// Ownership: borrows all arguments. Stop the node before destroying this object.
#pragma once

#include <gossipod/gossipod.h>

#include <cstddef>
#include <thread>

#include "app/node/presenter.h"
#include "app/os/output.h"

namespace gossipod::app {

class Readiness {
 public:
  // If `members` is 0, it notifies the service manager immediately and prints nothing.
  Readiness(Gossipod& node, std::size_t members, const Presenter& presenter, Output& output);
  ~Readiness() { thread_.join(); }
  Readiness(const Readiness&) = delete;
  Readiness& operator=(const Readiness&) = delete;

 private:
  std::thread thread_;
};

}  // namespace gossipod::app
