// Vivaldi: updates the local coordinate from round-trip times with a spring model, and caches the
// peers' coordinates. Constants and steps must match Serf's, because all members share one space.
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

  // Returns false, and changes nothing, if the coordinate or the round-trip time is invalid.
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

// The ack payload format. Decoding returns nullopt for another version or dimension count.
[[nodiscard]] std::string encode_coordinate(const Coordinate& coordinate);
[[nodiscard]] std::optional<Coordinate> decode_coordinate(Bytes payload);

}  // namespace gossipod::serf
