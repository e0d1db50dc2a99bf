// ChangeReporter: passes changes of the member table to the application, the log and RecentChanges.
#pragma once

#include "swim/members/node_view.h"
#include "swim/members/recent_changes.h"

namespace gossipod::swim {

// Why a member is suspected or gone: for the application, not for the rule.
struct Reason {
  Cause cause = Cause::unknown;
  IdentityRef accuser{};
  std::uint32_t confirmations = 0;
  Evidence evidence = Evidence::none;
  bool local = false;    // it is not gossiped
  bool removed = false;  // see Row::removed
};

class ChangeReporter : private NodeView {
 public:
  ChangeReporter(Context& context, const MemberTable& table, RecentChanges& changes)
      : NodeView{context, table}, changes_{changes} {}

  void remember(TimePoint now, MemberIndex member, const IdentityRef& accuser = {}) {
    changes_.add(now, member, table_.digest(), accuser);
  }

  void log(TimePoint now, Fact::Id id, MemberIndex member, std::string_view by = {}) {
    context_.reporter.tell(now, Fact::Level::info, id,
                           {{"member", table_[member].identity->name()}, {"by", by}});
  }

  void log_state(MemberIndex member, std::string_view by = {}, const Reason& reason = {}) {
    if (!context_.reporter.wants(Fact::Level::debug)) return;
    const Row& row = table_[member];
    context_.reporter.tell(row.changed, Fact::Level::debug, Fact::Id::state_changed,
                           {{"member", row.identity->name()},
                            {"state", static_cast<std::uint64_t>(row.state)},
                            {"by", by},
                            {"cause", static_cast<std::uint64_t>(reason.cause)},
                            {"confirmations", std::uint64_t{reason.confirmations}},
                            {"evidence", static_cast<std::uint64_t>(reason.evidence)}});
  }

  void emit(Event::Kind kind, MemberIndex member, const IdentityRef& by = {},
            const Reason& reason = {}) {
    context_.events.push({.kind = kind,
                          .who = table_[member].identity,
                          .other = by,
                          .incarnation = table_[member].incarnation,
                          .cause = reason.cause,
                          .accuser = reason.accuser,
                          .confirmations = reason.confirmations,
                          .evidence = reason.evidence,
                          .state = table_[member].reported_state()});
  }

  void refuse(TimePoint now, Counter counter, std::string_view member, std::string_view reason) {
    context_.reporter.count(counter);
    context_.reporter.tell_limited(now, Fact::Level::warning, Fact::Id::claim_refused,
                                   {{"member", member}, {"reason", reason}});
  }

 private:
  RecentChanges& changes_;
};

}  // namespace gossipod::swim
