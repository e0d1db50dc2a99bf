#include "app/agent/dns/server.h"

#include <list>
#include <random>
#include <utility>

#include "app/agent/dns/tcp_server.h"
#include "app/agent/dns/udp_server.h"
#include "app/text/text.h"

namespace gossipod::app::agent::dns {
namespace {

constexpr int free_port_attempts = 16;

Result<Endpoint> listen_endpoint(const Settings& settings, const std::string& text) {
  const auto resolved = SocketAddress::resolve(loopback_by_default(text));
  if (!resolved) return settings.invalid("dns_addr", escaped(resolved.error().detail));
  const auto endpoint = resolved->front().endpoint();
  if (endpoint && (endpoint->is_loopback() || !settings.dns_allow.empty())) return *endpoint;
  const char* const why = endpoint ? " is not loopback; set dns_allow to the client networks"
                                   : " must be a port or host:port";
  return settings.invalid("dns_addr", escaped(text) + why);
}

}  // namespace

struct Server::State {
  State(asio::io_context& context, const Directory& directory, Options options, Warn warn)
      : io{context},
        responder{directory, std::move(options), std::random_device{}(), warn},
        tcp{context, responder, std::move(warn)} {}

  Result<std::string> listen(const Endpoint& endpoint) {
    for (int attempt = 1;; ++attempt) {
      auto stream = ListeningSocket::open(gossipod::to_string(endpoint));
      if (!stream) return stream.error();
      const SocketAddress bound = stream->address();
      auto datagram = UdpServer::bind(bound);
      if (datagram) {
        tcp.listen(*std::move(stream));
        udp.emplace_back(io, responder, *std::move(datagram));
        return bound.text();
      }
      // A port that the kernel picks for TCP may be taken for UDP.
      if (endpoint.port != 0 || attempt == free_port_attempts) return datagram.error();
    }
  }

  asio::io_context& io;
  Responder responder;
  TcpServer tcp;
  std::list<UdpServer> udp;
};

Server::Server(asio::io_context& io, const Directory& directory, Warn warn)
    : io_{io}, directory_{directory}, warn_{std::move(warn)} {}

Server::~Server() = default;

Result<void> Server::check(const Settings& settings) {
  if (const auto options = Options::from(settings); !options) return options.error();
  for (const std::string& text : settings.dns_addr) {
    if (const auto endpoint = listen_endpoint(settings, text); !endpoint) return endpoint.error();
  }
  return {};
}

Result<std::vector<std::string>> Server::start(const Settings& settings) {
  auto options = Options::from(settings);
  if (!options) return options.error();
  auto state = std::make_unique<State>(io_, directory_, *std::move(options), warn_);
  std::vector<std::string> bound;
  for (const std::string& text : settings.dns_addr) {
    const auto endpoint = listen_endpoint(settings, text);
    if (!endpoint) return endpoint.error();
    const auto address = state->listen(*endpoint);
    if (!address)
      return settings.complaint("dns_addr", "Cannot listen on dns_addr: " + address.error().detail);
    bound.push_back(*address);
  }
  state_ = std::move(state);
  return bound;
}

Counters Server::counters() const { return state_ ? state_->responder.counters() : Counters{}; }

}  // namespace gossipod::app::agent::dns
