// Context: what the parts of Serf's layer share: the node below, the time, and the ways out.
#pragma once

#include <gossipod/serf/types.h>
#include <gossipod/swim/node.h>

#include <array>
#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "base/reporter.h"
#include "base/rng.h"
#include "serf/broadcast_queue.h"
#include "serf/coalescer.h"
#include "serf/snapshot.h"

namespace gossipod::serf {

// Called once at most, in the middle of things.
using Done = std::function<void(const Result<void>&)>;

class Context {
 public:
  Context(const Config& configuration, Options chosen, const swim::NodeContext& given,
          TimePoint start);

  // --- Time
  void call_in(Duration span, std::function<void()> what);
  // Calls `done` with what it is told, or with that text after Options::broadcast_timeout.
  [[nodiscard]] Done within_timeout(Done done, const char* late);
  // False: nothing was due.
  bool call_next();
  [[nodiscard]] TimePoint next_deadline() const;

  // --- Operations of the node, which whoever turns it never hears of
  [[nodiscard]] swim::OperationId operation(Done done);
  // False: that is about none of ours.
  bool on_outcome(const swim::Event& event);

  // --- Gossip
  void pass_on(BroadcastQueue& queue, Bytes message, Done told = {});
  // What begins with us. A small cluster also gets it directly, so that nobody is missed.
  void originate(BroadcastQueue& queue, const std::string& message, Done told = {});
  [[nodiscard]] std::size_t live_members() const;
  // Those that live, but for ourselves.
  [[nodiscard]] std::vector<const swim::Identity*> others() const;
  [[nodiscard]] const Endpoint& endpoint() const;

  // --- What the application, the log and the snapshot hear
  void tell(Event event) { events.add(now, std::move(event)); }
  void drop(std::string_view what, std::string_view reason);
  void record(std::string_view name, const Endpoint& at, Status status);
  void record(Snapshot::Clock clock, LamportTime used);

  const Config config;  // without keys
  const Options options;
  const std::size_t message_bytes_max;  // that a packet can carry beside others
  TimePoint now;
  swim::Node node;
  Rng rng;
  Reporter reporter;
  Stats stats;
  Coalescer events;
  BroadcastQueue intent_queue, query_queue, event_queue;
  std::string snapshot_lines;
  bool news = false;     // something was queued since the node asked
  bool leaving = false;  // for good

 private:
  static constexpr swim::OperationId first_operation = 1ULL << 63U;

  std::multimap<TimePoint, std::function<void()>> calls_;
  std::map<swim::OperationId, Done> operations_;
  swim::OperationId next_operation_ = first_operation;
  std::array<LamportTime, 3> recorded_{};  // by Snapshot::Clock
};

}  // namespace gossipod::serf
