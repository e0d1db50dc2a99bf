// PathWindow: the frames in flight to one member. It measures them for CongestionControl, and
// limits them if the bottleneck is on that member's side, where it must not slow down the others.
#pragma once

#include <gossipod/time.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "swim/multicast/heavy_loss.h"
#include "swim/multicast/lost_frames.h"
#include "swim/multicast/queue_delay.h"
#include "swim/multicast/steady_delay.h"

namespace gossipod::swim {

// What one ack shows about the frames since the previous one.
struct PathFeedback {
  std::uint32_t member = 0;  // its token
  TimePoint first_sent_at{};
  TimePoint last_sent_at{};
  Duration round_trip{};    // of the last one
  Duration excess_delay{};  // over the base round trip
  std::size_t sent_bytes = 0;
  std::size_t missing_bytes = 0;
  std::size_t lost_bytes = 0;        // the missing ones that no outage or narrow path explains
  bool lost_all_data = false;        // only requests have arrived, as on a path that has narrowed
  TimePoint lossless_since = never;  // see LossHistory
  bool is_overloaded = false;        // see HeavyLoss::is_confirmed()
  bool is_held_back = false;         // see HeavyLoss::is_recent()
  bool has_longer_route = false;     // which has so far passed for a queue
};

class PathWindow {
 public:
  [[nodiscard]] std::uint32_t frames() const {
    return std::clamp(static_cast<std::uint32_t>(frames_), 1U, drain_frames_);
  }
  // A few senders with one frame each can keep a short queue so full that probes are dropped. Below
  // two frames, the window therefore shrinks by a pause between an ack and the next frame.
  [[nodiscard]] Duration pause(Duration round_trip) const {
    if (frames_ >= 2) return {};
    // The round trip says nothing about the rate of a policer.
    const Duration unit = is_overloaded_ ? std::max(queue_.get(), pause_unit_min) : round_trip;
    return std::min(std::chrono::duration_cast<Duration>(unit * (2 / frames_ - 1)), pause_max);
  }
  [[nodiscard]] bool is_overloaded() const { return is_overloaded_; }  // see HeavyLoss

  void on_sent(TimePoint now, std::size_t bytes) {
    if (unanswered_bytes_ == 0) unanswered_since_ = now;
    unanswered_bytes_ += bytes;
    ++sent_;
    if (bytes <= passed_bytes_ + passed_bytes_ / 8) return;
    last_long_ = sent_;
    if (!trial_) trial_ = {sent_, bytes};
  }
  void on_shorter_frames(TimePoint now) { heavy_loss_.forget_unless_confirmed(now); }
  // No ack will follow for the frames so far.
  void forget_unanswered() { unanswered_bytes_ = 0; }

  struct Ack {
    TimePoint sent_at{};  // the frame that it answers
    Duration round_trip{};
    std::uint32_t answered = 0;                 // frames
    std::uint32_t in_flight = 0;                // including those
    std::optional<std::uint8_t> lost_frames{};  // as in wire::AckFrame, which a relay leaves out
    TimePoint active_since{};                   // see CongestionControl::on_ack()
    double random_loss = 0;                     // see PolicerLimit
    bool is_shared = false;                     // other members are sending too
    bool follows_timeout = false;
    bool follows_outage = false;
    bool shows_progress = true;  // new bytes of messages have arrived
    bool fills_gaps = false;     // perhaps also messages behind a missing one
  };
  // The first ack shows nothing, because its round trip may already include a queue.
  std::optional<PathFeedback> on_ack(TimePoint now, const Ack& ack) {
    const bool is_first = !base_.is_known();
    const Duration base_before = base_.get();
    // Acks also pause while their frames wait in a long queue.
    base_.forget_if_older(std::min(ack.active_since, ack.sent_at - std::chrono::seconds{1}));
    const std::size_t frame_bytes = unanswered_bytes_ / std::max(ack.in_flight, 1U);
    const std::uint32_t missing = missing_frames(ack);
    watch_for_overload(now, ack, missing);
    history_.add(now, ack.answered, missing);
    PathFeedback feedback{.first_sent_at = unanswered_since_,
                          .last_sent_at = ack.sent_at,
                          .round_trip = ack.round_trip,
                          .excess_delay = base_.add(now, ack.round_trip),
                          .sent_bytes = frame_bytes * ack.answered,
                          .missing_bytes = missing_bytes(ack, missing, frame_bytes),
                          .lost_bytes = frame_bytes * congested_frames(ack, missing),
                          .lost_all_data = ack.answered > 2 && !ack.shows_progress,
                          .lossless_since = history_.lossless_since(),
                          .is_overloaded = heavy_loss_.is_confirmed(now),
                          .is_held_back = is_overloaded_};
    unanswered_bytes_ = frame_bytes * (ack.in_flight - ack.answered);
    unanswered_since_ = std::max(unanswered_since_, ack.sent_at);
    // The full windows of several senders would queue up for seconds in front of a slow member.
    if (is_first && ack.is_shared) frames_ = std::min(frames_, frames_initial);
    if (is_first) return std::nullopt;
    // The losses so far came with a delay that was no queue.
    if (base_.get() > base_before + route_growth_min) queued_losses_ = 0;
    watch_route(now, ack, feedback);
    queue_.add(now, feedback.excess_delay);
    const bool is_queued = shows_queue(feedback.lost_bytes > 0);
    drain_if_due(now, ack, !is_queued && feedback.lost_bytes > 0);
    const bool is_congested =
        is_overloaded_ ? shows_overload(ack, missing) : is_queued && feedback.lost_bytes > 0;
    if (queue_.get() > queue_max && !is_congested) {
      empty_queue(now, ack, feedback);
    } else if (!is_congested) {
      frames_ =
          std::min(frames_ + growth(ack, is_queued) * static_cast<float>(ack.answered), frames_max);
    } else if (feedback.first_sent_at >= reduced_at_) {
      frames_ = std::max(std::min(frames_, static_cast<float>(ack.in_flight)) / 2, frames_min);
      reduced_at_ = now;
    }
    return feedback;
  }

