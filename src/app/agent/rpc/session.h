// Session: executes one client's requests and owns its streams.
//
// Runs on the io_context's thread. The node's callbacks are posted to that thread, and dropped if
// the session has ended.
#pragma once

#include <gossipod/serf.h>

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>
#include <string_view>
#include <vector>

#include "app/agent/rpc/connection.h"
#include "app/agent/rpc/server.h"
#include "app/agent/rpc/state_watch.h"
#include "app/agent/scripts/event_filter.h"
#include "app/agent/state_problem.h"

namespace gossipod::app::agent::rpc {

class Session final : public Connection::Handler, public std::enable_shared_from_this<Session> {
 public:
  // Owned by the server and shared by all sessions.
  struct Context {
    asio::io_context& io;
    Serf& node;
    const Config& config;
    Backend& backend;
    Log& log;
    std::string auth_token;
    std::function<void(const Session&)> on_ended;
    Server::Counts counts{};
  };

  static constexpr std::string_view refusal =
      "Permission denied: without rpc_auth, only root and the agent's user on its host are served "
      "over TCP; run as one of them, use rpc_socket, or set rpc_auth and pass it in SERF_RPC_AUTH";

  // Unless `allowed`, the handshake fails with `refusal`.
  Session(Context& context, std::shared_ptr<Connection> connection, std::string peer, bool allowed);
  ~Session() override;

  [[nodiscard]] bool allowed() const { return allowed_; }
  [[nodiscard]] bool admitted() const { return connection_->admitted(); }
  [[nodiscard]] bool requested_leave() const { return requested_leave_; }
  void on_event(const serf::Event& event);
  void on_service_change(const ServiceChange& change);
  void on_state_changed(const std::string& member);

 private:
  using Clock = std::chrono::steady_clock;
  struct PendingQuery {
    serf::QueryId query = 0;
    Clock::time_point deadline;
  };

  void on_request(const Request& request) override;
  void on_closed(const std::string& reason) override;

  void handle(const UnknownRequest& request);
  void handle(const HandshakeRequest& request);
  void handle(const AuthRequest& request);
  void handle(const EventRequest& request);
  void handle(const ForceLeaveRequest& request);
  void handle(const JoinRequest& request);
  void handle(const MembersRequest& request);
  void handle(const FilteredMembersRequest& request);
  void handle(const TagsRequest& request);
  void handle(const StreamRequest& request);
  void handle(const MonitorRequest& request);
  void handle(const StopRequest& request);
  void handle(const LeaveRequest& request);
  void handle(const QueryRequest& request);
  void handle(const RespondRequest& request);
  void handle(const InstallKeyRequest& request);
  void handle(const UseKeyRequest& request);
  void handle(const RemoveKeyRequest& request);
  void handle(const ListKeysRequest& request);
  void handle(const StatsRequest& request);
  void handle(const CoordinateRequest& request);
  void handle(const ExplainRequest& request);
  void handle(const ReachRequest& request);
  void handle(const ServicesRequest& request);
  void handle(const MaintenanceRequest& request);
  void handle(const StateRequest& request);
  void handle(const UpdateStateRequest& request);
  void handle(const WatchStateRequest& request);
  void handle(const NextStateRequest& request);
  SerfAsync::Done<std::string> answer_json();

  void await_disconnect();
  // With `guarded`, check_rotation() must allow the action.
  void run_key_action(const std::string& title, serf::KeyAction action, std::string base64,
                      bool guarded = false);
  void forward_replies(std::uint64_t seq, const Serf::Query& query, bool may_omit_members);
  std::uint64_t remember_query(const serf::Event& query);
  void refuse(const StateProblem& problem);
  void send_state_record();

  template <class Body = NoBody>
  void answer(std::string_view error = {}, const Body& body = {});
  template <class Record>
  void send_record(std::uint64_t seq, const Record& record);
  // Returns a thread-safe callback that runs `then` on the io_context if the session still exists.
  template <class T>
  SerfAsync::Done<T> resume(std::function<void(const Result<T>&)> then);
  // Returns a callback that responds with the outcome and logs failures.
  SerfAsync::Done<void> answer_outcome(const char* action);

  Context& context_;
  std::shared_ptr<Connection> connection_;
  std::string peer_;
  bool allowed_;
  std::uint64_t seq_ = 0;  // of the current request
  bool handshake_done_ = false;
  bool requested_leave_ = false;
  std::optional<asio::steady_timer> shutdown_timer_;  // set by "leave", which ends the agent
  std::map<std::uint64_t, std::vector<EventFilter>> streams_;  // by Seq
  Log::Subscription monitor_;
  std::uint64_t monitor_seq_ = 0;
  std::optional<StateWatch> watch_;
  std::uint64_t watch_seq_ = 0;
  bool wants_state_record_ = false;
  std::map<std::uint64_t, PendingQuery> pending_queries_;  // by the ID sent to the client
  std::uint64_t last_query_id_ = 0;
  std::stop_source ended_;
};

}  // namespace gossipod::app::agent::rpc
