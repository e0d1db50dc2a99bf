// The frames of the multicast protocol, which travel in the field `F` of a nack. Each is a sequence
// of msgpack values. docs/wire.md specifies them.
//
// Decoded frames borrow from their input. Nothing here allocates.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/endpoint.h>

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <variant>

#include "wire/reader.h"
#include "wire/writer.h"

namespace gossipod::wire {

// The position of a message in its sender's session, from 0.
using MessageIndex = std::uint64_t;
// No sum of the indices and distances in a frame can overflow.
inline constexpr MessageIndex message_index_max = MessageIndex{1} << 48U;

// A place in the messages of a session, which may be inside a fragmented message.
struct Position {
  MessageIndex index = 0;
  std::uint32_t offset = 0;
  friend auto operator<=>(const Position&, const Position&) = default;
};

// What a receiver lacks, from `begin` up to, but not including, `end`.
struct Gap {
  Position begin{};
  Position end{};
  friend bool operator==(const Gap&, const Gap&) = default;
};

enum class Content : std::uint8_t {
  broadcast = 0,
  layer = 1,    // a message of the protocol layer above SWIM
  expired = 2,  // a placeholder for a message whose deadline has passed
};

// A message, or a fragment of one.
struct MessagePiece {
  MessageIndex index = 0;
  Content content = Content::broadcast;
  std::uint32_t age_ms = 0;       // since the sender accepted it
  std::uint32_t lifetime_ms = 0;  // the age at which it expires; 0: never
  std::uint32_t size = 0;         // of the whole message
  std::uint32_t offset = 0;       // of `bytes` in the message
  Bytes bytes{};

  [[nodiscard]] bool is_last() const { return offset + bytes.size() == size; }
};

// Whether the origin knows of a member that lacks messages before `stable`.
enum class Coverage : std::uint8_t { unknown = 0, complete = 1, incomplete = 2 };

struct DataFrame {
  bool wants_ack = false;
  bool relayed = false;      // the ack must take the same route
  bool from_peer = false;    // sent by another receiver, not by the origin
  bool to_newcomer = false;  // those before `floor` precede the receiver's join; `base` is 0
  bool addressed = false;    // `token` contains a hash of the receiver's name
  Coverage coverage = Coverage::unknown;
  std::uint64_t session = 0;
  Endpoint origin{};
  std::uint32_t token = 0;         // the origin's name for the receiver; echoed in acks
  std::uint32_t serial = 0;        // counts the frames for this receiver; echoed in acks
  std::uint16_t time_ms = 0;       // the origin's clock, which wraps around; echoed in acks
  MessageIndex base = 0;           // the first message that the receiver has not acknowledged
  MessageIndex floor = 0;          // the first one that is still available; at least `base`
  MessageIndex sent = 0;           // all before it were sent in earlier frames; at least `floor`
  MessageIndex stable = 0;         // all responsive members have those before it; at most `base`
  std::uint32_t lost_age_ms = 0;   // the age of the message before `floor`, if `floor` > `base`
  Bytes pieces{};                  // encoded, in ascending order; see MessagePieces
  std::string_view origin_name{};  // travels beside the frame, in the field `N` of the nack
};

// A message that was sent before the receiver's process started.
struct OldMessage {
  MessageIndex index = 0;
  std::uint32_t before_start_ms = 0;
  friend bool operator==(const OldMessage&, const OldMessage&) = default;
};

struct AckFrame {
  static constexpr std::size_t ranges_max = 16;
  bool relayed = false;
  bool addressed = false;    // `token` contains another hash of the receiver's name
  bool has_offsets = false;  // otherwise the ranges consist of whole messages
  std::uint64_t session = 0;
  std::uint32_t token = 0;  // 0 in the response to a peer
  std::uint32_t serial = 0;
  std::uint16_t time_ms = 0;
  std::uint8_t window = 0;  // frames that may be in flight
  MessageIndex next = 0;    // all before it have arrived
  std::array<Gap, ranges_max> ranges{};
  std::size_t range_count = 0;
  std::optional<OldMessage> old{};
  // Of those up to `serial`, modulo 256. It travels beside the frame, in the field `L` of the nack.
  std::uint8_t lost_frames = 0;

  // Ascending, and not before `next`.
  [[nodiscard]] std::span<const Gap> missing() const { return {ranges.data(), range_count}; }
  [[nodiscard]] Position first_missing() const {
    return range_count == 0 ? Position{next} : ranges.front().begin;
  }
  // Everything before this position has arrived.
  [[nodiscard]] Position arrived_to() const {
    return first_missing().index == next ? first_missing() : Position{next};
  }
};

// Asks the receiver to forward a data or ack frame to the member at `to`.
struct RelayFrame {
  Endpoint to{};
  Bytes inner{};
};

using Frame = std::variant<DataFrame, AckFrame, RelayFrame>;

// Returns nullopt if any part of the frame is malformed.
[[nodiscard]] std::optional<Frame> decode_frame(Bytes frame);

// The pieces of a decoded data frame.
class MessagePieces {
 public:
  explicit MessagePieces(const DataFrame& frame)
      : in_{frame.pieces}, size_{frame.pieces.size()}, previous_{frame.floor} {}
  [[nodiscard]] bool next(MessagePiece& piece);
  [[nodiscard]] std::optional<MessagePiece> next() {
    MessagePiece piece;
    return next(piece) ? std::optional{piece} : std::nullopt;
  }
  [[nodiscard]] bool ok() const { return in_.ok(); }

 private:
  bool read_plain(MessagePiece& piece);

  Reader in_;
  std::size_t size_;
  MessageIndex previous_;
};

// Writes one frame as a complete nack message.
class FrameWriter {
 public:
  // With `relay_to`, the frame is wrapped in a relay frame for that member.
  FrameWriter(MutableBytes out, const std::optional<Endpoint>& relay_to);

  void write(const AckFrame& frame);   // with as many of its ranges as fit
  void write(const DataFrame& frame);  // ignores `pieces`; add() appends them
  void write_encoded(Bytes frame, std::string_view origin_name = {});
  // Sets `wants_ack` in the data frame.
  void request_ack();
  // Appends the message from `offset` on. A message is split only if it is the first of the frame.
  // Returns the offset of the remainder, or nullopt if nothing was added.
  std::optional<std::uint32_t> add(MessagePiece message, std::uint32_t offset = 0);
  // A shortcut for a whole message without a lifetime. If it returns false, add() must decide.
  bool add_plain(MessageIndex index, Content content, std::uint32_t age_ms, Bytes bytes);

  // Returns the length of the message, or 0 if it did not fit.
  [[nodiscard]] std::size_t finish();

 private:
  // The name is left out unless `frame_bytes` more still fit.
  void reserve_name(std::string_view name, std::size_t frame_bytes);

  MutableBytes buffer_;
  std::string_view origin_name_;
  Writer out_;
  std::size_t flags_at_ = 0;
  MessageIndex previous_ = 0;
  std::uint8_t lost_frames_ = 0;
  bool has_pieces_ = false;
};

}  // namespace gossipod::wire
