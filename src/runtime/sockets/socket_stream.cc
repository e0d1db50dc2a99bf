#include "runtime/sockets/socket_stream.h"

#include <gossipod/assert.h>
#include <sys/socket.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "runtime/posix/new_socket.h"
#include "runtime/sockets/descriptors.h"
#include "runtime/sockets/sockets.h"

namespace gossipod::runtime {

bool SocketStream::connect() {
  connecting = true;
  fd_ = start_connecting(peer);
  if (fd_) return begin();
  fail(errno);
  connecting = false;
  return false;
}

bool SocketStream::adopt(Fd stream) {
  fd_ = std::move(stream);
  prepare_stream(fd_.get());
  accepted = true;
  readable = true;
  return begin();
}

bool SocketStream::finish_connecting() {
  int number = 0;
  socklen_t size = sizeof number;
  ::getsockopt(fd_.get(), SOL_SOCKET, SO_ERROR, &number, &size);
  if (number != 0) {
    fail(number);
    // Refused is whoever calls where nobody listens. This one was let in, and cut off at once.
    if (number == ECONNRESET || number == EPIPE) broken->code = Errc::busy;
    return false;
  }
  // No error and no peer: it only looked ready.
  sockaddr_storage address{};
  size = sizeof address;
  if (::getpeername(fd_.get(), reinterpret_cast<sockaddr*>(&address), &size) != 0) return false;
  connecting = false;
  return true;
}

void SocketStream::write(SharedBytes bytes) {
  GOSSIPOD_ASSERT(!finish_wanted_);
  if (bytes && !bytes->empty()) unsent_.push_back(std::move(bytes));
  written = unsent_.empty();
  flush();
}

void SocketStream::finish() {
  finish_wanted_ = true;
  flush();
}

void SocketStream::sent(std::size_t bytes) {
  offset_ += bytes;
  while (!unsent_.empty() && offset_ >= unsent_.front()->size()) {
    offset_ -= unsent_.front()->size();
    unsent_.pop_front();
    written = unsent_.empty();
  }
}

void SocketStream::send_finish() {
  if (!finish_wanted_ || finish_sent_ || !unsent_.empty()) return;
  finish_sent_ = true;
  ::shutdown(fd_.get(), SHUT_WR);
}

void SocketStream::fail(int number) {
  aborted_ |= number != EPIPE;  // EPIPE may follow an orderly close
  if (broken) return;           // a first error stays: it is closer to the cause
  broken = connection_error(peer, number);
  refused = connecting && number == ECONNREFUSED;
}

Endpoint SocketStream::local() const { return local_endpoint(fd_.get()); }

void SocketStream::start_keepalive() { enable_keepalive(fd_.get()); }

bool SocketStream::check_ended(MutableBytes scratch) {
  ssize_t got = ::recv(fd_.get(), scratch.data(), scratch.size(), MSG_DONTWAIT);
  if (got > 0) got = ::recv(fd_.get(), scratch.data(), scratch.size(), MSG_DONTWAIT);
  if (got >= 0) return got == 0;
  if (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR) return false;
  fail(errno);
  return true;
}

bool SocketStream::may_be_kept() const { return is_below_reserve(fd_.get(), 4); }

void SocketStream::reset() {
  // Closing with unfinished business and no patience is what sends an RST.
  const linger now{1, 0};
  if (fd_) ::setsockopt(fd_.get(), SOL_SOCKET, SO_LINGER, &now, sizeof now);
  drop();
}

}  // namespace gossipod::runtime
