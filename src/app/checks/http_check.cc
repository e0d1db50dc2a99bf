#include "app/checks/http_check.h"

#include <gossipod/endpoint.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <cstddef>
#include <utility>

#include "app/checks/http_response.h"
#include "app/net/addresses.h"
#include "app/text/text.h"
#include "base/text.h"

namespace gossipod::app {
namespace {

// Messages repeat no URL or header value, because these often hold credentials.
Error invalid_http_check(std::string_view subject, std::string_view why) {
  return {Errc::invalid_config, {}, std::string{subject} + " " + std::string{why}};
}

bool is_check_token(std::string_view text) {
  constexpr std::string_view marks = "!#$%&'*+-.^_`|~";
  return !text.empty() && std::ranges::all_of(text, [&](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || marks.find(c) != std::string::npos;
  });
}

bool is_tls_server_name(std::string_view name) {
  if (Endpoint::from_ip(name, 0)) return true;
  if (name.ends_with('.')) name.remove_suffix(1);
  return is_host_name(name);
}

std::string check_request(const CheckDefinition& check, const HttpTarget& target) {
  std::string request = check.method + " " + target.path + " HTTP/1.1\r\n";
  const auto add = [&](std::string_view name, std::string_view value) {
    request.append(name).append(": ").append(value).append("\r\n");
  };
  const auto add_default = [&](std::string_view name, std::string_view value) {
    const auto same = [&](const auto& given) {
      return upper_case(given.first) == upper_case(name);
    };
    if (std::ranges::none_of(check.headers, same)) add(name, value);
  };
  add_default("Host", target.host);
  add_default("User-Agent", "gossipod");
  add_default("Accept", "*/*");
  add_default("Connection", "close");
  for (const auto& [name, value] : check.headers) add(name, value);
  if (!check.body.empty() || (check.method != "GET" && check.method != "HEAD")) {
    add("Content-Length", std::to_string(check.body.size()));
  }
  return request + "\r\n" + check.body;
}

class HttpRun final : public CheckRun {
 public:
  HttpRun(CheckLoop& loop, const CheckDefinition& check, const HttpTarget& target, const Done& done,
          std::unique_ptr<HttpsSession> tls)
      : done_{done},
        tls_{std::move(tls)},
        unsent_{check_request(check, target)},
        response_{check.method == "HEAD"},
        connection_{loop, check.timeout, done},
        wait_{loop.poller()} {
    if (tls_) tls_->set_request(std::exchange(unsent_, tls_->take_output()));
    connection_.open(target.address, [this] { advance(); });
  }

  // Tries to send close_notify, or the alert that explains a failed handshake.
  ~HttpRun() override {
    if (!tls_ || !unsent_.empty()) return;
    tls_->close();
    unsent_ = tls_->take_output();
    send_some();
  }

 private:
  // A server may respond and close without reading the request, so only reading reports errors.
  void send_some() {
    if (unsent_.empty()) return;
    const ssize_t count = send(connection_.socket(), unsent_.data(), unsent_.size(), MSG_NOSIGNAL);
    if (count < 0 && errno != EAGAIN) unsent_.clear();
    if (count > 0) unsent_.erase(0, static_cast<std::size_t>(count));
  }

  void advance() {
    send_some();
    if (const int error = receive()) return fail(connection_.error_text(error));
    if (!tls_error_.empty()) return fail(tls_error_);
    if (!response_.error().empty()) return fail(std::string{response_.error()});
    if (response_.finished()) {
      return done_({.passed = response_.status() / 100 == 2,
                    .output = response_.summary(),
                    .http_status = response_.status()});
    }
    if (Poller::now() >= connection_.deadline()) return fail(connection_.error_text(ETIMEDOUT));
    if (tls_) unsent_ += tls_->take_output();
    wait_.start(connection_.deadline(),
                {{.descriptor = connection_.socket(), .write = !unsent_.empty()}},
                [this] { advance(); });
  }

  // Returns 0 or an errno value.
  int receive() {
    constexpr int reads_max = 16;  // an endless response must not occupy the loop
    std::array<char, 16384> bytes;
    for (int left = reads_max; left > 0 && !response_.finished() && tls_error_.empty(); --left) {
      const ssize_t count = recv(connection_.socket(), bytes.data(), bytes.size(), 0);
      if (count > 0) {
        on_bytes({bytes.data(), static_cast<std::size_t>(count)});
        continue;
      }
      const int error = count == 0 ? 0 : errno;
      if (error == EAGAIN) break;
      if (error == 0 || error == ECONNRESET) response_.close();
      if (!response_.finished() || !response_.error().empty()) return error;
    }
    return 0;
  }

