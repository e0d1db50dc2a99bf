// Machine: the state machine of the Serf layer. It owns a swim::Node and is its delegate. Like the
// node, it has no I/O, clock or thread.
//
// The driver feeds inputs to node() and polls it for packets and streams. It calls settle() before
// polling, around stream messages, and before each command, which runs at that time. Afterwards it
// executes keys().take_orders() and writes take_snapshot_lines(). It adds Snapshot::seen_line() for
// each user event that the application reads.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "serf/context.h"
#include "serf/held_copies.h"
#include "serf/key_manager.h"
#include "serf/name_vote.h"
#include "serf/queries.h"
#include "serf/rejoin.h"
#include "serf/roster.h"
#include "serf/user_events.h"
#include "serf/vivaldi.h"
#include "swim/common/fifo.h"

namespace gossipod::serf {

// Validates the options and returns the configuration of the SWIM node. Errors: invalid_config.
[[nodiscard]] Result<Config> configure(Config config, const Options& options);

class Machine final : private swim::Delegate {
 public:
  enum class Peers : std::uint8_t { forget, keep };  // in the snapshot, after a leave

  // `config` comes from configure(). Only the two veto hooks of `given.delegate` are called.
  Machine(const Config& config, const Options& options, const Snapshot& snapshot,
          const swim::NodeContext& given, TimePoint now);
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;

  [[nodiscard]] swim::Node& node() { return context_.node; }
  // Processes the node's events and expired timers. `answered` is true if the node has just
  // received the reply on an outgoing stream.
  void settle(TimePoint now, bool answered = false);
  // Only updates the time, for the ages of the messages that the node asks for next.
  void set_time(TimePoint now) { context_.now = now; }
  [[nodiscard]] TimePoint next_deadline() const;  // excludes the node's own deadlines

  // --- Commands
  // Registers a join, which counts as in progress while `running` returns true.
  Result<void> begin_join(bool replay, std::function<bool()> running);
  void leave(Done done, Peers peers = Peers::forget);
  void force_leave(const std::string& member, bool prune, Done done);
  void set_tags(const Tags& tags, Done done);
  // `admitted_at` is as in swim::MulticastOptions.
  Result<void> event(std::string_view name, std::string_view payload, bool coalesce,
                     std::optional<TimePoint> admitted_at = {});
  // True if only swim::Node::multicast_credit() limits events.
  [[nodiscard]] bool admits_events() const;
  Result<void> query(std::string_view name, std::string_view payload, const QueryOptions& options,
                     Queries::OnReply on_reply, Queries::OnLost on_lost = {});
  Result<void> respond(QueryId query, std::string_view payload) {
    return queries_.respond(query, payload);
  }
  [[nodiscard]] KeyManager& keys() { return keys_; }
  // Releases all events that are buffered for coalescing. Call it before shutdown.
  void flush() { context_.events.on_deadline(never); }
  // Reports that an output was dropped because its queue was full.
  void on_overflow(std::string_view what) { context_.drop(what, "the queue is full"); }
  // Delivers non-Serf messages as node events instead of dropping them.
  void pass_other_messages() { passes_other_messages_ = true; }

  // --- Outputs
  [[nodiscard]] std::optional<Event> poll_event() { return context_.events.poll(); }
  // The node's events, except Serf's messages and the outcomes of internal operations.
  [[nodiscard]] std::optional<swim::Event> poll_node_event() { return node_events_.pop(); }
  [[nodiscard]] std::string take_snapshot_lines() {
    context_.complete_snapshot_lines();
    return std::exchange(context_.snapshot_lines, {});
  }

  // --- Inspection
  [[nodiscard]] const Roster& roster() const { return roster_; }
  [[nodiscard]] const Rejoin& rejoin() const { return rejoin_; }
  [[nodiscard]] const std::map<std::string, Endpoint>& snapshot_peers() const {
    return context_.snapshot_peers;
  }
  // The names that were removed from snapshot_peers() since the last call.
  [[nodiscard]] std::vector<std::string> take_removed_peers() {
    return std::exchange(context_.removed_peers, {});
  }
  [[nodiscard]] std::optional<Coordinate> coordinate(std::string_view member) const;
  [[nodiscard]] Stats stats() const;
  [[nodiscard]] swim::Delegate& delegate() { return *this; }

 private:
  struct Joining {
    UserEvents::Skip skip = UserEvents::Skip::nothing;
    std::function<bool()> running;
  };

  bool accept_alive(const swim::IdentityFields& claimed) noexcept override;
  std::string refuse_merge(const wire::PushPull& remote) noexcept override;
  Bytes local_state(bool join) noexcept override;
  void merge_remote_state(Bytes state, bool join) noexcept override;
  Bytes ack_payload() noexcept override { return payload_of(ack_); }
  void ping_complete(const swim::Identity& who, Duration round_trip,
                     Bytes payload) noexcept override;
  void begin_packet() noexcept override;
  Bytes next_broadcast(std::size_t room) noexcept override;
  Backlog broadcast_backlog() noexcept override;

  void on_node_event(swim::Event event);
  void on_message(const swim::Event& event);
  void take_message(const swim::Event& event);
  void release_early_events();
  void take_held(Bytes message, const Copy& copy);
  void on_missed(const swim::Event& event);
  void flush_broadcasters();
  [[nodiscard]] bool awaits_first_join() const;
  void on_query(Event query);
  [[nodiscard]] bool lists_snapshot_peer(const State& state) const;
  void merge(Bytes remote, bool we_join);
  void end_leave_gap();
  void leave_swim();
  [[nodiscard]] std::array<BroadcastQueue*, 5> queues();

  swim::Delegate* const vetoes_;               // may be null
  const bool restarts_alone_;                  // its snapshot lists nobody else, as after a leave
  const std::set<std::string> earlier_peers_;  // from the snapshot
  Context context_;
  Vivaldi vivaldi_{context_.rng};
  Roster roster_;
  Broadcaster event_broadcaster_{context_, context_.event_queue};
  Broadcaster query_broadcaster_{context_, context_.query_queue};
  UserEvents events_;
  Queries queries_;
  HeldCopies held_{context_, [this](Bytes message, const Copy& copy) { take_held(message, copy); }};
  KeyManager keys_{context_, roster_, queries_};
  NameVote vote_{context_, roster_, queries_};
  Rejoin rejoin_{context_, roster_};

  swim::Fifo<swim::Event, 512> node_events_;
  std::vector<std::pair<std::string, bool>> remote_states_;  // state, and its join flag
  std::vector<Joining> joins_;
  std::vector<swim::Event> before_join_;  // multicast events that overtook the first join reply
  std::optional<UserEvents::Skip> retry_skip_;  // retries continue after a join call ends
  std::vector<Done> wait_for_leave_;
  bool passes_other_messages_ = false;
  bool in_leave_gap_ = false;  // between the leave intent and the SWIM leave
  bool left_ = false;
  bool will_restart_ = false;  // it is leaving, and its snapshot will lead it back
  std::string state_, ack_;    // buffers that the node borrows
};

}  // namespace gossipod::serf
