// Connection: one client's socket, and the limits on its bytes and its time.
//
// Requests are handed out one at a time, and none while output waits its turn: so whoever asks
// without reading fills only the kernel's buffers. Threads: the io_context's.
#pragma once

#include <asio/generic/stream_protocol.hpp>
#include <asio/steady_timer.hpp>
#include <memory>
#include <string>
#include <string_view>

#include "app/agent/rpc/request_reader.h"

namespace gossipod::app::agent::rpc {

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  using Socket = asio::generic::stream_protocol::socket;

  // Never called from within a call to the connection.
  class Handler {
   public:
    virtual ~Handler() = default;
    // The next one comes after answer().
    virtual void on_request(const Request& request) = 0;
    // `fault`: what the client did wrong, or empty.
    virtual void on_closed(const std::string& fault) = 0;
  };

  // `socket` does not block. Until admit(), values may have `greeting_bytes_max`.
  Connection(Socket socket, std::size_t greeting_bytes_max);

  void start(std::weak_ptr<Handler> handler);
  void admit();
  [[nodiscard]] bool admitted() const { return admitted_; }

  void answer(std::string_view bytes);
  // Besides the answers.
  void send(std::string_view bytes);
  // Closes when all is written.
  void finish();
  void close(std::string fault = {});

 private:
  void advance();
  void read();
  void on_readable();
  void write();
  void on_written(std::size_t size);
  void set_deadline(asio::steady_timer& timer, const char* fault);

  Socket socket_;
  asio::steady_timer read_deadline_;
  asio::steady_timer write_deadline_;
  std::weak_ptr<Handler> handler_;
  RequestReader requests_;
  std::size_t greeting_bytes_max_;
  std::string writing_;
  std::size_t written_ = 0;
  std::string queued_;  // behind writing_
  bool admitted_ = false;
  bool reading_ = false;
  bool answer_owed_ = false;
  bool finishing_ = false;
};

}  // namespace gossipod::app::agent::rpc
