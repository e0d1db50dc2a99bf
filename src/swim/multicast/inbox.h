// Inbox: the receiving side of multicast. It delivers each message of each origin once, sends acks,
// and reports the messages that can no longer arrive.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "swim/multicast/frame_queue.h"
#include "swim/multicast/gossip_number.h"
#include "swim/multicast/peer_repair.h"
#include "swim/multicast/received_origin.h"
#include "wire/message_id.h"

namespace gossipod::swim {

// AckDelay: holds back this node's acks for a moment while its application is behind with reading.
// The senders then wait, instead of overflowing its queue.
class AckDelay {
 public:
  AckDelay(Context& context, const MemberTable& table) : held_{context, table} {}

  void extend(TimePoint now) { active_until_ = now + 2 * delay; }
  // The queue for an ack that is written now.
  [[nodiscard]] FrameQueue& queue_for(TimePoint now, FrameQueue& immediate) {
    if (now >= active_until_ && held_.empty()) return immediate;
    if (held_.empty()) release_at_ = now + delay;
    return held_;
  }

  void on_deadline(TimePoint now) {
    if (release_at_ <= now) release_at_ = never;
  }
  [[nodiscard]] TimePoint next_deadline() const { return release_at_; }
  [[nodiscard]] std::optional<WrittenFrame> poll(MutableBytes out) {
    return release_at_ == never && !held_.empty() ? held_.poll(out) : std::nullopt;
  }

 private:
  // Shorter than any timeout of a sender.
  static constexpr Duration delay = std::chrono::milliseconds{10};

  FrameQueue held_;
  TimePoint active_until_ = TimePoint::min();
  TimePoint release_at_ = never;
};

class MulticastReceiver {
 public:
  virtual ~MulticastReceiver() = default;
  virtual void on_multicast(TimePoint now, const ReceivedOrigin& origin,
                            const StoredMessage& message) = 0;
  virtual void on_missed(TimePoint now, const ReceivedOrigin& origin, std::uint64_t count) = 0;
};

class Inbox : private NodeView {
 public:
  Inbox(Context& context, const MemberTable& table, FrameQueue& frames, AckDelay& acks,
        MulticastReceiver& receiver)
      : NodeView{context, table}, receiver_{receiver}, frames_{frames}, acks_{acks} {}

  void on_data(TimePoint now, const Arrival& arrival, wire::DataFrame frame);
  // An ack for a frame that this node sent as a peer.
  void on_peer_ack(TimePoint now, const Endpoint& from, const wire::AckFrame& ack);
  // Takes a gossiped copy like a message from a peer.
  void on_copy(TimePoint now, const wire::MessageId& id, const StoredMessage& message,
               std::string_view origin_name);
  // The origin's response shows whether this process is owed the message.
  void ask_origin(TimePoint now, const wire::MessageId& id);
  // For a copy without an ID. Returns nullopt if the session is unknown.
  [[nodiscard]] std::optional<wire::MessageId> identify(const GossipNumber& number) const;
  // When any origin last sent something new.
  [[nodiscard]] TimePoint origin_progress_at() const { return origin_progress_at_; }
  // True if the message has arrived, or is no longer expected.
  [[nodiscard]] bool has(const wire::MessageId& id) const;
  // The members that may still wait for an ack of this node.
  [[nodiscard]] std::vector<IdentityRef> waiting_origins() const;
  // Notices changes of the member table.
  void watch();
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return review_at_; }

 private:
  using Origin = ReceivedOrigin;
  using Outcome = ReceivedSession::Outcome;

  // What the pieces of one frame have changed.
  struct Pieces {
    MessageIndex end = 0;     // after the last message that the frame shows to be sent
    bool new_gap = false;     // a message is now known to be missing
    bool progressed = false;  // a message or a fragment is new
  };

  [[nodiscard]] Origin* find_or_add(TimePoint now, const wire::DataFrame& frame);
  void on_origin_frame(TimePoint now, const Arrival& arrival, Origin& origin,
                       const wire::DataFrame& frame);
  void on_peer_frame(TimePoint now, const Arrival& arrival, Origin& origin,
                     const wire::DataFrame& frame);
  Pieces add_pieces(TimePoint now, const Arrival& arrival, Origin& origin,
                    const wire::DataFrame& frame);
  Outcome add(TimePoint now, TimePoint arrived, Origin& origin, const wire::MessagePiece& piece,
              bool from_peer);
  // Both apply the header of a frame, and report the messages that it shows to be lost.
  void on_origin_header(TimePoint now, Origin& origin, const wire::DataFrame& frame);
  void on_peer_header(TimePoint now, Origin& origin, const wire::DataFrame& frame);
  [[nodiscard]] MessageIndex first_owed(TimePoint now, const wire::DataFrame& frame) const;
  // Stops waiting for the messages before `end`. Returns how many are to be reported now.
  [[nodiscard]] static std::uint64_t give_up(Origin& origin, MessageIndex end);
  void find_member(Origin& origin);
  [[nodiscard]] bool is_absent(const Origin& origin) const;
  void on_news(TimePoint now, Origin& origin, Duration offer_delay);
  // `continues`: a peer's repair has just brought something new.
  [[nodiscard]] bool needs_repair(TimePoint now, const Origin& origin, bool continues);
  void acknowledge(TimePoint now, const Arrival& arrival, const wire::DataFrame& frame,
                   const Origin& origin);
  void count_sender(TimePoint now, Origin& origin);
  void report_missed(TimePoint now, const Origin& origin, std::uint64_t count);

  MulticastReceiver& receiver_;
  FrameQueue& frames_;
  AckDelay& acks_;
  PeerRepair peers_{context_, table_, frames_};
  std::size_t bytes_ = 0;                    // stored in all sessions
  std::map<std::uint64_t, Origin> origins_;  // by session
  std::uint64_t epoch_ = 0;                  // of the member table
  TimePoint last_return_ = TimePoint::min();
  TimePoint review_at_ = never;
  TimePoint reviewed_at_{};
  TimePoint origin_progress_at_ = TimePoint::min();
  // These limit the help of peers for all origins that seem to run.
  TokenBucket offer_rounds_{6, std::chrono::seconds{1}};
  TokenBucket repair_trials_{3, std::chrono::seconds{1}};

  // The origins that sent frames in the current and the previous second share the socket buffer.
  std::uint64_t period_ = 1;
  TimePoint period_began_{};
  std::uint32_t senders_ = 0;
  std::uint32_t senders_before_ = 0;
};

}  // namespace gossipod::swim
