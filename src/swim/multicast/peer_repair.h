// PeerRepair: receivers repair each other when an origin falls silent before all members have its
// messages, as in Bimodal Multicast. A receiver offers its position to a few random members. One
// that is behind responds with an ack, and gets the messages that the ack lists as missing.
// Once the origin is gone, an offer also says which messages are no longer available.
#pragma once

#include <chrono>
#include <cstdint>
#include <vector>

#include "swim/multicast/byte_budget.h"
#include "swim/multicast/frame_queue.h"
#include "swim/multicast/received_session.h"

namespace gossipod::swim {

class PeerRepair {
 public:
  struct Subject {
    std::uint64_t session;
    const Endpoint& origin;
    const ReceivedSession& messages;
    bool orphaned;  // the origin is gone
  };

  PeerRepair(Context& context, MemberTable& table, FrameQueue& frames)
      : context_{context},
        table_{table},
        frames_{frames},
        budget_{context.config.broadcast_bandwidth / 4, std::chrono::milliseconds{100}} {}

  void offer(TimePoint now, const Subject& subject);
  void offer_to(TimePoint now, const Endpoint& member, const Subject& subject);
  void repair(TimePoint now, const Endpoint& member, const Subject& subject,
              const wire::AckFrame& ack);

 private:
  Context& context_;
  MemberTable& table_;
  FrameQueue& frames_;
  ByteBudget budget_;
  std::vector<MemberIndex> chosen_;
};

}  // namespace gossipod::swim
