// Writer: writes on a thread of its own, so that a reader who is slow or gone holds nobody up.
//
// Threads: one caller.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <thread>

#include "runtime/sockets/fd.h"

namespace gossipod::app {

class Writer {
 public:
  // Called on the writer's thread, at first and after each failure. It may outlive the writer, so
  // it borrows nothing. While it gives no descriptor, pieces are lost.
  using Open = std::function<runtime::Fd()>;

  static constexpr std::size_t waiting_bytes_max = 1 << 20;

  explicit Writer(Open open);
  explicit Writer(int borrowed_descriptor);
  ~Writer();  // waits two seconds at most for what is left
  Writer(const Writer&) = delete;
  Writer& operator=(const Writer&) = delete;

  // On a datagram socket a piece is a datagram. False: too much waits, and it is dropped.
  bool write(std::string piece);

 private:
  struct Queue;
  std::shared_ptr<Queue> queue_;
  std::thread thread_;  // from the first piece on
};

}  // namespace gossipod::app
