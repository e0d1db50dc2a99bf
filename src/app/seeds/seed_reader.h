// SeedReader: expands file: and exec: seeds once, on a background thread.
#pragma once

#include <functional>
#include <future>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "app/os/shell_command.h"

namespace gossipod::app {

class SeedReader {
 public:
  struct Outcome {
    std::vector<std::string> seeds;
    std::vector<std::string> errors;
  };

  // Calls `done` on the background thread, unless cancel() was called first.
  SeedReader(std::vector<std::string> seeds, std::shared_ptr<Shell> shell,
             std::function<void(Outcome)> done);
  // Cancels, and waits for a running command to be killed. Abandons a read that is stuck, as on
  // an unresponsive network file system.
  ~SeedReader();
  SeedReader(const SeedReader&) = delete;
  SeedReader& operator=(const SeedReader&) = delete;

  void cancel();

 private:
  struct Shared {
    std::mutex mutex;
    std::function<void(Outcome)> done;  // empty once cancelled
  };
  std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
  std::future<void> finished_;
};

}  // namespace gossipod::app
