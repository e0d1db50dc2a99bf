// CapacityQueue: sends that wait until the node is no longer busy. They are retried in order.
//
// Threads: loop thread only.
#pragma once

#include <gossipod/limits.h>

#include <functional>
#include <list>
#include <optional>
#include <utility>

#include "cluster/pending.h"

namespace gossipod::cluster {

class CapacityQueue {
 public:
  using Attempt = std::function<Result<void>()>;

  // The send fails with `busy` if no attempt has succeeded by `deadline`.
  void add(const PendingPointer<void>& pending, TimePoint deadline, Attempt attempt) {
    if (waiting_.size() >= limits::sends_waiting_max) {
      return pending->complete(Error{Errc::busy, {}, "too many sends are waiting for capacity"});
    }
    waiting_.push_back({pending, deadline, std::move(attempt)});
    if (waiting_.size() == 1) send_while_possible();
  }

  void retry(TimePoint now) {
    std::list<Send> expired;
    for (auto at = waiting_.begin(); at != waiting_.end();) {
      const auto send = at++;
      if (send->deadline <= now || send->pending->given_up()) {
        expired.splice(expired.end(), waiting_, send);
      }
    }
    for (const Send& send : expired) send.pending->complete(last_refusal_);
    send_while_possible();
  }

  void fail_all(const Error& why) {
    for (const Send& send : std::exchange(waiting_, {})) send.pending->complete(why);
  }

  [[nodiscard]] bool empty() const { return waiting_.empty(); }

 private:
  struct Send {
    PendingPointer<void> pending;
    TimePoint deadline;
    Attempt attempt;
  };

  // The attempt runs under the lock of `pending`, so a cancelled send is never transmitted.
  void send_while_possible() {
    while (!waiting_.empty()) {
      Send send = std::move(waiting_.front());
      waiting_.pop_front();
      const bool over = send.pending->complete_if([&]() -> std::optional<Result<void>> {
        Result<void> outcome = send.attempt();
        if (outcome || outcome.error().code != Errc::busy) return outcome;
        last_refusal_ = outcome.error();
        return std::nullopt;
      });
      if (!over) return waiting_.push_front(std::move(send));
    }
  }

  std::list<Send> waiting_;
  Error last_refusal_{Errc::busy, {}, {}};
};

}  // namespace gossipod::cluster
