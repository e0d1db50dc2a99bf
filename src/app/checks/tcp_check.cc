#include "app/checks/tcp_check.h"

#include <tuple>

#include "runtime/sockets/address.h"

namespace gossipod::app {

void TcpCheck::begin() {
  if (target_.host == "localhost") {  // /etc/hosts may list only one of its addresses
    for (const char* ip : {"127.0.0.1", "::1"})
      addresses_.push_back(Endpoint::from_ip(ip, target_.port).value_or(Endpoint{}));
  } else if (const auto address = Endpoint::from_ip(target_.host, target_.port)) {
    addresses_.push_back(*address);
  }
  addresses_.empty() ? await(loop_.look_up(target_.host)) : connect_next();
}

void TcpCheck::stop() {
  std::error_code ignored;
  std::ignore = socket_.close(ignored);
}

void TcpCheck::await(const CheckLoop::Lookup& lookup) {
  if (!lookup.valid()) return finish({.output = "lookup " + target_.host + ": out of threads"});
  if (lookup.wait_for(Duration{}) != std::future_status::ready) {
    if (time_left() > Duration{}) return after(poll_pause(), [this, lookup] { await(lookup); });
    return finish({.output = "lookup " + target_.host + ": " + timeout_text()});
  }
  if (!lookup.get()) return finish({.output = lookup.get().error().detail});
  for (const SocketAddress& found : *lookup.get())
    addresses_.push_back({found.endpoint().value_or(Endpoint{}).ip, target_.port});
  connect_next();
}

void TcpCheck::connect_next() {
  const auto untried = static_cast<Duration::rep>(addresses_.size() - tried_);
  if (untried == 0) return finish({.output = first_failure_});
  const Endpoint& address = addresses_[tried_++];
  sockaddr_storage raw{};
  const socklen_t size = runtime::to_sockaddr(address, address.is_v4() ? AF_INET : AF_INET6, raw);
  const Socket::endpoint_type peer{&raw, size};
  // An address that does not answer leaves time for the others.
  after(time_left() / untried, [this] { TcpCheck::stop(); });
  socket_.async_connect(peer, step([this, peer](std::error_code error, std::size_t) {
                          const std::string failure = failure_of(error, peer);
                          if (failure.empty()) return on_connected();
                          if (first_failure_.empty()) first_failure_ = failure;
                          TcpCheck::stop();
                          connect_next();
                        }));
}

// Returns an empty string if the connection was accepted, even if it has been closed since.
std::string TcpCheck::failure_of(std::error_code error, const Socket::endpoint_type& peer) {
  if (error == asio::error::operation_aborted || (!error && !socket_.is_open()))
    return timeout_text();
  if (error && error != asio::error::connection_reset && error != asio::error::broken_pipe)
    return error.message();
  // If nothing listens on an ephemeral port, the kernel may connect the socket to itself.
  if (socket_.local_endpoint(error) != peer) return {};
  // TIME_WAIT would keep the service from binding its port.
  std::ignore = socket_.set_option(Socket::linger{true, 0}, error);
  return make_error_code(asio::error::connection_refused).message();
}

}  // namespace gossipod::app
