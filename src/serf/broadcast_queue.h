// BroadcastQueue: gossips each message a limited number of times.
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

// How long the receiver of a packet has been in the cluster. With the defaults it gets everything.
struct Tenure {
  TimePoint member_since = TimePoint::min();  // it gets no message that was added earlier
  TimePoint known_alive_since = never;        // it gets no complete message that was added later
};

class BroadcastQueue {
 public:
  enum class Order : std::uint8_t { fewest_transmits, arrival };

  explicit BroadcastQueue(Order order = Order::fewest_transmits) : order_{order} {}

  // next() calls `on_sent` at the `limit`th transmission. Returns false if the queue was full and
  // the most transmitted message was evicted.
  bool add(std::string message, std::function<void()> on_sent = {}, TimePoint deadline = never,
           std::optional<Sending> sending = {}, TimePoint now = {});
  // Marks the messages that every live member has received.
  void mark_complete(const std::function<bool(Bytes)>& is_complete);
  // Calls each `on_sent` now. The messages stay queued.
  void release_waiters();
  // Removes the messages whose deadline has passed.
  void expire(TimePoint now);
  [[nodiscard]] TimePoint next_deadline() const { return first_deadline_; }
  // Evicts the most transmitted messages.
  void shrink_to(std::size_t most);

  void begin_packet(Tenure receiver = {});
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
    TimePoint added_at;
    std::uint32_t transmits = 0;
    bool complete = false;
  };
  using Items = std::map<std::pair<std::uint32_t, std::uint64_t>, Item>;  // by rank, arrival

  Order order_;
  Tenure receiver_;
  Items waiting_;
  Items in_packet_;
  std::string current_;
  std::uint64_t added_ = 0;
  TimePoint first_deadline_ = never;
};

}  // namespace gossipod::serf
