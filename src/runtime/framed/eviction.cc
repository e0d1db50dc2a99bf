#include "runtime/framed/eviction.h"

#include <chrono>
#include <utility>

namespace gossipod::runtime {
namespace {

constexpr Duration idle_for_eviction = std::chrono::seconds{1};

Need need_for(TimePoint now, const PacketConnection& connection) {
  const bool is_new = now - connection.began < idle_for_eviction;
  if (connection.is_retired) return Need::none;
  if (connection.id.incoming() && !connection.proven) return is_new ? Need::busy : Need::none;
  if (connection.state != PacketConnection::State::ready) return is_new ? Need::now : Need::none;
  // Alertmanager notices the end of its connection only when two packets are lost.
  if (connection.is_one_way && connection.id.incoming()) return Need::loses_packets;
  if (connection.used_at >= now) return Need::now;
  if (now - connection.used_at >= idle_for_eviction) return Need::idle;
  return is_new ? Need::busy : Need::regular;
}

}  // namespace

// Probes and broadcasts go to all members in turn. Evicting the connection that was used longest
// ago would therefore always hit the one that is needed next, so chance decides between equals.
PacketConnection* least_needed(TimePoint now, PacketConnections& connections, Need most, Rng& rng) {
  PacketConnection* chosen = nullptr;
  Need least = most;
  std::uint32_t equals = 0;
  for (auto& [id, connection] : connections) {
    const Need need = need_for(now, connection);
    if (need > least) continue;
    equals = std::exchange(least, need) == need ? equals + 1 : 1;
    if (rng.below(equals) == 0) chosen = &connection;
  }
  return chosen;
}

}  // namespace gossipod::runtime
