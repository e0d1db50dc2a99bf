// EventChannel: a queue from the protocol to the application, which can poll it, block on it, watch
// its descriptor or leave a callback. It never blocks the protocol, and its memory is bounded:
//
// * Messages are limited in bytes. A `missed` event counts those that do not fit.
// * Membership events are never dropped. Above `merge_above` they are coalesced per member.
// * At most one state change waits for each member.
//
// The policy describes the queued `Item` and the `Value` that the application gets. It is called
// with the lock held, except for to_value() of a long message, and needs only what is used:
//
//   role(item), cost(item)    bytes for a message, otherwise the number of members it is about
//   to_value(item)            may move from the item
//   released_on_loop          items refer to members, which only the loop's thread may release
//   expired(item)             optional: the message must not be handed out any more
//   Notice, notice_of(item)   for push(): the part of an item that has `from` and `missed`,
//   make_notice(item, count)    which must keep its address when the item moves
//   coalesce(items)           for push(): shortens the membership events
//   change_of(item)           for push_state(): the StateChanged, also at a fixed address
//   count(item)               optional: the number of messages in an item. They are taken one by
//   drop_first, split_first     one: to_value() returns the first, and drop_first() its cost
//   overwrite(value, item)      like to_value(), in the memory of an earlier value, if it can
//
// Threads: the producer's functions on the loop's, all others on any.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/loop.h>
#include <gossipod/state.h>
#include <gossipod/time.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "cluster/pending.h"
#include "runtime/posix/ready_flag.h"

namespace gossipod::cluster {

enum class Role : std::uint8_t {
  message,
  reliable_message,  // may use twice the limit
  notice,            // a `missed` event, with the same limit
  membership,
  state,
};

template <class Policy>
class EventChannel {
 public:
  using Item = Policy::Item;
  using Value = Policy::Value;

  explicit EventChannel(std::size_t message_bytes,
                        std::size_t merge_above = limits::events_merged_above, Policy policy = {})
      : policy_{std::move(policy)},
        message_bytes_max_{message_bytes},
        merge_above_{merge_above},
        merge_at_{merge_above} {}
  EventChannel(const EventChannel&) = delete;
  EventChannel& operator=(const EventChannel&) = delete;
  ~EventChannel() = default;

  // --- Producer

  // Returns false if a message was dropped.
  [[nodiscard]] bool push(Item item) { return push_all(std::move(item)) == 0; }

  // Returns the number of the item's messages that were dropped.
  [[nodiscard]] std::size_t push_all(Item item) {
    const Lock lock{mutex_};
    if (closed_) return 0;
    std::size_t dropped = 0;
    if constexpr (packs) {
      while (Policy::count(item) > 1 && message_bytes_ + Policy::cost(item) > message_bytes_max_) {
        dropped += add(Policy::split_first(item)) ? 0 : 1;
      }
    }
    return dropped + (add(std::move(item)) ? 0 : 1);
  }

  // True if the messages take more than half of their limit although the application is reading.
  [[nodiscard]] bool is_reader_behind(TimePoint now) {
    const Lock lock{mutex_};
    if (message_bytes_ <= message_bytes_max_ / 2) return false;
    if (std::exchange(was_read_, false)) read_at_ = now;
    return read_at_ > now - std::chrono::seconds{1};
  }

  // For messages that have no `missed` event. Returns false if there is no room.
  [[nodiscard]] bool offer(Item message) {
    const Lock lock{mutex_};
    if (closed_) return true;
    if (!has_room(message)) return false;
    append(std::move(message));
    return true;
  }

