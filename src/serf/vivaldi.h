// Vivaldi: moves our coordinate with each round trip, as if on a spring to the other member, and
// remembers where the others said they were. The constants and the order of steps are Serf's, for
// all members share one space.
#pragma once

#include <gossipod/serf/coordinate.h>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "base/rng.h"
#include "serf/messages.h"

namespace gossipod::serf {

class Vivaldi {
 public:
  explicit Vivaldi(Rng& rng, const Coordinate& start = {}) : rng_{rng}, own_{start} {}

  // False, and nothing has changed: the coordinate or the round trip cannot be.
  [[nodiscard]] bool update(std::string_view member, const Coordinate& other, Duration round_trip);
  void forget(const std::string& member) { others_.erase(member); }

  [[nodiscard]] const Coordinate& own() const { return own_; }
  [[nodiscard]] std::optional<Coordinate> of(std::string_view member) const;
  [[nodiscard]] std::uint64_t resets() const { return resets_; }

 private:
  struct Other {
    Coordinate coordinate;
    std::array<double, 3> round_trips{};
    std::size_t samples = 0;
    double median_with(double round_trip);
  };
  void push(double force, const Coordinate& from);

  Rng& rng_;
  Coordinate own_;
  std::map<std::string, Other, std::less<>> others_;
  std::array<double, 20> residuals_{};
  std::size_t updates_ = 0;
  std::uint64_t resets_ = 0;
};

// As an ack carries it. None: of another version, or with other dimensions.
[[nodiscard]] std::string encode_coordinate(const Coordinate& coordinate);
[[nodiscard]] std::optional<Coordinate> decode_coordinate(Bytes payload);

}  // namespace gossipod::serf
