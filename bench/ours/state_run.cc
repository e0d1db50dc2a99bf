// Replicated state in one cluster: a cold start, idling, single changes, all nodes writing, joins
// and crashes. bench/chitchat/src/run.rs has the same phases and timing, except for the crashes.
#include <chrono>
#include <cstdlib>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "figures.h"
#include "process.h"
#include "runs.h"
#include "state_cluster.h"

namespace gossipod::bench {
namespace {

using namespace std::chrono_literals;

class StateRun {
 public:
  StateRun(const Options& options, std::size_t nodes)
      : options_{options},
        nodes_{nodes},
        keys_{options.count("state-keys", 0)},
        turn_{Duration{1s} / static_cast<Duration::rep>(nodes)},
        cluster_{options, nodes, keys_} {}

  [[noreturn]] void run() {
    start();
    idle();
    if (keys_ > 0) {
      changes();
      writing();
    }
    joins();
    crashes();
    finish();
  }

 private:
  static constexpr auto poll_period = 2ms;
  static constexpr auto change_period = 230ms;  // no multiple of a gossip interval
  static constexpr auto join_pause = 500ms;
  static constexpr auto warm_up = 2s;

  struct Usage {
    Clock::time_point at;
    double cpu_seconds = 0;
    double bytes = 0;
    double pulls = 0;
  };

  void start();
  void idle();
  void changes();
  void writing();
  void joins();
  void crashes();
  [[noreturn]] void finish();

  [[nodiscard]] bool converge(Clock::time_point begin);
  std::size_t write_for(Duration duration, bool timed);
  [[nodiscard]] Usage usage();
  double report_usage(const std::string& phase, const Usage& before, const Usage& after);
  void report_latency(const std::string& name);
  void report_timeout(const std::string& name) { figures_.note(name, "over " + timeout_text()); }
  [[nodiscard]] std::string timeout_text() {
    return std::to_string(cluster_.members().patience() / 1s) + " s";
  }

  // Returns false if the timeout, counted from `begin`, expires first.
  template <class Condition>
  bool wait_for(Clock::time_point begin, const Condition& condition) {
    while (!condition()) {
      if (Clock::now() - begin > cluster_.members().patience()) return false;
      std::this_thread::sleep_for(poll_period);
    }
    return true;
  }

