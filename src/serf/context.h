// Context: the state that all parts of the Serf layer share: the SWIM node, timers and outputs.
#pragma once

#include <gossipod/serf/types.h>
#include <gossipod/swim/node.h>

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/reporter.h"
#include "base/rng.h"
#include "serf/broadcast_queue.h"
#include "serf/coalescer.h"
#include "serf/copy.h"
#include "serf/snapshot.h"

namespace gossipod::serf {

// A completion callback. It is called at most once, from inside the state machine.
using Done = std::function<void(const Result<void>&)>;

class Context {
 public:
  Context(const Config& configuration, Options chosen, const swim::NodeContext& given,
          TimePoint start);

  // --- Timers
  void call_in(Duration span, std::function<void()> what);
  // Wraps `done` so that it fails with the text `late` after Options::broadcast_timeout.
  [[nodiscard]] Done within_timeout(Done done, const char* late);
  // Runs one expired timer. Returns false if there is none.
  bool call_next();
  [[nodiscard]] TimePoint next_deadline() const;

  // --- Operations on the SWIM node that are hidden from the machine's driver
  [[nodiscard]] swim::OperationId operation(Done done);
  // Returns false if the event does not belong to one of these operations.
  bool on_outcome(const swim::Event& event);

  // --- Gossip
  void enqueue(BroadcastQueue& queue, Bytes message, Done done = {}, TimePoint deadline = never,
               std::optional<Sending> sending = {});
  // Gossips a received message. `rest` is the part that follows its map.
  void forward(BroadcastQueue& queue, Bytes message, Bytes rest, const Copy& copy,
               TimePoint deadline = never);
  // Hands a gossiped copy that was just delivered to multicast, which passes it on if its sender
  // fails. It comes back as a multicast message, which History recognizes.
  void adopt(Bytes message, Bytes rest, const Copy& copy, TimePoint deadline = never);
  // As much of `sending` as fits into a packet with the message.
  [[nodiscard]] std::optional<Sending> fitting(Bytes message, std::optional<Sending> sending) const;
  // False if only a push-pull can carry it. An event of multicast is not gossiped without its age.
  [[nodiscard]] bool can_gossip(Bytes message, const std::optional<Sending>& sending) const;
  // Gossips a local message. Small clusters also get it directly, so that no member misses it.
  void originate(BroadcastQueue& queue, const std::string& message, Done done = {},
                 TimePoint deadline = never);
  void send_directly(const BroadcastQueue& queue, Bytes message);
  [[nodiscard]] const Endpoint& endpoint() const;

  // --- Output to the application, the log and the snapshot
  void emit(Event event) { events.add(now, std::move(event)); }
  void drop(std::string_view what, std::string_view reason);
  // A departure is written once its event has left the coalescer, so that the next process reports
  // it if this one is killed before.
  void record(const Member& member, Status status);
  void record_own_leave();
  void record_removal(std::string_view name);
  void record(Snapshot::Clock clock, LamportTime used);
  void record_seen(Snapshot::Clock clock, MessageKey key);
  // Records only the time of an event. The driver records the event when the application reads it,
  // so that other members replay it if this process ends before.
  void record_unread(LamportTime ltime) { unread_ = std::max(unread_, ltime); }
  void record_events_through(LamportTime ltime);
  // The snapshot has this time already, and no lower one may follow it.
  void resume(Snapshot::Clock clock, LamportTime recorded) {
    recorded_[static_cast<std::size_t>(clock)] = recorded;
  }
  // Adds departures, the events that coalescing has replaced, and the event clock.
  void complete_snapshot_lines();

  const Config config;  // without keys
  const Options options;
  const std::size_t message_bytes_max;  // the largest that fits in a compound packet
  TimePoint now;
  swim::Node node;
  Rng rng;
  Reporter reporter;
  Stats stats;
  Coalescer events;
  // In the order of priority. Internal queries, such as key operations, have their own queue.
  BroadcastQueue own_leave_queue;  // so that other intents cannot hold this node's leave back
  BroadcastQueue intent_queue, internal_queue, query_queue, event_queue;
  std::string snapshot_lines;
  // The other members that the snapshot listed at the start, and still lists.
  std::map<std::string, Endpoint> snapshot_peers;
  std::vector<std::string> removed_peers;        // from `snapshot_peers`
  TimePoint last_message_at = TimePoint::min();  // the last event or query, sent or received
  bool has_new_broadcast = false;                // queued since the node last polled
  bool merged = false;                           // true once any remote state was merged
  bool leaving = false;                          // never reset

 private:
  static constexpr swim::OperationId first_operation = 1ULL << 63U;

  std::multimap<TimePoint, std::function<void()>> calls_;
  std::map<swim::OperationId, Done> operations_;
  swim::OperationId next_operation_ = first_operation;
  std::array<LamportTime, 3> recorded_{};               // by Snapshot::Clock
  std::map<std::string, std::string> departure_lines_;  // by member
  LamportTime unread_ = 0;
  bool has_unwritten_event_ = false;
};

}  // namespace gossipod::serf
