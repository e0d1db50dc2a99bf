#include "app/os/writer.h"

#include <fcntl.h>
#include <poll.h>

#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <string_view>
#include <utility>

namespace gossipod::app {

struct Writer::Queue {
  void run() {
    std::unique_lock lock{mutex};
    for (;;) {
      changed.wait(lock, [this] { return closed || !pieces.empty(); });
      if (pieces.empty()) return;
      const std::string_view piece = pieces.front();
      lock.unlock();
      if (!put(piece)) {
        file = open();
        put(piece);
      }
      lock.lock();
      bytes -= piece.size();
      pieces.pop_front();
      changed.notify_all();
    }
  }

  // An inherited descriptor may be one that does not block.
  bool put(std::string_view piece) {
    while (file && !piece.empty()) {
      const ssize_t count = ::write(file.get(), piece.data(), piece.size());
      if (count >= 0) {
        piece.remove_prefix(static_cast<std::size_t>(count));
      } else if (errno == EAGAIN || errno == EINTR) {
        pollfd writable{file.get(), POLLOUT, 0};
        poll(&writable, 1, -1);
      } else {
        file = {};
      }
    }
    return piece.empty();
  }

  Open open;
  runtime::Fd file;
  std::mutex mutex;  // for all below
  std::condition_variable changed;
  std::deque<std::string> pieces;
  std::size_t bytes = 0;
  bool closed = false;
};

Writer::Writer(Open open) : queue_{std::make_shared<Queue>()} { queue_->open = std::move(open); }

Writer::Writer(int borrowed_descriptor)
    : Writer{[=] { return runtime::Fd{fcntl(borrowed_descriptor, F_DUPFD_CLOEXEC, 0)}; }} {}

Writer::~Writer() {
  if (!thread_.joinable()) return;
  std::unique_lock lock{queue_->mutex};
  queue_->closed = true;
  queue_->changed.notify_all();
  const bool written = queue_->changed.wait_for(lock, std::chrono::seconds{2},
                                                [this] { return queue_->pieces.empty(); });
  lock.unlock();
  if (written) {
    thread_.join();
  } else {
    thread_.detach();
  }
}

bool Writer::write(std::string piece) {
  if (!thread_.joinable()) thread_ = std::thread{[queue = queue_] { queue->run(); }};
  {
    const std::lock_guard lock{queue_->mutex};
    if (queue_->bytes + piece.size() > waiting_bytes_max) return false;
    queue_->bytes += piece.size();
    queue_->pieces.push_back(std::move(piece));
  }
  queue_->changed.notify_all();
  return true;
}

}  // namespace gossipod::app
