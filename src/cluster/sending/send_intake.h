// SendIntake: the event loop's side of a SendQueue. It grants credit while the application sends in
// quick succession, and passes the queued messages to the protocol. An occasional message keeps its
// round trip, so that it has left the process when its call returns.
//
// Threads: loop thread only, except for queue() and has_unpublished_events().
#pragma once

#include <atomic>
#include <cstddef>
#include <memory>
#include <string_view>

#include "base/token_bucket.h"
#include "cluster/engine.h"
#include "cluster/loop/timers.h"
#include "cluster/members/published.h"
#include "cluster/sending/send_queue.h"

namespace gossipod::cluster {

class SendIntake {
 public:
  // Borrows its arguments. `layer` may be null.
  SendIntake(Engine& engine, Timers& timers, Published& published, Layer* layer)
      : engine_{engine}, timers_{timers}, published_{published}, layer_{layer} {}

  // Null until the first burst. It then lasts as long as this object.
  [[nodiscard]] SendQueue* queue() const { return queue_.load(std::memory_order_acquire); }

  // A send has taken a round trip. `member` is its live receiver, if it names one.
  void on_send(std::string_view member = {});
  // Call for Offer::queued_first.
  void on_wake_up();
  // Sends what is queued and ends the credit, so that a command sees the effect of earlier calls.
  void settle() {
    if (burst_) drain(/*revoke=*/true);
  }
  // Without `multicast`, the credit is for datagrams only.
  void grant(bool multicast);
  // Sends what is queued at once, and grants no more credit.
  void close();
  // A call will complete before the iteration that publishes its Serf event.
  void on_unpublished_event() { has_unpublished_event_ = true; }
  [[nodiscard]] bool has_unpublished_events() const {
    const SendQueue* const sends = queue();
    return has_unpublished_event_ || (sends != nullptr && sends->has_unpublished_events());
  }
  void on_published() {
    if (has_unpublished_event_) has_unpublished_event_ = false;
    if (burst_) burst_->queue.on_published();
  }

 private:
  struct Burst {
    explicit Burst(const SendQueue::Sizes& sizes) : queue{sizes} {}
    SendQueue queue;
    SendBatch taken;
    TimePoint ends_at{};
    std::uint64_t packets_not_sent = 0;
    TimePoint overflowed_at = TimePoint::min();  // the socket's send buffer
    bool holds_memory = false;
    bool closed = false;
  };

  std::size_t drain(bool revoke);
  void compare_clocks(TimePoint now);
  void pass_on(TimePoint now, TimePoint called, const QueuedSend& send);
  void extend_burst(TimePoint now);
  void release_memory_later();

  Engine& engine_;
  Timers& timers_;
  Published& published_;
  Layer* const layer_;
  TokenBucket occasional_{16, std::chrono::milliseconds{1}};
  Duration clock_offset_ = Duration::min();  // the loop's time minus the steady clock's
  std::unique_ptr<Burst> burst_;
  std::atomic<SendQueue*> queue_{nullptr};
  std::atomic<bool> has_unpublished_event_{false};
};

}  // namespace gossipod::cluster
