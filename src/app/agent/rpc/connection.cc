#include "app/agent/rpc/connection.h"

#include <gossipod/limits.h>

#include <array>
#include <asio/post.hpp>
#include <utility>

namespace gossipod::app::agent::rpc {
namespace {

constexpr auto no_deadline = asio::steady_timer::time_point::max();

}  // namespace

Connection::Connection(ClientSocket socket, std::size_t preauth_bytes_max)
    : socket_{std::move(socket)},
      read_deadline_{socket_.get_executor()},
      write_deadline_{socket_.get_executor()},
      preauth_bytes_max_{preauth_bytes_max} {}

void Connection::start(std::weak_ptr<Handler> handler) {
  handler_ = std::move(handler);
  set_deadline(read_deadline_, "timed out waiting for the handshake or authentication");
  read();
}

void Connection::admit() {
  admitted_ = true;
  read_deadline_.expires_at(no_deadline);
}

void Connection::answer(std::string_view bytes) {
  awaiting_answer_ = false;
  send(bytes);
}

void Connection::send(std::string_view bytes) {
  if (!socket_.is_open() || finishing_) return;
  if (queued_.size() > limits::rpc_backlog_bytes_max) return close("the client reads too slowly");
  if (!writing_.empty()) {
    queued_ += bytes;
    return;
  }
  writing_ = bytes;
  write();
}

void Connection::finish() {
  finishing_ = true;
  if (writing_.empty()) close();
}

void Connection::close(std::string reason) {
  if (!socket_.is_open()) return;
  asio::error_code ignored;
  std::ignore = socket_.close(ignored);
  read_deadline_.cancel();
  write_deadline_.cancel();
  asio::post(socket_.get_executor(), [weak = handler_, reason = std::move(reason)] {
    if (const auto handler = weak.lock()) handler->on_closed(reason);
  });
}

void Connection::advance() {
  if (!socket_.is_open() || finishing_ || awaiting_answer_ || !queued_.empty()) return;
  const auto request =
      requests_.next(admitted_ ? limits::rpc_request_bytes_max : preauth_bytes_max_);
  if (!request) return close(request.error().detail);
  if (!*request) return read();
  if (admitted_) read_deadline_.expires_at(no_deadline);
  awaiting_answer_ = true;
  if (const auto handler = handler_.lock()) handler->on_request(**request);
}

// Waits for readability without a buffer, so that idle clients use no buffer memory.
void Connection::read() {
  if (std::exchange(reading_, true)) return;
  if (!requests_.empty() && read_deadline_.expiry() == no_deadline) {
    set_deadline(read_deadline_, "timed out reading a request");
  }
  socket_.async_wait(ClientSocket::wait_read, [self = shared_from_this()](std::error_code error) {
    error ? self->close() : self->on_readable();
  });
}

void Connection::on_readable() {
  reading_ = false;
  std::array<char, 4096> chunk{};
  asio::error_code error;
  const std::size_t size = socket_.read_some(asio::buffer(chunk), error);
  if (error && error != asio::error::would_block) return finish();
  requests_.append({chunk.data(), size});
  advance();
}

void Connection::write() {
  set_deadline(write_deadline_, "timed out writing to the client");
  socket_.async_write_some(
      asio::buffer(writing_) + written_,
      [self = shared_from_this()](const asio::error_code& error, std::size_t size) {
        error ? self->close() : self->on_written(size);
      });
}

void Connection::on_written(std::size_t size) {
  if (!socket_.is_open()) return;
  written_ += size;
  if (written_ < writing_.size()) return write();
  written_ = 0;
  std::exchange(queued_, {}).swap(writing_);  // frees the written data
  if (!writing_.empty()) {
    write();
  } else if (finishing_) {
    close();
  } else {
    write_deadline_.expires_at(no_deadline);
  }
  advance();
}

void Connection::set_deadline(asio::steady_timer& timer, const char* reason) {
  timer.expires_after(std::chrono::seconds{limits::rpc_patience_seconds});
  timer.async_wait([self = shared_from_this(), &timer, reason](const asio::error_code& error) {
    // The timer may have been reset after it expired.
    if (!error && timer.expiry() <= std::chrono::steady_clock::now()) self->close(reason);
  });
}

}  // namespace gossipod::app::agent::rpc
