#include "app/os/output.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <condition_variable>
#include <cstdlib>
#include <deque>
#include <system_error>
#include <utility>

namespace gossipod::app {

bool write_all(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t count = ::write(descriptor, bytes.data(), bytes.size());
    if (count >= 0) {
      bytes.remove_prefix(static_cast<std::size_t>(count));
      continue;
    }
    if (errno != EAGAIN && errno != EINTR) return false;
    pollfd writable{descriptor, POLLOUT, 0};
    poll(&writable, 1, -1);
  }
  return true;
}

int print(std::string_view text) {
  Output output{STDOUT_FILENO};
  output.write(text);
  return output.exit_code();
}

int print_error(std::string_view message) {
  write_all(STDERR_FILENO, "gossipod: " + std::string{message} + "\n");
  return 1;
}

bool supports_colour(int descriptor) {
  return isatty(descriptor) == 1 && std::getenv("NO_COLOR") == nullptr;
}

void reserve_standard_streams() {
  for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    if (fcntl(descriptor, F_GETFD) < 0 && open("/dev/null", O_RDWR | O_CLOEXEC) < 0) return;
  }
}

bool Output::write(std::string_view lines) {
  const std::scoped_lock lock{mutex_};
  if (error_ == 0 && !write_all(descriptor_, lines)) error_ = errno;
  return error_ == 0;
}

int Output::exit_code() {
  const std::scoped_lock lock{mutex_};
  pollfd hung_up{descriptor_, 0, 0};
  if (error_ == 0 || error_ == EPIPE || poll(&hung_up, 1, 0) > 0) return 0;
  return print_error("cannot write the output: " + std::generic_category().message(error_));
}

struct OutputQueue::State {
  struct Entry {
    std::string text;
    std::size_t dropped_after = 0;
  };

  void run() {
    std::unique_lock lock{mutex};
    for (;;) {
      changed.wait(lock, [this] { return closed || !entries.empty(); });
      if (entries.empty()) return;
      Entry& entry = entries.front();
      lock.unlock();
      sink(entry.text);
      lock.lock();
      bytes -= entry.text.size();
      if (entry.dropped_after > 0 && options.drop_notice) {
        entry = {options.drop_notice(entry.dropped_after)};
        bytes += entry.text.size();
      } else {
        entries.pop_front();
        changed.notify_all();
      }
    }
  }

  Sink sink;
  Options options;
  std::mutex mutex;  // guards the members below
  std::condition_variable changed;
  std::deque<Entry> entries;
  std::size_t bytes = 0;
  bool closed = false;
};

OutputQueue::Sink OutputQueue::reopening(std::function<runtime::Fd()> open) {
  return [open = std::move(open), file = std::make_shared<runtime::Fd>()](std::string_view text) {
    if (*file && write_all(file->get(), text)) return;
    *file = open();
    if (*file && !write_all(file->get(), text)) *file = {};
  };
}

OutputQueue::Sink OutputQueue::to(int descriptor) {
  return [descriptor](std::string_view text) { write_all(descriptor, text); };
}

OutputQueue::OutputQueue(Sink sink, Options options) : state_{std::make_shared<State>()} {
  state_->sink = std::move(sink);
  state_->options = std::move(options);
}

OutputQueue::~OutputQueue() {
  if (!thread_.joinable()) return;
  std::unique_lock lock{state_->mutex};
  state_->closed = true;
  state_->changed.notify_all();
  const auto timeout = state_->options.drain_timeout;
  const bool stuck = timeout && !state_->changed.wait_for(
                                    lock, *timeout, [this] { return state_->entries.empty(); });
  lock.unlock();
  stuck ? thread_.detach() : thread_.join();
}

void OutputQueue::write(std::string text) {
  const std::scoped_lock lock{state_->mutex};
  if (!thread_.joinable()) thread_ = std::thread{[state = state_] { state->run(); }};
  if (state_->bytes + text.size() <= state_->options.buffer_bytes) {
    state_->bytes += text.size();
    state_->entries.push_back({std::move(text)});
  } else {
    if (state_->entries.empty()) state_->entries.emplace_back();
    ++state_->entries.back().dropped_after;
  }
  state_->changed.notify_all();
}

}  // namespace gossipod::app
