// Writing to stdout, stderr and log sinks. A full descriptor is backpressure, not an error: every
// write waits for it, even if it was inherited in non-blocking mode.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

// Returns false and sets errno on failure.
bool write_all(int descriptor, std::string_view bytes);
// Writes to stdout. Returns the exit code, as Output::exit_code() does.
int print(std::string_view text);
// Writes "gossipod: <message>" as one line to stderr. Returns the exit code 1.
int print_error(std::string_view message);
// True for a terminal, unless NO_COLOR is set.
[[nodiscard]] bool supports_colour(int descriptor);
// Opens /dev/null for each closed standard stream, so that no socket or file takes its number.
void reserve_standard_streams();

// Synchronous, lossless output. Threads: any; concurrent writes do not interleave.
class Output {
 public:
  explicit Output(int descriptor) : descriptor_{descriptor} {}
  // Returns false once any write has failed.
  bool write(std::string_view lines);
  // Reports a failed write on stderr and returns 1. A reader that has exited is not a failure.
  [[nodiscard]] int exit_code();

 private:
  std::mutex mutex_;
  int descriptor_;
  int error_ = 0;
};

// Asynchronous output for callers that must not block. A background thread does the writing, and
// writes that exceed the buffer are dropped. Threads: any.
class OutputQueue {
 public:
  using Sink = std::function<void(std::string_view)>;
  struct Options {
    std::size_t buffer_bytes = 1 << 20;
    // How long the destructor waits for the buffer to drain. With a timeout the sink and
    // `drop_notice` may outlive the queue, so they must not borrow anything.
    std::optional<std::chrono::seconds> drain_timeout = std::chrono::seconds{2};
    // Returns the text that is written in place of `count` dropped writes.
    std::function<std::string(std::size_t count)> drop_notice{};
  };

  // A sink that calls `open` before the first write and after each failure. Writes are lost while
  // that yields no descriptor. On a datagram socket each write is one datagram.
  [[nodiscard]] static Sink reopening(std::function<runtime::Fd()> open);
  [[nodiscard]] static Sink to(int descriptor);

  explicit OutputQueue(Sink sink) : OutputQueue{std::move(sink), Options{}} {}
  OutputQueue(Sink sink, Options options);
  ~OutputQueue();
  void write(std::string text);

 private:
  struct State;
  std::shared_ptr<State> state_;
  std::thread thread_;  // started by the first write
};

}  // namespace gossipod::app
