// OutgoingNames: adds the names of their senders to the application messages of a packet. A name
// never takes room from a message. If it does not fit, it is sent ahead in an announcement.
//
// Threads: not thread-safe.
#pragma once

#include <gossipod/swim/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "swim/common/fifo.h"
#include "swim/common/trace.h"
#include "wire/packet_builder.h"

namespace gossipod::swim {

class OutgoingNames {
 public:
  // `own` must outlive this. See NodeContext for `layer_message_types`.
  void begin(std::string_view own, std::uint8_t layer_message_types) {
    own_ = own;
    layer_message_types_ = layer_message_types;
  }
  // The name that a message of this node carries, which is none for those of a layer.
  [[nodiscard]] std::string_view name_for(Bytes payload) const {
    return payload.empty() || payload[0] >= layer_message_types_ ? own_ : std::string_view{};
  }

  // --- While a packet is written. Both return false if the message was not added.
  bool add_own(wire::PacketBuilder& packet, Bytes payload, const PacketTrace* trace);
  // Adds the marker too. The packet must have room for both, not counting the name.
  bool add_broadcast(wire::PacketBuilder& packet, std::int64_t number, wire::Nack marker,
                     Bytes payload, const PacketTrace* trace);
  [[nodiscard]] bool is_incomplete() const { return needs_own_name_ || unnamed_broadcast_ != 0; }
  // Completes the packet in `out`, and returns it or an announcement that precedes it.
  [[nodiscard]] Transmit finish(Transmit packet, MutableBytes out, bool may_announce);

  // Call before writing another packet.
  [[nodiscard]] std::optional<Transmit> poll(MutableBytes out);

 private:
  struct Queued {
    Transmit transmit;  // borrows the peer's name, which is valid until another packet is written
    std::vector<std::uint8_t> bytes;
  };

  std::string_view own_;
  std::uint8_t layer_message_types_ = 0;
  // What the current packet still needs.
  bool needs_own_name_ = false;
  std::int64_t unnamed_broadcast_ = 0;
  std::string origin_name_;
  Fifo<Queued, 0> queue_;
};

}  // namespace gossipod::swim
