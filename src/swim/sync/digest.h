// Digest: what a node believes of everybody, as one number of 32 bits: the sum of a part for each
// member that lives, or is suspected. Two nodes that believe the same have the same digest; of two
// that differ, the difference says what one has missed: see RecentChanges.
//
// Metadata and address follow from the incarnation. The dead have no part, so that forgetting them
// changes nothing. All nodes compute the same parts, for ever: another hash would need another key
// on the wire.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/numbers.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace gossipod::swim {

inline constexpr std::uint64_t golden_ratio = 0x9e37'79b9'7f4a'7c15u;

// FNV-1a, mixed: each bit of the result depends on all of the name.
[[nodiscard]] constexpr std::uint64_t common_hash(std::string_view name) {
  std::uint64_t hash = 0xcbf2'9ce4'8422'2325u;
  for (const char letter : name) {
    hash = (hash ^ static_cast<std::uint8_t>(letter)) * 0x0000'0100'0000'01b3u;
  }
  return (hash ^ (hash >> 31)) * golden_ratio;
}

// Mixed well, or going from one incarnation to the next would move all digests by the same amount,
// whoever did it (splitmix64).
[[nodiscard]] constexpr std::uint32_t digest_part(std::string_view name, Incarnation incarnation) {
  std::uint64_t x = (common_hash(name) >> 32) * golden_ratio + incarnation.value();
  x = (x ^ (x >> 30)) * 0xbf58'476d'1ce4'e5b9u;
  x = (x ^ (x >> 27)) * 0x94d0'49bb'1331'11ebu;
  return static_cast<std::uint32_t>((x ^ (x >> 31)) >> 16);
}

// Four bytes on the wire, the highest first.
[[nodiscard]] constexpr std::array<std::uint8_t, 4> to_bytes(std::uint32_t value) {
  return {static_cast<std::uint8_t>(value >> 24), static_cast<std::uint8_t>(value >> 16),
          static_cast<std::uint8_t>(value >> 8), static_cast<std::uint8_t>(value)};
}
[[nodiscard]] constexpr std::uint32_t from_bytes(std::span<const std::uint8_t, 4> bytes) {
  return std::uint32_t{bytes[0]} << 24 | std::uint32_t{bytes[1]} << 16 |
         std::uint32_t{bytes[2]} << 8 | bytes[3];
}

// What a ping or an ack says of everybody: nothing, a digest, or that it is the same.
class DigestField {
 public:
  constexpr DigestField() = default;
  constexpr explicit DigestField(std::uint32_t digest) : bytes_{to_bytes(digest)}, size_{4} {}
  [[nodiscard]] static constexpr DigestField same() {
    DigestField field;
    field.size_ = 1;
    return field;
  }
  [[nodiscard]] constexpr Bytes bytes() const { return Bytes{bytes_}.first(size_); }

  [[nodiscard]] static constexpr std::optional<std::uint32_t> read(Bytes field) {
    if (field.size() != 4) return std::nullopt;
    return from_bytes(field.first<4>());
  }
  [[nodiscard]] static constexpr bool is_same(Bytes field) { return field.size() == 1; }

 private:
  std::array<std::uint8_t, 4> bytes_{};
  std::size_t size_ = 0;
};

}  // namespace gossipod::swim
