#include "scenario/dissemination.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdio>
#include <optional>
#include <vector>

#include "scenario/traffic.h"

namespace gossipod::sim::test {
namespace {

using namespace std::chrono_literals;
using Kind = Workload::Kind;

// Broadcasts are gossiped for only a few seconds. Push-pull eventually repairs all other updates.
Duration timeout(Kind kind) { return kind == Kind::broadcast ? 15s : 300s; }

class Measurement {
 public:
  explicit Measurement(const Workload& workload)
      : workload_{workload},
        world_{workload.seed, options_of(workload)},
        copies_(workload.kind == Kind::broadcast ? workload.times * workload.members : 0) {}

  Spread run();

 private:
  static WorldOptions options_of(const Workload& workload);
  void settle();
  void run_update(std::size_t number);
  void trigger(std::size_t number);
  void collect(std::size_t number);
  void record(std::size_t member, TimePoint at);
  void count();
  void restart_subject();
  // Restarts reset the counters, and packet loss makes the idle traffic unpredictable.
  [[nodiscard]] bool costs_are_known() const {
    return workload_.lost_per_thousand == 0 &&
           (workload_.kind == Kind::change || workload_.kind == Kind::broadcast);
  }
  [[nodiscard]] bool all_received() const { return waiting_ == 0; }

  const Workload workload_;
  World world_;
  Spread spread_;
  std::vector<Duration> latencies_;   // of each update, for each member
  std::vector<std::uint8_t> copies_;  // deliveries of each message to each member

