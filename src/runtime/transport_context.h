// What the decorators of a node's link need from their surroundings.
#pragma once

#include <gossipod/endpoint.h>
#include <gossipod/limits.h>
#include <gossipod/loop.h>
#include <gossipod/observer.h>
#include <gossipod/stats.h>
#include <gossipod/time.h>

#include <cstddef>

namespace gossipod::runtime {

class TransportHost {
 public:
  // The time at this moment. The `now` of a call is the start of the event-loop iteration.
  [[nodiscard]] virtual TimePoint read_clock() = 0;
  // The address at which the other members know this node.
  [[nodiscard]] virtual Endpoint advertised() const = 0;
  // True if another lasting connection would leave too few descriptors to the application.
  [[nodiscard]] virtual bool is_short_of_descriptors() const = 0;

 protected:
  ~TransportHost() = default;
};

// All of these outlive the decorators.
struct TransportContext {
  TransportHost* host = nullptr;
  Entropy* entropy = nullptr;
  Counters* counters = nullptr;
  Observer* observer = nullptr;  // may be null
  std::size_t connections_max = limits::packet_connections_max;
};

}  // namespace gossipod::runtime
