// LocalMember: the updates that this node makes about itself: its start, metadata and address.
#pragma once

#include <optional>
#include <vector>
#include "swim/claims/change_reporter.h"
#include "swim/gossip/dissemination.h"

namespace gossipod::swim {

struct LocalMemberParts {
  Context& context_;
  MemberTable& table_;
  Dissemination& dissemination_;
  ChangeReporter& report_;
};

class LocalMember : private LocalMemberParts {
 public:
  explicit LocalMember(const LocalMemberParts& parts) : LocalMemberParts{parts} {}

  void begin(TimePoint now, IdentityRef self, Incarnation incarnation);
  void announce(TimePoint now, IdentityRef identity, OperationId operation);
  // Queues an alive message. During a move, that waits for the arrival.
  void gossip_self(OperationId operation = 0);
  [[nodiscard]] const IdentityRef& identity() const { return table_[context_.self].identity; }

  // --- A move. Once move_leave_sent(), call schedule_arrival(), which takes the operations.
  void move(TimePoint now, IdentityRef identity, OperationId operation);
  [[nodiscard]] bool move_leave_sent() const;
  void schedule_arrival(TimePoint now, std::vector<OperationId>& operations);
  void on_deadline(TimePoint now) {
    if (arrive_at_ <= now) arrive();
  }
  [[nodiscard]] TimePoint next_deadline() const { return arrive_at_; }
  // This node before its last move.
  struct Former {
    IdentityRef who;
    Incarnation number;
  };
  [[nodiscard]] const std::optional<Former>& former() const { return former_; }
  [[nodiscard]] bool is_former_self(const Endpoint& at, Incarnation claimed) const;

 private:
  void arrive();

  std::optional<Former> former_;
  TimePoint arrive_at_ = never;
  std::vector<OperationId> arriving_;
};

}  // namespace gossipod::swim
