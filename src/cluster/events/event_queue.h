// EventQueue: events on their way from the protocol to the application.
//
// Membership is never lost: it waits, and above `merge_above` waiting events it is merged per
// member (merge_waiting.h), which bounds it by the number of members. User messages are bounded in
// bytes: best-effort ones by `message_bytes`, reliable ones by twice that.
//
// Threads: push, reclaim and close on the loop's, everything else on any. References to members
// that were taken out wait here until the loop's thread comes by, for only it may give them up. All
// memory but that of messages is taken and given back by it, too.
#pragma once

#include <gossipod/event.h>
#include <gossipod/limits.h>
#include <gossipod/time.h>

#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <string_view>
#include <vector>

#include "cluster/events/waiting_event.h"
#include "runtime/posix/ready_flag.h"

namespace gossipod::cluster {

class EventQueue {
 public:
  explicit EventQueue(std::size_t message_bytes,
                      std::size_t merge_above = limits::events_merged_above);
  EventQueue(const EventQueue&) = delete;
  EventQueue& operator=(const EventQueue&) = delete;

  // False: a message for which there is no room. If it came by multicast, a `missed` event counts
  // it.
  [[nodiscard]] bool push(WaitingEvent event);
  // A state change is merged into the one that waits for the same member, and is never dropped.
  void push_state(WaitingEvent event);
  // Gives up the references that were taken out. Cheap if there are none.
  void reclaim() {
    if (taken_any_.load(std::memory_order_relaxed)) reclaim_taken();
  }
  // Nothing comes any more. What waits is forgotten, or kept for whoever has not fetched it yet.
  void close(bool keep = false);

  [[nodiscard]] std::optional<Event> pop();
  // Waits for one; nothing: none came in time, or the queue was closed.
  [[nodiscard]] std::optional<Event> pop(Duration longest);
  [[nodiscard]] std::size_t size() const;
  // Readable while an event waits; made when first asked for. -1: the system has none left.
  [[nodiscard]] int descriptor();

 private:
  using Lock = std::unique_lock<std::mutex>;
  [[nodiscard]] static std::size_t cost(const WaitingEvent& event);
  [[nodiscard]] bool empty() const { return next_ == events_.size() && last_.empty(); }
  [[nodiscard]] bool replace_with_notice(WaitingEvent& event);
  void append(WaitingEvent event);
  std::optional<Event> take(Lock lock);
  void reclaim_taken();
  void drop_taken();
  void free_all();
  void show_readiness();

  const std::size_t message_bytes_;
  const std::size_t merge_above_;
  mutable std::mutex mutex_;
  std::condition_variable arrived_;
  std::vector<WaitingEvent> events_;
  std::list<Event> last_;     // closed: what was kept, without references to members
  std::size_t next_ = 0;      // what is before it was taken,
  std::size_t given_up_ = 0;  // and so much of that refers to nobody any more
  std::atomic<bool> taken_any_{false};
  std::size_t messages_ = 0;  // how many of those that wait are
  std::size_t message_bytes_waiting_ = 0;
  WaitingEvent::More* last_notice_ = nullptr;          // a waiting `missed` that no message follows
  std::map<std::string_view, StateChanged*> changes_;  // those that wait, by member
  std::size_t merge_at_;
  runtime::ReadyFlag readable_;
  bool closed_ = false;
};

}  // namespace gossipod::cluster
