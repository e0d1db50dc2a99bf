// ReceivedSession: what this node has received of one origin's messages. It removes duplicates,
// reassembles fragments, lists the gaps, and keeps the messages that other members may still lack.
#pragma once

#include <gossipod/bytes.h>

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

#include "swim/common/fifo.h"
#include "swim/multicast/payload_store.h"
#include "swim/multicast/stored_message.h"

namespace gossipod::swim {

class ReceivedSession {
 public:
  // `bytes` counts the memory of all sessions, and must outlive this one.
  ReceivedSession(MessageIndex from, std::size_t& bytes)
      : first_{from}, kept_from_{from}, next_{from}, end_{from}, bytes_{bytes} {}
  ~ReceivedSession() { erase_before(UINT64_MAX); }
  ReceivedSession(const ReceivedSession&) = delete;
  ReceivedSession& operator=(const ReceivedSession&) = delete;

  enum class Outcome : std::uint8_t { complete, incomplete, duplicate, refused };
  struct Added {
    Outcome outcome = Outcome::refused;
    const StoredMessage* message = nullptr;  // if complete; valid until the next call
  };
  // A peer may have only messages far behind a gap, so its pieces are limited by memory alone.
  Added add(TimePoint arrived, const wire::MessagePiece& piece, bool from_peer);
  // Notes that the messages before `end` exist. Returns true if that reveals a new gap.
  bool expect(MessageIndex end);
  // Gives up on the messages before `index`. Returns how many of them had not arrived.
  std::uint64_t skip_to(MessageIndex index);
  // The last skipped message takes the place of an earlier one in last_freed().
  void on_lost(TimePoint accepted);
  // Makes the session begin at `index`, before first(). Returns how many of the earlier messages
  // it cannot accept any more.
  std::uint64_t extend_back(MessageIndex index);
  // The messages before `index` were never meant for this node.
  void begin_at(MessageIndex index);
  // No other member needs the messages before `stable`.
  void set_stable(MessageIndex stable);

  // Frees all stored messages. There must be no gaps.
  void discard();

  // Fills in `next` and the missing ranges. The ranges lie
  // between the messages `from` and `sent`, and the latter may be only partly sent. A gap is left
  // out if the piece that ends it arrived after `recent`.
  void describe(wire::AckFrame& ack, MessageIndex from, MessageIndex sent, TimePoint recent) const;
  [[nodiscard]] const StoredMessage* find(MessageIndex index) const;
  // The first complete message that is stored at or after `index`, or end().
  [[nodiscard]] MessageIndex first_stored(MessageIndex index) const;
  [[nodiscard]] MessageIndex first() const { return first_; }
  [[nodiscard]] MessageIndex kept_from() const { return kept_from_; }  // earlier ones are freed
  // When the origin accepted the newest message that was freed.
  [[nodiscard]] std::optional<TimePoint> last_freed() const { return last_freed_; }
  [[nodiscard]] MessageIndex next() const { return next_; }  // all before it have arrived
  [[nodiscard]] MessageIndex end() const { return end_; }    // of the messages known to exist
  [[nodiscard]] bool has_gaps() const { return next_ < end_; }
  [[nodiscard]] bool is_settled() const {
    return !has_gaps() && in_order_.empty() && stored_.empty();
  }

 private:
  struct Fragment {
    std::uint32_t offset = 0;
    std::vector<std::uint8_t> bytes;
    TimePoint arrived{};
  };
  struct Slot {
    StoredMessage message;  // once it is complete
    std::vector<std::uint8_t> payload;
    std::vector<Fragment> early;  // beyond the end of the payload, by descending offset
    std::uint32_t size = 0;       // of the whole message
    TimePoint arrived{};          // the time of its first byte
    bool complete = false;

    bool add(TimePoint now, const wire::MessagePiece& piece);  // false if it kept nothing
    [[nodiscard]] std::size_t cost() const;
  };
  [[nodiscard]] MessageIndex in_order_from() const { return next_ - in_order_.size(); }
  void append(StoredMessage message);
  void advance();
  void erase_before(MessageIndex index);

  // A deque would take over 500 bytes for every sender, even while it is empty.
  Fifo<StoredMessage, 64> in_order_;     // they end before `next_`
  PayloadStore payloads_;                // for those
  std::map<MessageIndex, Slot> stored_;  // from `next_` on
  std::optional<TimePoint> last_freed_;
  MessageIndex first_;
  MessageIndex kept_from_;
  MessageIndex next_;
  MessageIndex end_;
  std::size_t& bytes_;
};

}  // namespace gossipod::swim