  const Options& options_;
  std::size_t nodes_;
  std::size_t keys_;
  Duration turn_;  // one second, divided among the nodes
  std::size_t next_writer_ = 0;
  double before_kib_ = resident_kib();
  StateCluster cluster_;
  Figures figures_;
};

void StateRun::start() {
  const auto begin = Clock::now();
  auto due = begin;
  for (std::size_t node = 0; node < nodes_; ++node, due += turn_) {
    std::this_thread::sleep_until(due);
    cluster_.start_node();
  }
  cluster_.join(1);
  if (!converge(begin)) {
    figures_.note("failed", "not converged in " + timeout_text());
    finish();
  }
  figures_.set("start_s", seconds_since(begin));
}

void StateRun::idle() {
  const Duration window = options_.seconds("idle", 0);
  if (window <= Duration{}) return;
  // After a start, nodes gossip and replace bonds for a few seconds. Traffic that never ends is
  // measured as idle traffic.
  Cluster& members = cluster_.members();
  wait_for(Clock::now(), [&] {
    const bool drained = members.wait_until_all_is_told();
    const double streams = members.streams_besides_push_pulls();
    std::this_thread::sleep_for(3s);
    return drained && members.streams_besides_push_pulls() == streams;
  });
  std::this_thread::sleep_for(3s);  // a node notices a closed incoming bond only after up to 5 s

  const Usage before = usage();
  std::this_thread::sleep_for(window);
  report_usage("idle", before, usage());
  const double per_node = 1024 * (resident_kib() - before_kib_) / static_cast<double>(nodes_);
  figures_.set("memory_bytes", per_node);
  if (keys_ > 0) figures_.set("memory_ratio", per_node / cluster_.payload_bytes());
}

void StateRun::changes() {
  for (std::size_t change = 0; change < options_.count("changes", 0); ++change) {
    cluster_.write((change + 1) % nodes_, true);
    std::this_thread::sleep_for(change_period);
  }
  report_latency("change_ms");
}

void StateRun::writing() {
  const Duration window = options_.seconds("seconds", 0);
  if (window <= Duration{}) return;
  write_for(warm_up, false);
  const Usage before = usage();
  const double delivered_before = cluster_.deliveries().total();
  const std::size_t writes = write_for(window, true);
  const double delivered = cluster_.deliveries().total() - delivered_before;
  const Usage after = usage();
  const double node_seconds = report_usage("writing", before, after);
  figures_.set("writing_rate", static_cast<double>(writes) / node_seconds);
  if (delivered > 0) {
    figures_.set("writing_overhead",
                 (after.bytes - before.bytes) / (delivered * StateCluster::value_bytes));
  }
  report_latency("writing_ms");
}

void StateRun::joins() {
  if (!converge(Clock::now())) return figures_.note("join_s", "not converged after the writes");
  std::vector<double> seconds;
  for (std::size_t join = 0; join < options_.count("joins", 0); ++join) {
    std::this_thread::sleep_for(join_pause);
    const auto begin = Clock::now();
    cluster_.start_node();
    cluster_.join(nodes_ + join);
    if (!wait_for(begin, [&] { return cluster_.has_everything(nodes_ + join); })) {
      return report_timeout("join_s");
    }
    seconds.push_back(seconds_since(begin));
  }
  figures_.spread("join_s", std::move(seconds));
}

void StateRun::crashes() {
  const std::size_t victims = options_.count("kill", 0);
  if (victims == 0) return;
  const std::jthread writer{[this](const std::stop_token& stop) {
    while (keys_ > 0 && !stop.stop_requested()) write_for(1s, false);
  }};
  Cluster& members = cluster_.members();
  std::vector<double> seconds;
  for (std::size_t victim = 1; victim <= victims; ++victim) {
    std::this_thread::sleep_for(warm_up);  // also lets the nodes replace the last victim's bonds
    const std::size_t others = members.size() - victim;
    members.watch().expect(Event::Kind::dead, name_of(victim), victim);
    cluster_.kill(victim);
    const std::vector<double> delays = members.watch().wait(others, members.patience());
    if (delays.size() < others) {
      return figures_.note("crash_s", "only " + std::to_string(delays.size()) + " of " +
                                          std::to_string(others) + " in " + timeout_text());
    }
    seconds.push_back(delays.back());
  }
  figures_.spread("crash_s", std::move(seconds));
}

void StateRun::finish() {
  figures_.note("body", cluster_.members().body());
  figures_.set("false_suspicions", static_cast<double>(cluster_.false_suspicions()));
  figures_.print();
  std::_Exit(0);  // stopping the nodes one by one would start a failure detection for each
}

// Waits until each original node has everything. Returns false on a timeout.
bool StateRun::converge(Clock::time_point begin) {
  for (std::size_t reader = 0; reader < nodes_; ++reader) {
    if (!wait_for(begin, [&] { return cluster_.has_everything(reader); })) return false;
  }
  return true;
}

// The nodes write in turn, each once per second. Returns the number of writes.
std::size_t StateRun::write_for(Duration duration, bool timed) {
  const auto begin = Clock::now();
  std::size_t writes = 0;
  for (auto due = begin + turn_; Clock::now() - begin < duration; due += turn_, ++writes) {
    cluster_.write(next_writer_++ % nodes_, timed);
    std::this_thread::sleep_until(due);
  }
  return writes;
}

StateRun::Usage StateRun::usage() {
  const Traffic traffic = cluster_.members().traffic();
  const double pulls = cluster_.members().sum(Counter::state_pulls);
  return {Clock::now(), processor_seconds(), traffic.packet_bytes + traffic.stream_bytes, pulls};
}

// Returns the node-seconds between the two.
double StateRun::report_usage(const std::string& phase, const Usage& before, const Usage& after) {
  const double node_seconds =
      std::chrono::duration<double>(after.at - before.at).count() * static_cast<double>(nodes_);
  figures_.set(phase + "_bytes", (after.bytes - before.bytes) / node_seconds);
  figures_.set(phase + "_cpu_ms", 1000 * (after.cpu_seconds - before.cpu_seconds) / node_seconds);
  figures_.set(phase + "_pulls", (after.pulls - before.pulls) / node_seconds);
  return node_seconds;
}

void StateRun::report_latency(const std::string& name) {
  StateDeliveries& deliveries = cluster_.deliveries();
  const bool complete = wait_for(Clock::now(), [&] { return deliveries.pending() == 0; });
  std::vector<double> latencies = deliveries.take_latencies_ms();
  if (!complete) return report_timeout(name);
  figures_.spread(name, std::move(latencies));
}

}  // namespace

void run_state(const Options& options) {
  const std::size_t nodes = options.count("nodes", 50);
  if (nodes < options.count("kill", 0) + 2) give_up("failed", "invalid --nodes or --kill");
  StateRun{options, nodes}.run();
}

}  // namespace gossipod::bench