  void push_state(Item item) {
    const Lock lock{mutex_};
    if (closed_) return;
    StateChanged& change = Policy::change_of(item);
    if (const auto found = changes_.find(change.member); found != changes_.end()) {
      StateChanged* const waiting = found->second;
      const bool keeps_place = waiting->after.has_value() == change.after.has_value();
      waiting->after = std::move(change.after);
      if (keeps_place) return;
      // A map that came and went is still reported, because the application may have read it. The
      // limit is for applications that never fetch events, while members come and go under new
      // names.
      constexpr std::size_t members_reported_max = 16'384;
      const bool is_reported =
          waiting->before || waiting->after || changes_.size() <= members_reported_max;
      // The event moves behind the join, leave or death that made the map appear or disappear.
      const auto older = std::find_if(items_.rbegin(), items_.rend(), [&](Item& other) {
        return Policy::role(other) == Role::state && &Policy::change_of(other) == waiting;
      });
      discount(*older);
      change = std::move(*waiting);
      items_.erase(std::next(older).base());
      if (!is_reported) return show_readiness();
    }
    changes_.emplace(change.member, &change);
    append(std::move(item));
  }

  // Runs the callbacks of async_pop(). It is separate from pushing, so that the producer decides
  // when the application's code runs. Takes no lock if there are none.
  void serve_waiters() {
    if (has_waiters_) serve(Lock{mutex_});
  }

  // Releases the items that were taken. Takes no lock if there are none.
  void reclaim() {
    if (!taken_any_.load(std::memory_order_relaxed)) return;
    const Lock lock{mutex_};
    taken_any_.store(false, std::memory_order_relaxed);
    if (empty()) return free_all();  // most of a thousand nodes in a process have an empty queue
    for (; released_ < next_; ++released_) items_[released_] = {};
  }

  // Ends the input. With `keep`, what is queued can still be read.
  void close(bool keep = false) {
    Lock lock{mutex_};
    closed_ = true;
    if (!keep) kept_.clear();
    if (!keep || Policy::released_on_loop) {
      for (; next_ < items_.size(); ++next_) {
        while (keep && has_several(items_[next_])) kept_.push_back(take_first(items_[next_]));
        discount(items_[next_]);
        if (keep) kept_.push_back(policy_.to_value(items_[next_]));
        items_[next_] = {};  // a message may be large
      }
      free_all();
    }
    show_readiness();
    arrived_.notify_all();
    serve(std::move(lock));
  }

  // --- Consumers

  [[nodiscard]] bool closed() const {
    const Lock lock{mutex_};
    return closed_;
  }

  [[nodiscard]] std::optional<Value> pop() { return take(Lock{mutex_}); }

  // The same, but it may reuse the memory of the previous value.
  void pop_into(std::optional<Value>& value) {
    Lock lock{mutex_};
    if constexpr (packs) {
      const bool has_several_next = next_ < items_.size() && has_several(items_[next_]);
      if (value && has_several_next && Policy::overwrite(*value, items_[next_])) {
        return drop_first(items_[next_]);
      }
    }
    value = take(std::move(lock));
  }

  // Blocks while another thread runs the loop. Returns nullopt on timeout, or once it is closed.
  [[nodiscard]] std::optional<Value> pop(Duration longest) {
    Lock lock{mutex_};
    if (longest > Duration{0}) {
      arrived_.wait_for(lock, bounded(longest), [this] { return is_ready(); });
    }
    return take(std::move(lock));
  }

  // The same for any loop: it runs one that is driven by its callers.
  [[nodiscard]] std::optional<Value> pop(Loop& loop, Duration longest) {
    if (!loop.turned_by_caller()) return pop(longest);
    const auto ready = [this] {
      const Lock lock{mutex_};
      return is_ready();
    };
    if (longest <= Duration{0}) return pop();
    if (auto value = pop()) return value;
    if (!ready()) TimeLeft{loop, longest}.turn_until(ready);
    return pop();
  }

  // Completes `pending` with the next value, or with `stopped` if it is closed and empty.
  void async_pop(PendingPointer<Value> pending) {
    Lock lock{mutex_};
    std::erase_if(waiters_, [](const auto& waiter) { return waiter->given_up(); });
    waiters_.push_back(std::move(pending));
    serve(std::move(lock));
  }

