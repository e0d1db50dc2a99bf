// One cluster in two processes: each starts half of the nodes, and all of them join the first node.
// The figures have the same names as those of a cluster run. CPU time and memory are the sums of
// both processes.
#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <iterator>
#include <sstream>
#include <string>
#include <thread>
#include <vector>

#include "cluster.h"
#include "figures.h"
#include "process.h"
#include "runs.h"
#include "second_process.h"

namespace gossipod::bench {
namespace {

// Both processes run the same steps, and wait for each other whenever they combine values.
class PairRun {
 public:
  explicit PairRun(const Options& options)
      : options_{options},
        nodes_{options.count("nodes", 50)},
        cluster_{options, other_.is_second() ? nodes_ - nodes_ / 2 : 0} {}

  void run() {
    if (nodes_ < 2) give_up("failed", "two processes need at least two nodes");
    if (start()) {
      idle();
      memory();
    }
    if (other_.is_second()) (void)other_.receive();  // its nodes run until the first process ends
    figures_.print();
  }

 private:
  [[nodiscard]] bool start();
  void report(Joins joins);
  void idle();
  void memory();
  // Sends a line, and returns that of the other process.
  std::string swap(const std::string& line);
  // Returns the values of both processes.
  std::vector<double> combine(std::vector<double> values);
  double total(double value);
  // The share of this process.
  [[nodiscard]] std::size_t half(std::size_t all) const {
    return other_.is_second() ? all / 2 : all - all / 2;
  }

  const Options& options_;
  std::size_t nodes_;
  SecondProcess other_;
  double before_kib_ = resident_kib();
  Cluster cluster_;
  Figures figures_;
};

// One writes while the other reads, so that a long line cannot block both.
std::string PairRun::swap(const std::string& line) {
  if (!other_.is_second()) other_.send(line);
  std::string theirs = other_.receive();
  if (other_.is_second()) other_.send(line);
  return theirs;
}

std::vector<double> PairRun::combine(std::vector<double> values) {
  std::string line;
  for (const double value : values) line += std::to_string(value) + ' ';
  std::istringstream theirs{swap(line)};
  std::copy(std::istream_iterator<double>{theirs}, {}, std::back_inserter(values));
  return values;
}

double PairRun::total(double value) {
  const std::vector<double> both = combine({value});
  return both.front() + both.back();
}

bool PairRun::start() {
  const auto begin = Clock::now();
  while (cluster_.size() < half(nodes_)) cluster_.start_node();
  const std::string own_first = to_string(cluster_.node(0).local_endpoint());
  const std::string other_first = swap(own_first);
  figures_.note("body", cluster_.body());
  figures_.set("start_s", seconds_since(begin));
  figures_.set("nodes", static_cast<double>(nodes_));

  const auto joining = Clock::now();
  const std::size_t parallel = std::max<std::size_t>(half(options_.count("at-once", 2)), 1);
  report(other_.is_second() ? cluster_.join(0, cluster_.size(), parallel, other_first)
                            : cluster_.join(1, cluster_.size(), parallel, own_first));
  figures_.set("join_s", seconds_since(joining));
  if (total(cluster_.wait_for_all_to_see(nodes_) ? 0 : 1) > 0) {
    figures_.note("failed", "did not converge");
    return false;
  }
  figures_.set("all_s", seconds_since(joining));
  figures_.set("total_s", seconds_since(begin));
  figures_.set("total_cpu_s", total(processor_seconds()));
  return true;
}

void PairRun::report(Joins joins) {
  figures_.set("joins_failed", total(static_cast<double>(joins.failed)));
  const std::string why = swap(joins.why);
  if (joins.failed > 0 || !why.empty()) {
    figures_.note("join_failure", joins.failed > 0 ? joins.why : why);
  }
  for (double& seconds : joins.seconds) seconds *= 1000;
  figures_.spread("join_ms", combine(std::move(joins.seconds)));
}

// Unlike in a cluster run, the window starts as soon as all nodes see all others.
void PairRun::idle() {
  const Duration window = options_.seconds("idle", 0);
  if (window <= Duration{0}) return;
  const double cpu = processor_seconds();
  const auto begin = Clock::now();
  std::this_thread::sleep_for(window);
  const double cores = total((processor_seconds() - cpu) / seconds_since(begin));
  figures_.set("idle_cpu_ms", 1000 * cores / static_cast<double>(nodes_));
  figures_.set("idle_cores", cores);
}

void PairRun::memory() {
  constexpr double kib_per_gib = 1 << 20;
  figures_.set("resident_kib", total(resident_kib() - before_kib_) / static_cast<double>(nodes_));
  figures_.set("resident_gib", total(resident_kib()) / kib_per_gib);
  figures_.set("peak_gib", total(peak_kib()) / kib_per_gib);
}

}  // namespace

void run_pair(const Options& options) {
  PairRun run{options};
  run.run();
  std::_Exit(0);  // all nodes at once, as in a cluster run
}

}  // namespace gossipod::bench
