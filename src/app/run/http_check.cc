#include "app/run/http_check.h"

#include <poll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <utility>

#include "app/net/http_status.h"
#include "app/net/socket_address.h"
#include "app/text/text.h"
#include "base/text.h"
#include "runtime/sockets/fd.h"

namespace gossipod::app {
namespace {

using WaitClock = std::chrono::steady_clock;

// The rest of a longer response is not read.
constexpr std::size_t response_bytes_max = std::size_t{64} * 1024;

Error http_error(std::string why) { return {Errc::connection_failed, {}, std::move(why)}; }

// A TCP connection with one deadline for all operations, each of which returns 0 or an errno value.
class Connection {
 public:
  Connection(Duration timeout, const std::function<bool()>& stopped)
      : deadline_{WaitClock::now() + timeout}, stopped_{stopped} {}

  int open(const Endpoint& to) {
    const auto resolved = SocketAddress::resolve(to_string(to));  // numeric, so it does not block
    if (!resolved) return EADDRNOTAVAIL;
    const SocketAddress& address = resolved->front();
    socket_ = address.open_stream();
    if (!socket_) return errno;
    if (connect(socket_.get(), address.get(), address.size) == 0) return 0;
    if (errno != EINPROGRESS) return errno;
    if (!wait_for(POLLOUT)) return ETIMEDOUT;
    int problem = 0;
    socklen_t length = sizeof problem;
    getsockopt(socket_.get(), SOL_SOCKET, SO_ERROR, &problem, &length);
    return problem;
  }
  int write(std::string_view text) {
    while (!text.empty()) {
      const ssize_t count = send(socket_.get(), text.data(), text.size(), MSG_NOSIGNAL);
      if (count > 0) {
        text.remove_prefix(static_cast<std::size_t>(count));
      } else if (errno != EAGAIN && errno != EINTR) {
        return errno;
      } else if (!wait_for(POLLOUT)) {
        return ETIMEDOUT;
      }
    }
    return 0;
  }
  // Reads until the server closes the connection, so that its writes do not fail.
  int read(std::string& text) {
    std::array<char, 4096> bytes;
    while (text.size() < response_bytes_max) {
      const ssize_t count = recv(socket_.get(), bytes.data(), bytes.size(), 0);
      if (count == 0) return 0;
      if (count > 0) {
        text.append(bytes.data(), static_cast<std::size_t>(count));
      } else if (errno != EAGAIN && errno != EINTR) {
        return errno;
      } else if (!wait_for(POLLIN)) {
        return ETIMEDOUT;
      }
    }
    return 0;
  }

 private:
  // Returns false after the deadline or a stop request.
  [[nodiscard]] bool wait_for(short what) const {
    constexpr int pause_ms = 20;
    pollfd polled{socket_.get(), what, 0};
    while (WaitClock::now() < deadline_ && !stopped_()) {
      if (poll(&polled, 1, pause_ms) > 0) return true;
    }
    return false;
  }

  const WaitClock::time_point deadline_;
  const std::function<bool()>& stopped_;
  runtime::Fd socket_;
};

}  // namespace

Result<HttpTarget> parse_http_url(std::string_view url, std::string_view field) {
  constexpr std::string_view scheme = "http://";
  constexpr std::string_view expected_form = "must have the form http://127.0.0.1:PORT/PATH";
  constexpr std::uint16_t default_port = 80;
  const auto wrong = [&](std::string_view why) {
    return Error{Errc::invalid_config, std::string{field},
                 "\"" + escaped(url) + "\" " + std::string{why}};
  };
  if (!url.starts_with(scheme)) return wrong(expected_form);
  // Whitespace would break the request line.
  if (std::ranges::any_of(url, [](char c) { return c <= ' ' || c == '\x7f'; })) {
    return wrong("contains spaces or control characters; write a space as %20");
  }
  std::string_view rest = url.substr(scheme.size(), url.find('#') - scheme.size());
  const std::size_t end = std::min(rest.find_first_of("/?"), rest.size());
  const std::string_view host = rest.substr(0, end);
  rest.remove_prefix(end);
  const auto parts = parse_host_port(host);
  if (!parts || !parts->name.empty()) return wrong(expected_form);
  const bool is_localhost = parts->host == "localhost";
  const std::string ip = is_localhost ? "127.0.0.1" : parts->host;
  const auto endpoint = Endpoint::from_ip(ip, parts->port.value_or(default_port));
  if (!endpoint || !endpoint->is_loopback() || endpoint->port == 0) {
    return wrong("must name localhost or a loopback address, and a port other than 0");
  }
  return HttpTarget{*endpoint, std::string{host},
                    (rest.starts_with('/') ? "" : "/") + std::string{rest},
                    is_localhost ? Endpoint::from_ip("::1", endpoint->port) : std::nullopt};
}

Result<void> check_http(const HttpTarget& target, Duration timeout,
                        const std::function<bool()>& stopped) {
  const std::string request = "GET " + target.path + " HTTP/1.1\r\nHost: " + target.host +
                              "\r\nUser-Agent: gossipod\r\nAccept: */*\r\n"
                              "Connection: close\r\n\r\n";
  Connection connection{timeout, stopped};
  std::string response;
  int problem = connection.open(target.endpoint);
  if (problem != 0 && target.fallback && connection.open(*target.fallback) == 0) problem = 0;
  if (problem == 0) problem = connection.write(request);
  if (problem == 0) problem = connection.read(response);
  const auto status = final_http_status(response);  // counts even if the rest timed out
  if (status && *status / 100 == 2) return {};
  if (status) return http_error("answered " + std::to_string(*status));
  if (problem == ETIMEDOUT) return http_error("timed out after " + to_text(timeout));
  if (problem != 0) return http_error(std::strerror(problem));
  return http_error("the response has no final HTTP status");
}

}  // namespace gossipod::app
