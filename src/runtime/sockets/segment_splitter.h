// SegmentSplitter: turns what a socket has received into single datagrams, at most a quota in each
// iteration. A message may hold many, so what exceeds the quota is copied for the next one.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/link.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <list>
#include <span>
#include <vector>

namespace gossipod::runtime {

class SegmentSplitter {
 public:
  using Batch = std::array<RxDatagram, limits::datagrams_a_turn>;

  // The number of datagrams in a message of that segment size, which is 0 for a single one.
  [[nodiscard]] static std::size_t count(std::size_t bytes, std::size_t segment_bytes) {
    return segment_bytes == 0
               ? 1
               : std::max<std::size_t>((bytes + segment_bytes - 1) / segment_bytes, 1);
  }

  // Renews the quota, and passes the datagrams that were left over to `deliver`.
  template <class Deliver>
  void begin_iteration(const Deliver& deliver) {
    quota_ = limits::datagrams_a_turn;
    if (left_over_.empty()) return;
    Batch batch;
    std::size_t size = 0;
    auto message = left_over_.begin();
    while (message != left_over_.end() &&
           take(message->rest, message->segment_bytes, batch, size)) {
      ++message;
    }
    deliver(std::span{batch}.first(size));
    left_over_.erase(left_over_.begin(), message);
  }

  // `segment_bytes` has the segment size of each message.
  template <class Deliver>
  void add(std::span<RxDatagram> messages, std::span<const std::size_t> segment_bytes,
           const Deliver& deliver) {
    const auto is_single = [](std::size_t size) { return size == 0; };
    if (messages.size() <= quota_ && std::ranges::all_of(segment_bytes, is_single)) {
      quota_ -= messages.size();
      if (!messages.empty()) deliver(messages);
      return;
    }
    Batch batch;
    std::size_t size = 0;
    for (std::size_t i = 0; i < messages.size(); ++i) {
      RxDatagram rest = messages[i];
      if (take(rest, segment_bytes[i], batch, size)) continue;
      LeftOver& kept = left_over_.emplace_back(
          LeftOver{{rest.bytes.begin(), rest.bytes.end()}, rest, segment_bytes[i]});
      kept.rest.bytes = kept.bytes;
    }
    if (size > 0) deliver(std::span{batch}.first(size));
  }

  [[nodiscard]] std::size_t quota() const { return quota_; }
  [[nodiscard]] bool has_left_over() const { return !left_over_.empty(); }

 private:
  struct LeftOver {
    std::vector<std::uint8_t> bytes;
    RxDatagram rest;
    std::size_t segment_bytes = 0;
  };

  // Moves datagrams from the message to the batch. Returns false if the quota left some.
  bool take(RxDatagram& message, std::size_t segment_bytes, Batch& batch, std::size_t& size) {
    while (quota_ > 0) {
      --quota_;
      if (count(message.bytes.size(), segment_bytes) == 1) {
        batch[size++] = message;
        return true;
      }
      batch[size++] = {message.arrival, message.bytes.first(segment_bytes)};
      message.bytes = message.bytes.subspan(segment_bytes);
    }
    return false;
  }

  std::list<LeftOver> left_over_;
  std::size_t quota_ = limits::datagrams_a_turn;
};

}  // namespace gossipod::runtime
