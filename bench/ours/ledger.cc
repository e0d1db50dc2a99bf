#include "ledger.h"

#include <algorithm>
#include <cmath>
#include <cstring>

namespace gossipod::bench {
namespace {

constexpr double buckets_per_e = 51;  // bucket b ends at exp((b + 1) / 51) microseconds

std::int64_t now_us() {
  return std::chrono::duration_cast<std::chrono::microseconds>(Clock::now().time_since_epoch())
      .count();
}

}  // namespace

class Ledger::Handler final : public EventHandler {
 public:
  Handler(Ledger& ledger, std::size_t node) : ledger_{ledger}, node_{node} {}
  void on_message(const Endpoint& /*from*/, std::string_view data) override {
    ledger_.on_message(node_, data);
  }
  void on_dead(const Member& member) override { ledger_.on_dead(node_, member.name); }

 private:
  Ledger& ledger_;
  std::size_t node_;
};

Ledger::Ledger(std::size_t nodes, std::size_t senders, std::size_t counted)
    : nodes_{nodes},
      senders_{senders},
      received_(nodes * counted),
      receivers_(counted),
      detected_(nodes) {}

void Ledger::fill(std::span<char> payload, std::uint64_t id) {
  constexpr std::string_view alphabet =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  std::uint64_t state = (id + 1) * 0x9e3779b97f4a7c15;
  for (char& letter : payload.subspan(header_bytes)) {
    state = state * 6364136223846793005 + 1442695040888963407;
    letter = alphabet[state >> 58];
  }
  const std::int64_t sent = now_us();
  std::memcpy(payload.data(), &id, sizeof id);
  std::memcpy(payload.data() + sizeof id, &sent, sizeof sent);
}

std::shared_ptr<EventHandler> Ledger::handler_of(std::size_t node) {
  return std::make_shared<Handler>(*this, node);
}

void Ledger::on_message(std::size_t node, std::string_view payload) {
  if (payload.size() < header_bytes) return;
  std::uint64_t id = 0;
  std::int64_t sent = 0;
  std::memcpy(&id, payload.data(), sizeof id);
  std::memcpy(&sent, payload.data() + sizeof id, sizeof sent);
  if (id >= receivers_.size() || id % senders_ == node) return;
  const auto micros = static_cast<double>(std::max<std::int64_t>(now_us() - sent, 1));
  const auto bucket = static_cast<std::size_t>(std::log(micros) * buckets_per_e);

  const std::scoped_lock lock{mutex_};
  if (received_[id * nodes_ + node]) {
    ++totals_.duplicates;
    return;
  }
  received_[id * nodes_ + node] = true;
  ++totals_.deliveries;
  if (++receivers_[id] == nodes_ - 1) ++totals_.complete;
  ++latencies_[std::min(bucket, latencies_.size() - 1)];
}

void Ledger::on_dead(std::size_t node, std::string_view member) {
  const std::scoped_lock lock{mutex_};
  if (member != crashed_) {
    ++totals_.false_positives;
  } else if (!detected_[node]) {
    detected_[node] = true;
    detections_.push_back(seconds_since(crash_time_));
  }
}

void Ledger::expect_crash(std::string_view member) {
  const std::scoped_lock lock{mutex_};
  crashed_ = member;
  crash_time_ = Clock::now();
}

std::vector<double> Ledger::detections() const {
  const std::scoped_lock lock{mutex_};
  return detections_;
}

Ledger::Totals Ledger::totals() const {
  const std::scoped_lock lock{mutex_};
  return totals_;
}

double Ledger::latency_ms(double share) const {
  const std::scoped_lock lock{mutex_};
  const double wanted = share * static_cast<double>(totals_.deliveries);
  std::size_t buckets = 0;
  for (std::uint64_t sum = 0; static_cast<double>(sum) < wanted;) sum += latencies_[buckets++];
  return std::exp(static_cast<double>(buckets) / buckets_per_e) / 1000;
}

}  // namespace gossipod::bench
