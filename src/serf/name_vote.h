// NameVote: when somebody else has our name, all are asked at which address they know it. We give
// up only if more say the other than us: where nobody can tell, Serf's two would both stop.
#pragma once

#include <cstdint>

#include "serf/context.h"
#include "serf/queries.h"
#include "serf/roster.h"

namespace gossipod::serf {

class NameVote {
 public:
  NameVote(Context& context, const Roster& roster, Queries& queries)
      : context_{context}, roster_{roster}, queries_{queries} {}

  void begin();
  // False: it is no vote of another's.
  bool take(const Event& query);

 private:
  void count(const Reply& reply);
  void end();

  Context& context_;
  const Roster& roster_;
  Queries& queries_;
  bool running_ = false;
  std::uint64_t votes_ = 0;
  std::uint64_t for_us_ = 0;
};

}  // namespace gossipod::serf
