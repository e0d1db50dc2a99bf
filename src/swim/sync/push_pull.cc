#include "swim/sync/push_pull.h"

#include <utility>
#include <variant>

namespace gossipod::swim {

void PushPull::on_deadline(TimePoint now) {
  while (auto retry = retries_.poll(now)) open(now, *std::move(retry));
  if (auto request = mass_join_.poll(now)) dial(now, *std::move(request));
}

void PushPull::join(TimePoint now, const Peer& to, OperationId operation) {
  PushPullRequest request{.to = to.endpoint, .operation = operation, .join = true, .since = now};
  if (const auto refusal = context_.check_peer ? context_.check_peer(to.endpoint) : std::nullopt) {
    return end(now, {.to = to.endpoint}, request, refusal);
  }
  if (!to.name.empty() && to.name.size() <= limits::name_bytes_max) {
    request.peer = context_.pool->intern({.name = to.name});
  }
  if (operation != 0) mass_join_.on_join(now);
  dial(now, std::move(request));
}

void PushPull::dial(TimePoint now, PushPullRequest request) {
  context_.reporter.count(Counter::push_pulls);
  open(now, std::move(request));
}

void PushPull::open(TimePoint now, PushPullRequest request) {
  const StreamId stream = exchanges_.open(now + context_.config.stream_timeout,
                                          {.owner = this, .peer = request.peer, .to = request.to});
  running_[stream.value()] = std::move(request);
}

void PushPull::on_opened(const Exchange& exchange) {
  exchanges_.write(exchange.stream, encoder_.question(running_[exchange.stream.value()]));
}

void PushPull::on_reply(TimePoint now, const Exchange& exchange, const wire::StreamMessage& reply) {
  const PushPullRequest request = std::move(running_.extract(exchange.stream.value()).mapped());
  const auto* remote = std::get_if<wire::PushPull>(&reply);
  const auto doubt = remote != nullptr ? names_.doubt(now, request, *remote) : std::nullopt;
  std::optional<Error> error;
  if (remote == nullptr) {
    error = unexpected_reply(reply);
  } else if (!doubt || doubt->merge()) {  // a rejected node must not learn the members
    error = merger_.merge(now, exchange.to, *remote, &request);
  }
  exchanges_.finish(exchange.stream);
  if (error) return end(now, exchange, request, error);
  if (doubt) {
    if (doubt->namesake && retries_.retry_name(now, request, *doubt->namesake)) {
      return context_.delayed(request.operation, doubt->why);
    }
    return end(now, exchange, request, doubt->why, doubt->reached_self);
  }
  // The members stay merged, because the seed has admitted this node and must hear its leave.
  end(now, exchange, request, request.join ? check_members() : std::nullopt);
  if (auto repeat = repeat_of(now, request, *remote)) dial(now, *std::move(repeat));
}

std::optional<Error> PushPull::check_members() const {
  if (!context_.check_peer) return std::nullopt;
  for (const MemberIndex member : table_.order()) {
    const Row& row = table_[member];
    if (is_gone(row.state)) continue;
    if (auto error = context_.check_peer(row.identity->endpoint())) return error;
  }
  return std::nullopt;
}

void PushPull::on_closed(TimePoint now, const Exchange& exchange, const Error* why) {
  const PushPullRequest request = std::move(running_.extract(exchange.stream.value()).mapped());
  if (why != nullptr && why->code == Errc::busy && retries_.retry_closed(now, request)) {
    return context_.delayed(request.operation, *why);
  }
  end(now, exchange, request, missing_reply(why));
}

void PushPull::end(TimePoint now, const Exchange& exchange, const PushPullRequest& request,
                   const std::optional<Error>& why, bool reached_self) {
  if (why && request.again) mass_join_.on_unanswered(now, request.incremental && exchange.refused);
  if (why) report_failure(now, exchange, *why, request.operation);
  seeds_.on_end(now, request.to, !why);
  context_.done(request.operation, why, reached_self);
}

void PushPull::report_failure(TimePoint now, const Exchange& exchange, const Error& why,
                              OperationId operation) {
  context_.reporter.count(Counter::push_pulls_failed);
  if (operation != 0) return;  // the caller gets the error
  // `busy` is a connection that the peer closed or reset before it had sent anything.
  const bool is_silent =
      why.code == Errc::connection_failed || why.code == Errc::timed_out || why.code == Errc::busy;
  const bool expected = is_silent && (exchange.peer_down || exchanges_.is_down(exchange.to));
  context_.reporter.tell_limited(
      now, expected ? Fact::Level::info : Fact::Level::warning, Fact::Id::push_pull_failed,
      {{"peer", to_string(exchange.to)}, {"reason", std::string_view{why.detail}}});
}

std::optional<PushPullRequest> PushPull::repeat_of(TimePoint now, const PushPullRequest& request,
                                                   const wire::PushPull& response) const {
  if (request.is_repeat || context_.leaving) return std::nullopt;
  const auto sender = sender_of(request.to, response);
  if (sender && sender->state != static_cast<std::int64_t>(MemberState::alive)) return std::nullopt;
  const auto member = sender ? table_.find(sender->name) : table_.find(request.to);
  if (!member || table_[*member].state != MemberState::left) return std::nullopt;
  // A join stays one, so that the peer's delegate can refuse it again.
  return PushPullRequest{.to = request.to, .join = request.join, .is_repeat = true, .since = now};
}

}  // namespace gossipod::swim
