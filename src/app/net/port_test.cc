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

void await_port(const std::shared_ptr<asio::posix::stream_descriptor>& socket,
                asio::posix::descriptor_base::wait_type event,
                const std::function<void(PortState)>& done) {
  const auto timer = std::make_shared<asio::steady_timer>(socket->get_executor());
  call_after(*timer, std::chrono::seconds{1}, [socket] { socket->cancel(); });
  socket->async_wait(event, [socket, timer, done](std::error_code cancelled) {
    int outcome = ETIMEDOUT;
    socklen_t size = sizeof(outcome);
    if (!cancelled) ::getsockopt(socket->native_handle(), SOL_SOCKET, SO_ERROR, &outcome, &size);
    timer->cancel();
    done(port_state(outcome));
  });
}

}  // namespace

void test_port(asio::io_context& io, const Endpoint& endpoint, PortProof proof,
               const std::function<void(PortState)>& done) {
  const auto addresses = SocketAddress::resolve(to_string(endpoint));  // numeric, never blocks
  if (!addresses) return done(PortState::unknown);
  const SocketAddress& address = addresses->front();
  const int descriptor =
      ::socket(address.storage.ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (descriptor < 0) return done(PortState::unknown);
  const int error = ::connect(descriptor, address.get(), address.size) == 0 ? 0 : errno;
  const auto socket = std::make_shared<asio::posix::stream_descriptor>(io, descriptor);
  if (error != 0 && error != EINPROGRESS) return done(port_state(error));
  await_port(socket, asio::posix::descriptor_base::wait_write,
             [socket, proof, done](PortState state) {
               if (state != PortState::open || proof == PortProof::accepts) return done(state);
               ::shutdown(socket->native_handle(), SHUT_WR);
               await_port(socket, asio::posix::descriptor_base::wait_read, done);
             });
}

}  // namespace gossipod::app
