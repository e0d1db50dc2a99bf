// RepairPlan: what the origin retransmits to one member. That is what the latest ack lists as
// missing, in ascending order, without the retransmissions that the ack cannot have seen yet.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "swim/multicast/send_window.h"
#include "swim/multicast/serial_number.h"

namespace gossipod::swim {

class RepairPlan {
 public:
  [[nodiscard]] bool empty() const { return due_.empty(); }
  [[nodiscard]] bool is_active() const { return !due_.empty() || !in_flight_.empty(); }

  // Forgets the frames up to the one that the ack answers. Returns true if one of them should have
  // filled the start of the first gap.
  bool settle(const wire::AckFrame& ack) {
    const auto is_answered = [&](const Sent& sent) {
      return is_at_or_after(ack.serial, sent.serial);
    };
    const Position first = ack.first_missing();
    const bool has_failed = std::ranges::any_of(in_flight_, [&](const Sent& sent) {
      return is_answered(sent) && sent.span.begin <= first && first < sent.span.end;
    });
    std::erase_if(in_flight_, is_answered);
    return has_failed;
  }

  // Call after settle(). Nothing from `unsent` on is planned. `is_last`: the ack answers the last
  // frame that was sent.
  void plan(const wire::AckFrame& ack, Position unsent, bool is_last) {
    const wire::Gap last = due_.empty() ? wire::Gap{} : due_.front();
    due_.clear();
    for (const wire::Gap& gap : ack.missing()) add({gap.begin, std::min(gap.end, unsent)});
    const Position listed_to =
        ack.missing().empty() ? Position{ack.next} : ack.missing().back().end;
    if (ack.missing().size() == wire::AckFrame::ranges_max) {
      add({std::max(last.begin, listed_to), last.end});  // the ack says nothing about that
    } else if (is_last) {
      // The member cannot know how much of a partly sent message it should have.
      add({std::max(Position{unsent.index}, listed_to), unsent});
    }
    std::ranges::reverse(due_);
  }

  // Fills the frame with that serial. Returns the number of messages and partial gaps that end in
  // it.
  std::size_t write(TimePoint now, wire::FrameWriter& frame, std::uint32_t serial,
                    const SendWindow& window, MessageIndex floor) {
    Sent sent{serial, {std::max(due_.back().begin, Position{floor}), {}}};
    std::size_t ended = 0;
    for (; !due_.empty(); due_.pop_back()) {
      wire::Gap& gap = due_.back();
      gap.begin = std::max(gap.begin, Position{floor});
      const Position before = gap.begin;
      while (gap.begin < gap.end && window[gap.begin.index].add_to(frame, now, gap.begin)) ++ended;
      if (gap.begin != before) sent.span.end = gap.begin;
      if (gap.begin < gap.end) break;
      if (gap.begin != before && gap.begin.offset != 0) ++ended;
    }
    const auto by_begin = [](const Sent& one) { return one.span.begin; };
    in_flight_.insert(std::ranges::upper_bound(in_flight_, sent.span.begin, {}, by_begin), sent);
    return ended;
  }

 private:
  struct Sent {
    std::uint32_t serial = 0;
    wire::Gap span{};
  };

  void add(wire::Gap gap) {
    for (const Sent& sent : in_flight_) {
      if (sent.span.end <= gap.begin || gap.end <= sent.span.begin) continue;
      if (gap.begin < sent.span.begin) due_.push_back({gap.begin, sent.span.begin});
      gap.begin = sent.span.end;
    }
    if (gap.begin < gap.end) due_.push_back(gap);
  }

  std::vector<wire::Gap> due_;   // descending
  std::vector<Sent> in_flight_;  // by the start of their span
};

}  // namespace gossipod::swim
