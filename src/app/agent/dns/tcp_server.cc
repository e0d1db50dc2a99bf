#include "app/agent/dns/tcp_server.h"

#include <sys/socket.h>

#include <algorithm>
#include <asio/read.hpp>
#include <asio/steady_timer.hpp>
#include <asio/write.hpp>
#include <utility>

#include "app/agent/catalog/limits.h"

namespace gossipod::app::agent::dns {

// Reads the next query only after writing the last answer, so it buffers at most one message.
class TcpServer::Connection : public std::enable_shared_from_this<Connection> {
 public:
  Connection(TcpServer& server, ClientSocket socket, const Client& client)
      : server_{server}, socket_{std::move(socket)}, deadline_{server.io_}, client_{client} {}

  // One deadline covers a query and its answer. Partial reads do not extend it.
  void read_length() {
    deadline_.expires_after(client_limits::dns_idle_time);
    deadline_.async_wait([self = shared_from_this()](const asio::error_code& error) {
      if (!error && self->deadline_.expiry() <= Clock::now()) self->close();
    });
    read(2, &Connection::read_query);
  }

  void close() {
    if (!socket_.is_open()) return;
    asio::error_code ignored;
    std::ignore = socket_.close(ignored);
    deadline_.cancel();
    std::erase(server_.connections_, shared_from_this());
  }

  // Eviction order, lowest first: clients outside dns_allow, then the longest idle.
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
  ClientSocket socket_;
  asio::steady_timer deadline_;
  Client client_;
  std::string buffer_;
};

TcpServer::TcpServer(asio::io_context& io, Responder& responder, Warn warn)
    : io_{io}, responder_{responder}, warn_{std::move(warn)} {}

TcpServer::~TcpServer() {
  while (!connections_.empty()) connections_.back()->close();
}

void TcpServer::listen(ListeningSocket socket) {
  // Connections inherit this. Otherwise the kernel buffers megabytes for a client that never reads.
  const int send_buffer_size = tcp_size;
  ::setsockopt(socket.descriptor(), SOL_SOCKET, SO_SNDBUF, &send_buffer_size, sizeof(int));
  acceptors_.emplace_back(io_, std::move(socket), std::bind_front(&TcpServer::serve, this),
                          [this](const Error& error) { warn_(error.detail); });
}

void TcpServer::serve(ClientSocket socket, const SocketAddress& remote) {
  SocketAddress local;
  if (::getsockname(socket.native_handle(), local.get(), &local.size) != 0) return;
  const Client client{*remote.endpoint(), *local.endpoint(), true};
  connections_.push_back(std::make_shared<Connection>(*this, std::move(socket), client));
  connections_.back()->read_length();
  if (connections_.size() > client_limits::dns_connections)
    (*std::ranges::min_element(connections_, {}, &Connection::rank))->close();
}

}  // namespace gossipod::app::agent::dns
