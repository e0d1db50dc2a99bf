// DialPacer: limits the new connections of a node that is short of CPU time.
//
// Such a node finds all its connections slow. If it replaced them, the handshakes would keep it and
// its peers overloaded, and most would time out. A node whose timers run on time is not limited, so
// unresponsive peers cannot use up the attempts that others need.
//
// Threads: the loop's.
#pragma once

#include <chrono>
#include <vector>

#include "runtime/framed/packet_connection.h"

namespace gossipod::runtime {

class DialPacer {
 public:
  // An iteration has begun this long after its deadline.
  void on_lateness(TimePoint now, Duration lateness) {
    if (lateness >= overloaded_from) overloaded_until_ = now + memory;
  }

  [[nodiscard]] bool may_dial(TimePoint now, const PacketConnections& connections) {
    if (now >= overloaded_until_) return true;
    std::erase_if(dials_, [&](StreamId stream) {
      const auto found = connections.find(stream.value());
      return found == connections.end() || found->second.state == PacketConnection::State::ready ||
             now - found->second.began >= patience;
    });
    return dials_.size() < dials_max;
  }

  void on_dial(TimePoint now, StreamId stream) {
    if (now < overloaded_until_) dials_.push_back(stream);
  }

 private:
  static constexpr std::size_t dials_max = 2;
  static constexpr Duration overloaded_from = std::chrono::milliseconds{250};
  static constexpr Duration memory = std::chrono::seconds{1};
  static constexpr Duration patience = std::chrono::seconds{5};

  TimePoint overloaded_until_ = TimePoint::min();
  std::vector<StreamId> dials_;  // that were begun while overloaded, and may be unanswered
};

}  // namespace gossipod::runtime
