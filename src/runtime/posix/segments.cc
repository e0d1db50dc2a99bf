#include "runtime/posix/segments.h"

#include <cstring>

#include "runtime/posix/system.h"

namespace gossipod::runtime {

#ifdef GOSSIPOD_HAS_SEGMENTS

bool enable_segments(int descriptor) {
  int value = 1;
  ::setsockopt(descriptor, IPPROTO_UDP, UDP_GRO, &value, sizeof value);
  // A kernel without the option would ignore the size, and send one long datagram.
  socklen_t size = sizeof value;
  return ::getsockopt(descriptor, IPPROTO_UDP, UDP_SEGMENT, &value, &size) == 0;
}

void set_segment_size(msghdr& header, SegmentControl& control, std::size_t bytes) {
  const auto size = static_cast<std::uint16_t>(bytes);
  header.msg_control = control.bytes.data();
  header.msg_controllen = CMSG_SPACE(sizeof size);
  auto* const part = reinterpret_cast<cmsghdr*>(control.bytes.data());
  part->cmsg_level = IPPROTO_UDP;
  part->cmsg_type = UDP_SEGMENT;
  part->cmsg_len = CMSG_LEN(sizeof size);
  std::memcpy(CMSG_DATA(part), &size, sizeof size);
}

std::size_t segment_size_of(const msghdr& header) {
  msghdr copy = header;  // the macros take no constant one
  for (cmsghdr* part = CMSG_FIRSTHDR(&copy); part != nullptr; part = CMSG_NXTHDR(&copy, part)) {
    if (part->cmsg_level != IPPROTO_UDP || part->cmsg_type != UDP_GRO) continue;
    int size = 0;
    std::memcpy(&size, CMSG_DATA(part), sizeof size);
    return size > 0 ? static_cast<std::size_t>(size) : 0;
  }
  return 0;
}

#else

bool enable_segments(int /*descriptor*/) { return false; }
void set_segment_size(msghdr& /*header*/, SegmentControl& /*control*/, std::size_t /*bytes*/) {}
std::size_t segment_size_of(const msghdr& /*header*/) { return 0; }

#endif

}  // namespace gossipod::runtime
