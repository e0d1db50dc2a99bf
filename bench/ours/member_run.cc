// One node in a process of its own, which bench/processes.py controls. It prints its address and
// backend, and then answers each line of its standard input with one line:
//
//   join ADDRESS    ok
//   update TEXT     the time at which it began to set its metadata to TEXT
//   seen TEXT       when it saw that metadata, or the death of the member with that name; else 0
//   broadcast TEXT  ok (gossipod only)
//   status          members, deaths seen, packets sent, bytes sent, packet connections, handshakes
//
// Times are nanoseconds of CLOCK_MONOTONIC. The node ends with its input.
// bench/peer/member_run.go is the same for memberlist.
#include <gossipod/gossipod.h>

#include <chrono>
#include <cstdint>
#include <iostream>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "figures.h"
#include "process.h"
#include "runs.h"
#include "silent.h"
#include "tls.h"

namespace gossipod::bench {
namespace {

std::int64_t monotonic_ns() {
  return std::chrono::nanoseconds{Clock::now().time_since_epoch()}.count();
}

// Written by the node's handler thread, and read by the main thread.
class Sightings final : public EventHandler {
 public:
  void on_update(const Member& member) override {
    const std::scoped_lock lock{mutex_};
    times_.try_emplace(member.metadata, monotonic_ns());
  }
  void on_dead(const Member& member) override {
    const std::scoped_lock lock{mutex_};
    times_.insert_or_assign(member.name, monotonic_ns());
    ++deaths_;
  }
  [[nodiscard]] std::int64_t time_of(const std::string& text) {
    const std::scoped_lock lock{mutex_};
    const auto found = times_.find(text);
    return found == times_.end() ? 0 : found->second;
  }
  [[nodiscard]] std::size_t deaths() {
    const std::scoped_lock lock{mutex_};
    return deaths_;
  }

 private:
  std::mutex mutex_;
  std::map<std::string, std::int64_t> times_;
  std::size_t deaths_ = 0;
};

std::string answer_to(const std::string& line, Gossipod& node, Sightings& sightings,
                      Duration timeout) {
  const std::string command = line.substr(0, line.find(' '));
  const std::string text = line.substr(line.find(' ') + 1);
  if (command == "join") {
    const auto joined = node.join({text}, timeout);
    if (!joined) give_up("failed", to_string(joined.error()));
    return "ok";
  }
  if (command == "update") {
    const std::int64_t begin = monotonic_ns();
    const auto updated = node.set_metadata(text, timeout);
    if (!updated) give_up("failed", to_string(updated.error()));
    return std::to_string(begin);
  }
  if (command == "broadcast") {
    const auto sent = node.broadcast_within(text, timeout);
    if (!sent) give_up("failed", to_string(sent.error()));
    return "ok";
  }
  if (command == "seen") return std::to_string(sightings.time_of(text));
  if (command != "status") give_up("failed", "no such command: " + command);
  const Stats stats = node.stats();
  const TlsCounts tls = tls_counts<Counter>(stats);
  return std::to_string(node.members().size()) + " " + std::to_string(sightings.deaths()) + " " +
         std::to_string(stats[Counter::packets_sent]) + " " +
         std::to_string(stats[Counter::packets_sent_bytes] + stats[Counter::streams_sent_bytes]) +
         " " + std::to_string(tls.packet_connections) + " " + std::to_string(tls.handshakes);
}

}  // namespace

void run_member(const Options& options) {
  const auto config = options.config(options.text("name", "member")).build();
  if (!config) give_up("failed", to_string(config.error()));
  const auto sightings = std::make_shared<Sightings>();
  Parts parts;
  parts.handler = sightings;
  parts.observer = std::make_shared<Silent>();
  auto node = Gossipod::start(*config, parts);
  if (!node) {
    give_up(node.error().code == Errc::unsupported ? "absent" : "failed", to_string(node.error()));
  }
  // Reading std::cin flushes std::cout.
  std::cout << to_string(node->local_endpoint()) << ' ' << node->stats().body << '\n';
  for (std::string line; std::getline(std::cin, line);) {
    std::cout << answer_to(line, *node, *sightings, options.seconds("patience", 60)) << '\n';
  }
}

}  // namespace gossipod::bench
