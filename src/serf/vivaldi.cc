#include "serf/vivaldi.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "serf/codec.h"

namespace gossipod::serf {
namespace {

using Vector = decltype(Coordinate::vec);

constexpr Coordinate origin;  // has the maximum error and the minimum height
constexpr double error_gain = 0.25;
constexpr double position_gain = 0.25;
constexpr double gravity_radius = 150;
constexpr double nearly_zero = 1e-6;
constexpr Duration max_round_trip = std::chrono::seconds{10};

double norm(const Vector& v) {
  return std::sqrt(std::inner_product(v.begin(), v.end(), v.begin(), 0.0));
}

Vector difference(const Coordinate& a, const Coordinate& b) {
  Vector v{};
  std::ranges::transform(a.vec, b.vec, v.begin(), std::minus{});
  return v;
}

double raw_distance(const Coordinate& a, const Coordinate& b) {
  return norm(difference(a, b)) + a.height + b.height;
}

double in_seconds(Duration span) { return std::chrono::duration<double>{span}.count(); }

// Rejects values of a day or more. NaN also fails the comparison.
bool is_valid(const Coordinate& c) {
  const auto near = [](double value) { return std::abs(value) < 86'400; };
  return std::ranges::all_of(c.vec, near) && near(c.error) && near(c.adjustment) && near(c.height);
}

}  // namespace

Duration distance(const Coordinate& a, const Coordinate& b) {
  const double raw = raw_distance(a, b);
  const double adjusted = raw + a.adjustment + b.adjustment;
  const double nanoseconds = (adjusted > 0 ? adjusted : raw) * 1e9;
  return std::abs(nanoseconds) < 9e18 ? Duration{static_cast<Duration::rep>(nanoseconds)}
                                      : Duration::max();
}

double Vivaldi::Other::median_with(double round_trip) {
  round_trips[samples++ % round_trips.size()] = round_trip;
  const auto [low, high] = std::minmax(round_trips[0], round_trips[1]);
  return samples < round_trips.size() ? high : std::clamp(round_trips[2], low, high);
}

void Vivaldi::push(double force, const Coordinate& from) {
  Vector direction = difference(own_, from);
  if (const double separation = norm(direction); separation > nearly_zero) {
    own_.height =
        std::max(origin.height, (own_.height + from.height) * force / separation + own_.height);
  }
  while (norm(direction) <= nearly_zero) {  // same position: pick a random direction
    for (double& part : direction) part = static_cast<double>(rng_.next() >> 11U) * 0x1p-53 - 0.5;
  }
  const double scale = 1 / norm(direction);
  for (std::size_t i = 0; i < direction.size(); ++i) own_.vec[i] += direction[i] * scale * force;
}

bool Vivaldi::update(std::string_view member, const Coordinate& other, Duration round_trip) {
  if (!is_valid(other) || round_trip < Duration{0} || round_trip > max_round_trip) return false;
  Other& known = others_[std::string{member}];
  known.coordinate = other;
  const double median = known.median_with(in_seconds(round_trip));

  const double measured = std::max(median, nearly_zero);
  const double expected = in_seconds(distance(own_, other));
  const double relative_error = std::abs(expected - measured) / measured;
  const double weight = own_.error / std::max(own_.error + other.error, nearly_zero);
  own_.error = std::min(
      origin.error, error_gain * weight * relative_error + own_.error * (1 - error_gain * weight));
  push(position_gain * weight * (measured - expected), other);

  residuals_[updates_++ % residuals_.size()] = median - raw_distance(own_, other);
  own_.adjustment = std::accumulate(residuals_.begin(), residuals_.end(), 0.0) /
                    (2 * static_cast<double>(residuals_.size()));

  // Gravity keeps the whole cluster from drifting away.
  const double out = in_seconds(distance(origin, own_)) / gravity_radius;
  push(-out * out, origin);
  if (!is_valid(own_)) {
    ++resets_;
    own_ = origin;
    residuals_ = {};
  }
  return true;
}

std::optional<Coordinate> Vivaldi::of(std::string_view member) const {
  const auto found = others_.find(member);
  return found == others_.end() ? std::nullopt : std::optional{found->second.coordinate};
}

std::string encode_coordinate(const Coordinate& coordinate) {
  return encode(AckPayload{std::vector(coordinate.vec.begin(), coordinate.vec.end()),
                           coordinate.error, coordinate.adjustment, coordinate.height});
}

std::optional<Coordinate> decode_coordinate(Bytes payload) {
  const auto decoded = decode<AckPayload>(payload);
  if (!decoded || items(decoded->vec).size() != origin.vec.size()) return std::nullopt;
  Coordinate coordinate{{}, decoded->error, decoded->adjustment, decoded->height};
  std::ranges::copy(*decoded->vec, coordinate.vec.begin());
  return coordinate;
}

}  // namespace gossipod::serf
