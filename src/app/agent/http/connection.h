// Connection: one HTTP client. Requests are handled one at a time, with a deadline for each step.
//
// Ownership: owned only by the server; destroying it closes the socket.
#pragma once

#include <asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/agent/catalog/limits.h"
#include "app/agent/http/request_parser.h"
#include "app/net/acceptor.h"

namespace gossipod::app::agent::http {

// Call once, immediately or later. The client may have disconnected by handler_for.
using Reply = std::function<void(Response)>;

struct BodyLimit {
  std::size_t bytes = client_limits::body_bytes;
  std::optional<Response> refusal{};  // replaces the 413 for a larger body
};

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual void on_request(const Request& request, const Reply& reply) = 0;
    // Called before the body is read, if it may exceed the default limit.
    virtual BodyLimit body_limit(const Request& header) = 0;
    virtual void on_unreadable(int status) = 0;
    virtual void on_stalled(const Connection& connection) = 0;  // it has unsent bytes
    virtual void on_closed(const Connection& connection) = 0;
  };

  Connection(ClientSocket socket, std::optional<Endpoint> peer, bool from_root_or_self,
             Owner& owner);
  void start();

  // True while streaming or waiting for the handler's response.
  [[nodiscard]] bool is_busy() const { return stream_ != nullptr || phase_ == Phase::answering; }
  [[nodiscard]] std::chrono::steady_clock::time_point last_served() const { return last_served_; }
  [[nodiscard]] std::size_t output_bytes() const { return output_.size(); }

 private:
  enum class Phase : std::uint8_t { reading, answering, writing, closed };
  using Action = void (Connection::*)();

  std::function<void(std::error_code)> handler_for(Action action);
  void defer(Action action);
  void set_timer(std::chrono::seconds time, Action action);
  bool receive();
  void begin_request();
  void read();
  void parse();
  void refuse(Response response);
  void respond(Response response);
  void write();
  void on_writable();
  void end_response();
  void begin_stream();
  void on_stream_data();
  void send_heartbeat();
  void discard();
  void close();

  ClientSocket socket_;
  asio::steady_timer timer_;
  std::optional<Endpoint> peer_;
  bool from_root_or_self_;
  Owner& owner_;
  Phase phase_ = Phase::reading;
  std::chrono::steady_clock::time_point last_served_ = std::chrono::steady_clock::now();

  std::string input_;
  std::optional<RequestParser> parser_;  // empty between requests
  BodyLimit body_limit_;
  bool keep_alive_ = false;
  bool head_only_ = false;

  std::string output_;
  std::size_t sent_ = 0;
  bool stalled_ = false;  // the send buffer is full
  bool write_posted_ = false;
  std::shared_ptr<Stream> stream_;
};

}  // namespace gossipod::app::agent::http
