#include "app/checks/check_connection.h"

#include <fcntl.h>
#include <gossipod/endpoint.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <cctype>
#include <cerrno>
#include <cstring>
#include <system_error>
#include <utility>

#include "base/text.h"

namespace gossipod::app {
namespace {

bool is_check_host_name(std::string_view host) {
  constexpr std::size_t name_bytes_max = 254;
  const auto allowed = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.';
  };
  // Digits and dots alone are a mistyped address.
  return host.size() <= name_bytes_max && std::ranges::all_of(host, allowed) &&
         host.find_first_not_of("0123456789.") != std::string_view::npos;
}

SocketAddress with_port(SocketAddress address, std::uint16_t port) {
  static_assert(offsetof(sockaddr_in, sin_port) == offsetof(sockaddr_in6, sin6_port));
  const in_port_t raw = htons(port);
  std::memcpy(reinterpret_cast<char*>(address.get()) + offsetof(sockaddr_in, sin_port), &raw,
              sizeof raw);
  return address;
}

// The errno value of a finished connect(), or 0.
int connect_error(int socket, const SocketAddress& address) {
  int error = 0;
  socklen_t length = sizeof error;
  getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &length);
  if (error == ECONNRESET || error == EPIPE) return 0;  // it was accepted, and closed since
  if (error != 0) return error;
  // If nothing listens on an ephemeral port, the kernel may connect the socket to itself.
  SocketAddress local;
  getsockname(socket, local.get(), &local.size);
  if (local.endpoint() != address.endpoint()) return 0;
  const linger reset{1, 0};  // TIME_WAIT would keep the service from binding its port
  setsockopt(socket, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
  return ECONNREFUSED;
}

}  // namespace

std::optional<CheckAddress> parse_check_address(std::string_view text, std::uint16_t default_port) {
  if (text.find('/') != std::string_view::npos) return std::nullopt;
  const auto parts = parse_host_port(text);
  if (!parts) return std::nullopt;
  CheckAddress address{parts->host, parts->port.value_or(default_port)};
  if (address.port == 0) return std::nullopt;
  if (!Endpoint::from_ip(address.host, address.port) && !is_check_host_name(address.host)) {
    return std::nullopt;
  }
  return address;
}

CheckConnection::CheckConnection(CheckLoop& loop, Duration timeout, Done on_failure)
    : lookups_{loop.lookups()},
      timeout_{timeout},
      deadline_{Poller::after(timeout)},
      on_failure_{std::move(on_failure)},
      wait_{loop.poller()} {}

void CheckConnection::open(const CheckAddress& address, std::function<void()> on_open) {
  on_open_ = std::move(on_open);
  port_ = address.port;
  lookup_ = lookups_.start(address.host);
  await_lookup();
}

void CheckConnection::await_lookup() {
  if (lookup_->finished) {
    if (!lookup_->addresses) return on_failure_({false, lookup_->addresses.error().detail});
    return connect_next();
  }
  if (Poller::now() >= deadline_)
    return on_failure_({false, "lookup " + lookup_->host + ": timed out"});
  lookup_notice_ = runtime::Fd{fcntl(lookup_->notice.get(), F_DUPFD_CLOEXEC, 0)};
  wait_.start(deadline_, {{lookup_notice_.get()}}, [this] { await_lookup(); });
}

void CheckConnection::connect_next() {
  const auto untried = static_cast<Duration::rep>(lookup_->addresses->size() - tried_);
  if (untried == 0) return on_failure_({false, error_text(first_error_)});
  const SocketAddress address = with_port(lookup_->addresses->at(tried_++), port_);
  socket_ = address.open_stream();
  if (!socket_ || (connect(socket(), address.get(), address.size) != 0 && errno != EINPROGRESS))
    return on_attempt(errno);
  // An address that does not answer leaves time for the others.
  await_connection(address, Poller::after((deadline_ - Poller::now()) / untried));
}

void CheckConnection::await_connection(const SocketAddress& address, Poller::Time deadline) {
  if (pollfd polled{socket(), POLLOUT, 0}; poll(&polled, 1, 0) > 0)
    return on_attempt(connect_error(socket(), address));
  if (Poller::now() >= deadline) return on_attempt(ETIMEDOUT);
  wait_.start(deadline, {{.descriptor = socket(), .write = true}},
              [this, address, deadline] { await_connection(address, deadline); });
}

void CheckConnection::on_attempt(int error) {
  if (error == 0) return on_open_();
  if (first_error_ == 0) first_error_ = error;
  connect_next();
}

std::string CheckConnection::error_text(int code) const {
  return code == ETIMEDOUT ? "timed out after " + to_text(timeout_)
                           : std::generic_category().message(code);
}

std::unique_ptr<CheckRun> start_tcp_check(CheckLoop& loop, const CheckDefinition& check,
                                          const CheckRun::Done& done) {
  auto connection = std::make_unique<CheckConnection>(loop, check.timeout, done);
  connection->open(parse_check_address(check.target).value(),
                   [done, text = "connected to " + check.target] {
                     done({true, text});
                   });
  return connection;
}

}  // namespace gossipod::app
