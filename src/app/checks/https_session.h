// HttpsSession: the client side of TLS for one request. It transforms bytes and does no I/O.
//
// This is an interface so that the HTTP check also links in a build without TLS.
#pragma once

#include <gossipod/error.h>

#include <memory>
#include <string>
#include <string_view>

struct ssl_ctx_st;

namespace gossipod::app {

class HttpsSession {
 public:
  struct Received {
    std::string plaintext;
    bool closed = false;  // the server's close_notify follows the plaintext
    std::string error;    // the cause, if the session failed after the plaintext
  };

  virtual ~HttpsSession() = default;

  // Call before receive(). The request is sent when the handshake is complete.
  virtual void set_request(std::string request) = 0;
  [[nodiscard]] virtual Received receive(std::string_view bytes) = 0;
  // Adds close_notify to the output, if the session is established.
  virtual void close() = 0;
  // The bytes to send to the server.
  [[nodiscard]] virtual std::string take_output() = 0;
  [[nodiscard]] virtual bool is_established() const = 0;
};

// Starts the handshake. `server_name` is a host name or an IP address. Defined only in a build with
// TLS.
[[nodiscard]] Result<std::unique_ptr<HttpsSession>> make_https_session(ssl_ctx_st* context,
                                                                       std::string server_name,
                                                                       bool verify);

}  // namespace gossipod::app
