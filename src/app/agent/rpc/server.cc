#include "app/agent/rpc/server.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <list>
#include <utility>

#include "app/agent/rpc/session.h"
#include "app/net/acceptor.h"
#include "app/net/local_peers.h"

namespace gossipod::app::agent::rpc {

struct Server::State {
  explicit State(Session::Context shared) : context{std::move(shared)} {}

  void begin_session(ClientSocket socket, const SocketAddress& peer);

  Session::Context context;
  LocalPeers local_peers;
  std::list<Acceptor> acceptors;
  std::vector<std::shared_ptr<Session>> sessions;  // oldest first
};

void Server::State::begin_session(ClientSocket socket, const SocketAddress& peer) {
  const bool allowed = peer.is_unix() || !context.auth_token.empty() ||
                       is_root_or_self(local_peers.user_of(socket.native_handle()));
  if (sessions.size() >= limits::rpc_connections_max) {
    // Evict the oldest refused session, or else the oldest unauthenticated one, so that such
    // clients cannot lock out the operator.
    auto oldest = std::ranges::find_if_not(sessions, &Session::allowed);
    if (oldest == sessions.end() && allowed)
      oldest = std::ranges::find_if_not(sessions, &Session::admitted);
    if (oldest == sessions.end())
      return context.log.warn("agent.ipc: Refused client " + peer.text() +
                              ": too many connections");
    sessions.erase(oldest);
  }
  if (allowed) {
    ++context.counts.accepted;
    context.log.info("agent.ipc: Accepted client: " + peer.text());
  } else {
    context.log.warn("agent.ipc: Refused client " + peer.text() + ": " +
                     std::string{Session::refusal});
  }
  const auto connection = std::make_shared<Connection>(
      std::move(socket), limits::rpc_greeting_bytes_max + context.auth_token.size());
  sessions.push_back(std::make_shared<Session>(context, connection, peer.text(), allowed));
  connection->start(sessions.back());
}

Server::Server(asio::io_context& io, Serf& node, const Config& config, Backend& backend, Log& log,
               std::string auth_token) {
  const auto forget = [this](const Session& ended) {
    std::erase_if(state_->sessions, [&](const auto& each) { return each.get() == &ended; });
  };
  state_ = std::make_shared<State>(
      Session::Context{io, node, config, backend, log, std::move(auth_token), forget});
}

Server::~Server() = default;

Result<std::string> Server::listen(std::string_view address) {
  auto socket = ListeningSocket::open_dual_stack(address);
  if (!socket) return socket.error();
  const SocketAddress bound = socket->address();
  const auto endpoint = bound.endpoint();
  if (endpoint && !endpoint->is_loopback() && state_->context.auth_token.empty()) {
    state_->context.log.warn("agent.ipc: Other hosts cannot use " + bound.text() +
                             "; set rpc_auth");
  }
  state_->acceptors.emplace_back(
      state_->context.io, *std::move(socket), std::bind_front(&State::begin_session, state_.get()),
      [this](const Error& error) {
        state_->context.log.error("agent.ipc: Failed to accept client: " + error.detail);
      });
  return bound.text();
}

void Server::on_event(const serf::Event& event) {
  if (event.kind == serf::Event::Kind::name_lost) return;  // not part of the RPC protocol
  for (const auto& session : state_->sessions) session->on_event(event);
}

void Server::on_service_change(const ServiceChange& change) {
  for (const auto& session : state_->sessions) session->on_service_change(change);
}

void Server::on_state_changed(const StateChanged& change) {
  for (const auto& session : state_->sessions) session->on_state_changed(change.member);
}

Server::Counts Server::counts() const { return state_->context.counts; }

bool Server::has_leave_client() const {
  return std::ranges::any_of(state_->sessions, &Session::requested_leave);
}

}  // namespace gossipod::app::agent::rpc
