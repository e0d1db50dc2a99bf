#include "swim/multicast/policer_limit.h"

#include <algorithm>
#include <chrono>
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
constexpr double moderate_loss_max = 0.2;
constexpr double random_loss_max = 0.7;
constexpr Duration tolerance = 30s;  // for loss that a limit did not reduce

constexpr double headroom = 0.9;
constexpr double remaining_share_min = 0.4;  // very heavy loss is measured only roughly
constexpr double first_growth = 0.02;        // doubles with each clean period
// A burst allowance hides the first periods above a policer's rate, so growth is slow near it.
constexpr double near_growth_max = 0.08;
constexpr double near_rate_ratio = 1.25;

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
  period_.overloaded |= feedback.is_overloaded;
  if (!is_queued) period_.missing += static_cast<double>(feedback.missing_bytes);
  if (now - period_.began < period_min || period_.answered < period_bytes_min) return;

  const Period ended = std::exchange(period_, {.began = now});
  if (!follows_loss) lossy_since_ = ended.began;
  const double loss = ended.missing / ended.answered;
  const double rate = ended.sent / std::chrono::duration<double>(now - ended.began).count();
  if (is_ineffective(loss) && !ended.overloaded) {
    tolerate(now, std::max(unlimited_loss_, suspicious_loss));
    return restart(now);
  }
  if (ended.overloaded) {  // a member's window has already shown that the loss is not random
    previous_loss_ = 1;
    lossy_periods_ = lossy_periods_min;
  }
  const double excess = loss - loss_min(now, ended.overloaded);
  excess_loss_ = follows_loss ? excess_loss_ + excess : excess;
  const bool is_lossy = excess >= 0 && (ended.limited || ended.overloaded);
  const bool continues = excess_loss_ >= 0 && ended.limited && !ended.overloaded && !has_limit();
  if (!is_lossy && !continues && loss <= random_loss_max) return on_clean_period(rate);
  if (loss >= suspicious_loss / 4) on_lossy_period(now, rate, loss);  // less is no evidence
}

double PolicerLimit::loss_min(TimePoint now, bool is_overloaded) const {
  const double least = has_limit() || is_overloaded ? suspicious_loss / 2 : suspicious_loss;
  return now < tolerant_until_ ? std::max(least, 1.5 * tolerated_loss_) : least;
}

// Moderate random loss varies so much that each lower limit can seem to help. Averages show that it
// does not.
bool PolicerLimit::is_ineffective(double loss) {
  double& average = has_limit() ? limited_loss_ : unlimited_loss_;
  average += (loss - average) / 3;
  if (!has_limit()) limited_loss_ = 0;
  return limit_ < 0.9 * first_limit_ && unlimited_loss_ < moderate_loss_max &&
         limited_loss_ > 0.6 * std::max(unlimited_loss_, suspicious_loss);
}

void PolicerLimit::tolerate(TimePoint now, double loss) {
  tolerated_loss_ = loss;
  tolerant_until_ = now + tolerance;
}

void PolicerLimit::on_lossy_period(TimePoint now, double rate, double loss) {
  const double loss_before = std::exchange(previous_loss_, loss);
  // The first period may include the policer's burst allowance.
  proven_rate_ = lossy_periods_ == 0 ? 0 : std::max(proven_rate_, rate * (1 - loss));
  if (++lossy_periods_ < lossy_periods_min && !has_limit()) return;
  // After growth, the policer's burst allowance hides part of the first period's loss.
  const bool is_comparable = has_limit() && lossy_periods_ > 2;
  if (is_comparable && loss > 0.8 * loss_before && loss <= random_loss_max) {
    tolerate(now, loss);
    // Light loss is too uncertain to end the limit, which then only grows again.
    if (loss >= suspicious_loss) restart(now);
    return;
  }
  const bool is_first = !has_limit();
  limit_ = std::max(headroom * rate * std::max(1 - loss, remaining_share_min), limit_min);
  if (is_first) first_limit_ = limit_;
  policed_rate_ = limit_ / headroom;
  growth_ = 0;
}

void PolicerLimit::on_clean_period(double rate) {
  lossy_periods_ = 0;
  const bool is_near = limit_ < near_rate_ratio * policed_rate_;
  growth_ = std::clamp(2 * growth_, first_growth, is_near ? near_growth_max : 1.0);
  // The limit is too low if something else had reduced the rate in the period before it.
  const double recovered = std::min(2 * limit_, headroom * proven_rate_);
  limit_ = limit_ < 4 * rate ? std::max(limit_ * (1 + growth_), recovered) : unlimited;
}

}  // namespace gossipod::swim
