// Broadcasts: messages for all members. They go by multicast to the members that implement it, and
// by gossip to the others. This class chooses the path, and delivers each message once even if it
// arrives by both.
//
// A gossiped broadcast is a user message, which every implementation delivers, behind a marker that
// makes gossipod forward it once.
//
// Threads: not thread-safe.
#pragma once

#include <gossipod/swim/types.h>

#include <algorithm>
#include <memory>
#include <optional>
#include <vector>

#include "swim/gossip/announced_names.h"
#include "swim/gossip/broadcast_log.h"
#include "swim/gossip/dissemination.h"
#include "swim/gossip/recent_broadcasts.h"
#include "swim/members/comparison.h"
#include "swim/members/node_view.h"
#include "swim/multicast/multicast.h"
#include "wire/nack_meaning.h"

namespace gossipod::swim {

struct BroadcastsParts : NodeView {
  Dissemination& dissemination_;
  Comparison& comparison_;
  BroadcastLog& log_;
  RecentBroadcasts& recent_;
  const Reconnect& reconnect_;
  Probes& probes_;
  AnnouncedNames& announced_;
};

class Broadcasts final : private BroadcastsParts, private MulticastReceiver {
 public:
  explicit Broadcasts(const BroadcastsParts& parts) : BroadcastsParts{parts} {}

  // --- Sending. Errors: too_large, busy.
  Result<void> broadcast(TimePoint now, Bytes payload);
  Result<void> multicast(TimePoint now, Bytes payload, const MulticastOptions& options);
  [[nodiscard]] std::size_t max_bytes() const {
    return context_.packet_room - UserQueue::broadcast_overhead;
  }
  // As in Node.
  [[nodiscard]] std::size_t credit(TimePoint now);
  void broadcast_admitted(TimePoint now, TimePoint admitted_at, Bytes payload);
  void slow_down_senders(TimePoint now) {
    if (multicast_) multicast_->slow_down_senders(now);
  }
  void begin_draining(TimePoint refuse_from);
  void end_draining();

  // --- Input
  void on_frame(TimePoint now, const Arrival& arrival, const wire::MulticastBytes& bytes);
  void on_marker(TimePoint now, const Arrival& arrival, const wire::BroadcastMarker& marker);
  void on_announcement(TimePoint now, const Arrival& arrival, std::int64_t number,
                       std::string_view name);
  // Returns false if the user message has no marker.
  bool on_user_message(TimePoint now, const Arrival& arrival, Bytes payload);
  void on_gossip_copy(TimePoint now, const GossipCopy& copy);
  bool ask_for_message(TimePoint now, Bytes encoded_id);  // as in Node
  // Call after each input.
  void settle(TimePoint now);
  void on_deadline(TimePoint now) {
    if (multicast_) multicast_->on_deadline(now);
  }
  [[nodiscard]] TimePoint next_deadline() const {
    return multicast_ ? multicast_->next_deadline() : never;
  }

  // --- Output
  [[nodiscard]] std::optional<Transmit> poll(TimePoint now, MutableBytes out) {
    return multicast_ ? multicast_->poll(now, out) : std::nullopt;
  }
  [[nodiscard]] Outbox* outbox() const { return multicast_ ? multicast_->outbox() : nullptr; }
  [[nodiscard]] std::vector<IdentityRef> waiting_origins() const {
    return multicast_ ? multicast_->inbox().waiting_origins() : std::vector<IdentityRef>{};
  }
  [[nodiscard]] bool uses_multicast() const { return comparison_.uses_extensions(); }

 private:
  struct Marker {
    Endpoint from;
    TimePoint at;
    std::int64_t number = 0;
    std::uint32_t id = 0;  // of a short marker
    Provenance provenance{};
  };
  enum class Copy : std::uint8_t {
    unknown,  // it is not known to have been multicast
    handled,  // multicast delivers it now, or has done so
    ignored,  // it is left to multicast, because its age or its session is unknown
  };
  struct GossipedBroadcast {
    std::int64_t number = 0;
    Bytes payload{};
    Provenance provenance{};
  };
  // A broadcast that has overtaken the announcement of its origin.
  struct Unnamed {
    Arrival arrival;
    std::int64_t number = 0;
    std::vector<std::uint8_t> payload;
    Provenance provenance;
  };

  void on_gossip(TimePoint now, const Arrival& arrival, GossipedBroadcast broadcast);
  void on_multicast(TimePoint now, const ReceivedOrigin& origin,
                    const StoredMessage& message) override;
  void on_missed(TimePoint now, const ReceivedOrigin& origin, std::uint64_t count) override;

  [[nodiscard]] Multicast& open_multicast();
  Result<void> accept(TimePoint now, OwnMessage message, const MulticastOptions& options);
  // Returns nullopt if the gossip queue is full.
  std::optional<Dissemination::Ticket> gossip(TimePoint now, const GossipedBroadcast& broadcast);
  [[nodiscard]] Copy offer_to_multicast(TimePoint now, const GossipedBroadcast& broadcast);
  void forward(TimePoint now, const Endpoint& from, const GossipedBroadcast& broadcast);
  [[nodiscard]] std::optional<Dissemination::Ticket> enqueue(const GossipedBroadcast& broadcast,
                                                             std::uint8_t transmissions = 0);
  // Stores a gossiped broadcast for members whose pings show that they missed it.
  void keep(TimePoint now, const GossipedBroadcast& broadcast,
            const std::optional<Dissemination::Ticket>& ticket);

  Marker marker_;
  std::vector<Unnamed> unnamed_;
  TimePoint refuses_from_ = never;
  std::uint32_t drains_ = 0;
  Dissemination::Ticket first_copy_{};  // for members that seemed to lack multicast
  std::unique_ptr<Multicast> multicast_;
};

}  // namespace gossipod::swim