  // The current update.
  std::size_t subject_ = 0;
  std::string name_;
  Incarnation incarnation_;
  TimePoint since_;
  std::vector<std::optional<TimePoint>> received_at_;
  std::size_t waiting_ = 0;
};

WorldOptions Measurement::options_of(const Workload& workload) {
  return {.members = workload.members,
          .configure =
              [eager = workload.eager](std::size_t member, Config& config) {
                config.eager_gossip = eager == Workload::Eager::all ||
                                      (eager == Workload::Eager::half && member % 2 == 0);
              },
          .network = workload.network,
          .check_every = 10'000};
}

void Measurement::settle() {
  for (Duration waited{}; !world_.settled(); waited += 1s) {
    GOSSIPOD_ASSERT(waited < 600s);
    world_.run_for(1s);
  }
}

Spread Measurement::run() {
  world_.start_all_joined();
  settle();
  world_.set_weather({.loss_per_thousand = workload_.lost_per_thousand});
  world_.run_for(30s);
  const Traffic idle = costs_are_known() ? sent_per_second(world_, 60s) : Traffic{};

  const Traffic before = sent(world_);
  const TimePoint start = world_.now();
  for (std::size_t number = 0; number < workload_.times; ++number) run_update(number);
  if (costs_are_known()) {
    const double seconds = std::chrono::duration<double>(world_.now() - start).count();
    const Traffic each =
        (sent(world_) - before - idle * seconds) * (1.0 / static_cast<double>(workload_.times));
    spread_.datagrams = each.datagrams;
    spread_.bytes = each.bytes;
  }

  spread_.times = workload_.times;
  std::ranges::sort(latencies_);
  if (!latencies_.empty()) {
    spread_.median = latencies_[latencies_.size() / 2];
    spread_.p99 = latencies_[latencies_.size() * 99 / 100];
    spread_.latest = latencies_.back();
  }
  return spread_;
}

void Measurement::run_update(std::size_t number) {
  world_.forget_heard();
  received_at_.assign(workload_.members, std::nullopt);
  waiting_ = workload_.members - 1;
  subject_ = number % workload_.members;
  name_ = World::name_of(subject_);
  since_ = world_.now();
  trigger(number);
  // Vary the delay, so that updates are not in phase with any timer.
  world_.run_for(4s + number * 377 % 1000 * 1ms);
  collect(number);
  while (!all_received() && world_.now() - since_ < timeout(workload_.kind)) {
    world_.run_for(1s);
    collect(number);
  }
  count();
  if (workload_.kind == Kind::death || workload_.kind == Kind::leave) restart_subject();
}

void Measurement::trigger(std::size_t number) {
  switch (workload_.kind) {
    case Kind::change:
      world_.set_metadata(subject_, "change " + std::to_string(number));
      incarnation_ = world_.incarnation(subject_);
      break;
    case Kind::leave:
      world_.leave(subject_);
      break;
    case Kind::death:
      world_.kill(subject_);
      break;
    case Kind::broadcast:
      world_.broadcast(subject_, std::to_string(number));
      break;
  }
}

void Measurement::collect(std::size_t number) {
  using Event = swim::Event::Kind;
  for (const Heard& heard : world_.heard()) {
    if (heard.about != name_) continue;
    const bool gone = heard.kind == Event::dead || heard.kind == Event::leave;
    // A member that had removed the subject sees the change as a join.
    const bool changed = (heard.kind == Event::update || heard.kind == Event::join) &&
                         heard.incarnation >= incarnation_;
    if (workload_.kind == Kind::change ? changed : gone) record(heard.by, heard.at);
  }
  world_.forget_heard();
  for (const Received& received : world_.received()) {
    std::size_t which = 0;
    std::from_chars(received.data.data(), received.data.data() + received.data.size(), which);
    std::uint8_t& copies = copies_[which * workload_.members + received.by];
    if (copies > 0) ++spread_.repeated;
    copies = 1;
    if (which == number) record(received.by, received.at);
  }
  world_.forget_received();
}

void Measurement::record(std::size_t member, TimePoint at) {
  if (member == subject_ || received_at_[member]) return;
  received_at_[member] = at;
  --waiting_;
}

void Measurement::count() {
  if (workload_.kind == Kind::death) {
    since_ = TimePoint::max();
    for (const auto& at : received_at_) since_ = std::min(since_, at.value_or(TimePoint::max()));
  }
  Duration last{};
  for (std::size_t member = 0; member < workload_.members; ++member) {
    if (member == subject_) continue;
    const Duration after =
        received_at_[member] ? *received_at_[member] - since_ : timeout(workload_.kind);
    latencies_.push_back(after);
    last = std::max(last, after);
  }
  if (last > 2s) ++spread_.late;
  if (last > 5s) ++spread_.very_late;
  if (!all_received()) ++spread_.missed;
}

void Measurement::restart_subject() {
  world_.restart(subject_);
  world_.join(subject_, (subject_ + 1) % workload_.members);
  settle();
  world_.run_for(4s);
}

std::string short_text(Duration span) {
  std::array<char, 32> text{};
  const double ms = std::chrono::duration<double, std::milli>(span).count();
  std::snprintf(text.data(), text.size(), ms < 1000 ? "%.0f ms" : "%.1f s",
                ms < 1000 ? ms : ms / 1000);
  return text.data();
}

}  // namespace

Spread measure_spread(const Workload& workload) { return Measurement{workload}.run(); }

std::string columns() {
  return "| members | update | network | loss | gossip | times | over 2 s | over 5 s | max "
         "| median / p99 | datagrams | bytes |\n"
         "| ---: | --- | --- | ---: | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |";
}

std::string line_of(const Workload& workload, const Spread& spread) {
  constexpr std::array kinds{"changes", "leaves", "deaths", "broadcasts"};
  constexpr std::array networks{"local", "lan", "wan"};
  constexpr std::array rules{"eager", "half eager", "periodic"};
  std::array<char, 256> text{};
  std::snprintf(text.data(), text.size(),
                "| %zu | %s | %s | %.0f %% | %s | %zu | %zu | %zu | %s | %s / %s | %.0f | %.0f |",
                workload.members, kinds[static_cast<std::size_t>(workload.kind)],
                networks[static_cast<std::size_t>(workload.network)],
                workload.lost_per_thousand / 10.0, rules[static_cast<std::size_t>(workload.eager)],
                spread.times, spread.late, spread.very_late, short_text(spread.latest).c_str(),
                short_text(spread.median).c_str(), short_text(spread.p99).c_str(), spread.datagrams,
                spread.bytes);
  return text.data();
}

}  // namespace gossipod::sim::test
