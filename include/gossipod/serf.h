// Serf: a full member of a Serf cluster, with tags, user events, queries, network coordinates and
// cluster-wide key rotation.
//
//   auto node = gossipod::Serf::start(*config, {.tags = {{"role", "web"}}});
//   auto joined = node->join("10.0.0.2", 5s);
//   auto sent = node->event("deploy", "v42");
//   auto query = node->query("load", "");
//   while (auto reply = query->next()) ...
#pragma once

#include <gossipod/gossipod.h>
#include <gossipod/metadata.h>
#include <gossipod/serf/coordinate.h>
#include <gossipod/serf/types.h>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::inline v0 {
class Serf;
}

namespace gossipod::serf {

// Receives events one at a time, outside the protocol code, like an EventHandler.
class Handler {
 public:
  virtual ~Handler() = default;
  virtual void on_event(const Event& event) = 0;
  // Provides the node before the first event, like EventHandler::on_start.
  virtual void on_start(Serf& /*node*/) {}
};

// Whether a joining node receives the user events that were sent before it joined.
enum class Replay : std::uint8_t { no, yes };

// Decodes typed metadata that was stored in a tag, as in `tags["role"] = role.encode()`. Returns
// nullopt if the tag is missing or is not a valid T.
template <NodeMetadata T>
[[nodiscard]] std::optional<T> metadata_of(const Member& member, std::string_view tag) {
  const auto found = member.tags.find(tag);
  return found == member.tags.end() ? std::nullopt : T::decode(found->second);
}

}  // namespace gossipod::serf

namespace gossipod::inline v0 {

// Thread safety, ownership, timeouts, stop() and fork behaviour are the same as for Gossipod. Error
// details use Serf's text where Serf has the same error.
class GOSSIPOD_EXPORT Serf {
  class Impl;

 public:
  // A query that this node started. Copies share its replies. It may outlive the node.
  class GOSSIPOD_EXPORT Query {
   public:
    // Blocks until the next reply. Returns nullopt once the query times out or the node stops.
    [[nodiscard]] std::optional<serf::Reply> next();
    // After the last reply: the gossipod members whose response was too large, or did not arrive
    // over TCP in time, and any that failed or left between their ack and a response.
    [[nodiscard]] std::vector<std::string> lost() const;

   private:
    friend class Impl;
    friend class SerfAsync;
    struct State;
    Query() = default;
    std::shared_ptr<State> state_;
  };

  // Starts a node like Gossipod::start, and rejoins the members in the snapshot in the background.
  // Without a handler, fetch events with next_event(). Parts::handler receives the SWIM-level
  // events, including suspicions. Only accept_alive() and refuse_merge() of Parts::delegate are
  // called. Parts::user_broadcasts must not be set. A bad snapshot yields invalid_config or system
  // with the field "snapshot"; the detail names the file, the line and the remedy.
  [[nodiscard]] static Result<Serf> start(const Config& config, const serf::Options& options = {},
                                          std::shared_ptr<serf::Handler> handler = nullptr,
                                          const Parts& parts = {});
  Serf(Serf&& other) noexcept;
  Serf& operator=(Serf&& other) noexcept;
  ~Serf();

  // Like Gossipod::join. `replay` also delivers the cluster's recent events.
  Result<JoinReport> join(std::string_view seed, Duration longest,
                          serf::Replay replay = serf::Replay::no);
  Result<JoinReport> join(std::span<const std::string> seeds, const JoinOptions& options,
                          serf::Replay replay = serf::Replay::no);
  // Leaves gracefully, so that other members report a leave and not a failure. Like
  // Gossipod::leave, and adds Options::leave_propagate_delay to a success.
  Result<void> leave(Duration longest);
  // The same, but the snapshot keeps its members, so that the next start rejoins them.
  Result<void> leave_for_restart(Duration longest);
  // Marks a failed member as left on all members. With `prune` it is also removed at once. A live
  // member refutes this and stays in the cluster. A member that only the snapshot lists is removed
  // from the snapshot. Errors: timed_out.
  Result<void> force_leave(std::string_view member, bool prune = false);
  // Stops without notifying peers. The snapshot and keyring files are written before it returns.
  void stop();
  [[nodiscard]] bool is_running() const;
  // Like Gossipod::isolated. Changes go to Parts::handler only; serf::Event has no kind for them.
  [[nodiscard]] bool isolated() const;
  // The progress of joining. These three do not block.
  // True while the cluster knows this node's name at another address.
  [[nodiscard]] bool name_in_use() const;
  // True until a member of the snapshot has responded, or each has been tried once.
  [[nodiscard]] bool rejoining() const;
  // The other members that the snapshot listed at the start, unless they have left or were removed.
  [[nodiscard]] std::map<std::string, Endpoint> snapshot_peers() const;

  // These return copies taken between two event-loop iterations, or empty values after stop().
  [[nodiscard]] std::vector<serf::Member> members() const;  // sorted; includes failed and left
  [[nodiscard]] serf::Member local_member() const;
  [[nodiscard]] serf::Stats stats() const;
  // Returns nullopt if this node has not probed the member yet.
  [[nodiscard]] std::optional<serf::Coordinate> coordinate(std::string_view member) const;
  // The estimated round-trip time between `member` and `other`, or this node if `other` is empty.
  // Errors: unknown_member if a coordinate is missing.
  [[nodiscard]] Result<Duration> rtt(std::string_view member, std::string_view other = {}) const;
  // The underlying SWIM node, for direct messages, pings, counters, suspects and local keys. Its
  // calls keep the Serf layer consistent; see docs/serf.md. Do not move from it or assign to it.
  [[nodiscard]] const Gossipod& node() const;
  [[nodiscard]] Gossipod& node();

