// StateDigest: the field S of a ping, which summarizes the sender's replicated maps, and the value
// of the same field in its ack.
#pragma once

#include <gossipod/bytes.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

namespace gossipod::swim {

class StateDigest {
 public:
  static constexpr std::uint8_t same = 1;
  static constexpr std::uint8_t different = 2;

  // Without a digest, the node has no replicated state and sends neither field.
  explicit StateDigest(std::optional<std::uint64_t> digest) : size_{digest ? bytes_.size() : 0} {
    for (std::size_t i = 0; i < size_; ++i) {
      bytes_[i] = static_cast<std::uint8_t>(digest.value_or(0) >> (56 - 8 * i));
    }
  }

  [[nodiscard]] Bytes bytes() const { return Bytes{bytes_}.first(size_); }
  [[nodiscard]] std::uint8_t match(Bytes theirs) const {
    if (size_ == 0 || theirs.empty()) return 0;
    return std::ranges::equal(bytes(), theirs) ? same : different;
  }

 private:
  std::array<std::uint8_t, 8> bytes_{};
  std::size_t size_;
};

}  // namespace gossipod::swim