 private:
  struct Trial {
    std::uint64_t frame = 0;
    std::size_t bytes = 0;
  };

  // For each answered frame. Per round trip, that is a quarter of the window on a free path, and
  // otherwise at most a quarter of a frame. Until its first reduction, a window in use doubles.
  [[nodiscard]] float growth(const Ack& ack, bool is_queued) const {
    if (reduced_at_ == TimePoint::min() && !is_overloaded_) {
      if (2 * static_cast<float>(ack.in_flight) < frames_) return 0;
      return is_queued ? 0.25F : 1;
    }
    if (!is_queued && !is_overloaded_) return 0.25F;
    return std::min({0.25F / frames_, growth_max, is_overloaded_ ? frames_ / 8 : growth_max});
  }

  // Probes wait in the same queue. It is emptied whole, or it would become part of the base round
  // trip. Other senders may have added to that already, so at least half of the frames go.
  // Two frames keep the link busy, and so do two senders.
  void empty_queue(TimePoint now, const Ack& ack, const PathFeedback& feedback) {
    if (feedback.first_sent_at < reduced_at_) return;
    const float queued = std::chrono::duration<float>{feedback.excess_delay} / ack.round_trip;
    const float kept = std::min(1 - queued, 0.5F) * static_cast<float>(ack.in_flight);
    frames_ = std::min(frames_, std::max(kept, ack.is_shared ? 1.0F : 2.0F));
    reduced_at_ = now;
  }

  // Takes back the reductions that a longer route has caused.
  void watch_route(TimePoint now, const Ack& ack, PathFeedback& feedback) {
    const SteadyDelay::Route route =
        steady_.add(now, {ack.round_trip, feedback.excess_delay, queue_.jitter(), ack.in_flight},
                    queued_losses_ > queued_losses_min / 4);
    if (route == SteadyDelay::Route::unchanged) return;
    base_.raise_to(ack.round_trip);
    queued_losses_ = 0;
    // Without other senders, a few frames do not keep such a long queue steady.
    const bool is_too_long = !ack.is_shared && feedback.excess_delay > queue_max;
    if (route != SteadyDelay::Route::certain && !is_too_long) return;
    frames_ = std::max(frames_, frames_initial);
    reduced_at_ = TimePoint::min();
    feedback.has_longer_route = true;
    feedback.excess_delay = {};
  }

  void watch_for_overload(TimePoint now, const Ack& ack, std::uint32_t missing) {
    // A relay's path has two hops, and so more random loss, which the next direct ack counts too.
    // Only the loss of many frames in a row is evidence there.
    const bool ends_relay = std::exchange(was_relayed_, !ack.lost_frames) && ack.lost_frames;
    if (!ack.lost_frames && (ack.fills_gaps || ack.answered < 8)) missing = 0;
    const bool may_be_narrow = has_long_frame(ack) && !ack.shows_progress;
    if (!ends_relay && !may_be_narrow)
      heavy_loss_.add(now, ack.answered, missing, ack.follows_timeout);
    const bool was_overloaded = std::exchange(is_overloaded_, heavy_loss_.is_recent(now));
    if (was_overloaded && !is_overloaded_) frames_ = std::max(frames_, 2.0F);
  }

