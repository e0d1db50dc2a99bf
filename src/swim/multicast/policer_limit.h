// PolicerLimit: an upper limit for the sending rate behind a policer, which drops the excess
// without queueing it. At first that looks like random loss, or like a path for short datagrams,
// and CongestionControl tolerates it. Over seconds it differs: the loss affects every member, and
// it falls with the rate. While the rate swings around the policer's, only the average shows it.
// Loss that remains below the rate that the path has delivered is random, and does not count.
#pragma once

#include <gossipod/time.h>

#include <cstddef>
#include <limits>

#include "swim/multicast/path_window.h"
#include "swim/multicast/worst_path.h"

namespace gossipod::swim {

class PolicerLimit {
 public:
  [[nodiscard]] double bytes_per_second() const { return limit_; }
  [[nodiscard]] double random_loss() const { return random_loss_; }  // 0 until a limit shows it

  void on_sent(std::size_t bytes) { period_.sent += static_cast<double>(bytes); }
  // A frame had to wait for the rate.
  void on_limited() { period_.limited = true; }
  // `is_queued`: a queue explains any loss.
  void on_feedback(TimePoint now, const PathFeedback& feedback, bool is_queued);
  // Ends the limit and the series of lossy periods.
  void restart(TimePoint now);

 private:
  static constexpr double unlimited = std::numeric_limits<double>::infinity();

  struct Period {
    TimePoint began{};
    double sent = 0;  // bytes
    double answered = 0;
    double missing = 0;
    int overloaded_acks = 0;  // see HeavyLoss
    int other_acks = 0;       // since the first of those
    bool limited = false;
  };

  [[nodiscard]] bool has_limit() const { return limit_ < unlimited; }
  void measure_random_loss(double rate, double loss);
  void on_lossy_period(double rate, double loss);
  void on_clean_period(double rate);

  Period period_;
  WorstPath worst_path_;
  double limit_ = unlimited;
  double proven_rate_ = 0;   // the most that the last lossy periods have delivered
  double policed_rate_ = 0;  // the estimate at the last reduction
  double growth_ = 0;        // of the limit, in the last period
  TimePoint lossy_since_{};  // the first of the periods that led to the limit
  int lossy_periods_ = 0;    // in the current series
  double excess_loss_ = 0;   // over the allowance, summed; a series continues while it is positive
  double previous_loss_ = 0;
  double random_loss_ = 0;
  double samples_ = 0;  // the weight of the periods in that average
};

}  // namespace gossipod::swim