  // Replaces all tags and blocks until the update has been gossiped. Errors: too_large (the tags
  // are unchanged), timed_out.
  Result<void> set_tags(const serf::Tags& tags);
  // Sends a user event that every member, including this one, delivers once. Errors: too_large,
  // busy (this node sends too fast). docs/delivery.md states the guarantee.
  Result<void> event(std::string_view name, std::string_view payload, bool coalesce = false);
  // The same, but waits up to `longest` for capacity. After `busy` the event is never sent.
  Result<void> event_within(std::string_view name, std::string_view payload, bool coalesce,
                            Duration longest);
  // Sends a query to all members, including this one, and returns without waiting. Errors:
  // too_large, busy, invalid_config (names starting with "_serf_" are reserved, except for
  // "_serf_ping" without a payload).
  Result<Query> query(std::string_view name, std::string_view payload,
                      const serf::QueryOptions& options = {});
  // Responds to a query, at most once. Errors: too_large, timed_out (the deadline has passed or a
  // response was already sent).
  Result<void> respond(serf::QueryId query, std::string_view payload);
  // Runs a keyring operation on all members. Blocks until all have responded or the default query
  // timeout expires. KeyReport::error reports partial failures.
  Result<serf::KeyReport> keys(serf::KeyAction action, Bytes key = {});

  // Like the calls above, but they fail with timed_out after `timeout` at the latest. The operation
  // may still complete.
  Result<void> force_leave_within(std::string_view member, bool prune, Duration timeout);
  Result<void> set_tags_within(const serf::Tags& tags, Duration timeout);
  Result<serf::KeyReport> keys_within(serf::KeyAction action, Bytes key, Duration timeout);

  // Replicated state, like the same functions of Gossipod. Changes arrive as
  // serf::Event::Kind::state_changed. For the non-blocking versions, pass node() to Async.
  Result<Stamp> update_state(const StateBatch& batch) { return node().update_state(batch); }
  Result<Stamp> set_state(std::string_view key, std::string_view value) {
    return node().set_state(key, value);
  }
  Result<Stamp> erase_state(std::string_view key) { return node().erase_state(key); }
  [[nodiscard]] std::optional<State> state(std::string_view member) const {
    return node().state(member);
  }
  [[nodiscard]] States states() const { return node().states(); }
  Result<void> sync_state(Duration longest) { return node().sync_state(longest); }

  // Like the same functions of Gossipod. Config::event_queue_bytes limits the queued user events
  // and queries; membership events are coalesced instead. A query that expires in the queue is
  // skipped, also for a handler, so next_event() may return nothing although the descriptor was
  // readable.
  [[nodiscard]] std::optional<serf::Event> next_event(Duration longest = {});
  [[nodiscard]] int event_descriptor() const;

 private:
  friend class SerfAsync;
  explicit Serf(std::shared_ptr<Impl> impl);
  std::shared_ptr<Impl> impl_;
};

// Non-blocking versions of Serf's blocking calls. The rules in gossipod/async.h apply.
class GOSSIPOD_EXPORT SerfAsync {
 public:
  template <class T>
  using Done = std::function<void(Result<T>)>;

  static void join(const Serf& node, std::span<const std::string> seeds, const JoinOptions& options,
                   serf::Replay replay, Done<JoinReport> done);
  // Like Async::join_within.
  static void join_within(const Serf& node, std::span<const std::string> seeds,
                          const JoinOptions& options, serf::Replay replay, Duration timeout,
                          Done<JoinReport> done);
  static void leave(const Serf& node, const std::stop_token& cancel, Done<void> done);
  static void leave_for_restart(const Serf& node, const std::stop_token& cancel, Done<void> done);
  static void force_leave(const Serf& node, std::string_view member, bool prune,
                          const std::stop_token& cancel, Done<void> done);
  static void set_tags(const Serf& node, const serf::Tags& tags, const std::stop_token& cancel,
                       Done<void> done);
  static void event(const Serf& node, std::string_view name, std::string_view payload,
                    bool coalesce, const std::stop_token& cancel, Done<void> done);
  static void event_within(const Serf& node, std::string_view name, std::string_view payload,
                           bool coalesce, Duration longest, const std::stop_token& cancel,
                           Done<void> done);
  static void query(const Serf& node, std::string_view name, std::string_view payload,
                    const serf::QueryOptions& options, const std::stop_token& cancel,
                    Done<Serf::Query> done);
  // Completes with nullopt after the last reply.
  static void next_reply(const Serf::Query& query, const std::stop_token& cancel,
                         Done<std::optional<serf::Reply>> done);
  static void respond(const Serf& node, serf::QueryId query, std::string_view payload,
                      const std::stop_token& cancel, Done<void> done);
  static void keys(const Serf& node, serf::KeyAction action, Bytes key,
                   const std::stop_token& cancel, Done<serf::KeyReport> done);
  static void next_event(const Serf& node, const std::stop_token& cancel, Done<serf::Event> done);
};

}  // namespace gossipod::inline v0
