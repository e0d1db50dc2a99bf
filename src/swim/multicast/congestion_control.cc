#include "swim/multicast/congestion_control.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <chrono>
#include <utility>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

constexpr double initial_packets_per_second = 200;
// In bytes per second.
constexpr double rate_min = 8 << 10;
constexpr double rate_max = 1e10;

constexpr Duration burst_time = 2ms;  // makes up for late timers
constexpr double calm_burst_bytes = 32.0 * limits::packet_bytes;
constexpr Duration run_time = 500us;
constexpr Duration calm_after = 10s;  // without congestion; the rate then doubles per round trip
constexpr double reduction = 0.8;     // of the delivered rate
constexpr double growth_step = 0.02;  // each step of growth is larger by this
// A step takes a round trip. On a longer route, random loss would undo steps of that size.
constexpr Duration step_round_trip = 25ms;
constexpr double units_per_step = 4;
constexpr double round_members_max = 12;
constexpr Duration step_time_min = 10ms;  // shorter ones build no measurable queue

// Probes wait in the same queue.
constexpr Duration queue_growth_min = 25ms;
constexpr Duration queue_growth_max = 150ms;  // on a path whose delay varies by itself
constexpr Duration queue_allowance_half_life = 20s;
constexpr Duration long_queue = 100ms;
constexpr Duration drain_time_max = 2s;
// A queue that holds less than this of our frames is another flow's, which must not starve ours.
constexpr double queued_bytes_min = 3.0 * limits::packet_bytes;
// A queue that overflows may hold only a few packets, and the other flow needs its share of them.
constexpr double overflowing_bytes_min = limits::packet_bytes;

constexpr Duration measurement_time_min = 5ms;
constexpr Duration pause_min = 1s;  // between acks; the measurement then begins anew
// A rate far below the best recent one, or far above the last congestion, grows in larger steps.
constexpr Duration best_rate_lifetime = 5s;
constexpr double recovery_growth = 0.25;

constexpr double excess_loss_units = 2.5;
constexpr double experiment_units = 32;
constexpr double tolerated_loss_max = 0.35;
constexpr Duration tolerance_half_life = 30s;
constexpr Duration unnoticed_queue = 10ms;

double in_seconds(Duration span) { return std::chrono::duration<double>(span).count(); }

}  // namespace

void CongestionControl::Traffic::add(const PathFeedback& feedback) {
  sent += static_cast<double>(feedback.sent_bytes);
  lost += static_cast<double>(feedback.lost_bytes);
}

double CongestionControl::Traffic::loss() const { return lost < sent ? lost / sent : 1; }

CongestionControl::CongestionControl(std::size_t packet_bytes)
    : packet_bytes_{static_cast<double>(packet_bytes)}, rate_{initial_rate()} {}

double CongestionControl::initial_rate() const {
  return initial_packets_per_second * packet_bytes_;
}

double CongestionControl::paced_rate() const {
  return std::min(rate_, policer_.bytes_per_second());
}

// --- Sending

void CongestionControl::on_limited(TimePoint now) {
  if (limited_at_ <= changed_at_) limited_since_ = now;
  if (is_calm(now) && limited_at_ < now - pause_min) burst_ended_at_ = now + burst_time;
  limited_at_ = now;
  policer_.on_limited();
}

void CongestionControl::on_sent(TimePoint now, std::size_t bytes, std::size_t members) {
  const auto time_for = [this](double amount) {
    return Duration{static_cast<Duration::rep>(1e9 * amount / paced_rate())};
  };
  members_ = static_cast<double>(members);
  const double burst =
      is_calm(now) ? std::max(members_ * static_cast<double>(bytes), calm_burst_bytes) : 0;
  allows_from_ = std::max(allows_from_, now - std::max(burst_time, time_for(burst))) +
                 time_for(static_cast<double>(bytes));
  unasked_bytes_ += static_cast<double>(bytes);
  sent_bytes_ += static_cast<double>(bytes);
  policer_.on_sent(bytes);
}

bool CongestionControl::is_ack_due() const { return unasked_bytes_ >= 2 * loss_unit(); }

bool CongestionControl::wants_acks(TimePoint now) const {
  return limited_at_ > now - 20ms || allows_from_ > now - burst_time / 2;
}

std::size_t CongestionControl::run_bytes() const {
  return static_cast<std::size_t>(paced_rate() * in_seconds(run_time));
}

bool CongestionControl::is_calm(TimePoint now) const { return reduced_at_ <= now - calm_after; }

double CongestionControl::loss_unit() const {
  return std::max(packet_bytes_, std::min<double>(rate_ * in_seconds(run_time), 64 << 10));
}

// --- Feedback

TimePoint CongestionControl::on_ack(TimePoint now) {
  if (now - std::exchange(acked_at_, now) > pause_min) {
    active_since_ = now;
    policer_.restart(now);
  }
  return active_since_;
}

