// Inbox: the receiving side of multicast. It delivers each message of each origin once, sends acks,
// and reports the messages that can no longer arrive.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "swim/multicast/frame_queue.h"
#include "swim/multicast/peer_repair.h"
#include "swim/multicast/received_session.h"

namespace gossipod::swim {

class MulticastReceiver {
 public:
  virtual ~MulticastReceiver() = default;
  // `number` identifies a gossiped copy of the message.
  virtual void on_multicast(TimePoint now, const Endpoint& origin, std::int64_t number,
                            const StoredMessage& message) = 0;
  virtual void on_missed(TimePoint now, const Endpoint& origin, std::uint64_t count) = 0;
};

class Inbox {
 public:
  Inbox(Context& context, MemberTable& table, FrameQueue& frames, MulticastReceiver& receiver)
      : context_{context}, table_{table}, receiver_{receiver}, frames_{frames} {}

  void on_data(TimePoint now, const Arrival& arrival, const wire::DataFrame& frame);
  // An ack for a frame that this node sent as a peer.
  void on_peer_ack(TimePoint now, const Endpoint& from, const wire::AckFrame& ack);
  // Handles a gossiped broadcast. Returns false if it belongs to no known session.
  bool on_gossip(TimePoint now, std::int64_t number, Bytes payload);
  // Notices changes of the member table.
  void watch();
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return review_at_; }

 private:
  struct Origin {
    Origin(MessageIndex from, std::size_t& bytes) : messages{from, bytes} {}
    [[nodiscard]] PeerRepair::Subject subject(std::uint64_t session) const {
      return {session, endpoint, messages, orphaned};
    }

    ReceivedSession messages;
    Endpoint endpoint;
    IdentityRef member;    // null until it is in the member table
    TimePoint heard_at{};  // the last frame of the origin, or new message from a peer
    TimePoint origin_heard_at = TimePoint::min();
    TimePoint offer_at = never;  // see PeerRepair
    TimePoint orphan_offer_at{};
    std::uint32_t offers_left = 0;  // rounds
    std::uint64_t counted_in = 0;   // the last period in which it counted as an active sender
    // Where a peer's frame made the session begin. The origin may turn out to owe earlier messages.
    MessageIndex assumed_start = 0;
    bool orphaned = false;  // the origin has left or died since its last frame
  };

  [[nodiscard]] Origin* find_or_add(TimePoint now, const wire::DataFrame& frame);
  // Returns true if the piece completed a message.
  bool add(TimePoint now, TimePoint arrived, std::uint64_t session, Origin& origin,
           const wire::MessagePiece& piece);
  // Gives up on the messages before the frame's floor, and reports them.
  void skip_lost(TimePoint now, Origin& origin, const wire::DataFrame& frame);
  [[nodiscard]] bool ran_before_loss(TimePoint now, const wire::DataFrame& frame) const;
  void identify(Origin& origin, const Endpoint& endpoint);
  [[nodiscard]] bool is_absent(const Origin& origin) const;
  void offer_if_orphaned(TimePoint now, std::uint64_t session, Origin& origin);
  void on_news(TimePoint now, Origin& origin, Duration offer_delay);
  void acknowledge(TimePoint now, const Endpoint& from, const wire::DataFrame& frame,
                   const Origin& origin);
  void count_sender(TimePoint now, Origin& origin);
  void report_missed(TimePoint now, const Origin& origin, std::uint64_t count);

  Context& context_;
  MemberTable& table_;
  MulticastReceiver& receiver_;
  FrameQueue& frames_;
  PeerRepair peers_{context_, table_, frames_};
  std::size_t bytes_ = 0;                    // stored in all sessions
  std::map<std::uint64_t, Origin> origins_;  // by session
  std::uint64_t epoch_ = 0;                  // of the member table
  TimePoint review_at_ = never;
  TimePoint reviewed_at_{};
  TimePoint notice_from_{};  // limits the offers that only report missed messages

  // The origins that sent frames in the current and the previous second share the socket buffer.
  std::uint64_t period_ = 1;
  TimePoint period_began_{};
  std::uint32_t senders_ = 0;
  std::uint32_t senders_before_ = 0;
};

}  // namespace gossipod::swim
