// Gathering: says once that so many members are there: on stdout, for scripts, and to the service
// manager that started us, if it asked for that (sd_notify(3): Type=notify).
//
// Ownership: everything is borrowed. Destroyed after the node was stopped.
#pragma once

#include <gossipod/gossipod.h>

#include <cstddef>
#include <thread>

#include "app/node/presenter.h"
#include "app/os/output.h"

namespace gossipod::app {

class Gathering {
 public:
  // 0: nobody is waited for, and nothing printed.
  Gathering(Gossipod& node, std::size_t members, const Presenter& presenter, Output& output);
  ~Gathering() { thread_.join(); }
  Gathering(const Gathering&) = delete;
  Gathering& operator=(const Gathering&) = delete;

 private:
  std::thread thread_;
};

}  // namespace gossipod::app
