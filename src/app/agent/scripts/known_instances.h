// KnownInstances: stores the service instances that handlers have been told about, so that the next
// process can tell them which of these have gone. The file is a handler journal, in which each
// instance is a removal that waits for an empty command.
//
// Threads: the io_context's.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "app/agent/scripts/script_journal.h"

namespace gossipod::app::agent {

class KnownInstances {
 public:
  explicit KnownInstances(Log& log) : journal_{log} {}

  Result<void> open(const Settings& settings);
  void on_reported(const ServiceChange& change);
  [[nodiscard]] std::vector<ServiceChange> removals() const;
  void flush() { journal_.flush(); }
  void allow_takeover() { journal_.set_owned(false); }

 private:
  ScriptJournal journal_;
  std::map<ServiceChange::Key, std::uint64_t> numbers_;
  std::uint64_t last_number_ = 0;
};

}  // namespace gossipod::app::agent
