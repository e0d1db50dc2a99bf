#include "app/net/acceptor.h"

#include <netinet/in.h>
#include <netinet/tcp.h>

#include <cerrno>
#include <tuple>
#include <utility>

namespace gossipod::app {

Acceptor::Acceptor(asio::io_context& io, ListeningSocket socket, OnClient on_client,
                   OnError on_error)
    : socket_{std::move(socket)},
      on_client_{std::move(on_client)},
      on_error_{std::move(on_error)},
      watch_{io, socket_.descriptor()},
      backoff_{io} {
  watch_.async_wait(asio::posix::descriptor_base::wait_read, accept_handler());
}

std::function<void(std::error_code)> Acceptor::accept_handler() {
  return [this, alive = std::weak_ptr{alive_}](std::error_code error) {
    if (!error && !alive.expired()) accept();
  };
}

void Acceptor::accept() {
  const SocketAddress& own = socket_.address();
  SocketAddress peer;
  const int descriptor =
      ::accept4(socket_.descriptor(), peer.get(), &peer.size, SOCK_CLOEXEC | SOCK_NONBLOCK);
  if (descriptor >= 0) {
    if (!own.is_unix()) {
      const int on = 1;
      ::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
      ::setsockopt(descriptor, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof(on));
    }
    ClientSocket client{watch_.get_executor()};
    std::error_code error;
    std::ignore = client.assign({own.storage.ss_family, 0}, descriptor, error);
    if (error) {
      ::close(descriptor);
    } else {
      std::ignore = client.non_blocking(true, error);
    }
    if (error) {
      on_error_(own.failure("accept", "assign", error.value()));
    } else {
      on_client_(std::move(client), own.is_unix() ? own : peer);
    }
  } else if (errno != EAGAIN && errno != EINTR && errno != ECONNABORTED) {
    // Probably out of descriptors. The connection stays queued, so retrying now would spin.
    on_error_(own.failure("accept", "accept4", errno));
    backoff_.expires_after(std::chrono::seconds{1});
    return backoff_.async_wait(accept_handler());
  }
  watch_.async_wait(asio::posix::descriptor_base::wait_read, accept_handler());
}

}  // namespace gossipod::app
