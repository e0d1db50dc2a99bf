// The ages that gossipod appends to Serf's messages (docs/wire.md). Serf reads only the map before
// them, and forwards a message unchanged. A trailer therefore names the member that wrote it: from
// any other member, its age is only a lower bound.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/endpoint.h>
#include <gossipod/time.h>

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace gossipod::serf {

// What is known about the sending of an event or a query.
struct Sending {
  TimePoint at{};
  bool by_multicast = false;  // too
  std::string id{};           // of swim::GossipCopy; empty if the packet had no room for it

  [[nodiscard]] std::size_t trailer_bytes_max() const;
};

struct AgeTrailer {
  static constexpr std::size_t bytes_max = 9;  // without an ID
  Sending sending;
  bool stale = false;  // the message was sent at `sending.at` or earlier
};

void append_age(std::string& message, TimePoint now, const Sending& sending, const Endpoint& self);
// `rest` is what follows the map. Returns nullopt if that is no trailer.
[[nodiscard]] std::optional<AgeTrailer> read_age(Bytes rest, TimePoint now, const Endpoint& from);

// The same for the events of a push-pull, in their order there.
using SendTimes = std::vector<std::optional<TimePoint>>;
[[nodiscard]] std::string encode_ages(std::span<const std::optional<TimePoint>> times,
                                      TimePoint now);
// Returns `count` times, which are all unknown unless `rest` has as many ages.
[[nodiscard]] SendTimes read_ages(Bytes rest, TimePoint now, std::size_t count);

}  // namespace gossipod::serf
