// CongestionControl: the rate at which this node sends frames, to all members together, because
// they share its link. It grows while it is the limit, and falls below the delivered rate if a
// queue builds up or frames are lost.
//
// Loss without a queue may be random. The lower rate is then an experiment: if the loss continues,
// it is tolerated from then on, and the rate is restored.
#pragma once

#include <gossipod/time.h>

#include <cstddef>
#include <cstdint>
#include <optional>

#include "swim/multicast/path_window.h"
#include "swim/multicast/policer_limit.h"
#include "swim/multicast/queue_delay.h"

namespace gossipod::swim {

class CongestionControl {
 public:
  explicit CongestionControl(std::size_t packet_bytes);

  // --- Sending
  [[nodiscard]] TimePoint allows_from() const { return allows_from_; }
  // A frame had to wait for allows_from().
  void on_limited(TimePoint now);
  // Without recent congestion, a short burst, or one such frame for each of the `members`, needs no
  // pause.
  void on_sent(TimePoint now, std::size_t bytes, std::size_t members);
  // True if each run of frames with a backlog should request an ack, so that the rate can follow
  // the path.
  [[nodiscard]] bool wants_acks(TimePoint now) const;
  // True if so much was sent that the next frame should request one in any case.
  [[nodiscard]] bool is_ack_due() const;
  void on_ack_requested() { unasked_bytes_ = 0; }
  // How much one member may get back to back.
  [[nodiscard]] std::size_t run_bytes() const;

  // Call for every ack. Returns since when they have arrived without a pause, during which routes
  // may have changed unnoticed.
  TimePoint on_ack(TimePoint now);
  void on_feedback(TimePoint now, const PathFeedback& feedback);
  [[nodiscard]] double random_loss() const { return policer_.random_loss(); }

 private:
  struct Traffic {
    double sent = 0;  // bytes
    double lost = 0;
    void add(const PathFeedback& feedback);
    [[nodiscard]] double loss() const;
  };
  struct Experiment {
    double rate_before = 0;
    double loss_before = 0;
    Traffic traffic{};
  };

  [[nodiscard]] double paced_rate() const;
  [[nodiscard]] bool is_calm(TimePoint now) const;
  // The bytes that tend to be lost together.
  [[nodiscard]] double loss_unit() const;
  [[nodiscard]] Duration allowed_queue_growth(TimePoint now);
  void measure_delivery(TimePoint now, const PathFeedback& feedback);
  [[nodiscard]] double delivered_rate(TimePoint now) const;
  // Returns true if the loss is too high to be the tolerated one.
  bool count_loss(TimePoint now, const PathFeedback& feedback);
  [[nodiscard]] double loss_margin() const;  // in bytes, for chance
  void continue_experiment(TimePoint now, const PathFeedback& feedback);
  void on_heavy_loss(TimePoint now, const PathFeedback& feedback);
  [[nodiscard]] double initial_rate() const;
  [[nodiscard]] double rate_min_for_loss() const;
  void reduce(TimePoint now, double rate);
  void grow(TimePoint now, const PathFeedback& feedback);

  double packet_bytes_;
  double members_ = 0;
  double rate_;
  TimePoint allows_from_ = TimePoint::min();
  double unasked_bytes_ = 0;
  TimePoint limited_at_ = TimePoint::min();
  TimePoint burst_ended_at_ = TimePoint::min();

  TimePoint changed_at_ = TimePoint::min();
  TimePoint reduced_at_ = TimePoint::min();
  Duration delay_at_change_{};
  TimePoint limited_since_{};  // the first time after the last change
  double sent_bytes_ = 0;      // since the last change
  double answered_bytes_ = 0;  // of the frames since the last change
  double congested_rate_ = 0;  // what was delivered at the last reduction
  std::uint32_t steps_ = 0;    // of growth since the last reduction

  // The delivered bytes of the current period and the previous one.
  double delivered_ = 0;
  double delivered_before_ = 0;
  TimePoint period_began_{};
  TimePoint previous_period_began_{};
  TimePoint acked_at_{};  // even without feedback
  TimePoint active_since_{};
  double best_rate_ = 0;
  TimePoint best_rate_at_{};

  QueueDelay queue_;
  Duration shortest_queue_{};  // since the last reduction
  Duration longest_queue_{};
  Duration queue_allowance_{};  // for delays that others cause
  TimePoint queue_allowed_at_{};

  double tolerated_loss_ = 0;
  TimePoint tolerated_since_{};
  double excess_loss_ = 0;         // bytes
  Traffic lossy_;                  // since that was last 0
  Duration longest_round_trip_{};  // of the last few
  TimePoint counted_at_{};
  std::optional<Experiment> experiment_;
  PolicerLimit policer_;
};

}  // namespace gossipod::swim
