// Reloader: applies the settings that can change while the agent runs.
//
// Threads: the io_context's. Ownership: borrows the components.
#pragma once

#include "app/agent/log/console.h"
#include "app/agent/scripts/scripts.h"
#include "app/agent/services/local_services.h"
#include "app/agent/tag_keeper.h"

namespace gossipod::app::agent {

class Reloader {
 public:
  Reloader(const Settings& initial, Console& console, TagKeeper& tags, LocalServices& services,
           Scripts& scripts)
      : console_{console},
        tags_{tags},
        services_{services},
        scripts_{scripts},
        log_level_{*parse_level(initial.log_level)} {}

  // Changes nothing if it fails.
  Result<void> apply(const Settings& fresh);
  [[nodiscard]] Log::Level log_level() const { return log_level_; }

 private:
  Console& console_;
  TagKeeper& tags_;
  LocalServices& services_;
  Scripts& scripts_;
  Log::Level log_level_;
};

}  // namespace gossipod::app::agent
