// Kernel receive timestamps of datagrams. They use the wall clock, which every system supports.
#pragma once

#include <sys/socket.h>
#include <sys/time.h>

#include <cstddef>
#include <ctime>
#include <optional>

namespace gossipod::runtime {

// Control buffer space for a timestamp in either format.
inline constexpr std::size_t stamp_bytes = CMSG_SPACE(sizeof(timespec));
static_assert(stamp_bytes >= CMSG_SPACE(sizeof(timeval)));

// Enables timestamps if the system supports them.
void ask_for_stamps(int descriptor);

[[nodiscard]] std::optional<timespec> stamp_of(const msghdr& header);

}  // namespace gossipod::runtime
