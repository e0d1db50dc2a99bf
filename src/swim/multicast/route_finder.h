// RouteFinder: looks for another route to a member that does not acknowledge. It requests an ack
// through the other members in turn, and the outbox uses the route of the first ack.
#pragma once

#include <cstdint>
#include <optional>

#include "base/token_bucket.h"
#include "swim/common/fifo.h"
#include "swim/members/peer_selector.h"
#include "swim/multicast/recipients.h"

namespace gossipod::swim {

class RouteFinder {
 public:
  // A request for an ack, besides the frames on the recipient's current route.
  struct Trial {
    std::uint32_t token = 0;
    IdentityRef relay{};  // null: the direct route
  };

  RouteFinder(Context& context, const MemberTable& table, Recipients& recipients)
      : context_{context}, recipients_{recipients}, peers_{context, table} {}

  void on_timeout(TimePoint now, Recipient& recipient);
  // Call after each frame. While a relay is in use, it tries the direct route from time to time.
  void on_sent(TimePoint now, Recipient& recipient) {
    if (recipient.route.relay && recipient.route.try_direct_at <= now) try_direct(now, recipient);
  }
  // For a relayed ack from an address that no member has, as behind NAT. A wrong answer only causes
  // another search.
  [[nodiscard]] static const IdentityRef& likely_relay(const Recipient& recipient);
  // `relay` is null for a direct ack. Call before the recipient handles the ack.
  void on_ack(TimePoint now, Recipient& recipient, IdentityRef relay);

  [[nodiscard]] bool has_trials() const { return !trials_.empty(); }
  [[nodiscard]] std::optional<Trial> poll() { return trials_.pop(); }

 private:
  static constexpr std::uint32_t burst = 256;

  void try_direct(TimePoint now, Recipient& recipient);

  Context& context_;
  Recipients& recipients_;
  PeerSelector peers_;
  Fifo<Trial, 256> trials_;
  TokenBucket rate_{burst, Duration{1}};  // for all members together
};

}  // namespace gossipod::swim
