// Publisher: turns the results of each event-loop iteration into snapshots and queued events, and
// completes the calls that wait for them.
//
// Threads: loop thread only, except for events() and states().
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "cluster/engine.h"
#include "cluster/events/event_queue.h"
#include "cluster/key_usage.h"
#include "cluster/members/members_builder.h"
#include "cluster/members/published.h"

namespace gossipod::cluster {

// The replicated maps as other threads see them. The lock covers only pointer copies.
class PublishedStates {
 public:
  // Returns the previous map.
  std::optional<State> exchange(std::string_view member, const std::optional<State>& map) {
    const std::scoped_lock lock{mutex_};
    const auto found = states_.find(member);
    if (found == states_.end()) {
      if (map) states_.emplace(member, *map);
      return std::nullopt;
    }
    State before = std::move(found->second);
    if (map) {
      found->second = *map;
    } else {
      states_.erase(found);
    }
    return before;
  }
  void clear() {
    States dropped;  // freed without the lock
    const std::scoped_lock lock{mutex_};
    states_.swap(dropped);
  }

  [[nodiscard]] std::optional<State> find(std::string_view member) const {
    const std::scoped_lock lock{mutex_};
    const auto found = states_.find(member);
    if (found == states_.end()) return std::nullopt;
    return found->second;
  }
  [[nodiscard]] States all() const {
    const std::scoped_lock lock{mutex_};
    return states_;
  }

 private:
  mutable std::mutex mutex_;
  States states_;
};

class Publisher {
 public:
  // Borrows its arguments. `layer` may be null. `handled`: the events go to a handler.
  Publisher(Engine& engine, Published& published, Layer* layer, bool handled)
      : engine_{engine}, published_{published}, layer_{layer}, handled_{handled} {}

  void open(const Config& config);
  // These two return true if there are new events.
  bool publish(TimePoint now);
  bool queue_state_events();
  void complete_state_writes();
  void drop_snapshots();
  void close();

  // --- Commands
  void update_state(const PendingPointer<Stamp>& pending, const StateBatch& batch);
  void next_event(const PendingPointer<Event>& pending);
  void wait_until(const PendingPointer<Members>& pending,
                  const std::function<bool(const Members&)>& holds);
  // Forgets the calls that have timed out or were cancelled.
  void sweep() {
    std::erase_if(watches_, [](const Watch& watch) { return watch.pending->over(); });
  }

  [[nodiscard]] const std::shared_ptr<EventQueue>& events() const { return events_; }
  [[nodiscard]] const PublishedStates* states() const { return states_.get(); }

 private:
  struct Watch {
    PendingPointer<Members> pending;
    std::function<bool(const Members&)> holds;
    [[nodiscard]] bool try_complete(const Members& members) const;
  };

  void publish_states();
  void notice_serf(TimePoint now, const swim::Identity& member);

  Engine& engine_;
  Published& published_;
  Layer* const layer_;
  const bool handled_;
  bool met_serf_ = false;
  std::unique_ptr<PublishedStates> states_;  // null without Config::state
  std::vector<WaitingEvent> state_events_;   // they follow their iteration's membership events
  std::vector<std::pair<PendingPointer<Stamp>, Result<Stamp>>> state_writes_;  // of this iteration
  std::shared_ptr<EventQueue> events_;
  MembersBuilder members_{nullptr};
  std::vector<Watch> watches_;
  KeyUsage key_usage_;
};

}  // namespace gossipod::cluster
