// Recipients: one Recipient for each other member, kept in step with the member table. A dead
// member keeps its position, so that it can catch up if it returns.
#pragma once

#include <cstdint>
#include <vector>

#include "swim/common/context.h"
#include "swim/members/member_table.h"
#include "swim/members/reconnect.h"
#include "swim/multicast/recipient.h"

namespace gossipod::swim {

class Recipients {
 public:
  // A new member gets the messages of this last period. It may have joined before this node knew.
  static constexpr Duration join_grace = std::chrono::seconds{5};

  // Members that have already failed are included, so that they learn what they miss.
  Recipients(const Context& context, const MemberTable& table, const Reconnect& failed);

  [[nodiscard]] bool is_current() const { return epoch_ == table_.epoch(); }
  // Adds new members and notes departures. It invalidates pointers to recipients.
  void update(TimePoint now, const SendWindow& window);

  [[nodiscard]] Recipient* find(std::uint32_t token);
  // Null if the member has no recipient. It requires is_current().
  [[nodiscard]] const Recipient* at(MemberIndex member) { return find(tokens_[member.value()]); }
  [[nodiscard]] Recipient* find_sender(const wire::AckFrame& ack);
  [[nodiscard]] std::vector<Recipient>& all() { return all_; }
  [[nodiscard]] const std::vector<Recipient>& all() const { return all_; }
  [[nodiscard]] std::size_t live() const { return live_; }

 private:
  Recipient& add(const IdentityRef& member, Recipient::Start start);
  void forget_oldest_dead();

  const Context& context_;
  const MemberTable& table_;
  std::vector<Recipient> all_;         // by token
  std::vector<std::uint32_t> tokens_;  // by row; 0: none
  std::uint64_t epoch_ = UINT64_MAX;
  std::uint32_t last_token_ = 0;
  std::size_t live_ = 0;
};

}  // namespace gossipod::swim
