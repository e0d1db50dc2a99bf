// Broadcaster: sends local events or queries to all members. They go by multicast, and are
// gossiped for the members that lack it, such as Serf agents. In small clusters they are also sent
// to those members directly, at a limited rate.
#pragma once

#include <gossipod/limits.h>
#include <gossipod/serf/types.h>

#include <chrono>
#include <deque>
#include <string>

#include "base/token_bucket.h"
#include "serf/context.h"
#include "swim/multicast/gossip_sink.h"

namespace gossipod::serf {

class Broadcaster final : private swim::GossipSink {
 public:
  Broadcaster(Context& context, BroadcastQueue& queue) : context_{context}, queue_{queue} {}

  Result<void> send(const std::string& message, LamportTime ltime, TimePoint deadline = never,
                    std::optional<TimePoint> admitted_at = {});
  // Sends what the rate limit allows.
  void flush();
  [[nodiscard]] TimePoint next_deadline() const;
  // True if those members would reject the waiting messages as too old once `ltime` is in use.
  [[nodiscard]] bool is_overloaded(LamportTime ltime) const;

 private:
  static constexpr Duration gap = std::chrono::microseconds{1'000'000 / limits::serf_direct_rate};
  static constexpr std::uint32_t burst = 16;
  static constexpr std::size_t check_from = 64;  // messages in the gossip queue
  static constexpr std::size_t failed_checks_min = 5;
  static constexpr Duration check_interval = std::chrono::seconds{1};

  struct Waiting {
    std::string message;
    LamportTime ltime = 0;
    TimePoint deadline;
    Sending sending;
  };
  void add_copy(TimePoint now, const swim::GossipCopy& copy, LamportTime ltime) override;
  [[nodiscard]] bool sends_directly() const;
  void check_reachability();

  Context& context_;
  BroadcastQueue& queue_;
  std::deque<Waiting> waiting_;
  TokenBucket rate_{burst, gap};
  TimePoint flushed_at_{};
  TimePoint check_at_{};           // never while a ping is outstanding
  std::size_t checked_ = 0;        // selects the member to ping
  std::size_t failed_checks_ = 0;  // in a row
  bool reachable_ = true;
};

}  // namespace gossipod::serf
