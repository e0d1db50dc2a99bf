// BroadcastQueue: messages that are each told so many times, the least told first, and of these
// the oldest. Nothing replaces anything.
#pragma once

#include <gossipod/bytes.h>

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <utility>

namespace gossipod::serf {

class BroadcastQueue {
 public:
  // `on_told` is called in the middle of next(), when it was told `limit` times. False: the queue
  // was full, and what was told most often has gone.
  bool add(std::string message, std::function<void()> on_told = {});

  void begin_packet();
  // One that fits and is not in this packet yet, or nil. Good until the next call. `spare`: nobody
  // else wants the room, so also one that was told `limit` times.
  [[nodiscard]] Bytes next(std::size_t room, std::uint32_t limit, bool spare);

  [[nodiscard]] std::size_t size() const { return waiting_.size() + in_packet_.size(); }
  // Packets have room to spare.
  [[nodiscard]] bool is_short() const { return size() <= few; }

 private:
  static constexpr std::size_t few = 16;
  // By Serf's limit one message in a hundred misses one of 30 members. Each more telling makes
  // that three times rarer.
  static constexpr std::uint32_t more_when_short = 5;
  static constexpr std::size_t looked_at_most = 64;  // for one that fits

  struct Item {
    std::string message;
    std::function<void()> on_told;
  };
  using Items = std::map<std::pair<std::uint32_t, std::uint64_t>, Item>;  // by tellings, then age

  Items waiting_;
  Items in_packet_;
  std::string given_;
  std::uint64_t added_ = 0;
};

}  // namespace gossipod::serf
