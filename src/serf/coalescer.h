// Coalescer: the outgoing event queue. It can delay and merge member events, and user events that
// allow it, so that a handler script runs once for many events.
#pragma once

#include <gossipod/serf/types.h>

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "serf/seen_messages.h"
#include "swim/common/fifo.h"

namespace gossipod::serf {

class Coalescer {
 public:
  Coalescer(Coalescing members, Coalescing users) : member_window_{members}, user_window_{users} {}

  void add(TimePoint now, Event event);
  // Passing `never` flushes all buffered events.
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;
  [[nodiscard]] std::optional<Event> poll() { return ready_.pop(); }
  [[nodiscard]] bool holds(const std::string& member) const { return members_.contains(member); }
  // The user events that newer ones have replaced since the last call.
  [[nodiscard]] std::vector<MessageKey> take_replaced() { return std::exchange(replaced_, {}); }

 private:
  struct Window {
    Coalescing spans;
    TimePoint opened{};
    TimePoint ends = never;
    std::size_t events = 0;
    // Returns false if coalescing is disabled.
    bool extend(TimePoint now);
    bool closes(TimePoint now);
  };
  void add_user(Event event);
  void add_member(Event::Kind kind, Member member);
  void flush_members();
  void flush_users();

  Window member_window_;
  Window user_window_;
  std::map<std::string, std::pair<Event::Kind, Member>> members_;
  std::map<std::string, std::pair<Event::Kind, Member>> emitted_;  // last event, until reaped
  std::map<std::string, std::vector<Event>> users_;
  std::vector<MessageKey> replaced_;
  swim::Fifo<Event, 512> ready_;
};

}  // namespace gossipod::serf
