#include "agent/outlets/dns/tcp_server.h"

#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <asio/generic/stream_protocol.hpp>
#include <asio/posix/stream_descriptor.hpp>
#include <asio/read.hpp>
#include <asio/steady_timer.hpp>
#include <asio/write.hpp>
#include <cerrno>
#include <utility>

#include "agent/outlets/limits.h"

namespace gossipod::agent::outlets::dns {

struct TcpServer::Listener {
  Listener(asio::io_context& io, rpc::ListeningSocket bound)
      : socket{std::move(bound)}, watch{io, socket.descriptor()}, pause{io} {}
  ~Listener() { watch.release(); }

  rpc::ListeningSocket socket;
  asio::posix::stream_descriptor watch;
  asio::steady_timer pause;
};

// Reads the next query only when the last answer is written, so it holds one message at most.
class TcpServer::Connection : public std::enable_shared_from_this<Connection> {
 public:
  using Socket = asio::generic::stream_protocol::socket;

  Connection(TcpServer& server, Socket socket, const Client& client)
      : server_{server}, socket_{std::move(socket)}, deadline_{server.io_}, client_{client} {}

  // One deadline covers a query and its answer. Single bytes do not extend it.
  void read_length() {
    deadline_.expires_after(limits::dns_idle_time);
    deadline_.async_wait([self = shared_from_this()](const asio::error_code& error) {
      if (!error && self->deadline_.expiry() <= Clock::now()) self->close();
    });
    read(2, &Connection::read_query);
  }

  void close() {
    if (!socket_.is_open()) return;
    asio::error_code ignored;
    socket_.close(ignored);
    deadline_.cancel();
    std::erase(server_.connections_, shared_from_this());
  }

  // The lowest makes room: clients that we refuse anyway, then the one idle longest.
  [[nodiscard]] std::pair<bool, Clock::time_point> rank() const {
    return {server_.responder_.allows(client_), deadline_.expiry()};
  }

 private:
  using Step = void (Connection::*)();

  auto then(Step step) {
    return [self = shared_from_this(), step](const asio::error_code& error, std::size_t) {
      if (error || !self->socket_.is_open()) return self->close();
      (*self.*step)();
    };
  }

  void read(std::size_t size, Step next) {
    buffer_.resize(size);
    buffer_.shrink_to_fit();
    asio::async_read(socket_, asio::buffer(buffer_), then(next));
  }

  void read_query() {
    const std::size_t size = DnsReader{buffer_}.number(2);
    if (size > query_size_max) return close();
    read(size, &Connection::write_answer);
  }

  void write_answer() {
    const std::string response = server_.responder_.respond(buffer_, client_, Clock::now());
    if (response.empty()) return close();
    buffer_ = dns_numbers({response.size()}) + response;
    asio::async_write(socket_, asio::buffer(buffer_), then(&Connection::read_length));
  }

  TcpServer& server_;
  Socket socket_;
  asio::steady_timer deadline_;
  Client client_;
  std::string buffer_;
};

TcpServer::TcpServer(asio::io_context& io, Responder& responder) : io_{io}, responder_{responder} {}

TcpServer::~TcpServer() {
  while (!connections_.empty()) connections_.back()->close();
}

void TcpServer::listen(rpc::ListeningSocket socket) {
  // Connections inherit both. The kernel would else hold megabytes for one that does not read.
  const int on = 1;
  const int send_buffer_size = tcp_size;
  ::setsockopt(socket.descriptor(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
  ::setsockopt(socket.descriptor(), SOL_SOCKET, SO_SNDBUF, &send_buffer_size, sizeof(int));
  await_client(*listeners_.emplace_back(std::make_unique<Listener>(io_, std::move(socket))));
}

void TcpServer::await_client(Listener& listener) {
  listener.watch.async_wait(asio::posix::descriptor_base::wait_read,
                            [this, &listener](const asio::error_code& error) {
                              if (!error) accept(listener);
                            });
}

// Not by Asio's acceptor: scripts would inherit its sockets.
void TcpServer::accept(Listener& listener) {
  rpc::SocketAddress remote;
  const int descriptor =
      ::accept4(listener.socket.descriptor(), remote.get(), &remote.size, SOCK_CLOEXEC);
  if (descriptor >= 0) {
    serve(descriptor, remote);
  } else if (errno != EAGAIN && errno != EINTR && errno != ECONNABORTED) {
    // Without a free descriptor, trying at once would spin.
    listener.pause.expires_after(std::chrono::seconds{1});
    return listener.pause.async_wait([this, &listener](const asio::error_code& error) {
      if (!error) await_client(listener);
    });
  }
  await_client(listener);
}

void TcpServer::serve(int descriptor, const rpc::SocketAddress& remote) {
  Connection::Socket socket{io_};
  asio::error_code error;
  socket.assign({remote.storage.ss_family, 0}, descriptor, error);
  if (error) {
    ::close(descriptor);
    return;
  }
  rpc::SocketAddress local;
  if (::getsockname(descriptor, local.get(), &local.size) != 0) return;
  const Client client{*remote.endpoint(), *local.endpoint(), true};
  connections_.push_back(std::make_shared<Connection>(*this, std::move(socket), client));
  connections_.back()->read_length();
  if (connections_.size() > limits::dns_connections)
    (*std::ranges::min_element(connections_, {}, &Connection::rank))->close();
}

}  // namespace gossipod::agent::outlets::dns