void CongestionControl::on_feedback(TimePoint now, const PathFeedback& feedback) {
  if (feedback.has_longer_route) {  // the last reductions were mistaken
    reduced_at_ = TimePoint::min();
    congested_rate_ = 0;
    experiment_.reset();
    policer_.restart(now);
  }
  queue_.add(now, feedback.excess_delay);
  longest_round_trip_ =
      std::max(feedback.round_trip, longest_round_trip_ - longest_round_trip_ / 8);
  measure_delivery(now, feedback);
  policer_.on_feedback(now, feedback, queue_.get() > Duration{0});
  if (feedback.last_sent_at < reduced_at_) {
    // Behind a long queue, the effect of a reduction shows too late.
    if (queue_.get() > long_queue && delivered_before_ > 0 &&
        delivered_rate(now) < reduction * rate_) {
      rate_ = std::max(delivered_rate(now), rate_min);
    }
    return;
  }

  // What a burst has lost says nothing about the rate.
  const bool is_recent =
      feedback.first_sent_at >= reduced_at_ && feedback.first_sent_at > burst_ended_at_;
  const Duration queue = queue_.get();
  shortest_queue_ = std::min(shortest_queue_, queue);
  longest_queue_ = std::max(longest_queue_, queue);
  // At a lower rate, the search for a frame size that passes would take seconds.
  const bool counts_loss = is_recent && !(feedback.lost_all_data && rate_ <= initial_rate());
  if (counts_loss && experiment_) {
    continue_experiment(now, feedback);
  } else if (counts_loss && count_loss(now, feedback)) {
    return on_heavy_loss(now, feedback);
  }
  if (queue > Duration{0}) {
    const bool overflows = is_recent && feedback.lost_bytes > 0;
    const bool grows = queue > shortest_queue_ + allowed_queue_growth(now) + 3 * queue_.jitter();
    const double fair_rate =
        (overflows ? overflowing_bytes_min : queued_bytes_min) / in_seconds(queue);
    // Our own queue grows only above the rate that the path has delivered before.
    if (grows && rate_ < 0.95 * congested_rate_) {
      queue_allowance_ = std::min(queue + queue / 2, queue_growth_max);
      queue_allowed_at_ = now;
    }
    if ((overflows || grows) && rate_ > fair_rate) {
      return reduce(now, std::max(reduction * delivered_rate(now), fair_rate));
    }
    // A queue that outlasts this is not ours.
    if (reduced_at_ > now - std::min(6 * longest_queue_, drain_time_max) && rate_ > fair_rate) {
      return;
    }
  }
  if (!experiment_ && rate_ < policer_.bytes_per_second()) grow(now, feedback);
}

Duration CongestionControl::allowed_queue_growth(TimePoint now) {
  if (now - queue_allowed_at_ >= queue_allowance_half_life) {
    queue_allowance_ /= 2;
    queue_allowed_at_ = now;
  }
  return std::max(queue_allowance_, queue_growth_min);
}

void CongestionControl::measure_delivery(TimePoint now, const PathFeedback& feedback) {
  if (period_began_ < active_since_) {
    delivered_ = delivered_before_ = 0;
    period_began_ = previous_period_began_ = now;
    return;
  }
  delivered_ += static_cast<double>(feedback.sent_bytes) - static_cast<double>(feedback.lost_bytes);
  if (delivered_ < 2 * units_per_step * loss_unit() || now - period_began_ < 20ms) return;
  const double rate = (delivered_ + delivered_before_) / in_seconds(now - previous_period_began_);
  if (rate >= best_rate_ || now - best_rate_at_ >= best_rate_lifetime) {
    best_rate_ = std::min(rate, rate_);
    best_rate_at_ = now;
  }
  delivered_before_ = std::exchange(delivered_, 0);
  previous_period_began_ = std::exchange(period_began_, now);
}

// A pause of the application lowers the measured rate, so one reduction is limited.
double CongestionControl::delivered_rate(TimePoint now) const {
  if (now - previous_period_began_ < measurement_time_min) return rate_;
  const double span = in_seconds(now - previous_period_began_);
  return std::clamp((delivered_ + delivered_before_) / span, rate_ / 3, rate_);
}

bool CongestionControl::count_loss(TimePoint now, const PathFeedback& feedback) {
  if (now - tolerated_since_ >= tolerance_half_life) {
    tolerated_loss_ /= 2;
    tolerated_since_ = now;
  }
  // Losses that are far apart in time do not add up.
  const double forgotten = in_seconds(now - std::exchange(counted_at_, now)) * packet_bytes_;
  const double allowed = (1.3 * tolerated_loss_ + 0.04) * static_cast<double>(feedback.sent_bytes);
  excess_loss_ = std::max(excess_loss_ - forgotten, 0.0);
  if (excess_loss_ == 0) lossy_ = {};
  excess_loss_ = std::max(excess_loss_ + static_cast<double>(feedback.lost_bytes) - allowed, 0.0);
  lossy_.add(feedback);
  return excess_loss_ > loss_margin();
}

