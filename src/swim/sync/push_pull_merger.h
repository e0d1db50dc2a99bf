// PushPullMerger: applies the records of a push-pull. A dead record counts only as a suspicion,
// because its sender may be wrong.
#pragma once

#include <optional>
#include <vector>
#include "swim/sync/forgotten_members.h"
#include "swim/sync/mass_join.h"

namespace gossipod::swim {

// Returns the record of the member that sent a message, if that can be recognised.
[[nodiscard]] std::optional<wire::Record> sender_of(const Endpoint& from,
                                                    const wire::PushPull& remote);

struct PushPullMergerParts {
  Context& context_;
  MemberTable& table_;
  Claims& claims_;
  ForgottenMembers& forgotten_;
  MassJoin& mass_join_;
};

class PushPullMerger : private PushPullMergerParts {
 public:
  explicit PushPullMerger(const PushPullMergerParts& parts) : PushPullMergerParts{parts} {}

  // True if the request is brief and accuses this node, so the response must carry the refutation.
  [[nodiscard]] bool is_brief_accusation(const wire::PushPull& request) const;
  // True if the request is the join of a member whose leave is deferred. If it has a new address,
  // the response must show the leave, or the member would take its former self for a namesake.
  [[nodiscard]] bool is_rejoin_during_leave(const wire::PushPull& request) const;
  // Applies all records or none. `ours` is the request that the message answers, if any.
  [[nodiscard]] std::optional<Error> merge(TimePoint now, const Endpoint& from,
                                           const wire::PushPull& remote,
                                           const PushPullRequest* ours = nullptr);

 private:
  // Allocates once for a response whose records are mostly new members.
  void make_room(std::size_t newcomers);
  // Reads the next few records, and prefetches their rows.
  void take_some(wire::Records& records, std::vector<wire::Record>& some) const;
  void take(TimePoint now, const Endpoint& from, const wire::Record& record, std::string_view self,
            std::string_view sender, bool is_own_join);
};

}  // namespace gossipod::swim
