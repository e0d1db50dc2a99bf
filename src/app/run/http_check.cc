#include "app/run/http_check.h"

#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <utility>

#include "app/text/duration.h"

namespace gossipod::app {
namespace {

using WaitClock = std::chrono::steady_clock;

// Of an answer: the rest is not waited for.
constexpr std::size_t answer_bytes_max = std::size_t{64} * 1024;

Error http_error(std::string why) { return {Errc::connection_failed, {}, std::move(why)}; }

// One connection. It is closed when nobody waits for it any more.
class Connection {
 public:
  Connection(Duration longest, const std::function<bool()>& stopped)
      : end_{WaitClock::now() + longest}, stopped_{stopped} {}
  ~Connection() {
    if (socket_ >= 0) close(socket_);
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  // Each of these: 0, or why not, as errno.
  int open(const Endpoint& to) {
    sockaddr_storage address{};
    const socklen_t size = fill(address, to);
    socket_ = socket(address.ss_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (socket_ < 0) return errno;
    if (connect(socket_, reinterpret_cast<const sockaddr*>(&address), size) == 0) return 0;
    if (errno != EINPROGRESS) return errno;
    if (!wait_for(POLLOUT)) return ETIMEDOUT;
    int problem = 0;
    socklen_t length = sizeof problem;
    getsockopt(socket_, SOL_SOCKET, SO_ERROR, &problem, &length);
    return problem;
  }
  int write(std::string_view text) {
    while (!text.empty()) {
      const ssize_t count = send(socket_, text.data(), text.size(), MSG_NOSIGNAL);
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
  // Until the other side closes, so that it does not fail in the middle of what it has to say.
  int read(std::string& text) {
    std::array<char, 4096> bytes;
    while (text.size() < answer_bytes_max) {
      const ssize_t count = recv(socket_, bytes.data(), bytes.size(), 0);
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
  static socklen_t fill(sockaddr_storage& address, const Endpoint& to) {
    const Bytes ip = to.address();
    if (to.is_v4()) {
      auto& v4 = reinterpret_cast<sockaddr_in&>(address);
      v4.sin_family = AF_INET;
      v4.sin_port = htons(to.port);
      std::memcpy(&v4.sin_addr, ip.data(), ip.size());
      return sizeof v4;
    }
    auto& v6 = reinterpret_cast<sockaddr_in6&>(address);
    v6.sin6_family = AF_INET6;
    v6.sin6_port = htons(to.port);
    std::memcpy(&v6.sin6_addr, ip.data(), ip.size());
    return sizeof v6;
  }
  // False: the time is over, or somebody wants an end.
  [[nodiscard]] bool wait_for(short what) const {
    constexpr int pause_ms = 20;
    pollfd polled{socket_, what, 0};
    while (WaitClock::now() < end_ && !stopped_()) {
      if (poll(&polled, 1, pause_ms) > 0) return true;
    }
    return false;
  }

  const WaitClock::time_point end_;
  const std::function<bool()>& stopped_;
  int socket_ = -1;
};

// "HTTP/1.1 204 No Content": 204. Nothing: that is no HTTP.
std::string_view code_of(std::string_view answer) {
  constexpr std::string_view begin = "HTTP/1.";
  constexpr std::size_t at = begin.size() + 2;
  constexpr std::size_t digits = 3;
  if (!answer.starts_with(begin) || answer.size() < at + digits) return {};
  const std::string_view code = answer.substr(at, digits);
  return std::ranges::all_of(code, [](char c) { return c >= '0' && c <= '9'; })
             ? code
             : std::string_view{};
}

}  // namespace

Result<HttpTarget> parse_http_url(std::string_view url, std::string_view field) {
  constexpr std::string_view scheme = "http://";
  constexpr std::uint16_t usual_port = 80;
  const auto wrong = [&](std::string_view why) {
    return Error{Errc::invalid_config, std::string{field},
                 "\"" + escaped(url) + "\" " + std::string{why}};
  };
  if (!url.starts_with(scheme)) return wrong("is not http://127.0.0.1:PORT/PATH");
  // Blanks and the like would end the line that is sent.
  if (std::ranges::any_of(url, [](char c) { return c <= ' ' || c == '\x7f'; })) {
    return wrong("has blanks or control characters; write %20 for a blank");
  }
  std::string_view rest = url.substr(scheme.size(), url.find('#') - scheme.size());
  const std::size_t end = std::min(rest.find_first_of("/?"), rest.size());
  const std::string_view host = rest.substr(0, end);
  rest.remove_prefix(end);
  const auto parts = parse_host_port(host);
  if (!parts || !parts->name.empty()) return wrong("is not http://127.0.0.1:PORT/PATH");
  const std::string ip = parts->host == "localhost" ? "127.0.0.1" : parts->host;
  const auto endpoint = Endpoint::from_ip(ip, parts->port.value_or(usual_port));
  if (!endpoint || !endpoint->is_loopback() || endpoint->port == 0) {
    return wrong("does not lead to this machine: 127.0.0.1 or [::1], and a port");
  }
  return HttpTarget{*endpoint, std::string{host},
                    (rest.starts_with('/') ? "" : "/") + std::string{rest}};
}

Result<void> check_http(const HttpTarget& target, Duration longest,
                        const std::function<bool()>& stopped) {
  const std::string question = "GET " + target.path + " HTTP/1.1\r\nHost: " + target.host +
                               "\r\nUser-Agent: gossipod\r\nAccept: */*\r\n"
                               "Connection: close\r\n\r\n";
  Connection connection{longest, stopped};
  std::string answer;
  int problem = connection.open(target.endpoint);
  if (problem == 0) problem = connection.write(question);
  if (problem == 0) problem = connection.read(answer);
  const std::string_view code = code_of(answer);  // who has said that may be slow with the rest
  if (code.starts_with('2')) return {};
  if (!code.empty()) return http_error("answered " + std::string{code});
  if (problem == ETIMEDOUT) return http_error("has not answered after " + in_seconds(longest));
  if (problem != 0) return http_error(std::strerror(problem));
  return http_error("answered no HTTP");
}

}  // namespace gossipod::app
