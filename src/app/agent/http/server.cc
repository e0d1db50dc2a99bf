#include "app/agent/http/server.h"

#include <algorithm>
#include <utility>

#include "app/agent/catalog/limits.h"

namespace gossipod::app::agent::http {

void Server::listen(ListeningSocket socket) {
  acceptors_.emplace_back(io_, std::move(socket), std::bind_front(&Server::on_client, this),
                          on_error_);
}

void Server::on_client(ClientSocket socket, const SocketAddress& peer) {
  if (connections_.size() >= client_limits::http_connections) {
    connections_.erase(std::ranges::min_element(connections_, {}, [](const auto& each) {
      return std::pair{each->is_busy(), each->last_served()};
    }));
  }
  // An empty peer means the Unix socket and grants writes, so an unknown peer needs a value.
  const auto from =
      peer.is_unix() ? std::nullopt : std::optional{peer.endpoint().value_or(Endpoint{})};
  const bool from_root_or_self = is_root_or_self(local_peers_.user_of(socket.native_handle()));
  const auto connection = std::make_shared<Connection>(std::move(socket), from, from_root_or_self,
                                                       static_cast<Connection::Owner&>(*this));
  connections_.push_back(connection);
  connection->start();
}

void Server::on_stalled(const Connection& connection) {
  std::size_t bytes = 0;
  for (const auto& each : connections_) bytes += each->output_bytes();
  const auto exempt = [&](const std::shared_ptr<Connection>& each) {
    return each.get() == &connection || each->is_busy() || each->output_bytes() == 0;
  };
  while (bytes > client_limits::unsent_response_bytes) {
    const auto oldest = std::ranges::min_element(connections_, {}, [&](const auto& each) {
      return std::pair{exempt(each), each->last_served()};
    });
    if (exempt(*oldest)) return;
    bytes -= (*oldest)->output_bytes();
    connections_.erase(oldest);
  }
}

void Server::on_closed(const Connection& connection) {
  std::erase_if(connections_, [&](const auto& each) { return each.get() == &connection; });
}

}  // namespace gossipod::app::agent::http
