// Refutation: what we say when others are wrong about us (SWIM 4.2): that we live, with a number
// above that of what they said.
#pragma once

#include "swim/claims/local_member.h"
#include "swim/health/observations.h"

namespace gossipod::swim {

struct RefutationParts {
  Context& context_;
  MemberTable& table_;
  Dissemination& dissemination_;
  ChangeReporter& report_;
  LocalMember& local_;
  Observations& observed_;
};

class Refutation : private RefutationParts {
 public:
  explicit Refutation(const RefutationParts& parts) : RefutationParts{parts} {}

  void refute(TimePoint now, Incarnation accused, std::string_view by);
  void refute_again(TimePoint now);
  void on_alive_self(TimePoint now, const wire::Alive& claim);
  void keep_our_name(TimePoint now, Incarnation claimed);

 private:
  TimePoint answered_at_{};  // when we last contradicted an accusation
};

}  // namespace gossipod::swim
