#include "app/checks/tcp_check.h"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "runtime/sockets/address.h"

namespace gossipod::app {

void TcpCheck::begin() {
  if (target_.host == "localhost") {  // /etc/hosts may list only one of its addresses
    for (const char* ip : {"127.0.0.1", "::1"})
      addresses_.push_back(Endpoint::from_ip(ip, target_.port).value_or(Endpoint{}));
  } else if (const auto address = Endpoint::from_ip(target_.host, target_.port)) {
    addresses_.push_back(*address);
  }
  addresses_.empty() ? look_up() : connect_next();
}

void TcpCheck::stop() {
  lookup_.reset();
  std::error_code ignored;
  std::ignore = socket_.close(ignored);
}

// Asio's resolver would run all lookups in turn on one thread, and wait for them at exit.
void TcpCheck::look_up() {
  runtime::Question question;
  question.host = target_.host;
  question.port = target_.port;
  question.timeout = std::min<Duration>(check_.timeout, std::chrono::hours{1});
  const auto on_answer = [this, self = shared_from_this()](runtime::Resolver::Answer answer) {
    lookup_.reset();
    if (!answer) return finish({.output = "lookup " + target_.host + ": " + answer.error().detail});
    addresses_ = *std::move(answer);
    connect_next();
  };
  lookup_ = runtime::resolve(loop_.resolver_loop(), question, on_answer);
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
