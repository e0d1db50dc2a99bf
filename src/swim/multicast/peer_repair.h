// PeerRepair: receivers repair each other when an origin falls silent before all members have its
// messages, as in Bimodal Multicast. A receiver offers its position to a few random members. One
// that is behind responds with an ack, and gets the messages that the ack lists as missing.
//
// If a member may still lack messages after that, the receiver asks the origin whether it still
// runs. If not, it goes through all members repeatedly, for the sake of those that are unreachable.
// These offers also say which messages are no longer available.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>

#include "base/token_bucket.h"
#include "swim/members/peer_selector.h"
#include "swim/multicast/frame_queue.h"
#include "swim/multicast/received_origin.h"

namespace gossipod::swim {

class PeerRepair : private NodeView {
 public:
  static constexpr Duration origin_silence = std::chrono::milliseconds{1500};  // until it begins

  PeerRepair(Context& context, const MemberTable& table, FrameQueue& frames)
      : NodeView{context, table},
        frames_{frames},
        budget_{
            TokenBucket::per_second(std::max(context.config.broadcast_bandwidth / 4, bandwidth_min),
                                    std::chrono::milliseconds{100})} {}

  // A frame of the origin or something new has arrived. Offers begin after `delay`.
  static void restart(TimePoint now, ReceivedOrigin& origin, Duration delay);
  // A member has returned, which the origin may not know.
  static void on_return(TimePoint now, ReceivedOrigin& origin);
  // Sends the offers that are due.
  void on_deadline(TimePoint now, ReceivedOrigin& origin);
  // Later offers need no deadline of their own, because the node's other timers are frequent
  // enough.
  [[nodiscard]] static TimePoint next_deadline(const ReceivedOrigin& origin);

  void offer_to(TimePoint now, const Endpoint& member, const ReceivedOrigin& origin);
  // Responds with an offer if the member may lack messages and would get none otherwise.
  void on_offer(TimePoint now, const Endpoint& member, const ReceivedOrigin& origin,
                const wire::DataFrame& offer);
  // A stranger's ack must echo an offer, so that repairs cannot be directed at another host.
  [[nodiscard]] bool may_repair(const Endpoint& member, const wire::AckFrame& ack) const {
    return table_.find(member) || ack.serial == cookie(member);
  }
  void repair(TimePoint now, const Endpoint& member, ReceivedOrigin& origin,
              const wire::AckFrame& ack);

 private:
  // A low limit for this node's own messages must not slow down those of others.
  static constexpr std::uint32_t bandwidth_min = 4 << 20;

  [[nodiscard]] MessageIndex complete_to(const ReceivedOrigin& origin) const;
  [[nodiscard]] bool needs_follow_up(TimePoint now, const ReceivedOrigin& origin) const;
  [[nodiscard]] std::uint32_t cookie(const Endpoint& member) const;
  [[nodiscard]] wire::DataFrame peer_header(TimePoint now, const Endpoint& member,
                                            const ReceivedOrigin& origin) const;
  void offer_to_some(TimePoint now, const ReceivedOrigin& origin);
  void follow_up(TimePoint now, ReceivedOrigin& origin);
  void offer_in_turn(TimePoint now, ReceivedOrigin& origin);

  FrameQueue& frames_;
  TokenBucket budget_;
  std::uint64_t cookie_key_ = context_.rng.next();
  TokenBucket follow_ups_{64, std::chrono::milliseconds{30}};  // frames, for all origins
  PeerSelector peers_{context_, table_};
};

}  // namespace gossipod::swim
