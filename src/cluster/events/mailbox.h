// Mailbox: a queue from the protocol to the application, bounded in bytes. Consumers can poll,
// block or register a callback.
//
// Threads: thread-safe.
#pragma once

#include <cstddef>
#include <deque>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "cluster/pending.h"
#include "cluster/state/merge_changes.h"
#include "runtime/posix/ready_flag.h"

namespace gossipod::cluster {

template <class T>
class Mailbox {
 public:
  // Returns false if the queue would exceed `most` bytes.
  [[nodiscard]] bool push(T value, std::size_t bytes, std::size_t most) {
    {
      const std::lock_guard lock{mutex_};
      bytes += sizeof(T);
      if (bytes_ > 0 && bytes_ + bytes > most) return false;
      bytes_ += bytes;
      values_.push_back({std::move(value), bytes, {}});
      last_pushed_ = &values_.back().value;
      readable_.set(true);
    }
    dispatch();
    return true;
  }
  // For an event with a StateChanged. At most one waits for each member, outside the limit.
  void push_state(T value) {
    const std::string key = value.state.member;
    {
      const std::lock_guard lock{mutex_};
      const auto [found, is_new] = keyed_.try_emplace(key);
      if (is_new) {
        found->second = values_.insert(values_.end(), {std::move(value), 0, key});
      } else if (const Merged merged = merge_changes(found->second->value.state,
                                                     std::move(value.state), keyed_.size());
                 merged == Merged::to_back) {
        values_.splice(values_.end(), values_, found->second);
      } else if (merged == Merged::nothing) {
        values_.erase(found->second);
        keyed_.erase(found);
      }
      readable_.set(!values_.empty());
    }
    dispatch();
  }
  // Lets `amend` change the newest value from push(). Returns its result, or false without one.
  template <class Amend>
  [[nodiscard]] bool amend_last(Amend amend) {
    const std::lock_guard lock{mutex_};
    return last_pushed_ != nullptr && amend(*last_pushed_);
  }
  // Ends the input. Queued values can still be read.
  void close() {
    {
      const std::lock_guard lock{mutex_};
      closed_ = true;
    }
    dispatch();
  }

  [[nodiscard]] std::optional<T> pop() {
    const std::lock_guard lock{mutex_};
    if (values_.empty()) return std::nullopt;
    std::optional<T> value{std::move(values_.front().value)};
    if (last_pushed_ == &values_.front().value) last_pushed_ = nullptr;
    bytes_ -= values_.front().bytes;
    keyed_.erase(values_.front().key);
    values_.pop_front();
    readable_.set(!values_.empty());
    return value;
  }
  // Returns nullopt on timeout or if the mailbox is closed.
  [[nodiscard]] std::optional<T> pop(Loop& loop, Duration longest) {
    if (auto value = pop(); value || longest <= Duration{0}) return value;
    const auto pending = std::make_shared<Pending<T>>();
    tell_next(pending);
    auto value = pending->wait(loop, longest);
    if (!value) return std::nullopt;
    return *std::move(value);
  }
  // Completes `pending` with the next value, or with `stopped` if the mailbox is closed and empty.
  void tell_next(PendingPointer<T> pending) {
    {
      const std::lock_guard lock{mutex_};
      std::erase_if(waiters_, [](const auto& waiter) { return waiter->given_up(); });
      waiters_.push_back(std::move(pending));
    }
    dispatch();
  }

  [[nodiscard]] std::size_t size() const {
    const std::lock_guard lock{mutex_};
    return values_.size();
  }
  // Readable while a value is queued. -1 if descriptors are exhausted.
  [[nodiscard]] int descriptor() {
    const std::lock_guard lock{mutex_};
    if (readable_.descriptor() < 0) readable_ = runtime::ReadyFlag::open();
    readable_.set(!values_.empty());
    return readable_.descriptor();
  }

 private:
  struct Queued {
    T value;
    std::size_t bytes = 0;
    std::string key;  // empty, except from push_state()
  };

  // Dequeues a value only for a waiter that is still pending, and completes it without the lock.
  void dispatch() {
    std::unique_lock lock{mutex_};
    while (!waiters_.empty() && (closed_ || !values_.empty())) {
      PendingPointer<T> waiter = std::move(waiters_.front());
      waiters_.pop_front();
      const bool closed = closed_;
      lock.unlock();
      const bool completed = waiter->complete_if([&]() -> std::optional<Result<T>> {
        if (auto value = pop()) return *std::move(value);
        if (closed) return Error{Errc::stopped, {}, "the node has stopped"};
        return std::nullopt;
      });
      if (completed) waiter = nullptr;
      lock.lock();
      if (!completed) waiters_.push_front(std::move(waiter));
    }
  }

  mutable std::mutex mutex_;
  std::list<Queued> values_;
  T* last_pushed_ = nullptr;  // null once it was taken
  std::map<std::string, typename std::list<Queued>::iterator> keyed_;
  std::deque<PendingPointer<T>> waiters_;
  std::size_t bytes_ = 0;
  runtime::ReadyFlag readable_;
  bool closed_ = false;
};

}  // namespace gossipod::cluster
