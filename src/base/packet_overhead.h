// PacketOverhead: the bytes that the label, encryption and checksum add to a packet.
#pragma once

#include <gossipod/config.h>
#include <gossipod/limits.h>

#include <cstddef>
#include <string_view>

namespace gossipod {

// The maximum overhead before and after the payload.
struct PacketOverhead {
  std::size_t head = 0;
  std::size_t tail = 0;
  [[nodiscard]] constexpr std::size_t total() const { return head + tail; }
};

[[nodiscard]] constexpr std::size_t label_header_bytes(std::string_view label) {
  return label.empty() ? 0 : 2 + label.size();
}

// `padded` selects encryption version 0, which protocol version 1 uses.
[[nodiscard]] constexpr PacketOverhead packet_overhead(std::string_view label, bool sealed,
                                                       bool padded) {
  PacketOverhead bytes{.head = label_header_bytes(label) + limits::crc_bytes};
  if (sealed) {
    constexpr std::size_t tag_bytes = 16;
    bytes.head += limits::seal_head;
    bytes.tail += padded ? limits::seal_tail : tag_bytes;
  }
  return bytes;
}

// Considers only the configured keys. More may be added at runtime.
[[nodiscard]] inline PacketOverhead packet_overhead(const Config& config) {
  return packet_overhead(config.label, !config.keys.empty() && config.verify_outgoing,
                         config.protocol_version == 1);
}

}  // namespace gossipod
