#include "failure.h"

#include <algorithm>
#include <cstdint>

namespace gossipod::sim::experiments {
namespace {

using std::chrono::seconds;

constexpr Duration settling_time = seconds{3};

// Records when each member first declares each victim dead.
class DetectionLog {
 public:
  DetectionLog(Testbed& testbed, const std::vector<std::size_t>& victims)
      : testbed_{testbed}, victims_{victims}, victim_index_(testbed.size(), not_a_victim) {
    for (std::size_t i = 0; i < victims.size(); ++i) victim_index_[victims[i]] = i;
    detected_.assign(victims.size() * testbed.size(), never);
    for (std::size_t i = 0; i < testbed.size(); ++i) {
      if (testbed.world().runs(i) && victim_index_[i] == not_a_victim) ++survivors_;
    }
    missing_ = survivors_ * victims.size();
  }

  [[nodiscard]] bool all_detected() {
    const std::vector<Heard>& heard = testbed_.world().heard();
    for (; read_ < heard.size(); ++read_) read(heard[read_]);
    return missing_ == 0;
  }

  void write(TimePoint since, Outcome& outcome) const {
    for (std::size_t i = 0; i < victims_.size(); ++i) {
      const auto row = detected_.begin() + static_cast<std::ptrdiff_t>(i * victim_index_.size());
      TimePoint first = never;
      TimePoint last = since;
      std::size_t count = 0;
      for (std::size_t by = 0; by < victim_index_.size(); ++by) {
        const TimePoint at = *(row + static_cast<std::ptrdiff_t>(by));
        if (at == never) continue;
        first = std::min(first, at);
        last = std::max(last, at);
        ++count;
      }
      outcome.undetected += survivors_ - count;
      if (count > 0) outcome.first.push_back(seconds_of(first - since));
      if (count == survivors_) outcome.all.push_back(seconds_of(last - since));
    }
  }

 private:
  static constexpr std::size_t not_a_victim = ~std::size_t{0};

  void read(const Heard& heard) {
    const std::size_t victim = victim_index_[Testbed::index_of(heard.about)];
    if (heard.kind != swim::Event::Kind::dead || victim == not_a_victim) return;
    if (victim_index_[heard.by] != not_a_victim) return;
    TimePoint& detected = detected_[victim * victim_index_.size() + heard.by];
    if (detected == never) --missing_;
    detected = std::min(detected, heard.at);
  }

  Testbed& testbed_;
  const std::vector<std::size_t>& victims_;
  std::vector<std::size_t> victim_index_;  // index among the victims, by member
  std::vector<TimePoint> detected_;        // by victim, then by member
  std::size_t survivors_ = 0;
  std::size_t missing_ = 0;
  std::size_t read_ = 0;
};

// Datagrams per second that the selected members send in total while idle.
double idle_rate(Testbed& testbed, const Testbed::MemberFilter& filter) {
  constexpr Duration span = seconds{5};
  const std::uint64_t before = testbed.sent_by(filter).packets;
  testbed.world().run_for(span);
  return static_cast<double>(testbed.sent_by(filter).packets - before) / seconds_of(span);
}

}  // namespace

void inject(Testbed& testbed, const Failure& failure, Outcome& outcome) {
  World& world = testbed.world();
  const auto survives = all_but(testbed.size(), failure.victims);
  const double idle = idle_rate(testbed, survives);
  testbed.count_events(survives, outcome);

  const TimePoint since = world.now();
  const std::uint64_t sent = testbed.sent_by(survives).packets;
  DetectionLog detections{testbed, failure.victims};
  for (const std::size_t victim : failure.victims) {
    if (failure.kind == FailureKind::process) {
      world.kill(victim);
    } else {
      world.loop().set_group(World::endpoint_of(victim), static_cast<std::uint32_t>(1 + victim));
    }
  }
  world.until([&] { return detections.all_detected(); }, failure.timeout);
  detections.write(since, outcome);

  world.run_for(settling_time);
  const double all_sent = static_cast<double>(testbed.sent_by(survives).packets - sent);
  const double beyond_idle = all_sent - idle * seconds_of(world.now() - since);
  outcome.datagrams.push_back(beyond_idle / static_cast<double>(failure.victims.size()));
  for (const std::size_t victim : failure.victims) {
    if (world.runs(victim)) world.kill(victim);
  }
  // Events that a lost host reports about the others are not false positives.
  for (const Heard& heard : world.heard()) {
    const bool both_alive = world.runs(Testbed::index_of(heard.about)) && world.runs(heard.by);
    if (heard.kind == swim::Event::Kind::dead && both_alive) ++outcome.removed;
  }
  world.forget_heard();
}

}  // namespace gossipod::sim::experiments
