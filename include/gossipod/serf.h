// Serf: a whole member of a Serf cluster, with tags, events, queries, coordinates and keys that
// change everywhere.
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
#include <memory>
#include <optional>
#include <span>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

namespace gossipod::serf {

// Called as an EventHandler is: outside of the protocol, one event at a time.
class Handler {
 public:
  virtual ~Handler() = default;
  virtual void on_event(const Event& event) = 0;
};

// Whether a joiner is told the user events from before it came.
enum class Replay : std::uint8_t { no, yes };

// Typed metadata lives in a tag: `tags["role"] = role.encode()`. None: no such tag, or no T.
template <NodeMetadata T>
[[nodiscard]] std::optional<T> metadata_of(const Member& member, std::string_view tag) {
  const auto found = member.tags.find(tag);
  return found == member.tags.end() ? std::nullopt : T::decode(found->second);
}

}  // namespace gossipod::serf

namespace gossipod::inline v0 {

// Threads, ownership, time, stop() and forks: as for Gossipod. The details of errors are Serf's
// texts, where it has one.
class GOSSIPOD_EXPORT Serf {
  class Impl;

 public:
  // A query of ours. Copies share its replies; it may outlive the node.
  class GOSSIPOD_EXPORT Query {
   public:
    // Waits for the next reply. None: its time is over, or the node has stopped.
    [[nodiscard]] std::optional<serf::Reply> next();

   private:
    friend class Impl;
    friend class SerfAsync;
    struct State;
    Query() = default;
    std::shared_ptr<State> state_;
  };

  // As Gossipod::start; members that the snapshot remembers are joined in the background. Without a
  // handler fetch events with next_event(). Parts::handler is told what SWIM sees, suspects too; of
  // Parts::delegate only the two vetoes are asked; Parts::user_broadcasts must be absent.
  // invalid_config or system with the field "snapshot": the detail has file, line and remedy.
  [[nodiscard]] static Result<Serf> start(const Config& config, const serf::Options& options = {},
                                          std::shared_ptr<serf::Handler> handler = nullptr,
                                          const Parts& parts = {});
  Serf(Serf&& other) noexcept;
  Serf& operator=(Serf&& other) noexcept;
  ~Serf();

  // As Gossipod::join; but seeds are tried again only with Config::join_retry.
  Result<JoinReport> join(std::string_view seed, Duration longest,
                          serf::Replay replay = serf::Replay::no);
  Result<JoinReport> join(std::span<const std::string> seeds, const JoinOptions& options,
                          serf::Replay replay = serf::Replay::no);
  // Others see us leave, not fail. Ends by itself within twice Options::broadcast_timeout and the
  // delay. Safe to call twice.
  Result<void> leave(Duration longest);
  // A failed member has left, for everybody; with `prune` it is forgotten at once. One that lives
  // contradicts, and stays. timed_out.
  Result<void> force_leave(std::string_view member, bool prune = false);
  // Without a word. Files are written when it returns.
  void stop();
  [[nodiscard]] bool is_running() const;
  // As Gossipod::isolated. Parts::handler receives the changes; serf::Event has no kind for them.
  [[nodiscard]] bool isolated() const;

  // Copies, between two turns; empty once it has stopped.
  [[nodiscard]] std::vector<serf::Member> members() const;  // by name; the failed and left too
  [[nodiscard]] serf::Member local_member() const;
  [[nodiscard]] serf::Stats stats() const;
  // None: we have not probed it yet.
  [[nodiscard]] std::optional<serf::Coordinate> coordinate(std::string_view member) const;
  // Estimated; without `other` to ourselves. unknown_member: there is no coordinate of it.
  [[nodiscard]] Result<Duration> rtt(std::string_view member, std::string_view other = {}) const;
  // The member of SWIM below, for its counters, suspects and keys.
  [[nodiscard]] const Gossipod& node() const;

  // Replaces all, and waits until the word is out. too_large: nothing was changed. timed_out.
  Result<void> set_tags(const serf::Tags& tags);
  // To everybody, once each, ourselves too. too_large. busy: too many wait to be told.
  Result<void> event(std::string_view name, std::string_view payload, bool coalesce = false);
  // Asks everybody, ourselves too, and returns at once. too_large, busy. invalid_config: the name
  // begins with "_serf_", and is not "_serf_ping" without a payload.
  Result<Query> query(std::string_view name, std::string_view payload,
                      const serf::QueryOptions& options = {});
  // Once for each query. too_large. timed_out: its time is over, or it has been answered.
  Result<void> respond(serf::QueryId query, std::string_view payload);
  // At all members; ends when all have answered, or with a query's time. See KeyReport::error.
  Result<serf::KeyReport> keys(serf::KeyAction action, Bytes key = {});

  // As Gossipod's. Of those that wait, Config::event_queue_bytes are kept.
  [[nodiscard]] std::optional<serf::Event> next_event(Duration longest = {});
  [[nodiscard]] int event_descriptor() const;

 private:
  friend class SerfAsync;
  explicit Serf(std::shared_ptr<Impl> impl);
  std::shared_ptr<Impl> impl_;
};

// The calls of Serf that wait, as calls that do not. All that gossipod/async.h says holds here.
class GOSSIPOD_EXPORT SerfAsync {
 public:
  template <class T>
  using Done = std::function<void(Result<T>)>;

  static void join(const Serf& node, std::span<const std::string> seeds, const JoinOptions& options,
                   serf::Replay replay, Done<JoinReport> done);
  static void leave(const Serf& node, const std::stop_token& cancel, Done<void> done);
  static void force_leave(const Serf& node, std::string_view member, bool prune,
                          const std::stop_token& cancel, Done<void> done);
  static void set_tags(const Serf& node, const serf::Tags& tags, const std::stop_token& cancel,
                       Done<void> done);
  static void event(const Serf& node, std::string_view name, std::string_view payload,
                    bool coalesce, const std::stop_token& cancel, Done<void> done);
  static void query(const Serf& node, std::string_view name, std::string_view payload,
                    const serf::QueryOptions& options, const std::stop_token& cancel,
                    Done<Serf::Query> done);
  // None: there are no more.
  static void next_reply(const Serf::Query& query, const std::stop_token& cancel,
                         Done<std::optional<serf::Reply>> done);
  static void respond(const Serf& node, serf::QueryId query, std::string_view payload,
                      const std::stop_token& cancel, Done<void> done);
  static void keys(const Serf& node, serf::KeyAction action, Bytes key,
                   const std::stop_token& cancel, Done<serf::KeyReport> done);
  static void next_event(const Serf& node, const std::stop_token& cancel, Done<serf::Event> done);
};

}  // namespace gossipod::inline v0
