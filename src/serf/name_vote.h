// NameVote: resolves a name conflict by asking all members which address has the name. This node
// stops only if the other gets more votes and answers a ping, because the other may be an earlier
// run of this node that is not yet declared dead. (In Serf, both nodes stop if nobody can vote.)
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
  // Answers a conflict query. Returns false for any other query.
  bool take(const Event& query);

 private:
  void count(const Reply& reply);
  void ping_winner(int attempts_left);
  void end(bool lost);

  Context& context_;
  const Roster& roster_;
  Queries& queries_;
  bool running_ = false;
  std::uint64_t votes_ = 0;
  std::uint64_t own_votes_ = 0;
  Endpoint rival_;  // the last other address that got a vote
};

}  // namespace gossipod::serf
