#include "swim/multicast/policer_limit.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr Duration period_min = 1s;
constexpr double period_bytes_min = 12 << 10;
constexpr double limit_min = 12 << 10;  // bytes per second
// Fewer may be an outage, or the search for a frame size that passes.
constexpr int lossy_periods_min = 4;
constexpr double suspicious_loss = 0.08;  // half of it with a limit or an overload
constexpr double random_loss_max = 0.7;
constexpr double random_loss_step_max = 0.35;  // a first limit may be far too high
constexpr double samples_max = 6;

constexpr double headroom = 0.9;
constexpr double remaining_share_min = 0.4;  // very heavy loss is measured only roughly
constexpr double first_growth = 0.02;        // doubles with each clean period
// A burst allowance hides the first periods above a policer's rate, so growth is slow near it.
constexpr double near_growth_max = 0.08;
constexpr double near_rate_ratio = 1.35;

}  // namespace

void PolicerLimit::restart(TimePoint now) {
  period_ = {.began = now};
  limit_ = unlimited;
  lossy_periods_ = 0;
}

void PolicerLimit::on_feedback(TimePoint now, const PathFeedback& feedback, bool is_queued) {
  if (feedback.last_sent_at < period_.began) return;
  const bool follows_loss = has_limit() || lossy_periods_ > 0;
  if (follows_loss && feedback.lossless_since < lossy_since_) return restart(now);
  period_.answered += static_cast<double>(feedback.sent_bytes);
  if (feedback.is_overloaded) ++period_.overloaded_acks;
  if (!feedback.is_overloaded && period_.overloaded_acks > 0) ++period_.other_acks;
  const double missing = is_queued ? 0 : static_cast<double>(feedback.missing_bytes);
  period_.missing += missing;
  worst_path_.add(feedback, missing);
  if (now - period_.began < period_min || period_.answered < period_bytes_min) return;

  if (const auto others = worst_path_.end_period(period_bytes_min)) {
    random_loss_ = random_loss_ > 0 ? (random_loss_ + *others) / 2 : *others;
    return restart(now);
  }
  const Period ended = std::exchange(period_, {.began = now});
  if (!follows_loss) lossy_since_ = ended.began;
  const double loss = ended.missing / ended.answered;
  const double rate = ended.sent / std::chrono::duration<double>(now - ended.began).count();
  // Most members' windows have shown that the loss is not random, and search for the rate too.
  const bool overloaded = ended.overloaded_acks > ended.other_acks;
  if (overloaded && has_limit() && rate < limit_ / 2) return measure_random_loss(rate, loss);
  if (overloaded) {
    lossy_periods_ = lossy_periods_min;
  } else {
    measure_random_loss(rate, loss);
    const bool is_new_limit = has_limit() && lossy_periods_ == lossy_periods_min;
    if (is_new_limit && random_loss_ > 0.7 * previous_loss_) return restart(now);  // no effect
  }
  const double margin = has_limit() || overloaded ? suspicious_loss / 2 : suspicious_loss;
  const double deviation = std::sqrt(random_loss_ * limits::packet_bytes / ended.answered);
  const double excess = loss - random_loss_ - std::max(margin, 3 * deviation);
  excess_loss_ = follows_loss ? excess_loss_ + excess : excess;
  const bool is_lossy = excess >= 0 && (ended.limited || overloaded);
  const bool continues = excess_loss_ >= 0 && ended.limited && !overloaded && !has_limit();
  if (!is_lossy && !continues && loss <= random_loss_max) return on_clean_period(rate);
  if (loss >= suspicious_loss / 4) on_lossy_period(rate, loss);  // less is no evidence
}

void PolicerLimit::measure_random_loss(double rate, double loss) {
  if (!has_limit()) {  // the estimate ages, or it could hide a policer
    random_loss_ *= 0.98;
    samples_ *= 0.9;
  } else if (rate <= 0.97 * policed_rate_ && loss <= random_loss_max) {
    samples_ = std::min(samples_ + 1, samples_max);
    random_loss_ += std::min((loss - random_loss_) / samples_, random_loss_step_max);
  }
}

void PolicerLimit::on_lossy_period(double rate, double loss) {
  previous_loss_ = loss;
  // The first period may include the policer's burst allowance.
  proven_rate_ = lossy_periods_ == 0 ? 0 : std::max(proven_rate_, rate * (1 - loss));
  if (++lossy_periods_ < lossy_periods_min && !has_limit()) return;
  // Only half of the random loss counts, so that the next periods correct too high an estimate.
  const double passed_share = std::min((1 - loss) / (1 - random_loss_ / 2), 1.0);
  // A window may have held the rate far below the policer's.
  policed_rate_ = std::max({rate * passed_share, proven_rate_ / 2, limit_min / headroom});
  limit_ = headroom * std::max(policed_rate_, remaining_share_min * rate);
  growth_ = 0;
}

void PolicerLimit::on_clean_period(double rate) {
  lossy_periods_ = 0;
  const bool is_near = limit_ < near_rate_ratio * policed_rate_;
  growth_ = std::clamp(2 * growth_, first_growth, is_near ? near_growth_max : 1.0);
  // The limit is too low if something else had reduced the rate in the period before it.
  const double recovered = std::min(2 * limit_, headroom * proven_rate_ / (1 - random_loss_));
  const bool is_in_reach = limit_ < 4 * std::max(rate, policed_rate_);
  limit_ = is_in_reach ? std::max(limit_ * (1 + growth_), recovered) : unlimited;
}

}  // namespace gossipod::swim
