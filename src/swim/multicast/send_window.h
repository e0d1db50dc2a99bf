// SendWindow: the consecutive messages of this node's session that it can still transmit.
#pragma once

#include <algorithm>
#include <chrono>
#include <deque>

#include "swim/multicast/gossip_sink.h"
#include "swim/multicast/payload_store.h"
#include "swim/multicast/stored_message.h"

namespace gossipod::swim {

struct OwnMessage : StoredMessage {
  GossipSink* sink = nullptr;  // as in MulticastOptions
  std::uint64_t tag = 0;
  bool gossiped = false;
  std::uint32_t cost_before = 0;  // of all earlier messages; wraps around
};

class SendWindow {
 public:
  [[nodiscard]] MessageIndex begin() const { return begin_; }
  [[nodiscard]] MessageIndex end() const { return begin_ + messages_.size(); }
  [[nodiscard]] bool empty() const { return messages_.empty(); }
  [[nodiscard]] const OwnMessage& operator[](MessageIndex index) const {
    return messages_[index - begin_];
  }
  [[nodiscard]] OwnMessage& operator[](MessageIndex index) { return messages_[index - begin_]; }
  [[nodiscard]] bool has_room(std::size_t size) const {
    return bytes_ + StoredMessage::cost(size) <= limits::multicast_window_bytes;
  }
  // Of the messages from `from` up to `to`, as far as they are here.
  [[nodiscard]] std::size_t cost_of(MessageIndex from, MessageIndex to) const {
    return from < to ? cost_before(to) - cost_before(from) : 0;
  }
  // The room that is left if the messages before `index` are dropped.
  [[nodiscard]] std::size_t room_from(MessageIndex index) const {
    return limits::multicast_window_bytes -
           std::min(cost_of(index, end()), limits::multicast_window_bytes);
  }
  [[nodiscard]] TimePoint last_dropped() const { return last_dropped_; }
  // When the message before `index` was accepted. `index` is between begin() and end().
  [[nodiscard]] TimePoint accepted_before(MessageIndex index) const {
    return index > begin_ ? (*this)[index - 1].accepted : last_dropped_;
  }
  [[nodiscard]] MessageIndex first_accepted_after(TimePoint time) const {
    const auto found = std::ranges::upper_bound(messages_, time, {}, &StoredMessage::accepted);
    return begin_ + static_cast<MessageIndex>(found - messages_.begin());
  }

  // The first message that may be newer than the process that has reported `old`.
  [[nodiscard]] MessageIndex first_new(const wire::OldMessage& old) const {
    if (old.index < begin_ || old.index >= end()) return 0;
    // The margin allows for the rates of the two clocks, and for rounding.
    const std::chrono::milliseconds before_start{old.before_start_ms};
    const Duration margin = before_start / 1000 + std::chrono::milliseconds{2};
    return first_accepted_after((*this)[old.index].accepted + before_start - margin);
  }

  // Copies the payload.
  void push(OwnMessage message) {
    message.payload = payloads_.push(message.payload);
    const std::size_t cost = StoredMessage::cost(message.payload.size());
    message.cost_before = pushed_cost_;
    pushed_cost_ += static_cast<std::uint32_t>(cost);
    bytes_ += cost;
    messages_.push_back(message);
  }
  void drop_oldest() {
    bytes_ -= StoredMessage::cost(messages_.front().payload.size());
    last_dropped_ = messages_.front().accepted;
    messages_.pop_front();
    ++begin_;
    payloads_.pop();
  }

 private:
  [[nodiscard]] std::uint32_t cost_before(MessageIndex index) const {
    index = std::max(index, begin_);
    return index < end() ? (*this)[index].cost_before : pushed_cost_;
  }

  std::deque<OwnMessage> messages_;
  PayloadStore payloads_;
  MessageIndex begin_ = 0;
  std::size_t bytes_ = 0;
  std::uint32_t pushed_cost_ = 0;
  TimePoint last_dropped_{};
};

}  // namespace gossipod::swim
