#include "swim/multicast/received_session.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <ranges>
#include <utility>

namespace gossipod::swim {
namespace {

StoredMessage message_of(TimePoint arrived, const wire::MessagePiece& piece, Bytes payload) {
  const TimePoint accepted = arrived - std::chrono::milliseconds{piece.age_ms};
  const std::chrono::milliseconds lifetime{piece.lifetime_ms};
  return {payload, accepted, piece.lifetime_ms != 0 ? accepted + lifetime : never, piece.content};
}

}  // namespace

ReceivedSession::Added ReceivedSession::add(TimePoint arrived, const wire::MessagePiece& piece,
                                            bool from_peer) {
  if (piece.index < next_) return {Outcome::duplicate};
  if (!from_peer && piece.index - next_ >= limits::multicast_reorder_max) return {Outcome::refused};
  // When memory is short, each session keeps only the message that it needs next.
  if (bytes_ > limits::multicast_inbox_bytes) erase_before(next_);
  const std::size_t bytes_max = limits::multicast_inbox_bytes * (piece.index == next_ ? 2 : 1);
  const bool whole_and_next = piece.index == next_ && piece.offset == 0 && piece.is_last();
  if (bytes_ > bytes_max && !whole_and_next) return {Outcome::refused};
  if (whole_and_next && stored_.empty()) {
    append(message_of(arrived, piece, piece.bytes));
    end_ = std::max(end_, next_);
    return {Outcome::complete, &in_order_.back()};
  }

  const auto [at, is_new] = stored_.try_emplace(piece.index);
  Slot& slot = at->second;
  if (slot.complete) return {Outcome::duplicate};
  if (!is_new) bytes_ -= slot.cost();
  const bool has_grown = slot.add(arrived, piece);
  bytes_ += slot.cost();
  if (piece.is_last()) end_ = std::max(end_, piece.index + 1);
  if (slot.payload.size() < piece.size) {
    return {has_grown ? Outcome::incomplete : Outcome::duplicate};
  }

  slot.complete = true;
  end_ = std::max(end_, piece.index + 1);
  slot.message = message_of(arrived, piece, slot.payload);
  advance();
  return {Outcome::complete, find(piece.index)};
}

bool ReceivedSession::Slot::add(TimePoint now, const wire::MessagePiece& piece) {
  if (piece.content == wire::Content::expired || payload.size() > piece.size) payload.clear();
  size = piece.size;
  if (piece.offset > payload.size()) {
    const auto at =
        std::ranges::lower_bound(early, piece.offset, std::greater{}, &Fragment::offset);
    const bool is_known = at != early.end() && at->offset == piece.offset;
    // Retransmissions may split the message differently, and are not needed for progress.
    if (is_known || cost() >= 2 * StoredMessage::cost(piece.size)) return false;
    early.insert(at, {piece.offset, {piece.bytes.begin(), piece.bytes.end()}, now});
    return true;
  }
  const std::size_t before = payload.size();
  if (before == 0) arrived = now;
  const auto append = [&](std::size_t offset, Bytes bytes) {
    const std::size_t end = std::min<std::size_t>(offset + bytes.size(), piece.size);
    if (end <= payload.size()) return;
    const Bytes added = bytes.subspan(payload.size() - offset, end - payload.size());
    payload.insert(payload.end(), added.begin(), added.end());
  };
  append(piece.offset, piece.bytes);
  for (; !early.empty() && early.back().offset <= payload.size(); early.pop_back()) {
    append(early.back().offset, early.back().bytes);
  }
  if (payload.size() == piece.size) early.clear();
  return payload.size() > before;
}

std::size_t ReceivedSession::Slot::cost() const {
  std::size_t bytes = StoredMessage::cost(payload.size());
  for (const Fragment& fragment : early) bytes += StoredMessage::cost(fragment.bytes.size());
  return bytes;
}

void ReceivedSession::append(StoredMessage message) {
  bytes_ += StoredMessage::cost(message.payload.size());
  message.payload = payloads_.push(message.payload);
  in_order_.push(message);
  ++next_;
}

void ReceivedSession::advance() {
  for (auto at = stored_.begin(); at != stored_.end() && at->first == next_ && at->second.complete;
       at = stored_.erase(at)) {
    bytes_ -= at->second.cost();
    append(at->second.message);
  }
}

bool ReceivedSession::expect(MessageIndex end) {
  if (end <= end_) return false;
  end_ = end;
  return true;
}

std::uint64_t ReceivedSession::skip_to(MessageIndex index) {
  if (index <= next_) return 0;
  std::uint64_t missed = index - next_;
  for (auto at = stored_.lower_bound(next_); at != stored_.end() && at->first < index; ++at) {
    if (at->second.complete) --missed;
  }
  erase_before(index);
  next_ = index;
  end_ = std::max(end_, index);
  advance();
  return missed;
}

void ReceivedSession::on_lost(TimePoint accepted) {
  if (last_freed_) last_freed_ = std::max(*last_freed_, accepted);
}

std::uint64_t ReceivedSession::extend_back(MessageIndex index) {
  const MessageIndex before = std::exchange(first_, index);
  // Freed messages could no longer be told from missing ones.
  if (kept_from_ != before) return before - index;
  for (std::size_t i = 0; i < in_order_.size(); ++i) {
    const StoredMessage& message = in_order_[i];
    Slot& slot = stored_[in_order_from() + i];
    slot.payload.assign(message.payload.begin(), message.payload.end());
    slot.message = {slot.payload, message.accepted, message.deadline, message.content};
    slot.size = static_cast<std::uint32_t>(slot.payload.size());
    slot.arrived = message.accepted;
    slot.complete = true;
  }
  in_order_ = {};
  payloads_ = {};
  kept_from_ = next_ = index;
  return 0;
}

void ReceivedSession::begin_at(MessageIndex index) {
  if (index <= next_) return;
  skip_to(index);
  first_ = index;
}

void ReceivedSession::set_stable(MessageIndex stable) { erase_before(std::min(stable, next_)); }

void ReceivedSession::discard() {
  erase_before(UINT64_MAX);
  kept_from_ = next_;
}

void ReceivedSession::erase_before(MessageIndex index) {
  kept_from_ = std::max(kept_from_, index);
  for (MessageIndex at = in_order_from(); at < std::min(index, next_); ++at) {
    last_freed_ = in_order_.front().accepted;
    bytes_ -= StoredMessage::cost(in_order_.front().payload.size());
    in_order_.pop();
    payloads_.pop();
  }
  while (!stored_.empty() && stored_.begin()->first < index) {
    const Slot& slot = stored_.begin()->second;
    if (slot.complete) last_freed_ = slot.message.accepted;
    bytes_ -= slot.cost();
    stored_.erase(stored_.begin());
  }
}

void ReceivedSession::describe(wire::AckFrame& ack, MessageIndex from, MessageIndex sent,
                               TimePoint recent) const {
  ack.next = next_;
  ack.range_count = 0;
  Position gap{std::max(next_, from)};
  const auto is_full = [&] { return ack.range_count == ack.ranges.size(); };
  const auto on_arrived = [&](Position begin, Position end, TimePoint arrived) {
    if (gap < begin && arrived <= recent && !is_full())
      ack.ranges[ack.range_count++] = {gap, begin};
    gap = std::max(gap, end);
  };
  for (auto at = stored_.lower_bound(gap.index);
       at != stored_.end() && at->first <= sent && !is_full(); ++at) {
    const MessageIndex index = at->first;
    const Slot& slot = at->second;
    const auto on_bytes = [&](std::uint32_t offset, std::size_t count, TimePoint arrived) {
      const auto end = static_cast<std::uint32_t>(offset + count);
      if (count == 0) return;
      on_arrived({index, offset}, end < slot.size ? Position{index, end} : Position{index + 1},
                 arrived);
    };
    if (slot.complete) {
      on_arrived({index}, {index + 1}, slot.arrived);
    } else {
      on_bytes(0, slot.payload.size(), slot.arrived);
      for (const Fragment& one : std::views::reverse(slot.early)) {
        on_bytes(one.offset, one.bytes.size(), one.arrived);
      }
    }
  }
  on_arrived({sent}, {sent}, recent);
  // An empty range shows how far a message has arrived whose rest may not have been sent yet.
  if (gap.offset != 0 && !is_full()) ack.ranges[ack.range_count++] = {gap, gap};
}

const StoredMessage* ReceivedSession::find(MessageIndex index) const {
  if (index < next_) return index < in_order_from() ? nullptr : &in_order_[index - in_order_from()];
  const auto at = stored_.find(index);
  return at != stored_.end() && at->second.complete ? &at->second.message : nullptr;
}

MessageIndex ReceivedSession::first_stored(MessageIndex index) const {
  if (index < next_ && !in_order_.empty()) return std::max(index, in_order_from());
  for (auto at = stored_.lower_bound(index); at != stored_.end(); ++at) {
    if (at->second.complete) return at->first;
  }
  return end_;
}

}  // namespace gossipod::swim
