#include "serf/name_vote.h"

#include "serf/codec.h"

namespace gossipod::serf {
namespace {

constexpr std::string_view conflict_query = "_serf_conflict";
constexpr int winner_pings = 5;

}  // namespace

void NameVote::begin() {
  if (running_ || context_.leaving || !context_.options.resolve_name_conflicts) return;
  votes_ = own_votes_ = 0;
  const auto on_reply = [this](const std::optional<Reply>& reply) {
    if (reply) return count(*reply);
    ping_winner(2 * own_votes_ < votes_ ? winner_pings : 0);
  };
  running_ = queries_.ask(conflict_query, context_.config.name, {}, on_reply).has_value();
}

void NameVote::count(const Reply& reply) {
  const auto vote = decode<ConflictResponse>(as_bytes(reply.payload));
  if (!vote || !vote->value || roster_.find(reply.from) == nullptr) return;
  const MemberRecord& known = *vote->value;
  if (known.status > static_cast<std::int64_t>(Status::leaving)) return;  // may be our earlier run
  const auto endpoint = Endpoint::from_address(known.address, known.port);
  if (!endpoint) return;
  ++votes_;
  if (*endpoint == context_.endpoint()) {
    ++own_votes_;
  } else {
    rival_ = *endpoint;
  }
}

void NameVote::ping_winner(int attempts_left) {
  if (attempts_left == 0) return end(false);
  const auto ping = context_.operation([this, attempts_left](const Result<void>& answered) {
    answered ? end(true) : ping_winner(attempts_left - 1);
  });
  context_.node.ping_at(context_.now, ping, {rival_, context_.config.name});
}

void NameVote::end(bool lost) {
  running_ = false;
  context_.reporter.tell(context_.now, lost ? Fact::Level::error : Fact::Level::warning,
                         Fact::Id::serf_name_vote, {{"ours", own_votes_}, {"votes", votes_}});
  if (lost) context_.emit({.kind = Event::Kind::name_lost});
}

bool NameVote::take(const Event& query) {
  if (query.name != conflict_query) return false;
  if (query.payload == context_.config.name) return true;
  ConflictResponse vote;
  if (const Member* const known = roster_.find(query.payload)) {
    const Versions& v = known->versions;
    vote.value = {known->name,
                  known->endpoint.address(),
                  known->endpoint.port,
                  borrow(known->tags),
                  static_cast<std::int64_t>(known->status),
                  v.protocol_min,
                  v.protocol_max,
                  v.protocol_current,
                  v.delegate_min,
                  v.delegate_max,
                  v.delegate_current};
  }
  static_cast<void>(queries_.respond(query.query, encode(vote)));
  return true;
}

}  // namespace gossipod::serf
