#include "runtime/posix/sleep_time.h"

#include <chrono>

#include "runtime/posix/system.h"

namespace gossipod::runtime {

Duration sleep_time() {
#ifdef GOSSIPOD_HAS_BOOTTIME
  timespec with{};
  ::clock_gettime(CLOCK_BOOTTIME, &with);
  // Read this clock last, so that a delay in between can only underestimate the suspended time.
  const Duration without = std::chrono::steady_clock::now().time_since_epoch();
  return std::chrono::seconds{with.tv_sec} + Duration{with.tv_nsec} - without;
#else
  return Duration::zero();
#endif
}

}  // namespace gossipod::runtime
