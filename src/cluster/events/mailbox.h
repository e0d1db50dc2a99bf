// Mailbox: values on their way from the protocol to the application, bounded in bytes. They are
// fetched, waited for, or told to who has asked for the next.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <utility>

#include "cluster/pending.h"
#include "runtime/posix/ready_flag.h"

namespace gossipod::cluster {

template <class T>
class Mailbox {
 public:
  // False: with it more than `most` bytes would wait.
  [[nodiscard]] bool push(T value, std::size_t bytes, std::size_t most) {
    {
      const std::lock_guard lock{mutex_};
      bytes += sizeof(T);
      if (!values_.empty() && bytes_ + bytes > most) return false;
      bytes_ += bytes;
      values_.emplace_back(std::move(value), bytes);
      readable_.set(true);
    }
    hand_out();
    return true;
  }
  // Nothing comes any more; what waits can still be had.
  void close() {
    {
      const std::lock_guard lock{mutex_};
      closed_ = true;
    }
    hand_out();
  }

  [[nodiscard]] std::optional<T> pop() {
    const std::lock_guard lock{mutex_};
    if (values_.empty()) return std::nullopt;
    std::optional<T> value{std::move(values_.front().first)};
    bytes_ -= values_.front().second;
    values_.pop_front();
    readable_.set(!values_.empty());
    return value;
  }
  // None: nothing came in time, or it is closed.
  [[nodiscard]] std::optional<T> pop(Loop& loop, Duration longest) {
    if (auto value = pop(); value || longest <= Duration{0}) return value;
    const auto pending = std::make_shared<Pending<T>>();
    tell_next(pending);
    auto value = pending->wait(loop, longest);
    if (!value) return std::nullopt;
    return *std::move(value);
  }
  // stopped: it is closed, and empty.
  void tell_next(PendingPointer<T> pending) {
    {
      const std::lock_guard lock{mutex_};
      std::erase_if(waiters_, [](const auto& waiter) { return waiter->given_up(); });
      waiters_.push_back(std::move(pending));
    }
    hand_out();
  }

  [[nodiscard]] std::size_t size() const {
    const std::lock_guard lock{mutex_};
    return values_.size();
  }
  // Readable while something waits. -1: the system has none left.
  [[nodiscard]] int descriptor() {
    const std::lock_guard lock{mutex_};
    if (readable_.descriptor() < 0) readable_ = runtime::ReadyFlag::open();
    readable_.set(!values_.empty());
    return readable_.descriptor();
  }

 private:
  // A value is taken only for one who still waits, and it is told without our lock.
  void hand_out() {
    std::unique_lock lock{mutex_};
    while (!waiters_.empty() && (closed_ || !values_.empty())) {
      PendingPointer<T> waiter = std::move(waiters_.front());
      waiters_.pop_front();
      const bool closed = closed_;
      lock.unlock();
      const bool told = waiter->tell_if([&]() -> std::optional<Result<T>> {
        if (auto value = pop()) return *std::move(value);
        if (closed) return Error{Errc::stopped, {}, "the node no longer runs"};
        return std::nullopt;
      });
      if (told) waiter = nullptr;
      lock.lock();
      if (!told) waiters_.push_front(std::move(waiter));
    }
  }

  mutable std::mutex mutex_;
  std::deque<std::pair<T, std::size_t>> values_;
  std::deque<PendingPointer<T>> waiters_;
  std::size_t bytes_ = 0;
  runtime::ReadyFlag readable_;
  bool closed_ = false;
};

}  // namespace gossipod::cluster
