// Coalescer: events on their way out. Those of members, and user events that allow it, may wait a
// while, so that a script runs once for many.
#pragma once

#include <gossipod/serf/types.h>

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace gossipod::serf {

class Coalescer {
 public:
  Coalescer(Coalescing members, Coalescing users) : member_window_{members}, user_window_{users} {}

  void add(TimePoint now, Event event);
  // With `never`, all that waits.
  void on_deadline(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const;
  [[nodiscard]] std::optional<Event> poll();

 private:
  struct Window {
    Coalescing spans;
    TimePoint opened{};
    TimePoint ends = never;
    std::size_t events = 0;
    // False: nothing waits here.
    bool extend(TimePoint now);
    bool closes(TimePoint now);
  };
  void add_member(Event::Kind kind, Member member);
  void flush_members();
  void flush_users();

  Window member_window_;
  Window user_window_;
  std::map<std::string, std::pair<Event::Kind, Member>> members_;
  std::map<std::string, std::pair<Event::Kind, Member>> told_;  // last, until it is reaped
  std::map<std::string, std::vector<Event>> users_;
  std::deque<Event> ready_;
};

}  // namespace gossipod::serf
