#include "runtime/posix/ready_flag.h"

#include <unistd.h>

#include <array>
#include <cstdint>

#include "runtime/posix/set_flags.h"
#include "runtime/posix/system.h"

#ifdef GOSSIPOD_HAS_EVENTFD
#include <sys/eventfd.h>
#endif

namespace gossipod::runtime {

ReadyFlag ReadyFlag::open() {
  ReadyFlag flag;
#ifdef GOSSIPOD_HAS_EVENTFD
  flag.end_ = Fd{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
#else
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) return flag;
  flag.end_ = with_flags(Fd{ends[0]});
  flag.other_end_ = with_flags(Fd{ends[1]});
#endif
  return flag;
}

// Neither call can fail, because the descriptor holds at most one value.
void ReadyFlag::set(bool up) {
  if (up == up_ || !end_) return;
  up_ = up;
  std::uint64_t number = 1;
  const Fd& in = other_end_ ? other_end_ : end_;
  const auto done =
      up ? ::write(in.get(), &number, sizeof number) : ::read(end_.get(), &number, sizeof number);
  static_cast<void>(done);
}

}  // namespace gossipod::runtime
