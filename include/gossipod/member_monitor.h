// MemberMonitor: an optional observer that records each member's probe results and when, why and by
// whom its state was last changed. A node without a monitor has no overhead.
//
//   auto monitor = std::make_shared<gossipod::MemberMonitor>();
//   parts.observer = monitor;
//   if (auto web = monitor->find("web-7")) ...
//
// Threads: thread-safe; calls never wait for the event loop. Use one monitor per node.
#pragma once

#include <gossipod/cause.h>
#include <gossipod/export.h>
#include <gossipod/histogram.h>
#include <gossipod/member.h>
#include <gossipod/observer.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace gossipod::inline v0 {

struct MemberStats {
  using WallTime = std::chrono::system_clock::time_point;

  MemberState state = MemberState::alive;
  WallTime since{};
  std::string by{};  // the member that reported the state; empty while alive
  Cause cause = Cause::unknown;

  std::optional<WallTime> probed{};      // when this node's last probe of it ended
  std::optional<WallTime> answered{};    // last probe answered by any path
  std::optional<Duration> round_trip{};  // of the last probe answered directly
  std::uint32_t probes = 0;              // number of recent probes, at most 32
  std::uint32_t lost = 0;                // recent probes without a timely direct ack
};

class GOSSIPOD_EXPORT MemberMonitor final : public Observer {
 public:
  // Forwards log records to `next`, subject to its level. `next` may be null.
  explicit MemberMonitor(std::shared_ptr<Observer> next = std::make_shared<StderrObserver>());

  // Finds any member of Members::everyone().
  [[nodiscard]] std::optional<MemberStats> find(std::string_view member) const;

  [[nodiscard]] const Histogram& round_trips() const { return round_trips_; }
  // Durations of suspicions, by outcome.
  [[nodiscard]] const Histogram& suspicions_refuted() const { return suspicions_refuted_; }
  [[nodiscard]] const Histogram& suspicions_dead() const { return suspicions_dead_; }

  [[nodiscard]] Fact::Level level() const noexcept override;
  void on_log_record(const Fact& fact) noexcept override;

 private:
  struct Row {
    MemberStats stats;
    TimePoint changed;
    std::uint32_t losses = 0;  // one bit per probe
  };
  void on_state(const Fact& fact);
  void on_probe(const Fact& fact);

  const std::shared_ptr<Observer> next_;
  mutable std::mutex mutex_;
  std::map<std::string, Row, std::less<>> rows_;
  Histogram round_trips_;
  Histogram suspicions_refuted_;
  Histogram suspicions_dead_;
};

}  // namespace gossipod::inline v0
