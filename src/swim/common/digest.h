// Digest: a 32-bit summary of the member list, computed as the sum of one hash per alive or suspect
// member. Equal lists have equal digests, and the difference between two digests identifies the
// missed changes; see RecentChanges.
//
// The incarnation covers metadata and address. Dead members do not contribute, so reaping them does
// not change the digest. The hash is part of the wire format: changing it requires a new field.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/numbers.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "base/hash.h"

namespace gossipod::swim {

// FNV-1a with a final mix, so that every bit depends on the whole name.
[[nodiscard]] constexpr std::uint64_t common_hash(std::string_view name) {
  const std::uint64_t hash = fnv(name);
  return (hash ^ (hash >> 31)) * golden_ratio;
}

// Mixed with SplitMix64. Otherwise an incarnation increment would change the digest by the same
// amount for every member.
[[nodiscard]] constexpr std::uint32_t digest_part(std::string_view name, Incarnation incarnation) {
  const std::uint64_t x = (common_hash(name) >> 32) * golden_ratio + incarnation.value();
  return static_cast<std::uint32_t>(split_mix(x) >> 16);
}

// The big-endian wire encoding.
[[nodiscard]] constexpr std::array<std::uint8_t, 4> to_bytes(std::uint32_t value) {
  return {static_cast<std::uint8_t>(value >> 24), static_cast<std::uint8_t>(value >> 16),
          static_cast<std::uint8_t>(value >> 8), static_cast<std::uint8_t>(value)};
}
[[nodiscard]] constexpr std::uint32_t from_bytes(std::span<const std::uint8_t, 4> bytes) {
  return std::uint32_t{bytes[0]} << 24 | std::uint32_t{bytes[1]} << 16 |
         std::uint32_t{bytes[2]} << 8 | bytes[3];
}

// The digest field of a ping or ack: absent, a digest, or a marker that the digests are equal.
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
