#include "wire/packet_frame.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "wire/little_endian.h"

namespace gossipod::wire {
namespace {

constexpr std::string_view frame_version = "v0.1.0";
constexpr std::size_t frame_length_bytes = 4;

// A protobuf key is the field's number, and in its lowest three bits the type of its value.
enum ProtobufType : std::uint8_t {
  varint_type = 0,
  fixed64_type = 1,
  bytes_type = 2,
  fixed32_type = 5
};
constexpr std::uint8_t version_key = 1U << 3U | bytes_type;
constexpr std::uint8_t kind_key = 2U << 3U | varint_type;
constexpr std::uint8_t sender_key = 3U << 3U | bytes_type;
constexpr std::uint8_t payload_key = 4U << 3U | bytes_type;
constexpr std::uint8_t sent_at_key = 15U << 3U | fixed64_type;

void append_protobuf_varint(LargeBytes& out, std::uint8_t key, std::size_t value) {
  out.push_back(key);
  for (; value >= 0x80; value >>= 7U) out.push_back(static_cast<std::uint8_t>(value | 0x80U));
  out.push_back(static_cast<std::uint8_t>(value));
}

void append_protobuf_bytes(LargeBytes& out, std::uint8_t key, Bytes value) {
  if (value.empty()) return;
  append_protobuf_varint(out, key, value.size());
  append(out, value);
}

std::optional<std::uint64_t> take_protobuf_varint(Bytes& input) {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 64 && !input.empty(); shift += 7) {
    const std::uint8_t byte = input.front();
    input = input.subspan(1);
    value |= std::uint64_t{byte & 0x7fU} << shift;
    if (byte < 0x80) return value;
  }
  return std::nullopt;
}

std::optional<std::uint64_t> take_protobuf_size(Bytes& input, std::uint64_t type) {
  if (type == bytes_type) return take_protobuf_varint(input);
  if (type == fixed64_type) return 8;
  if (type == fixed32_type) return 4;
  return std::nullopt;
}

bool decode_packet_frame(Bytes message, PacketFrame& frame) {
  frame = {};
  std::string_view version;
  while (!message.empty()) {
    const auto key = take_protobuf_varint(message);
    if (!key) return false;
    if ((*key & 7U) == varint_type) {
      const auto value = take_protobuf_varint(message);
      if (!value) return false;
      const auto kind = static_cast<PacketFrame::Kind>(std::min<std::uint64_t>(*value, 0xff));
      if (*key == kind_key) frame.kind = kind;
      continue;
    }
    const auto size = take_protobuf_size(message, *key & 7U);
    if (!size || *size > message.size()) return false;
    const Bytes value = message.first(static_cast<std::size_t>(*size));
    message = message.subspan(value.size());
    if (*key == version_key) version = as_text(value);
    if (*key == sender_key) frame.sender = as_text(value);
    if (*key == payload_key) frame.payload = value;
    if (*key == sent_at_key) frame.sent_at = read_little_endian(value);
  }
  return version == frame_version;
}

// The size of the frame that begins there, as far as these bytes show it.
std::uint64_t known_frame_size(Bytes start) {
  if (start.size() < frame_length_bytes) return frame_length_bytes;
  return frame_length_bytes + read_little_endian(start.first(frame_length_bytes));
}

}  // namespace

void append_frame(LargeBytes& out, const PacketFrame& frame) {
  const std::size_t start = out.size();
  append(out, std::array<std::uint8_t, frame_length_bytes>{});
  append_protobuf_bytes(out, version_key, as_bytes(frame_version));
  if (frame.kind != PacketFrame::Kind::stream) {
    append_protobuf_varint(out, kind_key, static_cast<std::size_t>(frame.kind));
  }
  append_protobuf_bytes(out, sender_key, as_bytes(frame.sender));
  append_protobuf_bytes(out, payload_key, frame.payload);
  if (frame.sent_at) {
    std::array<std::uint8_t, 9> field{sent_at_key};
    write_little_endian(MutableBytes{field}.subspan(1), *frame.sent_at);
    append(out, field);
  }
  write_little_endian(MutableBytes{out}.subspan(start, frame_length_bytes),
                      out.size() - start - frame_length_bytes);
}

PacketFrameReader::Status PacketFrameReader::read(Bytes& input, PacketFrame& frame) {
  if (std::exchange(is_complete_, false)) partial_ = std::vector<std::uint8_t>{};
  for (;;) {
    const std::uint64_t known = known_frame_size(partial_.empty() ? input : Bytes{partial_});
    if (known > limits::packet_frame_bytes_max) return Status::too_long;
    const auto size = static_cast<std::size_t>(known);
    is_complete_ = partial_.size() == size;
    if (!is_complete_ && input.empty()) return Status::incomplete;
    const Bytes piece = input.first(std::min(input.size(), size - partial_.size()));
    input = input.subspan(piece.size());
    if (is_complete_ || piece.size() == size) {
      const Bytes whole = is_complete_ ? Bytes{partial_} : piece;
      const bool is_valid = decode_packet_frame(whole.subspan(frame_length_bytes), frame);
      return is_valid ? Status::frame : Status::malformed;
    }
    partial_.insert(partial_.end(), piece.begin(), piece.end());
  }
}

}  // namespace gossipod::wire
