// Recipient: the origin's state for one member: what it has acknowledged, what to retransmit, how
// many frames may be in flight, and when to ask for an ack.
//
// A timeout never retransmits data. It sends an empty frame that requests an ack, and the ack lists
// the missing messages. A member that does not implement multicast therefore gets only a few frames
// with data, and then empty ones at a decreasing rate.
#pragma once

#include <gossipod/swim/identity.h>

#include <algorithm>
#include <cstdint>
#include <optional>

#include "swim/members/member_table.h"
#include "swim/multicast/frame_size.h"
#include "swim/multicast/path_window.h"
#include "swim/multicast/repair_plan.h"
#include "swim/multicast/send_window.h"
#include "swim/multicast/unit_loss.h"

namespace gossipod::swim {

class Recipient {
 public:
  // Where the member's messages begin. It is only notified of earlier ones.
  struct Start {
    MessageIndex index = 0;
    TimePoint previous_accepted{};
  };
  // `initial_timeout` applies until the first round-trip time is known.
  Recipient(IdentityRef member, std::uint32_t id, Start start, Duration initial_timeout);

  // --- Membership
  // The member is new or is back, possibly as another process of another release.
  void on_join(TimePoint now);
  // After a leave it still gets what it lacks, because the leave may be old news, and a new process
  // may already run there.
  void on_gone(TimePoint since, bool left = false);
  // Call with its current row while it is live.
  void on_row(const Row& member);
  void on_restart_without_support() { confirmed_ = false; }

  // --- Input
  [[nodiscard]] bool has_token_of(const wire::AckFrame& ack) const;
  struct AckContext {
    TimePoint arrived{};       // it may have waited in the socket since
    TimePoint active_since{};  // see CongestionControl::on_ack()
    double random_loss = 0;    // see PolicerLimit
    bool is_shared = false;    // other members are sending too
  };
  // Returns what the ack shows about congestion.
  std::optional<PathFeedback> on_ack(TimePoint now, AckContext context, const wire::AckFrame& ack,
                                     const SendWindow& window, std::size_t packet_bytes);
  // Returns true if an ack has just become overdue.
  bool on_deadline(TimePoint now, const SendWindow& window);
  [[nodiscard]] TimePoint next_deadline() const { return std::min(timer_, paused_until_); }

  // --- Output. Messages before `released` may be sent, and `stable` is as in wire::DataFrame.
  [[nodiscard]] bool has_frame(const SendWindow& window, MessageIndex released) const;
  // Requests a frame if the member has not been sent that much yet.
  void announce_stable(MessageIndex stable, bool complete);
  void request_frame() { stable_due_ = true; }
  // Completes `header` for a frame without messages. It does not count as a frame of its own.
  void describe(TimePoint now, wire::DataFrame& header, const SendWindow& window) const;
  // Completes `header` and writes the frame. It may request an ack even if `header` does not.
  // Returns the number of retransmitted messages.
  std::size_t write(TimePoint now, wire::FrameWriter& frame, wire::DataFrame header,
                    const SendWindow& window, MessageIndex released);

  // Call after write(). `unit_frames` is as in FrameStreak.
  void on_sent(TimePoint now, std::size_t datagram_bytes, std::uint32_t unit_frames) {
    unit_loss_.on_sent(serial_, unit_frames);
    frame_size_.on_sent(now, serial_, datagram_bytes);
    if (answered_ != serial_) path_.on_sent(now, datagram_bytes);
  }
  [[nodiscard]] bool allows_units(TimePoint now) const { return unit_loss_.allows_units(now); }
  [[nodiscard]] bool has_requested_ack() const { return last_request_ == serial_; }
  // True if the messages that wait fill about a frame, or more.
  [[nodiscard]] bool has_backlog(const SendWindow& window, MessageIndex released,
                                 std::size_t frame_bytes) const {
    return window.cost_of(fresh_.index, released) > frame_bytes;
  }
  // By how much the next datagram must be shorter than `packet_bytes`.
  [[nodiscard]] std::size_t size_reduction(TimePoint now, std::size_t packet_bytes) const {
    return frame_size_.reduction(now, serial_ + 1, packet_bytes);
  }

