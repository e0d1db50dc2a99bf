// Connection: one RPC client's socket, with its size limits and timeouts.
//
// Requests are dispatched one at a time, and not while output is queued. This backpressure means
// that a client that never reads fills only the kernel's buffers. Runs on the io_context's thread.
#pragma once

#include <asio/steady_timer.hpp>
#include <memory>
#include <string>
#include <string_view>

#include "app/agent/rpc/request_reader.h"
#include "app/net/acceptor.h"

namespace gossipod::app::agent::rpc {

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  // Callbacks are never invoked from within a call to the connection.
  class Handler {
   public:
    virtual ~Handler() = default;
    // The next request is dispatched only after answer().
    virtual void on_request(const Request& request) = 0;
    // `reason` describes the client's error, or is empty for a normal close.
    virtual void on_closed(const std::string& reason) = 0;
  };

  // `socket` must be non-blocking. Until admit(), each value is limited to `preauth_bytes_max`.
  Connection(ClientSocket socket, std::size_t preauth_bytes_max);

  void start(std::weak_ptr<Handler> handler);
  void admit();
  [[nodiscard]] bool admitted() const { return admitted_; }

  void answer(std::string_view bytes);
  // Sends a stream record, which does not complete the current request.
  void send(std::string_view bytes);
  // Closes the connection after all output is written.
  void finish();
  void close(std::string reason = {});

 private:
  void advance();
  void read();
  void on_readable();
  void write();
  void on_written(std::size_t size);
  void set_deadline(asio::steady_timer& timer, const char* reason);

  ClientSocket socket_;
  asio::steady_timer read_deadline_;
  asio::steady_timer write_deadline_;
  std::weak_ptr<Handler> handler_;
  RequestReader requests_;
  std::size_t preauth_bytes_max_;
  std::string writing_;
  std::size_t written_ = 0;
  std::string queued_;  // output that follows writing_
  bool admitted_ = false;
  bool reading_ = false;
  bool awaiting_answer_ = false;
  bool finishing_ = false;
};

}  // namespace gossipod::app::agent::rpc
