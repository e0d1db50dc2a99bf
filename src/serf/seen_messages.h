// SeenMessages: the events, or the queries, that a restarted member must not deliver again. A
// Lamport time alone does not show this, because members that cannot reach each other use the same
// times for different messages. So recent messages are listed, and only older ones count as a
// range.
#pragma once

#include <gossipod/serf/types.h>

#include <compare>
#include <cstdint>
#include <set>
#include <string_view>

namespace gossipod::serf {

struct MessageKey {
  LamportTime ltime = 0;
  std::uint32_t mark = 0;  // a query's ID, or a hash of an event's name and payload

  [[nodiscard]] static MessageKey of_event(LamportTime ltime, std::string_view name, Bytes payload);
  [[nodiscard]] static MessageKey of_event(const Event& event) {
    return of_event(event.ltime, event.name, as_bytes(event.payload));
  }
  friend auto operator<=>(const MessageKey&, const MessageKey&) = default;
};

class SeenMessages {
 public:
  void add(MessageKey key);
  // Adds every message with a time up to and including `ltime`.
  void add_through(LamportTime ltime);

  [[nodiscard]] bool contains(MessageKey key) const {
    return key.ltime <= through_ || recent_.contains(key);
  }
  [[nodiscard]] LamportTime through() const { return through_; }
  [[nodiscard]] const std::set<MessageKey>& recent() const { return recent_; }
  [[nodiscard]] LamportTime latest() const {
    return recent_.empty() ? through_ : recent_.rbegin()->ltime;
  }

 private:
  LamportTime through_ = 0;
  std::set<MessageKey> recent_;  // all later than `through_`
};

}  // namespace gossipod::serf
