#include "app/agent/rpc/connection.h"

#include <gossipod/limits.h>

#include <array>
#include <asio/post.hpp>
#include <utility>

namespace gossipod::app::agent::rpc {
namespace {

constexpr auto no_deadline = asio::steady_timer::time_point::max();

}  // namespace

Connection::Connection(Socket socket, std::size_t greeting_bytes_max)
    : socket_{std::move(socket)},
      read_deadline_{socket_.get_executor()},
      write_deadline_{socket_.get_executor()},
      greeting_bytes_max_{greeting_bytes_max} {}

void Connection::start(std::weak_ptr<Handler> handler) {
  handler_ = std::move(handler);
  set_deadline(read_deadline_, "no handshake or no token in time");
  read();
}

void Connection::admit() {
  admitted_ = true;
  read_deadline_.expires_at(no_deadline);
}

void Connection::answer(std::string_view bytes) {
  answer_owed_ = false;
  send(bytes);
}

void Connection::send(std::string_view bytes) {
  if (!socket_.is_open() || finishing_) return;
  if (queued_.size() > limits::rpc_backlog_bytes_max) return close("it reads too slowly");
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

void Connection::close(std::string fault) {
  if (!socket_.is_open()) return;
  asio::error_code ignored;
  socket_.close(ignored);
  read_deadline_.cancel();
  write_deadline_.cancel();
  asio::post(socket_.get_executor(), [weak = handler_, fault = std::move(fault)] {
    if (const auto handler = weak.lock()) handler->on_closed(fault);
  });
}

void Connection::advance() {
  if (!socket_.is_open() || finishing_ || answer_owed_ || !queued_.empty()) return;
  const auto request =
      requests_.next(admitted_ ? limits::rpc_request_bytes_max : greeting_bytes_max_);
  if (!request) return close(request.error().detail);
  if (!*request) return read();
  if (admitted_) read_deadline_.expires_at(no_deadline);
  answer_owed_ = true;
  if (const auto handler = handler_.lock()) handler->on_request(**request);
}

// Waits without a buffer, so that a silent client costs none.
void Connection::read() {
  if (std::exchange(reading_, true)) return;
  if (!requests_.empty() && read_deadline_.expiry() == no_deadline) {
    set_deadline(read_deadline_, "a request was not completed in time");
  }
  socket_.async_wait(Socket::wait_read, [self = shared_from_this()](const asio::error_code& error) {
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
  set_deadline(write_deadline_, "it does not read");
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
  std::exchange(queued_, {}).swap(writing_);  // frees what was written
  if (!writing_.empty()) {
    write();
  } else if (finishing_) {
    close();
  } else {
    write_deadline_.expires_at(no_deadline);
  }
  advance();
}

void Connection::set_deadline(asio::steady_timer& timer, const char* fault) {
  timer.expires_after(std::chrono::seconds{limits::rpc_patience_seconds});
  timer.async_wait([self = shared_from_this(), &timer, fault](const asio::error_code& error) {
    // It may have been set anew after it had run out.
    if (!error && timer.expiry() <= std::chrono::steady_clock::now()) self->close(fault);
  });
}

}  // namespace gossipod::app::agent::rpc
