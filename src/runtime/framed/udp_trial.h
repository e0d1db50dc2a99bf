// The datagrams with which the two ends of a fallback connection test whether UDP works again.
// They are as long as the datagrams that a path must carry, and never reach the protocol.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/limits.h>
#include <gossipod/link.h>

#include <array>
#include <cstdint>
#include <optional>

#include "wire/little_endian.h"
#include "wire/packet_frame.h"

namespace gossipod::runtime {

struct UdpTrial {
  using Kind = wire::PacketFrame::Kind;
  using Datagram = std::array<std::uint8_t, limits::packet_bytes_min>;

  bool is_reply = false;
  std::uint64_t token = 0;  // of the connection

  void send(Link& link, const Endpoint& to) const {
    const Kind kind = is_reply ? Kind::echo_reply : Kind::echo_request;
    Datagram datagram{wire::framing_mark, static_cast<std::uint8_t>(kind)};
    wire::write_little_endian(MutableBytes{datagram}.subspan(2, sizeof token), token);
    const TxDatagram packet{{to, {}}, datagram};
    link.send({&packet, 1});
  }

  [[nodiscard]] static std::optional<UdpTrial> decode(Bytes datagram) {
    if (datagram.size() != sizeof(Datagram) || datagram[0] != wire::framing_mark)
      return std::nullopt;
    const Kind kind{datagram[1]};
    if (kind != Kind::echo_request && kind != Kind::echo_reply) return std::nullopt;
    return UdpTrial{kind == Kind::echo_reply,
                    wire::read_little_endian(datagram.subspan(2, sizeof token))};
  }
};

}  // namespace gossipod::runtime