  void on_bytes(std::string_view bytes) {
    if (!tls_) return response_.add(bytes);
    HttpsSession::Received received = tls_->receive(bytes);
    response_.add(received.plaintext);
    if (received.closed) response_.close();
    if (!response_.finished()) tls_error_ = std::move(received.error);
  }

  void fail(const std::string& why) {
    if (tls_ && !tls_->is_established()) {
      const bool closed = !response_.error().empty();
      return done_(
          {false, "TLS handshake failed: " + (closed ? "the server closed the connection" : why)});
    }
    const std::string received = response_.summary();
    done_({false, received.empty() ? why : why + "; received so far: " + received});
  }

  const Done done_;
  const std::unique_ptr<HttpsSession> tls_;  // null for plain HTTP
  std::string tls_error_;
  std::string unsent_;
  HttpResponse response_;
  CheckConnection connection_;
  Poller::Wait wait_;
};

}  // namespace

Result<HttpTarget> parse_http_url(std::string_view url) {
  const bool secure = url.starts_with("https://");
  const std::string_view scheme = secure ? "https://" : "http://";
  const std::string expected_form = "must have the form " + std::string{scheme} + "HOST:PORT/PATH";
  const std::uint16_t default_port = secure ? 443 : 80;
#ifndef GOSSIPOD_WITH_TLS
  if (secure) {
    return invalid_http_check("the URL",
                              "needs TLS, which this build lacks; build with -DGOSSIPOD_TLS=ON, or "
                              "use a command check: curl -fsS URL");
  }
#endif
  if (!url.starts_with(scheme)) return invalid_http_check("the URL", expected_form);
  // Whitespace would break the request line.
  if (std::ranges::any_of(url, [](unsigned char c) { return c <= ' ' || c >= '\x7f'; })) {
    return invalid_http_check(
        "the URL", "contains spaces, control characters or non-ASCII text; write a space as %20");
  }
  std::string_view rest = url.substr(scheme.size(), url.find('#') - scheme.size());
  const std::size_t end = std::min(rest.find_first_of("/?"), rest.size());
  const std::string_view host = rest.substr(0, end);
  rest.remove_prefix(end);
  if (host.find('@') != std::string_view::npos) {
    return invalid_http_check(
        "the URL", "contains credentials; use an Authorization header or a command check");
  }
  auto address = parse_check_address(host, default_port);
  if (!address) return invalid_http_check("the URL", expected_form);
  return HttpTarget{*std::move(address), std::string{host},
                    (rest.starts_with('/') ? "" : "/") + std::string{rest}};
}

Result<void> validate_http_check(const CheckDefinition& check) {
  if (const auto target = parse_http_url(check.target); !target) return target.error();
  if (const std::string& name = check.tls_server_name; !name.empty() && !is_tls_server_name(name)) {
    return invalid_http_check("the TLS server name",
                              "must be a host name or an IP address, without a port");
  }
  if (!is_check_token(check.method)) {
    return invalid_http_check("the method", "is not an HTTP method; use one such as GET or POST");
  }
  for (const auto& [name, value] : check.headers) {
    if (!is_check_token(name)) {
      return invalid_http_check("a key of 'header'",
                                "is not a header name; use letters, digits and '-'");
    }
    if (upper_case(name) == "CONTENT-LENGTH" || upper_case(name) == "TRANSFER-ENCODING") {
      return invalid_http_check(quote(name), "follows from the body; remove this header");
    }
    const auto is_control = [](unsigned char c) { return std::iscntrl(c) != 0 && c != '\t'; };
    if (std::ranges::any_of(value, is_control)) {
      return invalid_http_check(quote(name), "has a line break or control character; remove it");
    }
  }
  return {};
}

std::unique_ptr<CheckRun> start_http_check(CheckLoop& loop, const CheckDefinition& check,
                                           const CheckRun::Done& done,
                                           std::unique_ptr<HttpsSession> tls) {
  return std::make_unique<HttpRun>(loop, check, *parse_http_url(check.target), done,
                                   std::move(tls));
}

}  // namespace gossipod::app