  // Includes expired messages that no consumer has reached yet.
  [[nodiscard]] std::size_t size() const {
    const Lock lock{mutex_};
    return items_.size() - next_ + kept_.size();
  }

  // Readable while size() is not 0. It is opened on first use; -1 if descriptors are exhausted.
  [[nodiscard]] int descriptor() {
    const Lock lock{mutex_};
    if (readable_.descriptor() < 0) readable_ = runtime::ReadyFlag::open();
    skip_expired();
    return readable_.descriptor();
  }

 private:
  using Lock = std::unique_lock<std::mutex>;
  static constexpr bool packs = requires(const Item& item) { Policy::count(item); };
  static constexpr std::size_t idle_capacity_max = 64;
  static constexpr std::size_t short_message_max = 1024;

  // Lets a value be constructed inside its optional, because moving an event is costly.
  struct Conversion {
    Policy& policy;
    Item& item;
    operator Value() const { return policy.to_value(item); }  // NOLINT(*-explicit-*)
  };

  [[nodiscard]] static bool is_limited(Role role) {
    return role != Role::membership && role != Role::state;
  }
  [[nodiscard]] bool empty() const { return next_ == items_.size() && kept_.empty(); }
  void show_readiness() { readable_.set(!empty()); }
  [[nodiscard]] bool is_ready() {
    skip_expired();
    return closed_ || !empty();
  }

  // Returns false if a message was dropped.
  bool add(Item item) {
    const Role role = Policy::role(item);
    if (!is_limited(role)) {
      append(std::move(item));
      if (members_ > merge_at_) coalesce();
      return true;
    }
    if (has_room(item)) {
      // A notice keeps its sender, by which a reader of two queues recognizes its copy.
      last_notice_ = nullptr;
      append(std::move(item));
      return true;
    }
    // Consecutive drops share one notice, so the notices are bounded by the messages that fit.
    const std::uint64_t count = role == Role::notice ? Policy::notice_of(item).missed : 1;
    if (last_notice_ != nullptr) {
      last_notice_->missed += count;
    } else {
      Policy::make_notice(item, count);
      last_notice_ = &Policy::notice_of(item);
      append(std::move(item));
    }
    return role == Role::notice;
  }

  // A single message always fits. Otherwise a large one would be lost each time it is sent.
  [[nodiscard]] bool has_room(const Item& message) {
    const std::size_t most = message_bytes_max_ * (Policy::role(message) == Role::message ? 1 : 2);
    const std::size_t cost = Policy::cost(message);
    if (message_bytes_ + cost > most) skip_expired();
    return message_bytes_ == 0 || message_bytes_ + cost <= most;
  }

  void append(Item item) {
    if (items_.size() == items_.capacity() && next_ > items_.size() / 2) erase_taken();
    (is_limited(Policy::role(item)) ? message_bytes_ : members_) += Policy::cost(item);
    const bool several = has_several(item);
    items_.push_back(std::move(item));
    show_readiness();
    several ? arrived_.notify_all() : arrived_.notify_one();
  }

  // Undoes the accounting for an item that leaves the queue.
  void discount(Item& item) {
    const Role role = Policy::role(item);
    (is_limited(role) ? message_bytes_ : members_) -= Policy::cost(item);
    if (message_bytes_ == 0) last_notice_ = nullptr;
    if (members_ == 0) merge_at_ = merge_above_;
    if constexpr (requires { Policy::change_of(item); }) {
      if (role == Role::state) changes_.erase(Policy::change_of(item).member);
    }
  }

  void coalesce() {
    erase_taken();
    policy_.coalesce(items_);
    members_ = 0;
    for (const Item& item : items_) {
      if (!is_limited(Policy::role(item))) members_ += Policy::cost(item);
    }
    merge_at_ = std::max(merge_above_, 2 * members_);  // keeps the work per event constant
    show_readiness();
  }

