// UDP segmentation and receive offload: several datagrams of one size pass the kernel as one unit.
// Without them, each function reports that there is nothing to combine.
#pragma once

#include <sys/socket.h>

#include <array>
#include <cstddef>
#include <cstdint>

namespace gossipod::runtime {

// Control buffer space for a segment size, in either direction.
inline constexpr std::size_t segment_control_bytes = CMSG_SPACE(sizeof(int));
struct alignas(cmsghdr) SegmentControl {
  std::array<std::uint8_t, segment_control_bytes> bytes{};
};

// Lets the socket receive combined datagrams. Returns true if it can send them.
bool enable_segments(int descriptor);
// Makes the kernel split the message into datagrams of that size; the last may be shorter.
void set_segment_size(msghdr& header, SegmentControl& control, std::size_t bytes);
// Returns 0 if a received message is a single datagram.
[[nodiscard]] std::size_t segment_size_of(const msghdr& header);

}  // namespace gossipod::runtime
