#include "agent/rpc/server.h"

#include <gossipod/limits.h>
#include <netinet/in.h>
#include <netinet/tcp.h>

#include <algorithm>
#include <asio/posix/stream_descriptor.hpp>
#include <cerrno>
#include <list>
#include <utility>

#include "agent/rpc/listening_socket.h"
#include "agent/rpc/session.h"

namespace gossipod::agent::rpc {

struct Server::State : std::enable_shared_from_this<State> {
  struct Listener {
    Listener(asio::io_context& io, ListeningSocket bound)
        : socket{std::move(bound)}, watch{io, socket.descriptor()}, pause{io} {}
    ~Listener() { watch.release(); }

    ListeningSocket socket;
    asio::posix::stream_descriptor watch;
    asio::steady_timer pause;
  };

  explicit State(Session::Context shared) : context{std::move(shared)} {}

  auto accept_later(Listener& listener) {
    return [weak = weak_from_this(), &listener](const asio::error_code& error) {
      if (const auto self = weak.lock(); self && !error) self->accept(listener);
    };
  }
  void await_client(Listener& listener) {
    listener.watch.async_wait(asio::posix::descriptor_base::wait_read, accept_later(listener));
  }
  void accept(Listener& listener);
  void begin_session(int descriptor, const SocketAddress& peer);
  bool make_room();

  Session::Context context;
  std::list<Listener> listeners;
  std::vector<std::shared_ptr<Session>> sessions;  // the oldest first
};

// Not by Asio's acceptor: scripts would inherit its sockets.
void Server::State::accept(Listener& listener) {
  const SocketAddress& own = listener.socket.address();
  SocketAddress peer;
  const int descriptor =
      ::accept4(listener.socket.descriptor(), peer.get(), &peer.size, SOCK_CLOEXEC);
  if (descriptor >= 0) {
    begin_session(descriptor, own.is_unix() ? own : peer);
  } else if (errno != EAGAIN && errno != EINTR && errno != ECONNABORTED) {
    // Out of descriptors, most likely. The client still waits, so trying at once would spin.
    context.log.error("agent.ipc: Failed to accept client: " +
                      own.failure("accept", "accept4", errno).detail);
    listener.pause.expires_after(std::chrono::seconds{1});
    return listener.pause.async_wait(accept_later(listener));
  }
  await_client(listener);
}

void Server::State::begin_session(int descriptor, const SocketAddress& peer) {
  Connection::Socket socket{context.io};
  asio::error_code error;
  socket.assign({peer.storage.ss_family, 0}, descriptor, error);
  if (error) {
    ::close(descriptor);
  } else {
    socket.non_blocking(true, error);
  }
  if (error || !make_room()) {
    return context.log.warn("agent.ipc: Refused client " + peer.text() + ": " +
                            (error ? error.message() : "too many connections"));
  }
  if (!peer.is_unix()) {
    const int on = 1;
    ::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
    ::setsockopt(descriptor, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof(on));
  }
  ++context.counts.accepted;
  context.log.info("agent.ipc: Accepted client: " + peer.text());
  const auto connection = std::make_shared<Connection>(
      std::move(socket), limits::rpc_greeting_bytes_max + context.auth_token.size());
  sessions.push_back(std::make_shared<Session>(context, connection, peer.text()));
  connection->start(sessions.back());
}

// Strangers who only connect cannot lock the operator out: the oldest of them goes.
bool Server::State::make_room() {
  if (sessions.size() < limits::rpc_connections_max) return true;
  const auto stranger = std::ranges::find_if_not(sessions, &Session::admitted);
  if (stranger == sessions.end()) return false;
  sessions.erase(stranger);
  return true;
}

Server::Server(asio::io_context& io, Serf& node, Backend& backend, Log& log,
               std::string auth_token) {
  const auto forget = [this](const Session& ended) {
    std::erase_if(state_->sessions, [&](const auto& each) { return each.get() == &ended; });
  };
  state_ = std::make_shared<State>(
      Session::Context{io, node, backend, log, std::move(auth_token), forget});
}

Server::~Server() = default;

Result<std::string> Server::listen(std::string_view address) {
  auto socket = ListeningSocket::open(address);
  if (!socket) return socket.error();
  const SocketAddress bound = socket->address();
  const auto endpoint = bound.endpoint();
  if (endpoint && !endpoint->is_loopback() && state_->context.auth_token.empty()) {
    state_->context.log.warn("agent.ipc: Whoever reaches " + bound.text() +
                             " can read the keys and command the cluster; set rpc_auth");
  }
  state_->await_client(state_->listeners.emplace_back(state_->context.io, *std::move(socket)));
  return bound.text();
}

void Server::on_event(const serf::Event& event) {
  if (event.kind == serf::Event::Kind::name_lost) return;  // clients know no such event
  for (const auto& session : state_->sessions) session->on_event(event);
}

Server::Counts Server::counts() const { return state_->context.counts; }

}  // namespace gossipod::agent::rpc
