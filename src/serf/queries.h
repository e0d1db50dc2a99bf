// Queries: sends queries to all members and the replies directly to the originator.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "base/token_bucket.h"
#include "serf/broadcaster.h"
#include "serf/cutoff.h"
#include "serf/history.h"
#include "serf/lamport_clock.h"
#include "serf/messages.h"
#include "serf/receipts.h"
#include "serf/roster.h"

namespace gossipod::serf {

// The name prefix of queries that members answer without involving the application.
inline constexpr std::string_view internal_prefix = "_serf_";
inline constexpr std::string_view ping_query = "_serf_ping";

struct IncomingQuery {
  LamportTime ltime = 0;
  std::uint32_t id = 0;
  std::string source;
  Endpoint endpoint;
  std::uint8_t relay_factor = 0;
  TimePoint deadline;
  bool is_local = false;
  bool precedes_join = false;
  bool may_be_late = false;  // otherwise a low Lamport time means that its source's clock lags
  bool sends_receipts = false;
  bool answered = false;
};

class Queries {
 public:
  // Called for each reply, then with nullopt at the timeout. Never called from ask() or respond().
  using OnReply = std::function<void(std::optional<Reply>)>;
  // Called just before that, for each member that has not responded, although it has announced a
  // response, or has failed or left since its ack.
  using OnLost = std::function<void(const std::string& member)>;

  // `on_query` receives the queries whose filters match this node.
  Queries(Context& context, Broadcaster& broadcaster, const Roster& roster,
          const Snapshot& snapshot, std::function<void(Event)> on_query);

  Result<void> ask(std::string_view name, std::string_view payload, const QueryOptions& options,
                   OnReply on_reply, OnLost on_lost = {});
  // Sends a running internal query to a member directly, because its gossip may have ended.
  void repeat(LamportTime ltime, const Peer& to);
  Result<void> respond(QueryId query, std::string_view payload);

  // Queues a new gossiped query for forwarding. Its timeout includes its age.
  void take(const Query& query, Bytes encoded, const Copy& copy);
  void take(const QueryResponse& response);
  void take(const Relay& relay);

  void on_gone(const std::string& member);
  void merge(const State& state);
  [[nodiscard]] const IncomingQuery& incoming(QueryId query) const { return incoming_.at(query); }
  [[nodiscard]] LamportTime time() const { return clock_.time(); }

 private:
  static constexpr std::uint32_t timeout_multiplier = 16;
  static constexpr Duration max_timeout = std::chrono::hours{24};

  struct Outgoing {
    std::uint32_t id = 0;
    OnReply on_reply;
    OnLost on_lost;
    std::string message;                               // of an internal query
    std::set<std::pair<std::string, bool>> replied{};  // sender, and whether it was an ack
    std::set<std::string> awaited{};                   // reported as lost unless they respond
  };

  void finish(LamportTime ltime);
  void run(const Query& query, const IncomingQuery& incoming);
  [[nodiscard]] bool passes(Bytes filter);
  Result<void> reply(const IncomingQuery& query, std::uint32_t flags, std::string_view payload);
  void send_notice(const IncomingQuery& query);
  void send_over_tcp(const Peer& member, Bytes message);
  void relay(const IncomingQuery& query, Bytes response);
  void send_relayed(const Peer& to, Bytes message);
  [[nodiscard]] bool is_member(const Peer& peer) const;
  [[nodiscard]] bool may_send_to(const Peer& peer);

  Context& context_;
  Broadcaster& broadcaster_;
  const Roster& roster_;
  std::function<void(Event)> on_query_;
  LamportClock clock_;
  TimePoint skipped_at_ = TimePoint::min();  // when the clock last passed an unseen query
  Cutoff cutoff_{context_.now, context_.node.uses_multicast()};
  History history_;
  Receipts receipts_{context_};
  std::map<LamportTime, Outgoing> outgoing_;
  std::map<QueryId, IncomingQuery> incoming_;
  QueryId last_id_ = 0;
  // Replies to non-members (such as new nodes) are rate limited to prevent reflection attacks.
  TokenBucket non_member_budget_{32, std::chrono::milliseconds{250}};
};

}  // namespace gossipod::serf
