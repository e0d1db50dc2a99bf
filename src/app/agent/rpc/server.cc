#include "app/agent/rpc/server.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <list>
#include <utility>

#include "app/agent/rpc/session.h"
#include "app/net/acceptor.h"

namespace gossipod::app::agent::rpc {

struct Server::State {
  explicit State(Session::Context shared) : context{std::move(shared)} {}

  void begin_session(int descriptor, const SocketAddress& peer);
  bool make_room();

  Session::Context context;
  std::list<Acceptor> acceptors;
  std::vector<std::shared_ptr<Session>> sessions;  // the oldest first
};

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
  state_->acceptors.emplace_back(
      state_->context.io, *std::move(socket),
      [this](int descriptor, const SocketAddress& peer) {
        state_->begin_session(descriptor, peer);
      },
      [this](const Error& error) {
        state_->context.log.error("agent.ipc: Failed to accept client: " + error.detail);
      });
  return bound.text();
}

void Server::on_event(const serf::Event& event) {
  if (event.kind == serf::Event::Kind::name_lost) return;  // clients know no such event
  for (const auto& session : state_->sessions) session->on_event(event);
}

Server::Counts Server::counts() const { return state_->context.counts; }

}  // namespace gossipod::app::agent::rpc
