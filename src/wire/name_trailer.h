// The name trailer follows the last part of a compound message, where memberlist does not read.
// It names the sender of the user messages in that compound. A compound without parts
// is an announcement, which carries a name that did not fit beside its message. That message has a
// short trailer, which consists of the tag alone.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/limits.h>
#include <gossipod/wire/message.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "wire/reader.h"
#include "wire/writer.h"

namespace gossipod::wire {

inline constexpr std::uint8_t name_trailer_tag = 0xc1;
// Stands for a name that is in an announcement.
inline constexpr std::string_view announced_name{"\0", 1};

struct NameTrailer {
  std::string_view name{};
  std::int64_t number = 0;  // as Nack::announced
};

// Other announcements are for broadcasts and reliable messages.
[[nodiscard]] constexpr bool names_a_datagram(std::int64_t number) {
  return number >= 0 && std::cmp_less_equal(number, UINT32_MAX);
}

// What a name adds to a msgpack map, with its key.
[[nodiscard]] constexpr std::size_t name_field_bytes(std::string_view name) {
  if (name.empty()) return 0;
  return name.size() + (name.size() < 32 ? 3 : 5);
}

// Returns an empty name if a peer's is too long.
[[nodiscard]] constexpr std::string_view checked_name(std::string_view name) {
  return name.size() <= limits::name_bytes_max ? name : std::string_view{};
}

// The name is empty if `bytes` are no trailer.
[[nodiscard]] inline NameTrailer read_name_trailer(Bytes bytes) {
  if (bytes.empty() || bytes[0] != name_trailer_tag) return {};
  if (bytes.size() == 1) return {announced_name};
  Reader in{bytes.subspan(1)};
  const NameTrailer trailer{as_text(in.blob()),
                            static_cast<std::int64_t>(in.unsigned_integer(UINT64_MAX))};
  return in.ok() ? trailer : NameTrailer{};
}

// The name is empty if `packet` is no announcement.
[[nodiscard]] inline NameTrailer read_announcement(Bytes packet) {
  if (packet.size() < 2 || Type{packet[0]} != Type::compound || packet[1] != 0) return {};
  const NameTrailer trailer = read_name_trailer(packet.subspan(2));
  return trailer.name == announced_name ? NameTrailer{} : trailer;
}

// Adds the trailer to the packet of `size` bytes in `out`. With size 0 that yields an announcement.
// Returns the new size, or 0 if it does not fit, which leaves the packet unchanged.
[[nodiscard]] inline std::size_t append_name_trailer(MutableBytes out, std::size_t size,
                                                     const NameTrailer& trailer) {
  constexpr auto compound = static_cast<std::uint8_t>(Type::compound);
  const std::uint8_t parts = size == 0 ? 0 : 1;
  const std::size_t head = size > 0 && out[0] == compound ? 0 : 2 + 2 * std::size_t{parts};
  Writer end{out.subspan(std::min(head + size, out.size()))};
  end.byte(name_trailer_tag);
  if (trailer.name != announced_name) {
    end.text(trailer.name).unsigned_integer(static_cast<std::uint64_t>(trailer.number));
  }
  if (!end.ok()) return 0;
  if (head > 0) {
    std::ranges::copy_backward(out.first(size), out.first(head + size).end());
    const std::array header{compound, parts, static_cast<std::uint8_t>(size >> 8U),
                            static_cast<std::uint8_t>(size)};
    std::ranges::copy(std::span{header}.first(head), out.begin());
  }
  return head + size + end.size();
}

[[nodiscard]] inline std::vector<std::uint8_t> encode_announcement(const NameTrailer& trailer) {
  std::vector<std::uint8_t> bytes(limits::packet_bytes_min);
  bytes.resize(append_name_trailer(bytes, 0, trailer));
  return bytes;
}

}  // namespace gossipod::wire
