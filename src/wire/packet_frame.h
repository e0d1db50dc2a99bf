// The frames that carry packets over TCP and TLS, in Alertmanager's format: a little-endian 32-bit
// length and a protobuf message. docs/wire.md describes the fields.
#pragma once

#include <gossipod/bytes.h>

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace gossipod::wire {

// The first byte of a packet connection without TLS. No memberlist stream begins with it.
inline constexpr std::uint8_t framing_mark = 0x67;

struct PacketFrame {
  enum class Kind : std::uint8_t {
    stream,  // the rest of the connection is one of memberlist's streams
    packet,
    echo_request,  // gossipod: asks for an echo_reply with the same payload
    echo_reply,
  };
  Kind kind = Kind::stream;  // a receiver skips the kinds that it does not know
  std::string_view sender{};
  Bytes payload{};
  std::optional<std::uint64_t> sent_at{};  // gossipod: microseconds on a clock of the sender
};

void append_frame(LargeBytes& out, const PacketFrame& frame);

// Finds the frames in the bytes of a connection, however those are split.
class PacketFrameReader {
 public:
  enum class Status : std::uint8_t { frame, incomplete, too_long, malformed };

  // Takes at most one frame off the front of `input`. The frame borrows from the input or the
  // reader, until the next call. After an error the reader must not be used again.
  [[nodiscard]] Status read(Bytes& input, PacketFrame& frame);

 private:
  std::vector<std::uint8_t> partial_;  // a frame that did not arrive in one piece
  bool is_complete_ = false;
};

}  // namespace gossipod::wire
