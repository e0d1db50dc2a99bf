// Rejoin: after a restart, tries the members in the snapshot, live ones first, until a join
// succeeds. Those that are still missing then count as failed, as they would after a partition.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "serf/context.h"
#include "serf/roster.h"
#include "serf/snapshot.h"

namespace gossipod::serf {

class Rejoin {
 public:
  Rejoin(Context& context, Roster& roster) : context_{context}, roster_{roster} {}

  void begin(const Snapshot& snapshot);
  [[nodiscard]] bool in_progress() const { return !joined_ && failed_ < candidates_.size(); }

 private:
  static constexpr Duration attempt_delay =
      std::chrono::milliseconds{500};  // until the next attempt
  struct Candidate {
    std::string name;
    Endpoint endpoint;
  };

  void try_next();
  void on_outcome(const Candidate& tried, bool joined);
  void await_others();

  Context& context_;
  Roster& roster_;
  std::vector<Candidate> candidates_;
  std::size_t tried_ = 0;
  std::size_t failed_ = 0;
  bool joined_ = false;
};

}  // namespace gossipod::serf
