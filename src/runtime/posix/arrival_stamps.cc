#include "runtime/posix/arrival_stamps.h"

#include <cstring>

#include "runtime/posix/system.h"

namespace gossipod::runtime {
namespace {

void switch_on(int descriptor, int option, int value = 1) {
  ::setsockopt(descriptor, SOL_SOCKET, option, &value, sizeof value);
}

template <class Stamp>
Stamp read_stamp(const cmsghdr& part) {
  Stamp stamp{};
  std::memcpy(&stamp, CMSG_DATA(&part), sizeof stamp);
  return stamp;
}

std::optional<timespec> stamp_in(const cmsghdr& part) {
  if (part.cmsg_level != SOL_SOCKET) return std::nullopt;
#ifdef GOSSIPOD_HAS_TIMESTAMPNS
  if (part.cmsg_type == SCM_TIMESTAMPNS) return read_stamp<timespec>(part);
#elifdef GOSSIPOD_HAS_STAMP_CLOCK
  if (part.cmsg_type == SCM_REALTIME) return read_stamp<timespec>(part);
#else
  if (part.cmsg_type == SCM_TIMESTAMP) {
    const auto stamp = read_stamp<timeval>(part);
    return timespec{stamp.tv_sec, 1000 * stamp.tv_usec};
  }
#endif
  return std::nullopt;
}

}  // namespace

void ask_for_stamps(int descriptor) {
#ifdef GOSSIPOD_HAS_TIMESTAMPNS
  switch_on(descriptor, SO_TIMESTAMPNS);
#else
  switch_on(descriptor, SO_TIMESTAMP);
#endif
#ifdef GOSSIPOD_HAS_STAMP_CLOCK
  switch_on(descriptor, SO_TS_CLOCK, SO_TS_REALTIME);
#endif
}

std::optional<timespec> stamp_of(const msghdr& header) {
  for (const cmsghdr* part = CMSG_FIRSTHDR(&header); part != nullptr;
       part = CMSG_NXTHDR(const_cast<msghdr*>(&header), const_cast<cmsghdr*>(part))) {
    if (const auto stamp = stamp_in(*part)) return stamp;
  }
  return std::nullopt;
}

}  // namespace gossipod::runtime
