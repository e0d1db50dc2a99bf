// SeedWatch: joins through seeds of which some are in lists, and tells the node when the lists have
// changed. On a thread of its own, because a command may take its time.
//
// Ownership: everything is borrowed. Whoever destroys it has stopped the node, or waits for a join.
#pragma once

#include <gossipod/gossipod.h>

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "app/node/presenter.h"
#include "app/os/output.h"

namespace gossipod::app {

class SeedWatch {
 public:
  SeedWatch(Gossipod& node, const Presenter& presenter, Output& output,
            std::vector<std::string> seeds);
  ~SeedWatch();
  SeedWatch(const SeedWatch&) = delete;
  SeedWatch& operator=(const SeedWatch&) = delete;

  // Until the first join has an outcome, or there was nobody to join.
  void wait_tried(std::chrono::seconds longest);

 private:
  void watch();
  [[nodiscard]] bool stopped();

  Gossipod& node_;
  const Presenter& presenter_;
  Output& output_;
  const std::vector<std::string> seeds_;
  std::mutex mutex_;
  std::condition_variable changed_;
  bool stopped_ = false;
  bool tried_ = false;
  std::thread thread_;  // the last member: it uses all others
};

}  // namespace gossipod::app
