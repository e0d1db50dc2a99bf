// Connection: one client. A request is read, answered and written before the next is looked at, and
// each step has its deadline.
//
// Ownership: the server's alone; to destroy it closes the socket.
#pragma once

#include <asio/posix/stream_descriptor.hpp>
#include <asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/agent/http/request_parser.h"

namespace gossipod::app::agent::http {

// Called once, at once or later. The client may be gone by then.
using Reply = std::function<void(Response)>;

class Connection : public std::enable_shared_from_this<Connection> {
 public:
  class Owner {
   public:
    virtual ~Owner() = default;
    virtual void on_request(const Request& request, const Reply& reply) = 0;
    virtual void on_unreadable(int status) = 0;
    virtual void on_stalled(const Connection& connection) = 0;  // it holds unsent bytes
    virtual void on_closed(const Connection& connection) = 0;
  };

  Connection(asio::posix::stream_descriptor socket, std::optional<Endpoint> peer, Owner& owner);
  void start();

  // It streams, or we owe it an answer.
  [[nodiscard]] bool is_busy() const { return stream_ != nullptr || phase_ == Phase::answering; }
  [[nodiscard]] std::chrono::steady_clock::time_point last_served() const { return last_served_; }
  [[nodiscard]] std::size_t output_bytes() const { return output_.size(); }

 private:
  enum class Phase : std::uint8_t { reading, answering, writing, closed };
  using Action = void (Connection::*)();

  std::function<void(std::error_code)> then(Action action);
  void soon(Action action);
  void in(std::chrono::seconds time, Action action);
  bool receive();
  void read();
  void parse();
  void refuse(Response response);
  void respond(Response response);
  void write();
  void on_writable();
  void end_response();
  void begin_stream();
  void on_stream_news();
  void keep_awake();
  void discard();
  void close();

  asio::posix::stream_descriptor socket_;
  asio::steady_timer timer_;
  std::optional<Endpoint> peer_;
  Owner& owner_;
  Phase phase_ = Phase::reading;
  std::chrono::steady_clock::time_point last_served_ = std::chrono::steady_clock::now();

  std::string input_;
  std::optional<RequestParser> parser_;  // none: between requests
  bool keep_alive_ = false;
  bool head_only_ = false;

  std::string output_;
  std::size_t sent_ = 0;
  bool stalled_ = false;  // the socket is full
  bool woken_ = false;    // a write is posted
  std::shared_ptr<Stream> stream_;
};

}  // namespace gossipod::app::agent::http
