// BroadcastQueue: gossips each message a limited number of times. The message with the fewest
// transmissions goes first, then the oldest.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/time.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "serf/message_age.h"

namespace gossipod::serf {

class BroadcastQueue {
 public:
  // next() calls `on_sent` at the `limit`th transmission. Returns false if the queue was full and
  // the most transmitted message was evicted.
  bool add(std::string message, std::function<void()> on_sent = {}, TimePoint deadline = never,
           std::optional<Sending> sending = {});
  // Calls each `on_sent` now. The messages stay queued.
  void release_waiters();
  // Removes the messages whose deadline has passed.
  void expire(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return first_deadline_; }
  void for_each(const std::function<void(Bytes)>& visit) const;
  void remove_if(const std::function<bool(Bytes)>& matches);
  // Evicts the most transmitted messages.
  void shrink_to(std::size_t most);

  void begin_packet();
  // Returns a message that fits and is not yet in this packet, or nil. Valid until the next call.
  // With `spare` (the room is otherwise unused), messages past `limit` also qualify. One whose
  // sending is known gets its age at `now`, written by `self`.
  [[nodiscard]] Bytes next(std::size_t room, std::uint32_t limit, bool spare, TimePoint now = {},
                           const Endpoint& self = {});

  [[nodiscard]] std::size_t size() const { return waiting_.size() + in_packet_.size(); }
  // True if the queue is short enough that packets have spare room.
  [[nodiscard]] bool is_short() const { return size() <= short_size_max; }

 private:
  static constexpr std::size_t short_size_max = 16;
  // With Serf's retransmit limit, 1 % of messages miss one of 30 members. Each extra transmission
  // divides that rate by three.
  static constexpr std::uint32_t extra_transmits = 5;
  static constexpr std::size_t scan_max = 64;  // messages examined to find one that fits

  struct Item {
    std::string message;
    std::function<void()> on_sent;
    TimePoint deadline;
    std::optional<Sending> sending;
  };
  using Items = std::map<std::pair<std::uint32_t, std::uint64_t>, Item>;  // by transmits, age

  Items waiting_;
  Items in_packet_;
  std::string current_;
  std::uint64_t added_ = 0;
  TimePoint first_deadline_ = never;
};

}  // namespace gossipod::serf
