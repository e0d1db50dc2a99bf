// Multicast: delivers this node's messages exactly once to every member that implements the
// protocol, and receives theirs. docs/design.md describes it. This class routes incoming frames and
// paces outgoing ones. A node creates it at first use.
//
// Threads: not thread-safe.
#pragma once

#include <memory>
#include <optional>

#include "base/token_bucket.h"
#include "swim/common/burst_pacer.h"
#include "swim/multicast/frame_queue.h"
#include "swim/multicast/inbox.h"
#include "swim/multicast/outbox.h"
#include "wire/nack_meaning.h"

namespace gossipod::swim {

class Multicast : private NodeView {
 public:
  Multicast(Context& context, const MemberTable& table, MulticastReceiver& receiver);

  // Creates the outbox at first use.
  [[nodiscard]] Outbox& open_outbox(const Reconnect& failed, Probes& probes);
  [[nodiscard]] Outbox* outbox() const { return outbox_.get(); }  // null if nothing was sent
  [[nodiscard]] const Inbox& inbox() const { return inbox_; }

  void on_frame(TimePoint now, const Arrival& arrival, const wire::MulticastBytes& bytes);
  // --- Gossiped copies, as in Inbox. This node's own messages count as received.
  [[nodiscard]] std::optional<wire::MessageId> identify(std::int64_t gossip_number) const;
  void on_copy(TimePoint now, const wire::MessageId& id, const StoredMessage& message,
               std::string_view origin_name = {}) {
    if (!is_own(id.session)) inbox_.on_copy(now, id, message, origin_name);
  }
  void ask_origin(TimePoint now, const wire::MessageId& id) { inbox_.ask_origin(now, id); }
  [[nodiscard]] bool has(const wire::MessageId& id) const {
    return is_own(id.session) || inbox_.has(id);
  }

  void slow_down_senders(TimePoint now) { ack_delay_.extend(now); }
  // Notices changes of the member table.
  void watch(TimePoint now);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;

  [[nodiscard]] std::optional<Transmit> poll(TimePoint now, MutableBytes out);

 private:
  [[nodiscard]] bool is_own(std::uint64_t session) const {
    return outbox_ && outbox_->session() == session;
  }
  // Traces each broadcast of a frame like a gossiped one: its number, then its size.
  void trace_broadcasts(TimePoint now, Fact::Id id, const Endpoint& peer, Bytes encoded);
  void forward(TimePoint now, const Arrival& arrival, const wire::RelayFrame& frame,
               std::string_view origin_name);
  [[nodiscard]] std::optional<WrittenFrame> poll_outbox(TimePoint now, MutableBytes out);

  FrameQueue replies_{context_, table_};
  AckDelay ack_delay_{context_, table_};
  Inbox inbox_;
  std::unique_ptr<Outbox> outbox_;
  TokenBucket bandwidth_;
  BurstPacer pacer_;
  std::uint8_t run_frames_ = 0;  // wraps around
  IdentityRef polled_;           // keeps alive the name that the last Transmit borrows
};

}  // namespace gossipod::swim
