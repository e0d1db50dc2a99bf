#include "app/agent/http/connection.h"

#include <sys/socket.h>

#include <array>
#include <asio/post.hpp>
#include <cerrno>
#include <format>
#include <utility>

namespace gossipod::app::agent::http {
namespace {

constexpr std::chrono::seconds response_timeout{120};  // a join may try many seeds
constexpr std::chrono::seconds linger_time{2};
constexpr std::chrono::seconds heartbeat_interval{15};

}  // namespace

Connection::Connection(ClientSocket socket, std::optional<Endpoint> peer, bool from_root_or_self,
                       Owner& owner)
    : socket_{std::move(socket)},
      timer_{socket_.get_executor()},
      peer_{peer},
      from_root_or_self_{from_root_or_self},
      owner_{owner} {}

void Connection::start() {
  begin_request();
  read();
}

std::function<void(std::error_code)> Connection::handler_for(Action action) {
  return [weak = weak_from_this(), action](std::error_code cancelled) {
    const auto self = weak.lock();
    if (self && !cancelled && self->phase_ != Phase::closed) (*self.*action)();
  };
}

// Runs `action` after the handlers already queued, so that one client cannot starve the others.
void Connection::defer(Action action) {
  asio::post(socket_.get_executor(), [call = handler_for(action)] { call({}); });
}

void Connection::set_timer(std::chrono::seconds time, Action action) {
  timer_.expires_after(time);
  timer_.async_wait(handler_for(action));
}

void Connection::close() {
  phase_ = Phase::closed;
  owner_.on_closed(*this);
}

// --- Requests

// Returns false if the client has disconnected.
bool Connection::receive() {
  std::array<char, client_limits::header_bytes> buffer{};
  const ssize_t count = ::recv(socket_.native_handle(), buffer.data(), buffer.size(), 0);
  if (count <= 0) return count < 0 && (errno == EAGAIN || errno == EINTR);
  input_.append(buffer.data(), static_cast<std::size_t>(count));
  return true;
}

void Connection::begin_request() {
  body_limit_ = {};
  parser_.emplace([this](Request header) {
    header.peer = peer_;
    body_limit_ = owner_.body_limit(header);
    return body_limit_.bytes;
  });
  set_timer(client_limits::request_time, &Connection::close);
}

void Connection::read() { receive() ? parse() : close(); }

void Connection::parse() {
  using Status = RequestParser::Status;
  if (!parser_) {
    input_.erase(0, input_.find_first_not_of("\r\n"));  // some clients send CRLF after a body
    if (input_.empty())
      return socket_.async_wait(ClientSocket::wait_read, handler_for(&Connection::read));
    begin_request();
  }
  switch (parser_->parse(input_)) {
    case Status::more_after_continue: {
      constexpr std::string_view interim = "HTTP/1.1 100 Continue\r\n\r\n";
      if (::send(socket_.native_handle(), interim.data(), interim.size(), MSG_NOSIGNAL) !=
          std::ssize(interim))
        return close();
      [[fallthrough]];
    }
    case Status::more:
      return socket_.async_wait(ClientSocket::wait_read, handler_for(&Connection::read));
    case Status::malformed:
      return refuse(problem(400, "bad_request", "send valid HTTP/1.0 or HTTP/1.1, without TLS"));
    case Status::header_too_large:
      return refuse(problem(431, "header",
                            std::format("the header exceeds {} bytes or {} lines",
                                        client_limits::header_bytes, client_limits::header_lines)));
    case Status::body_too_large:
      return refuse(body_limit_.refusal.value_or(
          problem(413, "body", std::format("the body exceeds {} bytes", body_limit_.bytes))));
    case Status::done:
      break;
  }
  Request request = std::move(parser_->request());
  parser_.reset();
  request.peer = peer_;
  request.from_root_or_self = from_root_or_self_;
  keep_alive_ = request.keep_alive;
  head_only_ = request.method == "HEAD";
  phase_ = Phase::answering;
  set_timer(response_timeout, &Connection::close);
  owner_.on_request(request, [weak = weak_from_this()](Response response) {
    const auto self = weak.lock();
    if (self && self->phase_ == Phase::answering) self->respond(std::move(response));
  });
}

void Connection::refuse(Response response) {
  owner_.on_unreadable(response.status);
  parser_.reset();
  keep_alive_ = head_only_ = false;
  respond(std::move(response));
}

// --- Responses

void Connection::respond(Response response) {
  phase_ = Phase::writing;
  last_served_ = std::chrono::steady_clock::now();
  keep_alive_ = keep_alive_ && !response.stream;
  output_ = response_head(response, keep_alive_);
  if (!head_only_) {
    output_ += response.body;
    stream_ = std::move(response.stream);
  }
  stream_ ? begin_stream() : set_timer(client_limits::idle_time, &Connection::close);
  write();
}

void Connection::write() {
  write_posted_ = false;
  if (stalled_) {
    if (stream_ && stream_->unread() > client_limits::unread_stream_bytes) close();
    return;
  }
  for (;;) {
    if (sent_ == output_.size()) {
      (stream_ ? stream_->read() : std::string{}).swap(output_);
      sent_ = 0;
      if (output_.empty()) return end_response();
    }
    const ssize_t count =
        ::send(socket_.native_handle(), &output_[sent_], output_.size() - sent_, MSG_NOSIGNAL);
    if (count < 0) break;
    sent_ += static_cast<std::size_t>(count);
  }
  if (errno != EAGAIN && errno != EINTR) return close();
  stalled_ = true;
  socket_.async_wait(ClientSocket::wait_write, handler_for(&Connection::on_writable));
  owner_.on_stalled(*this);
}

void Connection::on_writable() {
  stalled_ = false;
  write();
}

void Connection::end_response() {
  if (stream_) {
    if (stream_->ended()) close();
  } else if (keep_alive_) {
    phase_ = Phase::reading;
    set_timer(client_limits::idle_time, &Connection::close);
    defer(&Connection::parse);
  } else {
    // Closing with unread input would reset the connection and lose the response.
    ::shutdown(socket_.native_handle(), SHUT_WR);
    set_timer(linger_time, &Connection::close);
    discard();
  }
}

void Connection::discard() {
  if (!receive()) return close();
  input_.clear();
  socket_.async_wait(ClientSocket::wait_read, handler_for(&Connection::discard));
}

// --- Streams

void Connection::begin_stream() {
  // Otherwise the kernel would buffer megabytes for a client that does not read.
  const int buffer = client_limits::unread_stream_bytes / 2;
  ::setsockopt(socket_.native_handle(), SOL_SOCKET, SO_SNDBUF, &buffer, sizeof(buffer));
  stream_->wake = [call = handler_for(&Connection::on_stream_data)] { call({}); };
  set_timer(heartbeat_interval, &Connection::send_heartbeat);
  defer(&Connection::discard);
}

void Connection::on_stream_data() {
  if (!std::exchange(write_posted_, true)) defer(&Connection::write);
}

// Proxies close idle connections.
void Connection::send_heartbeat() {
  set_timer(heartbeat_interval, &Connection::send_heartbeat);
  if (!stalled_) output_ += ":\n\n";
  write();
}

}  // namespace gossipod::app::agent::http
