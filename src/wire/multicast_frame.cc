#include "wire/multicast_frame.h"

#include <gossipod/limits.h>
#include <gossipod/wire/message.h>

#include <algorithm>

#include "wire/endpoint_codec.h"
#include "wire/name_trailer.h"

namespace gossipod::wire {
namespace {

enum FrameType : std::uint8_t { data_frame = 0, ack_frame = 1, relay_frame = 2 };
constexpr std::uint8_t flag_wants_ack = 1, flag_relayed = 2, flag_from_peer = 4;
constexpr std::uint8_t flag_complete = 8, flag_incomplete = 16, flag_to_newcomer = 32;
constexpr std::uint8_t flag_addressed = 64;
constexpr std::uint8_t flag_has_offsets = 4, flag_has_old = 8;  // in an ack
constexpr std::uint8_t piece_content = 3, piece_has_lifetime = 4, piece_is_fragment = 8;
constexpr auto placeholder_flags = static_cast<std::uint8_t>(Content::expired);
constexpr std::uint8_t flags_max = 0x7f;
constexpr std::uint64_t piece_step_max = UINT32_MAX;
constexpr std::uint8_t small_max = 0x7f, uint8 = 0xcc, uint16 = 0xcd, bin8 = 0xc4,
                       bin16 = 0xc5;             // msgpack
constexpr std::size_t plain_head_bytes_max = 8;  // flags, step, age and the length of the bytes

// A nack with the single field "F", up to the 16-bit length of its value.
constexpr std::array<std::uint8_t, 7> nack_prefix{
    static_cast<std::uint8_t>(Type::nack), 0x81, 0xa1, 'F', 0xda, 0, 0};

std::uint32_t read_u32(Reader& in) {
  return static_cast<std::uint32_t>(in.unsigned_integer(UINT32_MAX));
}

std::uint16_t read_u16(Reader& in) {
  return static_cast<std::uint16_t>(in.unsigned_integer(UINT16_MAX));
}

DataFrame read_data_frame(Reader& in, Bytes bytes) {
  DataFrame frame;
  const std::uint64_t flags = in.unsigned_integer(flags_max);
  frame.wants_ack = (flags & flag_wants_ack) != 0;
  frame.relayed = (flags & flag_relayed) != 0;
  frame.from_peer = (flags & flag_from_peer) != 0;
  frame.to_newcomer = (flags & flag_to_newcomer) != 0;
  frame.addressed = (flags & flag_addressed) != 0;
  if ((flags & flag_complete) != 0) frame.coverage = Coverage::complete;
  if ((flags & flag_incomplete) != 0) frame.coverage = Coverage::incomplete;
  frame.session = in.unsigned_integer(UINT64_MAX);
  frame.origin = read_endpoint(in);
  frame.token = read_u32(in);
  frame.serial = read_u32(in);
  frame.time_ms = read_u16(in);
  frame.base = in.unsigned_integer(message_index_max);
  frame.stable = frame.base - in.unsigned_integer(frame.base);
  frame.floor = frame.base + in.unsigned_integer(message_index_max);
  frame.sent = frame.floor + in.unsigned_integer(message_index_max);
  if (frame.floor > frame.base) frame.lost_age_ms = read_u32(in);
  if (frame.to_newcomer) {  // see FrameWriter::write()
    const bool has_placeholder = in.unsigned_integer(flags_max) == placeholder_flags &&
                                 in.unsigned_integer(piece_step_max) == 0;
    frame.lost_age_ms = read_u32(in);
    if (!has_placeholder || !in.blob().empty() || frame.sent < ++frame.floor) in.reject();
    frame.base = frame.stable = 0;
  }
  if (!in.ok()) return frame;
  frame.pieces = bytes.subspan(in.consumed());
  MessagePieces pieces{frame};
  for (MessagePiece piece; pieces.next(piece);) {
  }
  if (!pieces.ok()) in.reject();
  return frame;
}

AckFrame read_ack_frame(Reader& in, Bytes bytes) {
  AckFrame frame;
  const std::uint64_t flags = in.unsigned_integer(flags_max);
  frame.relayed = (flags & flag_relayed) != 0;
  frame.addressed = (flags & flag_addressed) != 0;
  frame.has_offsets = (flags & flag_has_offsets) != 0;
  frame.session = in.unsigned_integer(UINT64_MAX);
  frame.token = read_u32(in);
  frame.serial = read_u32(in);
  frame.time_ms = read_u16(in);
  frame.window = static_cast<std::uint8_t>(in.unsigned_integer(UINT8_MAX));
  frame.next = in.unsigned_integer(message_index_max);
  if ((flags & flag_has_old) != 0)
    frame.old = {in.unsigned_integer(message_index_max), read_u32(in)};
  Position at{frame.next};
  const auto read_position = [&] {
    const Position next{at.index + in.unsigned_integer(message_index_max),
                        frame.has_offsets ? read_u16(in) : 0U};
    if (next < at) in.reject();
    return at = next;
  };
  while (in.ok() && in.consumed() < bytes.size() && frame.range_count < AckFrame::ranges_max) {
    const Position begin = read_position();
    frame.ranges[frame.range_count++] = {begin, read_position()};
  }
  return frame;
}

void write_gap(Writer& out, const Gap& gap, MessageIndex previous, bool has_offsets) {
  out.unsigned_integer(gap.begin.index - previous);
  if (has_offsets) out.unsigned_integer(gap.begin.offset);
  out.unsigned_integer(gap.end.index - gap.begin.index);
  if (has_offsets) out.unsigned_integer(gap.end.offset);
}

void write_piece_head(Writer& out, const MessagePiece& piece, MessageIndex previous,
                      bool fragment) {
  out.unsigned_integer(static_cast<std::uint8_t>(piece.content) |
                       (piece.lifetime_ms != 0 ? piece_has_lifetime : 0U) |
                       (fragment ? piece_is_fragment : 0U));
  out.unsigned_integer(piece.index - previous).unsigned_integer(piece.age_ms);
  if (piece.lifetime_ms != 0) out.unsigned_integer(piece.lifetime_ms);
  if (fragment) out.unsigned_integer(piece.size).unsigned_integer(piece.offset);
}

// The most that a piece needs besides its bytes.
std::size_t piece_overhead(const MessagePiece& piece, MessageIndex previous, bool fragment) {
  constexpr std::size_t length_bytes_max = 3;
  Writer counter{{}};
  write_piece_head(counter, piece, previous, fragment);
  return counter.needed() + length_bytes_max;
}

}  // namespace

std::optional<Frame> decode_frame(Bytes frame) {
  Reader in{frame};
  std::optional<Frame> decoded;
  const std::uint64_t type = in.unsigned_integer(relay_frame);
  if (type == data_frame) {
    decoded = read_data_frame(in, frame);
  } else if (type == ack_frame) {
    decoded = read_ack_frame(in, frame);
  } else {
    const Endpoint to = read_endpoint(in);
    const Bytes inner = in.ok() ? frame.subspan(in.consumed()) : Bytes{};
    if (inner.empty() || inner[0] > ack_frame || !decode_frame(inner)) return std::nullopt;
    decoded = RelayFrame{to, inner};
  }
  return in.ok() ? decoded : std::nullopt;
}

// Nearly every piece of a stream is a whole message that is less than a minute old.
inline bool MessagePieces::read_plain(MessagePiece& piece) {
  const Bytes rest = in_.rest();
  if (rest.size() < plain_head_bytes_max || rest[0] > static_cast<std::uint8_t>(Content::layer) ||
      rest[1] > small_max || (rest[2] > small_max && rest[2] != uint8 && rest[2] != uint16)) {
    return false;
  }
  std::size_t at = 3;
  const auto read_number = [&](bool is_wide) {
    const std::uint32_t first = rest[at++];
    return is_wide ? first << 8U | rest[at++] : first;
  };
  const std::uint32_t age_ms = rest[2] <= small_max ? rest[2] : read_number(rest[2] == uint16);
  const std::uint8_t form = rest[at++];
  const std::uint32_t size = read_number(form == bin16);
  if ((form != bin8 && form != bin16) || size > rest.size() - at) return false;
  previous_ += rest[1];
  piece = {previous_, static_cast<Content>(rest[0]), age_ms, 0, size, 0, rest.subspan(at, size)};
  in_.advance(at + size);
  return true;
}

bool MessagePieces::next(MessagePiece& piece) {
  if (!in_.ok() || in_.consumed() == size_) return false;
  if (read_plain(piece)) return true;
  piece = {};
  const std::uint64_t flags = in_.unsigned_integer(flags_max);
  piece.content = static_cast<Content>(flags & piece_content);
  previous_ += in_.unsigned_integer(piece_step_max);
  piece.index = previous_;
  piece.age_ms = read_u32(in_);
  if ((flags & piece_has_lifetime) != 0) piece.lifetime_ms = read_u32(in_);
  const bool fragment = (flags & piece_is_fragment) != 0;
  if (fragment) {
    piece.size = static_cast<std::uint32_t>(in_.unsigned_integer(limits::datagram_bytes_max));
    piece.offset = static_cast<std::uint32_t>(in_.unsigned_integer(piece.size));
  }
  piece.bytes = in_.blob();
  if (!fragment) piece.size = static_cast<std::uint32_t>(piece.bytes.size());
  if (piece.content > Content::expired || piece.bytes.size() > piece.size - piece.offset) {
    in_.reject();
  }
  return in_.ok();
}

FrameWriter::FrameWriter(MutableBytes out, const std::optional<Endpoint>& relay_to)
    : buffer_{out}, out_{out} {
  out_.raw(nack_prefix);
  if (relay_to) write_endpoint(out_.byte(relay_frame), *relay_to);
}

void FrameWriter::reserve_name(std::string_view name, std::size_t frame_bytes) {
  if (out_.size() + frame_bytes + name_field_bytes(name) <= buffer_.size()) origin_name_ = name;
}

void FrameWriter::write_encoded(Bytes frame, std::string_view origin_name) {
  reserve_name(origin_name, frame.size());
  out_.raw(frame);
}

void FrameWriter::write(const AckFrame& frame) {
  out_.byte(ack_frame).unsigned_integer(
      (frame.relayed ? flag_relayed : 0U) | (frame.addressed ? flag_addressed : 0U) |
      (frame.has_offsets ? flag_has_offsets : 0U) | (frame.old ? flag_has_old : 0U));
  out_.unsigned_integer(frame.session);
  out_.unsigned_integer(frame.token).unsigned_integer(frame.serial).unsigned_integer(frame.time_ms);
  out_.unsigned_integer(frame.window).unsigned_integer(frame.next);
  if (frame.old)
    out_.unsigned_integer(frame.old->index).unsigned_integer(frame.old->before_start_ms);
  constexpr std::size_t lost_field_bytes_max = 4;
  if (out_.size() + lost_field_bytes_max <= buffer_.size()) lost_frames_ = frame.lost_frames;
  const std::size_t room = buffer_.size() - (lost_frames_ != 0 ? lost_field_bytes_max : 0);
  MessageIndex at = frame.next;
  for (const Gap& gap : frame.missing()) {
    Writer counter{{}};
    write_gap(counter, gap, at, frame.has_offsets);
    if (counter.needed() > room - out_.size()) return;
    write_gap(out_, gap, at, frame.has_offsets);
    at = gap.end.index;
  }
}

void FrameWriter::write(const DataFrame& frame) {
  constexpr std::size_t useful_frame_bytes = 128;  // the longest header and a fragment
  reserve_name(frame.origin_name, useful_frame_bytes);
  flags_at_ = out_.byte(data_frame).size();
  out_.unsigned_integer(
      (frame.wants_ack ? flag_wants_ack : 0U) | (frame.relayed ? flag_relayed : 0U) |
      (frame.from_peer ? flag_from_peer : 0U) | (frame.to_newcomer ? flag_to_newcomer : 0U) |
      (frame.addressed ? flag_addressed : 0U) |
      (frame.coverage == Coverage::complete ? flag_complete : 0U) |
      (frame.coverage == Coverage::incomplete ? flag_incomplete : 0U));
  write_endpoint(out_.unsigned_integer(frame.session), frame.origin);
  out_.unsigned_integer(frame.token).unsigned_integer(frame.serial).unsigned_integer(frame.time_ms);
  previous_ = frame.floor;
  // Older releases ignore the flag, and would report everything between `base` and `floor`. So the
  // frame begins one message earlier, with a placeholder that has the age.
  const MessageIndex floor = frame.to_newcomer ? frame.floor - 1 : frame.floor;
  const MessageIndex base = frame.to_newcomer ? floor : frame.base;
  out_.unsigned_integer(base).unsigned_integer(base - frame.stable).unsigned_integer(floor - base);
  out_.unsigned_integer(frame.sent - floor);
  if (floor > base) out_.unsigned_integer(frame.lost_age_ms);
  if (frame.to_newcomer) {
    out_.byte(placeholder_flags).byte(0).unsigned_integer(frame.lost_age_ms).bin({});
  }
}

void FrameWriter::request_ack() {
  if (out_.ok()) buffer_[flags_at_] |= flag_wants_ack;
}

[[gnu::flatten]] bool FrameWriter::add_plain(MessageIndex index, Content content,
                                             std::uint32_t age_ms, Bytes bytes) {
  const std::size_t needed = plain_head_bytes_max + bytes.size() + name_field_bytes(origin_name_);
  const MessageIndex step = index - previous_;
  if (step > small_max || age_ms > UINT16_MAX || !out_.ok() ||
      needed > buffer_.size() - out_.size()) {
    return false;
  }
  Writer out = out_;  // a copy stays in registers
  out.byte(static_cast<std::uint8_t>(content)).byte(static_cast<std::uint8_t>(step));
  out_ = out.unsigned_integer(age_ms).bin(bytes);
  previous_ = index;
  has_pieces_ = true;
  return true;
}

std::optional<std::uint32_t> FrameWriter::add(MessagePiece message, std::uint32_t offset) {
  if (!out_.ok()) return std::nullopt;
  const std::size_t room = buffer_.size() - out_.size() - name_field_bytes(origin_name_);
  message.size = static_cast<std::uint32_t>(message.bytes.size());
  message.offset = offset;
  const bool fragment =
      offset != 0 || piece_overhead(message, previous_, false) + message.size > room;
  Bytes bytes = message.bytes.subspan(offset);
  if (fragment) {
    const std::size_t overhead = piece_overhead(message, previous_, true);
    if (has_pieces_ || overhead >= room) return std::nullopt;
    bytes = bytes.first(std::min(bytes.size(), room - overhead));
  }
  write_piece_head(out_, message, previous_, fragment);
  out_.bin(bytes);
  previous_ = message.index;
  has_pieces_ = true;
  return offset + static_cast<std::uint32_t>(bytes.size());
}

std::size_t FrameWriter::finish() {
  if (!out_.ok()) return 0;
  const std::size_t length = out_.size() - nack_prefix.size();
  buffer_[nack_prefix.size() - 2] = static_cast<std::uint8_t>(length >> 8U);
  buffer_[nack_prefix.size() - 1] = static_cast<std::uint8_t>(length);
  if (origin_name_.empty() && lost_frames_ == 0) return out_.size();
  Writer{buffer_.subspan(1)}.map(2);
  Writer field{buffer_.subspan(out_.size())};
  if (lost_frames_ != 0) return out_.size() + field.text("L").unsigned_integer(lost_frames_).size();
  return out_.size() + field.text("N").text(origin_name_).size();
}

}  // namespace gossipod::wire
