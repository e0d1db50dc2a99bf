// AresChannel: runs a c-ares channel's sockets and timeouts on a Loop.
//
// Threads: loop thread only. Ownership: the loop must outlive it. Its callback may destroy it.
#pragma once

#include <ares.h>
#include <gossipod/error.h>
#include <gossipod/loop.h>
#include <gossipod/time.h>

#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "runtime/alarm.h"
#include "runtime/resolver/resolver.h"

namespace gossipod::runtime {

// Converts a c-ares status to an Error.
[[nodiscard]] Error to_error(const std::string& host, int status);

class AresChannel {
 public:
  // Called after c-ares has processed events and delivered any responses.
  using Processed = std::function<void()>;

  AresChannel(Loop& loop, Question question, Processed processed)
      : loop_{loop},
        question_{std::move(question)},
        processed_{std::move(processed)},
        alarm_{loop, [this](TimePoint) { process(ARES_SOCKET_BAD, ARES_SOCKET_BAD); }} {}
  ~AresChannel() { close(); }
  AresChannel(const AresChannel&) = delete;
  AresChannel& operator=(const AresChannel&) = delete;

  // The channel asks DNS only. Returns the names to ask for, in order.
  [[nodiscard]] Result<std::vector<std::string>> open();
  // Unwatches the sockets and cancels pending queries.
  void close();
  [[nodiscard]] ares_channel get() const { return channel_; }
  // Schedules the next run of c-ares. Returns false after `longest` or the question's timeout. Each
  // response restarts that timeout, because every name may first wait for a dead server.
  [[nodiscard]] bool wait(TimePoint longest = never);
  // Set if a descriptor could not be watched.
  [[nodiscard]] const std::optional<Error>& failed() const { return failed_; }

 private:
  static void on_socket(void* self, ares_socket_t socket, int readable, int writable) {
    static_cast<AresChannel*>(self)->watch(socket, {readable != 0, writable != 0});
  }
  void watch(int socket, Loop::Interest interest);
  void process(int readable, int writable);

  Loop& loop_;
  const Question question_;
  const Processed processed_;
  TimePoint deadline_ = loop_.now() + question_.timeout;
  bool has_response_ = false;
  Alarm alarm_;
  ares_channel channel_ = nullptr;
  std::optional<Error> failed_;
};

}  // namespace gossipod::runtime
