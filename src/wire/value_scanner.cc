#include "wire/value_scanner.h"

#include <gossipod/assert.h>

namespace gossipod::wire {
namespace {

std::uint64_t big_endian(Bytes bytes, std::size_t width) {
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < width; ++i) value = value << 8 | bytes[i];
  return value;
}

}  // namespace

ValueScanner::ValueScanner(std::size_t depth_max, std::size_t items_max)
    : depth_max_{depth_max}, items_max_{items_max} {
  GOSSIPOD_ASSERT(depth_max <= depth_most);
}

ValueScanner::Head ValueScanner::head(Bytes bytes) {
  const std::uint8_t first = bytes[0];
  const auto plain = [](std::uint64_t size) { return Head{.bytes = size}; };
  const auto many = [](std::uint64_t size, std::uint64_t children) {
    return Head{.bytes = size, .children = children, .container = true};
  };
  if (first < 0x80 || first >= 0xe0) return plain(1);
  if (first < 0x90) return many(1, 2 * (first & 0x0fu));
  if (first < 0xa0) return many(1, first & 0x0fu);
  if (first < 0xc0) return plain(1 + (first & 0x1fu));

  // How many bytes of length follow the first byte, for 0xc0 and up.
  static constexpr std::array<std::uint8_t, 32> widths{
      0, 0, 0, 0, 1, 2, 4, 1, 2, 4, 0, 0, 0, 0, 0, 0,   // nil, bool, bin, ext, float, uint
      0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 4, 2, 4, 2, 4};  // int, fixext, str, array, map
  // The bytes that do not depend on the length: the first byte, an ext's type, a fixed-size value.
  static constexpr std::array<std::uint8_t, 32> fixed{
      1, 0, 1, 1, 1, 1, 1, 2,  2,  2, 5, 9, 2, 3, 5, 9,     // nil, bool, bin, ext, float, uint
      2, 3, 5, 9, 3, 4, 6, 10, 18, 1, 1, 1, 1, 1, 1, 1};    // int, fixext, str, array, map
  if (first == 0xc1) return {.status = Status::malformed};  // unused by MessagePack
  const std::size_t width = widths[first - 0xc0];
  if (bytes.size() <= width) return {.status = Status::more};
  const std::uint64_t length = big_endian(bytes.subspan(1), width);
  if (first >= 0xde) return many(1 + width, 2 * length);  // map
  if (first >= 0xdc) return many(1 + width, length);      // array
  return plain(fixed[first - 0xc0] + width + length);
}

ValueScanner::Status ValueScanner::scan(Bytes bytes) {
  while (true) {
    if (at_ >= bytes.size()) return Status::more;
    const Head next = head(bytes.subspan(at_));
    if (next.status != Status::whole) return next.status;
    if (items_ == items_max_ || (next.container && depth_ == depth_max_)) return Status::malformed;
    if (next.bytes > bytes.size() - at_) return Status::more;
    at_ += static_cast<std::size_t>(next.bytes);
    ++items_;
    if (next.container) left_[depth_++] = next.children;
    // A value may be the last one of several containers at once.
    while (depth_ > 0 && left_[depth_ - 1] == 0) --depth_;
    if (depth_ == 0) return Status::whole;
    --left_[depth_ - 1];
  }
}

}  // namespace gossipod::wire
