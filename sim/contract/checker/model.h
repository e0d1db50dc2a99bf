// Model: a history, indexed by process and by message, and when its processes were connected. It
// borrows the records. Results are cached, so one thread uses it at a time.
#pragma once

#include <deque>
#include <map>
#include <span>
#include <unordered_map>
#include <utility>

#include "process.h"

namespace gossipod::sim::contract {

struct Delivery {
  const Process* by = nullptr;
  const Record* record = nullptr;
};

struct Message {
  const Process* sender = nullptr;  // null if no call had this id
  const Record* call = nullptr;
  std::vector<Delivery> deliveries{};  // those of one process are adjacent, and sorted

  [[nodiscard]] Seconds delivered_at(const Process& process) const;  // or `forever`
};

// The network between two addresses.
struct Path {
  Spans udp{};      // certainly passes both ways
  Spans tcp{};      // the same
  Spans lossy{};    // possibly, in either direction
  Spans slow{};     // the same, for latency above bounds::good_latency
  Spans narrow{};   // the same, for an MTU
  Spans severed{};  // certainly nothing passes from the first to the second
};

// Between two processes, as docs/delivery.md defines "connected".
struct Connection {
  Spans direct{};
  Spans any{};       // directly or through a relay
  Spans lossless{};  // a part of `any`
  Spans good{};      // and without latency
  Spans mutual{};    // each lists the other, whether they are connected or not
};

class Model {
 public:
  Model(const Header& header, const Records& records);

  [[nodiscard]] const Header& header() const { return header_; }
  [[nodiscard]] const std::deque<Process>& processes() const { return processes_; }
  [[nodiscard]] std::span<const Process* const> named(Text name) const;  // by their start
  [[nodiscard]] const Message& message(std::uint64_t id) const { return messages_.at(id); }

  [[nodiscard]] const Path& path(const Process& from, const Process& to) const;
  // When the transports that the two have configured pass between them.
  [[nodiscard]] Spans configured_path(const Process& a, const Process& b) const;
  [[nodiscard]] const Connection& connection(const Process& a, const Process& b) const;
  // These two are about the faults that may be in effect anywhere in the network.
  [[nodiscard]] Spans during(bool (*matches)(const Fault&)) const;
  [[nodiscard]] Seconds highest_latency(Seconds from, Seconds to) const;

 private:
  struct Injected {
    const Fault* fault;
    Span possible;
    Span certain;
  };
  void index_faults(const Records& records);
  [[nodiscard]] Connection connect(const Process& a, const Process& b) const;

  Header header_;
  std::deque<Process> processes_;
  std::map<Text, std::vector<const Process*>> by_name_;
  std::unordered_map<std::uint64_t, Message> messages_;
  std::vector<Injected> faults_;
  mutable std::map<std::pair<Text, Text>, Path> paths_;
  mutable std::map<std::pair<const Process*, const Process*>, Connection> connections_;
};

[[nodiscard]] inline bool overlap(const Process& a, const Process& b) {
  return a.lifetime().begin < b.lifetime().end && b.lifetime().begin < a.lifetime().end;
}

}  // namespace gossipod::sim::contract
