// MemberMonitor: an observer that keeps, for each member, how our probes of it went, and since when
// and by whose word it is in its state. A node without one pays nothing for it.
//
//   auto monitor = std::make_shared<gossipod::MemberMonitor>();
//   parts.observer = monitor;
//   if (auto web = monitor->find("web-7")) ...
//
// Threads: any; nothing waits for a turn of the protocol. One for each node.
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
  std::string by{};  // who said so; empty while it is alive
  Cause cause = Cause::unknown;

  std::optional<WallTime> probed{};      // when our last probe of it ended
  std::optional<WallTime> answered{};    // the last one that it answered, by any way
  std::optional<Duration> round_trip{};  // of the last one that it answered directly
  std::uint32_t probes = 0;              // the last 32 count
  std::uint32_t lost = 0;                // of these, not answered directly and in time
};

class GOSSIPOD_EXPORT MemberMonitor final : public Observer {
 public:
  // `next` gets the facts of its level; it may be null.
  explicit MemberMonitor(std::shared_ptr<Observer> next = std::make_shared<StderrObserver>());

  // Of those in Members::everyone().
  [[nodiscard]] std::optional<MemberStats> find(std::string_view member) const;

  [[nodiscard]] const Histogram& round_trips() const { return round_trips_; }
  // How long suspicions lasted, by how they ended.
  [[nodiscard]] const Histogram& suspicions_refuted() const { return suspicions_refuted_; }
  [[nodiscard]] const Histogram& suspicions_dead() const { return suspicions_dead_; }

  [[nodiscard]] Fact::Level level() const noexcept override;
  void on_fact(const Fact& fact) noexcept override;

 private:
  struct Row {
    MemberStats stats;
    TimePoint changed;
    std::uint32_t losses = 0;  // a bit for each probe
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