  // --- Queries
  [[nodiscard]] std::uint32_t token() const { return token_; }
  [[nodiscard]] MessageIndex acked() const { return acked_; }
  // The first message that it should still get.
  [[nodiscard]] MessageIndex needs_from() const { return std::max(acked_, start_.index); }
  [[nodiscard]] bool is_live() const { return live_; }
  // True if it gets frames. A dead member does for a while, because it may only be cut off.
  [[nodiscard]] bool is_served() const { return served_; }
  // True if it has left and gets no more frames.
  [[nodiscard]] bool has_left() const { return ends_with_silence_ && !served_; }
  [[nodiscard]] TimePoint gone_since() const { return gone_since_; }  // if not live
  // Since when it has acknowledged nothing new, if it lacks messages.
  [[nodiscard]] TimePoint progress_at() const { return progress_at_; }
  [[nodiscard]] std::uint32_t timeouts() const { return timeouts_; }
  // True if too many acks in a row are overdue for packet loss to be the likely cause.
  [[nodiscard]] bool is_silent() const { return timeouts_ >= 3; }
  // True if it has sent an ack, and so implements multicast.
  [[nodiscard]] bool is_confirmed() const { return confirmed_; }
  [[nodiscard]] bool has_ever_acked() const { return round_trip_ >= Duration{0}; }
  // True if it is live and may be reachable only by gossip. A member with multicast may be silent
  // because of a queue, which gossiped copies of a backlog would fill further.
  [[nodiscard]] bool needs_gossip() const {
    const bool may_help = compares_ != Row::Compares::yes || support.exempt_to > 0 || !lacks_many_;
    return live_ && !confirmed_ && (is_probably_unsupported() || (is_silent() && may_help));
  }
  // True if it answers pings, but not as a member with multicast does.
  [[nodiscard]] bool lacks_multicast() const { return support.is_missing && needs_gossip(); }
  // True if the origin refuses new messages rather than drop those that this member lacks.
  [[nodiscard]] bool holds_window(TimePoint now) const;
  // True if it answers requests, even if no frame with data reaches it.
  [[nodiscard]] bool answers(TimePoint now) const;
  // True if its last progress is so recent that even the oldest messages are kept for it. It may
  // have been declared dead since.
  [[nodiscard]] bool is_catching_up(TimePoint now) const;

  struct Support {                 // see SupportCheck
    bool is_missing = false;       // according to its answer to a direct UDP ping
    std::uint8_t streams = 0;      // TCP pings about the messages before streams_for
    std::uint32_t unanswered = 0;  // direct UDP pings in a row
    MessageIndex streams_for = 0;
    MessageIndex exempt_to = 0;  // it had no multicast when the messages before this were sent
    TimePoint exempt_from = TimePoint::min();  // a leave waits that long after its restart
    TimePoint asked_at{};
  };
  Support support;

  struct Route {          // see RouteFinder
    IdentityRef relay{};  // the member that forwards its frames, if any
    TimePoint try_direct_at{};
    TimePoint silent_since{};  // the first of the present timeouts
    std::uint32_t trials = 0;
    IdentityRef guess{};  // a random one of the relays that were tried last
  };

  IdentityRef who;
  Route route;
  MemberIndex row;               // valid while it is live and the member table is unchanged
  MessageIndex gossip_from = 0;  // the first message that it needs by gossip, if it needs any
  bool queued = false;           // in the outbox's queue of members with a frame

 private:
  [[nodiscard]] Duration timeout(const SendWindow& window) const;
  [[nodiscard]] bool is_probably_unsupported() const { return compares_ == Row::Compares::no; }
  [[nodiscard]] bool is_window_open() const;
  [[nodiscard]] MessageIndex send_from(const SendWindow& window) const;
  [[nodiscard]] MessageIndex send_limit(const SendWindow& window, MessageIndex released) const;
  [[nodiscard]] std::uint32_t window_frames() const { return std::min(window_, path_.frames()); }
  void measure(Duration sample);
  void count_failure(TimePoint now, std::size_t packet_bytes);
  static void add_messages(TimePoint now, wire::FrameWriter& frame, const SendWindow& window,
                           Position& position, MessageIndex limit);
  void on_request(TimePoint now, const SendWindow& window);
  void schedule_poll(TimePoint now, const SendWindow& window);

  std::uint32_t token_;
  std::uint32_t wire_token_;
  Start start_;
  MessageIndex acked_ = 0;
  Position arrived_to_;  // as far as its acks show
  Position fresh_;       // the first message that was never sent
  RepairPlan repairs_;
  MessageIndex stable_sent_;
  MessageIndex complete_sent_;  // the last `stable` with Coverage::complete
  FrameSize frame_size_;
  PathWindow path_;
  UnitLoss unit_loss_;
  Incarnation incarnation_;

  // Serial numbers of frames. They wrap around.
  std::uint32_t serial_ = 0;        // the last one sent
  std::uint32_t answered_ = 0;      // the last one that an ack echoed
  std::uint32_t last_open_ = 0;     // the last one that could carry messages
  std::uint32_t last_request_ = 0;  // the last one that requested an ack

  TimePoint first_requested_at_{};  // the oldest unanswered request
  TimePoint last_requested_at_ = TimePoint::min();
  TimePoint progress_at_{};  // since when it has had unacknowledged messages without progress
  TimePoint gone_since_{};
  TimePoint repair_from_{};  // no retransmissions before this time
  TimePoint timer_ = never;
  TimePoint paused_until_ = never;  // see PathWindow::pause(); never: not paused
  Duration initial_timeout_;
  Duration round_trip_{-1};  // smoothed; negative until measured
  std::uint32_t timeouts_ = 0;
  std::uint32_t arrived_count_ = 0;  // according to the last ack
  std::uint32_t fruitless_repairs_ = 0;
  static constexpr std::uint32_t initial_window = 4;  // before the first ack
  std::uint32_t window_ = initial_window;             // frames

  bool live_ = true;
  bool served_ = true;
  bool ends_with_silence_ = false;
  bool confirmed_ = false;
  Row::Compares compares_ = Row::Compares::unknown;  // as in its row
  bool is_shared_ = false;                           // as in AckContext
  bool has_lost_frames_ = false;
  bool lacks_many_ = false;
  bool awaits_ack_ = false;
  bool poll_due_ = false;
  bool stable_due_ = false;
};

}  // namespace gossipod::swim