  // Random loss, of frames or of acks, would keep the window at its minimum. A timeout counts only
  // if the ack does not say what was lost.
  bool shows_overload(const Ack& ack, std::uint32_t missing) {
    const float due =
        std::min(excused_ + static_cast<float>(1.3 * ack.random_loss * ack.answered), excused_max);
    const auto lost =
        static_cast<float>(std::max(missing, ack.follows_timeout && !ack.lost_frames ? 1U : 0U));
    // The next random loss must not reduce the window again at once.
    excused_ = lost > due ? std::min(static_cast<float>(25 * ack.random_loss), 2.0F) : due - lost;
    return lost > due;
  }

  // After a timeout, the answered frame is an empty request, so the others had all the bytes.
  static std::size_t missing_bytes(const Ack& ack, std::uint32_t missing, std::size_t frame_bytes) {
    const std::uint32_t empty = ack.follows_timeout && missing < ack.answered ? 1 : 0;
    return frame_bytes * ack.answered * missing / std::max(ack.answered - empty, 1U);
  }

  [[nodiscard]] bool has_long_frame(const Ack& ack) const {
    return last_long_ + ack.in_flight > sent_;
  }

  // A short queue that overflows empties and fills so quickly that it often passes for jitter. It
  // still shows with far more of the losses than jitter would.
  bool shows_queue(bool has_loss) {
    const bool is_evident = queue_.get() > Duration{0};
    const float weight = has_loss ? 1.0F / 16 : 1.0F / 256;
    queued_losses_ += weight * ((is_evident && has_loss ? 1.0F : 0.0F) - queued_losses_);
    return is_evident || queued_losses_ > queued_losses_min;
  }

  // A queue that is always full becomes part of the base round trip, and its losses then look
  // random. A much smaller window for two round trips shows the real base.
  void drain_if_due(TimePoint now, const Ack& ack, bool has_unexplained_loss) {
    if (ack.sent_at > drained_at_ + ack.round_trip) drain_frames_ = UINT8_MAX;
    const Duration interval = std::max<Duration>(std::chrono::seconds{2}, 30 * ack.round_trip);
    if (!has_unexplained_loss || ack.in_flight < 4 || drained_at_ > now - interval) return;
    drain_frames_ = std::max(ack.in_flight / 4, 2U);
    drained_at_ = now;
  }

  std::uint32_t missing_frames(const Ack& ack) {
    if (ack.lost_frames) return std::min(losses_.add(*ack.lost_frames), ack.answered);
    // Without a count, only total loss shows: all but the frame that requested the ack.
    return ack.shows_progress ? 0 : std::max(ack.answered, 1U) - 1;
  }

  // What an outage or a path for short datagrams has dropped is no sign of congestion.
  std::uint32_t congested_frames(const Ack& ack, std::uint32_t lost) {
    if (!ack.lost_frames) return 0;
    const bool may_be_too_long = has_long_frame(ack);
    if (trial_ && trial_->frame + ack.in_flight <= sent_ + ack.answered) {
      if (lost == 0 && !ack.follows_outage) passed_bytes_ = trial_->bytes;
      if (passed_bytes_ == trial_->bytes) last_long_ = 0;
      trial_.reset();
    }
    return ack.follows_outage || may_be_too_long ? 0 : lost;
  }

  static constexpr Duration pause_unit_min = std::chrono::milliseconds{10};
  static constexpr Duration pause_max = std::chrono::milliseconds{250};
  static constexpr Duration queue_max = std::chrono::milliseconds{250};
  static constexpr Duration route_growth_min = std::chrono::milliseconds{25};
  static constexpr float queued_losses_min = 0.15F;
  static constexpr float excused_max = 3;
  static constexpr float growth_max = 1.0F / 16;
  static constexpr float frames_min = 1.0F / 8;
  static constexpr float frames_initial = 8;
  static constexpr float frames_max = UINT8_MAX;  // the most that an ack can allow

  BaseRoundTrip base_;
  SteadyDelay steady_;
  QueueDelay queue_;
  LossReports losses_;
  LossHistory history_;
  HeavyLoss heavy_loss_;
  std::uint64_t sent_ = 0;        // frames
  std::size_t passed_bytes_ = 0;  // a frame of this size has arrived
  std::uint64_t last_long_ = 0;   // the last frame that was clearly longer
  std::optional<Trial> trial_;    // the first such frame in flight
  std::size_t unanswered_bytes_ = 0;
  TimePoint unanswered_since_{};
  TimePoint reduced_at_ = TimePoint::min();
  TimePoint drained_at_ = TimePoint::min();
  std::uint32_t drain_frames_ = UINT8_MAX;
  float frames_ = frames_max;
  float excused_ = 0;  // the frames that random loss may still explain
  bool was_relayed_ = false;
  bool is_overloaded_ = false;
  float queued_losses_ = 0;  // the share of recent losses that came with an evident queue
};

}  // namespace gossipod::swim
