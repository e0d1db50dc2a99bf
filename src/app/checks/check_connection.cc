#include "app/checks/check_connection.h"

#include <gossipod/endpoint.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <iterator>
#include <system_error>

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

Result<void> CheckConnection::open(const CheckAddress& address, HostLookup& lookup) {
  const auto resolved = lookup.resolve(address, timer_, deadline_);
  if (!resolved) return Error{Errc::connection_failed, {}, resolved.error().detail};
  int first_problem = 0;
  auto untried = std::ssize(*resolved);
  for (const SocketAddress& each : *resolved) {
    // An address that does not answer leaves time for the others.
    const auto now = std::chrono::steady_clock::now();
    const int problem = connect_to(each, now + (deadline_ - now) / untried--);
    if (problem == 0) return {};
    if (first_problem == 0) first_problem = problem;
  }
  return failure(first_problem);
}

int CheckConnection::connect_to(const SocketAddress& address, CheckTimer::Time deadline) {
  socket_ = address.open_stream();
  if (!socket_) return errno;
  if (connect(socket_.get(), address.get(), address.size) != 0 && errno != EINPROGRESS)
    return errno;
  if (!timer_.wait(deadline, {{socket_.get(), POLLOUT, 0}})) return ETIMEDOUT;
  int problem = 0;
  socklen_t length = sizeof problem;
  getsockopt(socket_.get(), SOL_SOCKET, SO_ERROR, &problem, &length);
  if (problem != 0) return problem;
  // If nothing listens on an ephemeral port, the kernel may connect the socket to itself.
  SocketAddress local;
  getsockname(socket_.get(), local.get(), &local.size);
  if (local.endpoint() != address.endpoint()) return 0;
  const linger reset{1, 0};  // TIME_WAIT would keep the service from binding its port
  setsockopt(socket_.get(), SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
  return ECONNREFUSED;
}

Result<void> CheckConnection::write(std::string_view text) {
  while (!text.empty()) {
    const ssize_t count = send(socket_.get(), text.data(), text.size(), MSG_NOSIGNAL);
    if (count > 0) {
      text.remove_prefix(static_cast<std::size_t>(count));
    } else if (auto ready = await_retry(POLLOUT); !ready) {
      return ready;
    }
  }
  return {};
}

Result<std::size_t> CheckConnection::read_some(std::string& text) {
  std::array<char, 4096> bytes{};
  for (;;) {
    const ssize_t count = recv(socket_.get(), bytes.data(), bytes.size(), 0);
    if (count >= 0) {
      text.append(bytes.data(), static_cast<std::size_t>(count));
      return static_cast<std::size_t>(count);
    }
    if (const auto ready = await_retry(POLLIN); !ready) return ready.error();
  }
}

Result<void> CheckConnection::await_retry(short events) const {
  if (errno != EAGAIN && errno != EINTR) return failure(errno);
  if (!timer_.wait(deadline_, {{socket_.get(), events, 0}})) return failure(ETIMEDOUT);
  return {};
}

Error CheckConnection::failure(int code) const {
  return {Errc::connection_failed,
          {},
          code == ETIMEDOUT ? "timed out after " + to_text(timeout_)
                            : std::generic_category().message(code)};
}

CheckResult check_tcp(const CheckDefinition& check, const CheckTimer& timer, HostLookup& lookup) {
  const auto address = parse_check_address(check.target);
  if (!address) return {false, "invalid address"};
  const auto opened = CheckConnection{timer, check.timeout}.open(*address, lookup);
  if (!opened) return {false, opened.error().detail};
  return {true, "connected to " + check.target};
}

}  // namespace gossipod::app
