// A sustained load of broadcasts: each sender offers its share of a total rate from its own thread.
// Optionally, the load then resumes and one member crashes under it.
#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdlib>
#include <limits>
#include <string>
#include <thread>
#include <vector>

#include "cluster.h"
#include "figures.h"
#include "ledger.h"
#include "process.h"
#include "runs.h"

namespace gossipod::bench {
namespace {

using namespace std::chrono_literals;

class BroadcastRun {
 public:
  explicit BroadcastRun(const Options& options)
      : options_{options},
        nodes_{options.count("nodes", 10)},
        senders_{options.count("senders", nodes_)},
        bytes_{options.count("bytes", 100)},
        rate_{options.number("rate", 2000)},
        seconds_{options.number("seconds", 60)},
        offered_{static_cast<std::size_t>(std::max(rate_ * seconds_, 0.0))},
        ledger_{nodes_, senders_, offered_},
        cluster_{options} {}

  [[noreturn]] void run() {
    if (nodes_ < 2 || senders_ < 1 || senders_ > nodes_ || bytes_ < Ledger::header_bytes ||
        rate_ <= 0 || offered_ < 1) {
      give_up("failed", "invalid --nodes, --senders, --bytes, --rate or --seconds");
    }
    start();
    sustain();
    if (options_.count("kill", 0) > 0) crash();
    figures_.set("false_positives", static_cast<double>(ledger_.totals().false_positives));
    figures_.print();
    std::_Exit(0);  // stopping the nodes one by one would start a failure detection for each
  }

 private:
  static constexpr auto tick = 1ms;     // the shortest sleep of a sender
  static constexpr auto grace = 250ms;  // for a sender that is behind when the time is up

  void start();
  void sustain();
  void crash();
  [[nodiscard]] std::vector<std::jthread> offer(std::uint64_t first, std::uint64_t count);
  void send(const std::stop_token& stop, std::size_t sender, std::uint64_t first,
            std::uint64_t count, Clock::time_point begin);

  const Options& options_;
  std::size_t nodes_;
  std::size_t senders_;
  std::size_t bytes_;
  double rate_;
  double seconds_;
  std::size_t offered_;
  std::atomic<std::uint64_t> accepted_{0};
  std::atomic<std::uint64_t> refusals_{0};
  Ledger ledger_;
  Cluster cluster_;
  Figures figures_;
};

// Polls until the condition holds or the time is up.
template <class Condition>
void poll_until(Clock::time_point deadline, const Condition& condition) {
  while (!condition() && Clock::now() < deadline) std::this_thread::sleep_for(10ms);
}

void BroadcastRun::start() {
  for (std::size_t i = 0; i < nodes_; ++i) cluster_.start_node(ledger_.handler_of(i));
  // The second join fetches the complete member list, which gossip may not deliver under loss.
  for (int round = 0; round < 2; ++round) {
    const Joins joins = cluster_.join(1, nodes_, 1);
    if (joins.failed > 0) give_up("failed", joins.why);
  }
  if (!cluster_.wait_for_all_to_see_all()) give_up("failed", "did not converge");
  if (!cluster_.wait_until_all_is_told()) give_up("failed", "a gossip queue never drained");
  std::this_thread::sleep_for(options_.seconds("idle", 1));
  figures_.note("body", cluster_.body());
}

// Offers the broadcasts from number `first`, which is a multiple of the number of senders.
std::vector<std::jthread> BroadcastRun::offer(std::uint64_t first, std::uint64_t count) {
  std::vector<std::jthread> threads;
  threads.reserve(senders_);
  const auto begin = Clock::now();
  for (std::size_t sender = 0; sender < senders_; ++sender) {
    threads.emplace_back([this, sender, first, count, begin](const std::stop_token& stop) {
      send(stop, sender, first, count, begin);
    });
  }
  return threads;
}

void BroadcastRun::send(const std::stop_token& stop, std::size_t sender, std::uint64_t first,
                        std::uint64_t count, Clock::time_point begin) {
  std::string payload(bytes_, '\0');
  for (std::uint64_t next = sender; next < count && !stop.stop_requested();) {
    const double early = static_cast<double>(next) / rate_ - seconds_since(begin);
    if (early > 0) {
      std::this_thread::sleep_for(
          std::clamp<std::chrono::duration<double>>(early * 1s, tick, 100ms));
      continue;
    }
    Ledger::fill(payload, first + next);
    const auto sent = cluster_.node(sender).broadcast(payload);
    if (sent) {
      ++accepted_;
      next += senders_;
    } else if (sent.error().code == Errc::busy) {
      ++refusals_;
      std::this_thread::sleep_for(10 * tick);
    } else if (sent.error().code == Errc::stopped) {
      return;
    } else {
      give_up("failed", to_string(sent.error()));
    }
  }
}

void BroadcastRun::sustain() {
  const Traffic before = cluster_.traffic();
  const double cpu = processor_seconds();
  {
    const auto threads = offer(0, offered_);
    poll_until(Clock::now() + options_.seconds("seconds", 60) + grace,
               [&] { return accepted_ == offered_; });
  }
  const std::uint64_t expected = accepted_ * (nodes_ - 1);
  poll_until(Clock::now() + options_.seconds("drain", 3),
             [&] { return ledger_.totals().deliveries >= expected; });
  // Retransmissions that follow the last delivery count as traffic, and may be duplicates.
  std::this_thread::sleep_for(options_.seconds("idle", 1));

  const Ledger::Totals totals = ledger_.totals();
  const Traffic spent = cluster_.traffic() - before;
  const auto deliveries = static_cast<double>(totals.deliveries);
  figures_.set("accepted_per_s", static_cast<double>(accepted_) / seconds_);
  figures_.set("refusals", static_cast<double>(refusals_));
  figures_.set("complete_per_s", static_cast<double>(totals.complete) / seconds_);
  figures_.set("missed", static_cast<double>(expected) - deliveries);
  figures_.set("duplicates", static_cast<double>(totals.duplicates));
  figures_.set("cpu_cores", (processor_seconds() - cpu) / seconds_);
  figures_.set("peak_mib", peak_kib() / 1024);
  figures_.set("packets_per_s", spent.packets / seconds_);
  figures_.set("stream_bytes", spent.stream_bytes);
  if (totals.deliveries == 0) return;
  figures_.set("delivered_percent", 100 * deliveries / static_cast<double>(expected));
  figures_.set("latency_ms_p50", ledger_.latency_ms(0.5));
  figures_.set("latency_ms_p99", ledger_.latency_ms(0.99));
  figures_.set("bytes_per_byte", (spent.packet_bytes + spent.stream_bytes) /
                                     (deliveries * static_cast<double>(bytes_)));
}

void BroadcastRun::crash() {
  const auto threads = offer(offered_ * senders_, std::numeric_limits<std::uint32_t>::max());
  std::this_thread::sleep_for(options_.seconds("idle", 1));
  const std::size_t victim = nodes_ - 1;
  ledger_.expect_crash(name_of(victim));
  cluster_.kill(victim);
  poll_until(Clock::now() + cluster_.patience(),
             [&] { return ledger_.detections().size() >= nodes_ - 1; });
  const std::vector<double> detections = ledger_.detections();
  if (detections.size() < nodes_ - 1) {
    figures_.note("failed",
                  "only " + std::to_string(detections.size()) + " members detected a crash");
    return;
  }
  figures_.set("kill_all_s", detections.back());
}

}  // namespace

void run_broadcast(const Options& options) { BroadcastRun{options}.run(); }

}  // namespace gossipod::bench
