#include "cluster/sending/send_intake.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <chrono>

#include "cluster/loop/loop_clock.h"

namespace gossipod::cluster {
namespace {

using namespace std::chrono_literals;

constexpr Duration burst_timeout = 20ms;
constexpr Duration overflow_pause = 1s;
// After a batch of this size the loop collects the next one by a timer, which saves the wake-ups.
constexpr std::size_t stream_messages_min = 8;
constexpr Duration stream_interval = 200us;

}  // namespace

void SendIntake::on_send(std::string_view member) {
  if (!engine_.is_open() || !engine_.shared().on_its_thread()) return;
  const TimePoint now = engine_.now();
  compare_clocks(now);
  const bool continues = burst_ && now < burst_->ends_at;
  if (occasional_.take(now) && !continues) return;
  if (!burst_) {
    const swim::Node& node = engine_.machine();
    burst_ = std::make_unique<Burst>(
        SendQueue::Sizes{.broadcast = node.max_broadcast_bytes(),
                         .event = layer_ != nullptr ? layer_->max_event_bytes() : 0,
                         .datagram = node.max_datagram_bytes()});
    queue_.store(&burst_->queue, std::memory_order_release);
  }
  extend_burst(now);
  if (!member.empty()) burst_->queue.allow_member(member, published_.members_epoch());
}

void SendIntake::extend_burst(TimePoint now) {
  burst_->ends_at = now + burst_timeout;
  if (!std::exchange(burst_->holds_memory, true)) release_memory_later();
}

void SendIntake::release_memory_later() {
  timers_.call_in(1s, [this] {
    if (engine_.now() < burst_->ends_at) return release_memory_later();
    settle();
    burst_->queue.release_memory();
    SendBatch released;
    std::swap(burst_->taken, released);
    burst_->holds_memory = false;
  });
}

void SendIntake::grant(bool multicast) {
  if (!burst_ || !engine_.is_open()) return;
  const TimePoint now = engine_.now();
  if (now >= burst_->ends_at || burst_->closed) return;
  const std::size_t credit =
      multicast ? std::min(engine_.machine().multicast_credit(now), limits::send_queue_bytes) : 0;
  // Datagrams have no congestion control, so their round trips must slow the caller down.
  const std::uint64_t not_sent = engine_.counters()[Counter::packets_not_sent];
  if (std::exchange(burst_->packets_not_sent, not_sent) != not_sent) burst_->overflowed_at = now;
  const bool overflows = burst_->overflowed_at > now - overflow_pause;
  burst_->queue.grant({.broadcasts = credit,
                       .events = layer_ != nullptr && layer_->admits_events() ? credit : 0,
                       // Probes wait behind these.
                       .datagrams = overflows ? 0 : limits::send_queue_bytes / 8,
                       .until = std::chrono::steady_clock::now() + (burst_->ends_at - now)},
                      engine_.counters()[Counter::user_messages_sent]);
}

void SendIntake::close() {
  if (!burst_) return;
  burst_->closed = true;
  settle();
  engine_.finish_iteration();
}

void SendIntake::on_wake_up() {
  if (!engine_.is_open()) return;
  if (drain(/*revoke=*/false) >= stream_messages_min || !burst_->queue.sleep()) {
    timers_.call_in(stream_interval, [this] { on_wake_up(); });
  }
}

std::size_t SendIntake::drain(bool revoke) {
  if (!engine_.is_open()) return 0;
  burst_->queue.take(burst_->taken, revoke);
  if (burst_->taken.empty()) return 0;
  const TimePoint now = engine_.now();
  compare_clocks(now);
  const TimePoint latest = has_simulated_time(engine_.shared().loop()) ? now : never;
  if (layer_ != nullptr) layer_->settle(now, false);
  const std::size_t count = burst_->taken.consume([&](const QueuedSend& send) {
    // The age of a message counts from its call, even if the process was paused since. The call may
    // also be later than `now`, and a member may have started in between.
    pass_on(now, std::min(TimePoint{send.at.time_since_epoch() + clock_offset_}, latest), send);
  });
  if (count > 1 || !occasional_.take(now)) extend_burst(now);
  engine_.touch();
  return count;
}

// `now` is the start of the iteration, so the largest difference is the best estimate.
void SendIntake::compare_clocks(TimePoint now) {
  const Duration steady = std::chrono::steady_clock::now().time_since_epoch();
  clock_offset_ = std::max(clock_offset_, now.time_since_epoch() - steady);
}

void SendIntake::pass_on(TimePoint now, TimePoint called, const QueuedSend& send) {
  swim::Node& node = engine_.machine();
  switch (send.kind) {
    case QueuedSend::Kind::broadcast:
      return node.broadcast_admitted(now, called, as_bytes(send.data));
    case QueuedSend::Kind::event:
      return layer_->send_admitted_event(called, send.name, send.data, send.coalesce);
    case QueuedSend::Kind::to_address:
      return node.send(now, 0, {send.to, {}}, as_bytes(send.data));
    case QueuedSend::Kind::to_member:
      if (const auto member = node.find(send.name)) {
        node.send(now, 0, {node.member(*member).identity->endpoint(), send.name},
                  as_bytes(send.data));
      }
  }
}

}  // namespace gossipod::cluster
