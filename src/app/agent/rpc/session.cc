#include "app/agent/rpc/session.h"

#include <gossipod/async.h>
#include <gossipod/limits.h>

#include <algorithm>
#include <asio/post.hpp>
#include <format>
#include <utility>

#include "app/agent/rotation_guard.h"
#include "app/agent/rpc/records.h"
#include "app/text/text.h"
#include "base/key_text.h"

namespace gossipod::app::agent::rpc {
namespace {

// Never returns an empty string, because clients read that as success.
std::string error_text(const Error& error) {
  return error.detail.empty() ? gossipod::to_string(error.code) : error.detail;
}

std::string base64_error(std::string_view text) {
  std::size_t at =
      text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/");
  if (at == std::string_view::npos) at = text.size() / 4 * 4;
  return "illegal base64 data at input byte " + std::to_string(at);
}

bool knows_member(const Serf& node, const std::string& name) {
  const auto members = node.members();
  return std::ranges::find(members, name, &serf::Member::name) != members.end();
}

}  // namespace

Session::Session(Context& context, std::shared_ptr<Connection> connection, std::string peer,
                 bool allowed)
    : context_{context},
      connection_{std::move(connection)},
      peer_{std::move(peer)},
      allowed_{allowed} {}

Session::~Session() {
  ended_.request_stop();
  connection_->close();
}

template <class Body>
void Session::answer(std::string_view error, const Body& body) {
  connection_->answer(encode(ResponseHeader{seq_, std::string{error}}, body));
}

template <class Record>
void Session::send_record(std::uint64_t seq, const Record& record) {
  connection_->send(encode(ResponseHeader{.seq = seq}, record));
}

template <class T>
SerfAsync::Done<T> Session::resume(std::function<void(const Result<T>&)> then) {
  return [&io = context_.io, weak = weak_from_this(), then = std::move(then)](Result<T> result) {
    asio::post(io, [weak, then, result = std::move(result)] {
      if (const auto self = weak.lock()) then(result);
    });
  };
}

SerfAsync::Done<void> Session::answer_outcome(const char* action) {
  return resume<void>([this, action](const Result<void>& outcome) {
    if (outcome) return answer();
    const std::string error = error_text(outcome.error());
    context_.log.warn(std::string{"agent: failed to "} + action + ": " + error);
    answer(error);
  });
}

// --- Handshake and authentication

void Session::on_request(const Request& request) {
  seq_ = request.seq;
  const bool is_handshake = std::holds_alternative<HandshakeRequest>(request.body);
  if (!handshake_done_ && !is_handshake) {
    answer(handshake_required);
    return connection_->finish();
  }
  ++context_.counts.commands;
  if (!admitted() && !is_handshake && !std::holds_alternative<AuthRequest>(request.body)) {
    return answer(auth_required);
  }
  std::visit([this](const auto& body) { this->handle(body); }, request.body);
}

void Session::on_closed(const std::string& reason) {
  if (!reason.empty()) context_.log.warn("agent.ipc: Closed client " + peer_ + ": " + reason);
  context_.on_ended(*this);
  if (shutdown_timer_) context_.backend.shut_down();
}

void Session::handle(const UnknownRequest&) {
  answer(unsupported_command);
  connection_->finish();
}

void Session::handle(const HandshakeRequest& request) {
  // The client closes first, because Go's may lose a response that arrives together with the EOF.
  if (!allowed_) return answer(refusal);
  if (request.version != protocol_version) return answer("Unsupported IPC version");
  if (std::exchange(handshake_done_, true)) return answer("Handshake already performed");
  if (context_.auth_token.empty()) connection_->admit();
  answer();
}

void Session::handle(const AuthRequest& request) {
  if (!is_same_token(request.token, context_.auth_token)) {
    return answer("Invalid authentication token");
  }
  connection_->admit();
  answer();
}

// --- Members

void Session::handle(const MembersRequest&) { handle(FilteredMembersRequest{}); }

void Session::handle(const FilteredMembersRequest& request) {
  const auto response = members_response(context_.node.members(), request);
  if (!response) return answer(error_text(response.error()), MembersResponse{});
  answer({}, *response);
}

void Session::handle(const JoinRequest& request) {
  if (request.seeds.empty()) return answer({}, JoinResponse{});
  auto done = resume<JoinReport>([this](const Result<JoinReport>& report) {
    if (!report) return answer(gossipod::to_string(report.error()), JoinResponse{});
    answer({}, JoinResponse{static_cast<std::int64_t>(report->contacted())});
  });
  context_.backend.join(request.seeds, request.replay ? serf::Replay::yes : serf::Replay::no,
                        std::move(done));
}

void Session::handle(const LeaveRequest&) {
  context_.log.info("agent.ipc: Graceful leave triggered");
  requested_leave_ = true;
  context_.backend.leave(
      [weak = weak_from_this(), &backend = context_.backend](const Result<void>& left) {
        const auto self = weak.lock();
        if (!self) return backend.shut_down();
        self->answer(left ? "" : error_text(left.error()));
        self->await_disconnect();
      });
}

// Go's client may report an error if the response and the EOF arrive together, so it closes first.
void Session::await_disconnect() {
  if (shutdown_timer_) return;
  shutdown_timer_.emplace(context_.io, std::chrono::seconds{1});
  shutdown_timer_->async_wait([connection = connection_](const auto&) { connection->close(); });
}

void Session::handle(const ForceLeaveRequest& request) {
  context_.log.info(
      (request.prune ? "agent: Force leaving node (prune): " : "agent: Force leaving node: ") +
      request.node);
  if (!knows_member(context_.node, request.node) &&
      !context_.node.snapshot_peers().contains(request.node)) {
    context_.log.warn("agent: no known member is named " + request.node);
  }
  SerfAsync::force_leave(context_.node, request.node, request.prune, {},
                         answer_outcome("remove node"));
}

void Session::handle(const TagsRequest& request) {
  context_.backend.change_tags(request.set, request.remove.value_or(Strings{}),
                               answer_outcome("set tags"));
}

void Session::handle(const ExplainRequest& request) {
  context_.backend.explain(request.node, answer_json());
}

void Session::handle(const ReachRequest& request) {
  context_.backend.reach(request.nodes, answer_json());
}

void Session::handle(const ServicesRequest& request) {
  context_.backend.services(request.name, request.all, answer_json());
}

void Session::handle(const MaintenanceRequest& request) {
  const auto report = [this](const Result<void>& changed) {
    if (!changed) return answer(error_text(changed.error()), JsonResponse{});
    answer({}, JsonResponse{context_.backend.local_services()});
  };
  if (request.action.empty()) return report({});
  if (request.action != "enable" && request.action != "disable")
    return answer("Action must be enable, disable or empty", JsonResponse{});
  context_.backend.maintain({request.action == "enable", request.service, request.reason},
                            resume<void>(report));
}

SerfAsync::Done<std::string> Session::answer_json() {
  return resume<std::string>([this](const Result<std::string>& json) {
    answer(json ? "" : error_text(json.error()), JsonResponse{json.value_or("")});
  });
}

void Session::handle(const StatsRequest&) {
  StatsResponse stats = stats_response(context_.node, context_.backend.event_handlers());
  if (context_.config.state) stats["agent"]["replicates_state"] = "true";
  answer({}, stats);
}

void Session::handle(const CoordinateRequest& request) {
  answer({}, coordinate_response(context_.node.coordinate(request.node)));
}

// --- Events and the log

void Session::handle(const EventRequest& request) {
  context_.log.debug("agent: Requesting user event send: " + request.name);
  // Serf never refuses an event, so its clients do not retry. Slow them down instead.
  constexpr std::chrono::seconds capacity_timeout{5};
  auto done = [report = answer_outcome("send user event")](const Result<void>& sent) {
    const bool has_left = !sent && sent.error().code == Errc::cancelled;
    report(has_left ? Error{Errc::left, {}, "the agent has left the cluster"} : sent);
  };
  SerfAsync::event_within(context_.node, request.name, request.payload.bytes, request.coalesce,
                          capacity_timeout, context_.backend.leave_ended(), std::move(done));
}

void Session::handle(const StreamRequest& request) {
  if (request.filter.size() > limits::rpc_filter_bytes_max) return answer("Invalid event filter");
  auto filters = parse_event_filters(request.filter);
  if (!std::ranges::all_of(filters, &EventFilter::valid)) return answer("Invalid event filter");
  if (streams_.contains(seq_)) return answer("Stream with given sequence exists");
  if (streams_.size() == limits::rpc_filters_max) return answer("Too many streams");
  streams_[seq_] = std::move(filters);
  answer();
}

void Session::on_event(const serf::Event& event) {
  for (const auto& [seq, filters] : streams_) {
    if (std::ranges::none_of(filters, [&](const auto& each) { return each.matches(event); })) {
      continue;
    }
    EventRecord record = event_record(event);
    if (event.kind == serf::Event::Kind::query) record.id.value = remember_query(event);
    send_record(seq, record);
    context_.backend.on_streamed(event);
  }
}

void Session::on_service_change(const ServiceChange& change) {
  const auto matches = [&](const EventFilter& each) { return each.matches_service(change.name); };
  for (const auto& [seq, filters] : streams_) {
    if (std::ranges::none_of(filters, matches)) continue;
    send_record(seq, service_record(change));
  }
}

void Session::handle(const MonitorRequest& request) {
  const auto level = parse_level(request.level);
  if (!level) return answer("Unknown log level: " + upper_case(request.level));
  if (monitor_) return answer("Monitor already exists");
  answer();
  monitor_seq_ = seq_;
  monitor_ = context_.log.subscribe(
      *level, [this](const Log::Line& line) { send_record(monitor_seq_, LogRecord{line.text}); });
}

void Session::handle(const StopRequest& request) {
  streams_.erase(request.seq);
  if (request.seq == monitor_seq_) monitor_.reset();
  if (request.seq == watch_seq_) watch_.reset();
  answer();
}

// --- Replicated state

void Session::handle(const StateRequest& request) {
  if (!context_.config.state) return refuse(StateProblem::off());
  const std::string& member = request.node.empty() ? context_.config.name : request.node;
  const auto state = context_.node.state(member);
  if (!state) return refuse(StateProblem::missing(member, knows_member(context_.node, member)));
  const std::string& key = request.key.bytes;
  StateRecord record = state_record({member, {}, state}, key.empty() ? request.prefix.bytes : key);
  if (!key.empty())
    std::erase_if(record.set, [&](const auto& entry) { return entry.first.bytes != key; });
  answer({}, record);
}

void Session::handle(const UpdateStateRequest& request) {
  if (!context_.config.state) return refuse(StateProblem::off());
  StateBatch batch;
  if (request.clear) batch.clear();
  for (const Blob& key : request.remove) batch.erase(key.bytes);
  for (const auto& [key, value] : request.set) batch.set(key.bytes, value.bytes);
  auto done = resume<Stamp>([this](const Result<Stamp>& stamp) {
    if (!stamp) return answer(gossipod::to_string(stamp.error()), StateRecord{});
    answer({}, StateRecord{.node = context_.config.name,
                           .present = true,
                           .generation = stamp->generation,
                           .version = stamp->version});
  });
  Async::update_state(context_.node.node(), batch, {}, std::move(done));
}

void Session::handle(const WatchStateRequest& request) {
  if (!context_.config.state) return refuse(StateProblem::off());
  if (watch_) return answer("Watch already exists", StateRecord{});
  std::optional<std::string> member;
  if (!request.all) member = request.node.empty() ? context_.config.name : request.node;
  if (member && !knows_member(context_.node, *member))
    return refuse(StateProblem::missing(*member, false));
  watch_.emplace(member, request.prefix.bytes, context_.node);
  watch_seq_ = seq_;
  wants_state_record_ = false;
  answer({}, StateRecord{});
}

void Session::handle(const NextStateRequest&) {
  if (!watch_) return answer("No watch exists");
  answer();
  wants_state_record_ = true;
  send_state_record();
}

void Session::on_state_changed(const std::string& member) {
  if (!watch_) return;
  watch_->on_changed(member);
  send_state_record();
}

void Session::send_state_record() {
  if (!watch_ || !wants_state_record_) return;
  const auto record = watch_->next();
  if (!record) return;
  wants_state_record_ = false;
  send_record(watch_seq_, *record);
}

void Session::refuse(const StateProblem& problem) {
  answer(problem.detail, StateRecord{.code = std::string{problem.code}});
}

// --- Queries

// Why the responses to a finished query may be incomplete, or nothing.
static std::string omissions(const Serf& node, const Serf::Query& query, bool may_omit_members) {
  if (!node.is_running()) return "The agent stopped before the query had ended";
  if (const auto lost = query.lost(); !lost.empty()) {
    return std::format(
        "The response of {} was too large, did not arrive over TCP in time, or was lost "
        "when that member failed or left",
        app::join(lost));
  }
  if (!may_omit_members) return {};
  return "Members may not have been asked, because the agent has not joined its cluster or is cut "
         "off; see gossipod members";
}

void Session::handle(const QueryRequest& request) {
  context_.log.debug("agent: Requesting query send: " + request.name);
  const serf::QueryOptions options{
      .nodes = request.nodes.value_or(Strings{}),
      .tags = request.tags.value_or(serf::Tags{}),
      .acks = request.acks,
      .relay_factor = request.relay_factor,
      .timeout = Duration{request.timeout_ns < 0 ? 1 : request.timeout_ns}};  // 0 is the default
  const View view = context_.backend.view();
  const bool may_omit_members =
      options.nodes.empty() && (view.incomplete || (view.awaits_seed && view.alone));
  auto done = resume<Serf::Query>([this, may_omit_members](const Result<Serf::Query>& query) {
    if (!query) {
      context_.log.warn("agent: failed to start user query: " + error_text(query.error()));
      return answer(error_text(query.error()));
    }
    answer();
    forward_replies(seq_, *query, may_omit_members);
  });
  SerfAsync::query(context_.node, request.name, request.payload.bytes, options, {},
                   std::move(done));
}

void Session::forward_replies(std::uint64_t seq, const Serf::Query& query, bool may_omit_members) {
  using Next = std::optional<serf::Reply>;
  auto done = resume<Next>([this, seq, query, may_omit_members](const Result<Next>& next) {
    if (!next || !*next) {
      return send_record(
          seq, QueryRecord{"done", {}, {omissions(context_.node, query, may_omit_members)}});
    }
    const serf::Reply& reply = **next;
    // Clients treat a reply without a sender as the end of the query.
    if (!reply.from.empty()) {
      send_record(seq, QueryRecord{reply.ack ? "ack" : "response", reply.from, {reply.payload}});
    }
    forward_replies(seq, query, may_omit_members);
  });
  SerfAsync::next_reply(query, ended_.get_token(), std::move(done));
}

std::uint64_t Session::remember_query(const serf::Event& query) {
  const auto now = Clock::now();
  std::erase_if(pending_queries_, [&](const auto& entry) { return entry.second.deadline < now; });
  if (pending_queries_.size() == limits::rpc_pending_queries_max) {
    pending_queries_.erase(pending_queries_.begin());
  }
  const Duration left = std::min(query.remaining, Clock::time_point::max() - now);
  pending_queries_[++last_query_id_] = {query.query, now + left};
  return last_query_id_;
}

void Session::handle(const RespondRequest& request) {
  const auto pending = pending_queries_.find(request.id);
  if (pending == pending_queries_.end() || pending->second.deadline < Clock::now()) {
    return answer("No pending queries matching ID");
  }
  auto done = resume<void>([this](const Result<void>& sent) {
    // Serf uses the words "key query" for every query.
    answer(sent ? "" : "failed to respond to key query: " + error_text(sent.error()));
  });
  SerfAsync::respond(context_.node, pending->second.query, request.payload.bytes, {},
                     std::move(done));
}

// --- Keys

void Session::handle(const InstallKeyRequest& request) {
  run_key_action("key installation", serf::KeyAction::install, request.key);
}

// Serf's clients send no Force, and so could not override a refusal.
void Session::handle(const UseKeyRequest& request) {
  const auto force = request.force.value;
  run_key_action("primary key change",
                 force == true ? serf::KeyAction::force_use : serf::KeyAction::use, request.key,
                 /*guarded=*/force == false);
}

void Session::handle(const RemoveKeyRequest& request) {
  run_key_action("key removal", serf::KeyAction::remove, request.key,
                 /*guarded=*/request.force.value == false);
}

void Session::handle(const ListKeysRequest&) {
  run_key_action("key listing", serf::KeyAction::list, {});
}

void Session::run_key_action(const std::string& title, serf::KeyAction action, std::string base64,
                             bool guarded) {
  context_.log.info("agent: Initiating " + title);
  std::erase_if(base64, [](char c) { return c == '\r' || c == '\n'; });  // as Go's decoder does
  const auto key = from_base64(base64);
  if (!key) return answer(base64_error(base64), KeyResponse{});
  auto done = resume<serf::KeyReport>([this, action](const Result<serf::KeyReport>& report) {
    if (!report) return answer(error_text(report.error()), KeyResponse{});
    answer(report->error ? error_text(*report->error) : "", key_response(action, *report));
  });
  if (!guarded) return SerfAsync::keys(context_.node, action, *key, {}, std::move(done));
  const auto on_listed = [this, action, key, done](const Result<serf::KeyReport>& listing) {
    const auto allowed =
        listing ? check_rotation(action, to_base64(*key), *listing, context_.backend.view())
                : listing.error();
    allowed ? SerfAsync::keys(context_.node, action, *key, {}, done) : done(allowed.error());
  };
  SerfAsync::keys(context_.node, serf::KeyAction::list, {}, {}, resume<serf::KeyReport>(on_listed));
}

}  // namespace gossipod::app::agent::rpc
