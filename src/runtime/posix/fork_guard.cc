#include "runtime/posix/fork_guard.h"

#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <cstddef>
#include <utility>
#include <vector>

namespace gossipod::runtime {
namespace {

// Limits the delay of fork() if the child does not run, for example under a debugger.
constexpr int child_timeout_milliseconds = 1000;

// Has no destructor, because loop threads may still run while the process exits.
struct Registry {
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  std::vector<bool>* registered = nullptr;  // by descriptor; freed with the last one
  std::size_t count = 0;
  std::atomic<std::uint32_t> generation{1};
  // During a fork: a pipe that the child closes when it has released the descriptors.
  std::array<int, 2> handshake{-1, -1};
  int cancel_state = 0;  // of the thread that forks
};

constinit Registry registry;  // NOLINT(cppcoreguidelines-avoid-non-const-global-variables)

// close() and poll() are cancellation points, and a cancelled thread would keep the mutex.
int disable_cancellation() {
  int state = 0;
  ::pthread_setcancelstate(PTHREAD_CANCEL_DISABLE, &state);
  return state;
}

void restore_cancellation(int state) { ::pthread_setcancelstate(state, &state); }

// An unbound datagram socket can be polled and is never readable.
int open_placeholder() {
  for (const int family : {AF_UNIX, AF_INET, AF_INET6}) {
    if (const int placeholder = ::socket(family, SOCK_DGRAM, 0); placeholder >= 0) {
      return placeholder;
    }
  }
  return -1;
}

// Async-signal-safe. It only drops the child's references: shutdown() or a socket option would
// also affect the parent.
void replace_registered() {
  std::vector<bool>& registered = *registry.registered;
  int placeholder = -1;
  bool placeholder_is_spare = true;  // its own number is not a registered one
  for (std::size_t number = 0; number < registered.size(); ++number) {
    if (!registered[number]) continue;
    registered[number] = false;
    const int descriptor = static_cast<int>(number);
    // Closed first, so that there is room for the placeholder at the descriptor limit.
    ::close(descriptor);
    if (placeholder < 0) placeholder = open_placeholder();
    if (placeholder == descriptor) placeholder_is_spare = false;
    if (::dup2(placeholder, descriptor) >= 0) ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
  }
  if (placeholder >= 0 && placeholder_is_spare) ::close(placeholder);
  registry.count = 0;
}

void before_fork() {
  const int error = errno;
  const int cancel_state = disable_cancellation();
  ::pthread_mutex_lock(&registry.mutex);
  registry.cancel_state = cancel_state;
  if (registry.count > 0 && ::pipe(registry.handshake.data()) == 0) {
    for (const int end : registry.handshake) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  } else {
    registry.handshake = {-1, -1};
  }
  errno = error;
}

// Waits for the child, so that the parent can stop a node and bind its port again as soon as
// fork() returns. If fork() failed, the pipe has no writer left and the wait ends at once.
void in_parent() {
  const int error = errno;
  const auto [read_end, write_end] = registry.handshake;
  const int cancel_state = registry.cancel_state;
  if (write_end >= 0) ::close(write_end);
  ::pthread_mutex_unlock(&registry.mutex);
  if (read_end >= 0) {
    pollfd closed{.fd = read_end, .events = POLLIN, .revents = 0};
    // Shorter after each signal, so that a periodic timer cannot extend the wait forever.
    int timeout = child_timeout_milliseconds;
    while (::poll(&closed, 1, timeout) < 0 && errno == EINTR && timeout > 0) timeout /= 2;
    ::close(read_end);
  }
  restore_cancellation(cancel_state);
  errno = error;
}

void in_child() {
  const int error = errno;
  registry.generation.fetch_add(1, std::memory_order_relaxed);
  if (registry.count > 0) replace_registered();
  for (const int end : registry.handshake) {
    if (end >= 0) ::close(end);
  }
  const int cancel_state = registry.cancel_state;
  ::pthread_mutex_unlock(&registry.mutex);
  restore_cancellation(cancel_state);
  errno = error;
}

// Installed at load time: a first use could race with a fork on another thread. The C library
// removes the handlers when dlclose() unloads this code.
[[maybe_unused]] const int installed = ::pthread_atfork(before_fork, in_parent, in_child);

}  // namespace

ForkGuard::ForkGuard() {
  const int error = errno;
  cancel_state_ = disable_cancellation();
  ::pthread_mutex_lock(&registry.mutex);
  errno = error;
}

ForkGuard::~ForkGuard() {
  const int error = errno;
  ::pthread_mutex_unlock(&registry.mutex);
  restore_cancellation(cancel_state_);
  errno = error;
}

// These two are members so that they cannot be called without the lock.
// NOLINTBEGIN(readability-convert-member-functions-to-static)
void ForkGuard::add(int descriptor) const {
  const auto number = static_cast<std::size_t>(descriptor);
  if (registry.registered == nullptr) registry.registered = new std::vector<bool>;
  if (number >= registry.registered->size()) registry.registered->resize(number + 1);
  (*registry.registered)[number] = true;
  ++registry.count;
}

void ForkGuard::remove(int descriptor) const {
  (*registry.registered)[static_cast<std::size_t>(descriptor)] = false;
  if (--registry.count == 0) delete std::exchange(registry.registered, nullptr);
}
// NOLINTEND(readability-convert-member-functions-to-static)

std::uint32_t fork_generation() { return registry.generation.load(std::memory_order_relaxed); }

}  // namespace gossipod::runtime
