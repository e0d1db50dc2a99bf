// SendQueue: messages that callers have admitted on their own threads, against credit that the
// event loop has granted. The credit never exceeds what the protocol would accept. A message that
// it does not cover takes a round trip to the loop, which alone refuses messages.
//
// Threads: offer() and the queries on any, the rest on the loop's.
#pragma once

#include <gossipod/endpoint.h>

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::cluster {

using SteadyTime = std::chrono::steady_clock::time_point;

// All views are borrowed.
struct QueuedSend {
  enum class Kind : std::uint8_t { broadcast, event, to_member, to_address };
  Kind kind = Kind::broadcast;
  bool coalesce = false;    // event
  Endpoint to{};            // to_address
  std::string_view name{};  // event, to_member
  std::string_view data{};
  SteadyTime at{};  // set by the queue
};

class SendBatch {
 public:
  void add(const QueuedSend& send);
  // Calls `each` in the order of add(), and empties the batch. Returns the number of messages.
  std::size_t consume(const std::function<void(const QueuedSend&)>& each);
  [[nodiscard]] bool empty() const { return bytes_.empty(); }

 private:
  std::string bytes_;
};

class SendQueue {
 public:
  // The largest `data` of each kind; for an event, with its name.
  struct Sizes {
    std::size_t broadcast = 0;
    std::size_t event = 0;
    std::size_t datagram = 0;
  };
  // In bytes, counted as by swim::Node::multicast_credit(). Broadcasts and events share theirs.
  struct Credit {
    std::size_t broadcasts = 0;
    std::size_t events = 0;
    std::size_t datagrams = 0;
    SteadyTime until{};
  };
  enum class Offer : std::uint8_t { declined, queued, queued_first };  // the last needs a wake-up

  explicit SendQueue(const Sizes& sizes) : sizes_{sizes} {}

  // `members_epoch` is that of the published snapshot.
  [[nodiscard]] Offer offer(QueuedSend send, std::uint64_t members_epoch);
  // A lower bound for Counter::user_messages_sent once the queued messages are counted.
  [[nodiscard]] std::uint64_t messages_sent() const { return messages_sent_; }
  [[nodiscard]] bool has_unpublished_events() const { return has_unpublished_events_; }

  // What is still queued counts against the new credit. `counted` is the counter's value.
  void grant(const Credit& credit, std::uint64_t counted);
  // Messages for this member are admitted until the snapshot changes.
  void allow_member(std::string_view name, std::uint64_t members_epoch);
  // Exchanges the queued messages for the empty `batch`. With `revoke`, the credit ends.
  void take(SendBatch& batch, bool revoke);
  // Returns false if messages wait. Otherwise the next one is `queued_first`.
  [[nodiscard]] bool sleep();
  // The events that were taken have reached the application's queue.
  void on_published();
  void release_memory();

 private:
  struct Load {
    std::size_t multicast_bytes = 0;
    std::size_t datagram_bytes = 0;
    std::uint64_t user_messages = 0;
  };
  [[nodiscard]] bool admit(const QueuedSend& send, std::uint64_t members_epoch);

  const Sizes sizes_;
  std::mutex mutex_;
  SendBatch batch_;
  Credit credit_;
  Load used_;    // of the credit
  Load queued_;  // in the batch
  std::set<std::string, std::less<>> members_;
  std::uint64_t members_epoch_ = 0;
  bool sleeps_ = true;
  std::atomic<std::uint64_t> messages_sent_{0};
  std::atomic<bool> has_unpublished_events_{false};
};

}  // namespace gossipod::cluster
