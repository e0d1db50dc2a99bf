#include "app/net/port_test.h"

#include <sys/socket.h>

#include <asio/posix/stream_descriptor.hpp>
#include <cerrno>
#include <memory>

#include "app/net/on_io.h"
#include "app/net/socket_address.h"

namespace gossipod::app {
namespace {

PortState port_state(int error) {
  if (error == 0 || error == ECONNRESET) return PortState::open;
  return error == ECONNREFUSED ? PortState::refused : PortState::silent;
}

}  // namespace

void test_port(asio::io_context& io, const Endpoint& endpoint,
               const std::function<void(PortState)>& done) {
  const auto addresses = SocketAddress::resolve(to_string(endpoint));  // numeric, never blocks
  if (!addresses) return done(PortState::unknown);
  const SocketAddress& address = addresses->front();
  const int descriptor =
      ::socket(address.storage.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (descriptor < 0) return done(PortState::unknown);
  const int error = ::connect(descriptor, address.get(), address.size) == 0 ? 0 : errno;
  const auto socket = std::make_shared<asio::posix::stream_descriptor>(io, descriptor);
  if (error != EINPROGRESS) return done(port_state(error));

  const auto timer = std::make_shared<asio::steady_timer>(io);
  call_after(*timer, std::chrono::seconds{1}, [socket] { socket->cancel(); });
  socket->async_wait(
      asio::posix::descriptor_base::wait_write, [socket, timer, done](std::error_code cancelled) {
        int outcome = ETIMEDOUT;
        socklen_t size = sizeof(outcome);
        if (!cancelled)
          ::getsockopt(socket->native_handle(), SOL_SOCKET, SO_ERROR, &outcome, &size);
        timer->cancel();
        done(port_state(outcome));
      });
}

}  // namespace gossipod::app