double CongestionControl::loss_margin() const {
  return (excess_loss_units + 20 * tolerated_loss_) * loss_unit();
}

void CongestionControl::on_heavy_loss(TimePoint now, const PathFeedback& feedback) {
  const Experiment experiment{rate_, lossy_.loss()};
  const double delivered = delivered_rate(now);
  const double reduced = reduction * std::min(delivered / (1 - tolerated_loss_), rate_);
  const double least = feedback.lost_all_data ? initial_rate() : rate_min_for_loss();
  reduce(now, std::max(reduced, std::min(least, rate_)));
  // The new rate proves nothing if it may still be too high.
  if (queue_.get() == Duration{0} && delivered > experiment.rate_before / 3) {
    experiment_ = experiment;
  }
}

// One packet per round trip overflows no queue, and experiments at lower rates would take seconds.
// Only a policer can require less; see PolicerLimit.
double CongestionControl::rate_min_for_loss() const {
  return packet_bytes_ / in_seconds(longest_round_trip_ + unnoticed_queue);
}

void CongestionControl::continue_experiment(TimePoint now, const PathFeedback& feedback) {
  experiment_->traffic.add(feedback);
  const auto [rate_before, loss_before, traffic] = *experiment_;
  if (traffic.sent < experiment_units * loss_unit() && !is_calm(now)) return;
  experiment_.reset();
  tolerated_loss_ = std::min((tolerated_loss_ + traffic.loss()) / 2, tolerated_loss_max);
  tolerated_since_ = now;
  if (traffic.loss() >= loss_before / 2 && traffic.loss() < 1.5 * tolerated_loss_max) {
    rate_ = rate_before;
  }
}

void CongestionControl::reduce(TimePoint now, double rate) {
  // A few packets show nothing about the capacity, so the rate may then grow quickly.
  congested_rate_ = delivered_before_ > 0 ? delivered_rate(now) : 0;
  if (steps_ > 0) best_rate_ = congested_rate_;  // the way back has ended here
  rate_ = std::max(rate, rate_min);
  reduced_at_ = changed_at_ = now;
  answered_bytes_ = sent_bytes_ = excess_loss_ = 0;
  steps_ = 0;
  shortest_queue_ = Duration::max();
  longest_queue_ = {};
  experiment_.reset();
}

void CongestionControl::grow(TimePoint now, const PathFeedback& feedback) {
  if (feedback.last_sent_at < changed_at_) return;
  answered_bytes_ += static_cast<double>(feedback.sent_bytes);
  if (limited_at_ <= changed_at_) return;
  double step_bytes = units_per_step * loss_unit();
  if (!is_calm(now)) {
    if (now < changed_at_ + step_time_min) return;
    // A loss shows only in that member's next ack, which waits for the turns of all others.
    step_bytes = std::max(step_bytes, std::min(members_, round_members_max) * packet_bytes_);
  }
  // Unreachable members use the rate too, and never answer.
  const double sent_before = in_seconds(feedback.last_sent_at - limited_since_) * rate_;
  if (std::max(answered_bytes_, std::min(sent_before, sent_bytes_)) < step_bytes) return;
  // The first signs of congestion pause the growth, until they pass or cause a reduction.
  const Duration before = std::exchange(delay_at_change_, feedback.excess_delay);
  const Duration noise = std::max<Duration>(1ms, queue_.jitter());
  if (feedback.excess_delay > before + noise || excess_loss_ > loss_margin() / 2) {
    steps_ /= 2;
  } else {
    // It passes the rate of the last congestion in small steps.
    if (rate_ > 0.95 * congested_rate_ && rate_ < 1.15 * congested_rate_) steps_ = 1;
    const bool is_far_off = rate_ < 0.6 * best_rate_ || rate_ > 1.5 * congested_rate_;
    const double least = is_far_off ? recovery_growth : 0;
    const bool has_random_loss = tolerated_loss_ > 0 && queue_.get() == Duration{0};
    const double scale =
        has_random_loss ? in_seconds(feedback.round_trip) / in_seconds(step_round_trip) : 1;
    const double step = growth_step * std::max(scale, 1.0);
    const double growth = is_calm(now) ? 1 : std::clamp(step * ++steps_, least, 1.0);
    rate_ = std::min(rate_ * (1 + growth), rate_max);
  }
  changed_at_ = now;
  answered_bytes_ = sent_bytes_ = 0;
}

}  // namespace gossipod::swim
