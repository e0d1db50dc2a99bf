// Outbox: the sending side of multicast. It admits this node's messages, batches them, sends them
// to every member in turn, and keeps them until they are acknowledged.
#pragma once

#include <gossipod/error.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "base/token_bucket.h"
#include "swim/common/fifo.h"
#include "swim/multicast/congestion_control.h"
#include "swim/multicast/frame_queue.h"
#include "swim/multicast/recipients.h"
#include "swim/multicast/route_finder.h"
#include "swim/multicast/support_check.h"

namespace gossipod::swim {

// FrameRun: consecutive frames for one member, which the kernel can send and receive as one unit if
// they have the same size. Short frames are therefore padded, if that wastes little.
class FrameRun {
 public:
  static constexpr std::size_t frames_max = 48;  // a window

  void begin(std::uint32_t token, std::size_t frames) {
    token_ = token;
    frames_left_ = std::clamp<std::size_t>(frames, 1, frames_max);
    segment_bytes_ = 0;
  }
  void end() { frames_left_ = 0; }
  // Counts a frame. Returns false if it is the last one.
  bool take_frame() { return --frames_left_ > 0; }

  [[nodiscard]] bool is_open() const { return frames_left_ > 0; }
  [[nodiscard]] bool has_padded() const { return segment_bytes_ > 0; }
  [[nodiscard]] std::uint32_t token() const { return token_; }

  // For a frame of `size` bytes at the start of `room` that another one follows. Returns its new
  // size.
  std::size_t pad(MutableBytes room, std::size_t size) {
    constexpr std::size_t slack = 16;  // the numbers in a frame vary in length
    const std::size_t segment = std::min(segment_bytes_, room.size());
    const bool fits = size <= segment && segment - size <= segment / 8;
    segment_bytes_ = fits ? segment : std::min(size + slack, room.size());
    std::ranges::fill(room.subspan(size, segment_bytes_ - size), 0);
    return segment_bytes_;
  }

 private:
  std::size_t frames_left_ = 0;
  std::size_t segment_bytes_ = 0;
  std::uint32_t token_ = 0;
};

class Outbox : private NodeView {
 public:
  Outbox(Context& context, const MemberTable& table, std::uint64_t session, const Reconnect& failed,
         Probes& probes);

  // Whether a message of that size may be added. Errors: busy.
  Result<void> admit(TimePoint now, std::size_t size);
  [[nodiscard]] std::size_t credit(TimePoint now);  // as in Node
  // With `also_gossip`, poll_gossip() returns it even if no member needs that.
  void add(TimePoint now, OwnMessage message, bool also_gossip);
  // `is_shared`: other members have sent messages that a slow member may still lack.
  void on_ack(TimePoint now, const Arrival& arrival, const wire::AckFrame& ack, bool is_shared);
  // A receiver asks whether this node still serves the session.
  void on_inquiry(const Endpoint& from);
  // Notices changes of the member table.
  void watch(TimePoint now);
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return std::min(review_at_, release_at_); }

  [[nodiscard]] bool has_frames() const {
    return run_.is_open() || !ready_.empty() || routes_.has_trials();
  }
  [[nodiscard]] bool is_in_run() const { return run_.is_open(); }
  [[nodiscard]] CongestionControl& congestion() { return congestion_; }
  // `allows_runs`: the bandwidth budget has room for a whole FrameRun.
  [[nodiscard]] std::optional<WrittenFrame> poll(TimePoint now, MutableBytes out, bool allows_runs);
  // The next message that must also be gossiped, for members that may not implement multicast.
  [[nodiscard]] std::optional<MessageIndex> poll_gossip();
  [[nodiscard]] bool may_have_gossip() const {
    return gossip_once_ || to_gossip_.begin < to_gossip_.end;
  }

  [[nodiscard]] std::uint64_t session() const { return session_; }
  [[nodiscard]] const OwnMessage& message(MessageIndex index) const { return window_[index]; }
  // The members that may have multicast and have not acknowledged all messages. Those that are
  // gone are included while they get frames.
  struct Laggard {
    IdentityRef who;
    std::uint64_t messages = 0;
    TimePoint progress_at{};
    bool joined_later = false;  // it is only notified of the messages
    bool responds = false;      // it is sending acks, even if it was declared dead
  };
  [[nodiscard]] std::vector<Laggard> laggards(TimePoint now, TimePoint leave_began);
  [[nodiscard]] bool needs_gossip() const { return needs_gossip_; }
  // True if every member, live or dead, has shown that it has multicast.
  [[nodiscard]] bool reaches_all() const { return reaches_all_; }
  [[nodiscard]] std::vector<const Identity*> unconfirmed_members() const;

 private:
  // The messages from `begin` up to, but not including, `end`.
  struct IndexRange {
    MessageIndex begin = 0;
    MessageIndex end = 0;
  };

  void make_room(std::size_t size);
  void review(TimePoint now);
  void review_by(TimePoint time);
  void drop_old_messages(TimePoint now, MessageIndex wanted_from, MessageIndex end);
  [[nodiscard]] wire::DataFrame header_for(const IdentityRef& relay) const;
  [[nodiscard]] std::optional<WrittenFrame> poll_trial(TimePoint now, MutableBytes out);
  [[nodiscard]] Recipient* next_recipient(TimePoint now, bool allows_runs);
  [[nodiscard]] WrittenFrame write_frame(TimePoint now, MutableBytes out, Recipient& recipient);
  void release(TimePoint now);
  void queue_if_ready(Recipient& recipient);

  const std::uint64_t session_;
  SendWindow window_;
  Recipients recipients_;
  RouteFinder routes_{context_, table_, recipients_};
  SupportCheck support_;
  Fifo<std::uint32_t> ready_;  // tokens of the recipients that have a frame
  FrameRun run_;
  FrameStreak streak_;
  CongestionControl congestion_;

  TokenBucket admission_;
  TokenBucket releases_;         // limits the rate of frames that are not full
  MessageIndex released_ = 0;    // later messages wait to be batched
  std::size_t batch_bytes_ = 0;  // their size
  TimePoint release_at_ = never;
  TimePoint accepted_at_{};

  // The results of the last review.
  MessageIndex stable_ = 0;     // no message from here on may be dropped
  MessageIndex announced_ = 0;  // receivers may discard those before it; at most `stable_`
  bool complete_ = true;        // no member lacks messages before `stable_`
  bool needs_gossip_ = false;
  bool reaches_all_ = false;
  TimePoint reviewed_at_{};
  TimePoint review_at_ = never;

  IndexRange to_gossip_;
  std::optional<MessageIndex> gossip_once_;
};

}  // namespace gossipod::swim