  void skip_expired() {
    if constexpr (requires { policy_.expired(items_.front()); }) {
      for (; next_ < items_.size() && policy_.expired(items_[next_]); ++next_) {
        discount(items_[next_]);
        items_[next_] = {};
      }
    }
    show_readiness();
  }

  [[nodiscard]] static bool has_several(const Item& item) {
    if constexpr (packs) return Policy::count(item) > 1;
    return false;
  }

  Value take_first(Item& item) {
    Value value = policy_.to_value(item);
    drop_first(item);
    return value;
  }

  void drop_first(Item& item) {
    if constexpr (packs) {
      message_bytes_ -= Policy::drop_first(item);
      was_read_ = true;
    }
  }

  std::optional<Value> take(Lock lock) {
    skip_expired();
    if (empty()) return std::nullopt;
    if (!kept_.empty()) {
      std::optional<Value> value{std::move(kept_.front())};
      kept_.pop_front();
      show_readiness();
      return value;
    }
    if (has_several(items_[next_])) return take_first(items_[next_]);
    was_read_ = true;
    Item& item = items_[next_++];
    discount(item);
    show_readiness();
    taken_any_.store(true, std::memory_order_relaxed);
    const bool is_message = is_limited(Policy::role(item));
    // The loop also releases short messages, because freeing another thread's memory is slow.
    if (Policy::released_on_loop && (!is_message || Policy::cost(item) <= short_message_max)) {
      return std::optional<Value>{std::in_place, Conversion{policy_, item}};
    }
    Item taken = std::move(item);
    if (!Policy::released_on_loop && empty() && items_.capacity() > idle_capacity_max) free_all();
    if (is_message) lock.unlock();  // it may be large
    return std::optional<Value>{std::in_place, Conversion{policy_, taken}};
  }

  // Dequeues a value only for a waiter that is still pending, and completes it without the lock.
  void serve(Lock lock) {
    while (!waiters_.empty() && (closed_ || !empty())) {
      PendingPointer<Value> waiter = std::move(waiters_.front());
      waiters_.erase(waiters_.begin());
      const bool closed = closed_;
      has_waiters_ = !waiters_.empty();
      lock.unlock();
      const bool completed = waiter->complete_if([&]() -> std::optional<Result<Value>> {
        if (auto value = pop()) return *std::move(value);
        if (closed) return node_stopped();
        return std::nullopt;
      });
      if (completed) waiter = nullptr;
      lock.lock();
      if (!completed) waiters_.insert(waiters_.begin(), std::move(waiter));
    }
    has_waiters_ = !waiters_.empty();
  }

  void erase_taken() {
    items_.erase(items_.begin(), items_.begin() + static_cast<std::ptrdiff_t>(next_));
    next_ = released_ = 0;
  }

  // Not shrink_to_fit(), which does nothing where exceptions are not compiled.
  void free_all() {
    std::vector<Item>{}.swap(items_);
    next_ = released_ = 0;
  }

  [[no_unique_address]] Policy policy_;
  const std::size_t message_bytes_max_;
  const std::size_t merge_above_;
  mutable std::mutex mutex_;
  std::condition_variable arrived_;
  std::vector<Item> items_;
  std::size_t next_ = 0;      // the items before it were taken,
  std::size_t released_ = 0;  // and those before this one refer to no member any more
  std::list<Value> kept_;     // replaces items_ after close(), if they are released on the loop
  std::size_t message_bytes_ = 0;
  std::size_t members_ = 0;  // the cost of membership and state events
  std::size_t merge_at_;
  Policy::Notice* last_notice_ = nullptr;              // one of drops that no message follows
  std::map<std::string_view, StateChanged*> changes_;  // the queued ones, by member
  std::vector<PendingPointer<Value>> waiters_;
  runtime::ReadyFlag readable_;
  std::atomic<bool> has_waiters_{false};
  std::atomic<bool> taken_any_{false};
  bool closed_ = false;
  bool was_read_ = false;  // since `read_at_`
  TimePoint read_at_ = TimePoint::min();
};

}  // namespace gossipod::cluster
