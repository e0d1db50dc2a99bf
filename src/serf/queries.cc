#include "serf/queries.h"

#include <gossipod/limits.h>
#include <gossipod/serf/pattern.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "serf/codec.h"
#include "swim/common/formulas.h"

namespace gossipod::serf {
namespace {

Error exceeds_limit(const std::string& what, std::size_t limit) {
  return {Errc::too_large, {}, what + " exceeds limit of " + std::to_string(limit) + " bytes"};
}

std::vector<std::string> filters_of(const QueryOptions& options) {
  std::vector<std::string> filters;
  if (!options.nodes.empty()) {
    filters.push_back(encode(
        NodeFilter{std::vector<std::string_view>(options.nodes.begin(), options.nodes.end())}));
  }
  for (const auto& [tag, pattern] : options.tags)
    filters.push_back(encode(TagFilter{tag, pattern}));
  return filters;
}

std::vector<std::string> named_nodes(const Query& query) {
  for (const Bytes filter : items(query.filters)) {
    const auto nodes = decode<NodeFilter>(filter);
    if (nodes && nodes->value) return {nodes->value->begin(), nodes->value->end()};
  }
  return {};
}

// Key operations and name votes, which must not wait behind the application's messages.
bool is_internal(std::string_view name) {
  return name.starts_with(internal_prefix) && name != ping_query;
}

bool has_large_filters(const Query& query) {
  std::size_t bytes = 0;
  for (const Bytes filter : items(query.filters)) bytes += filter.size();
  return bytes > limits::serf_pattern_bytes_max;
}

}  // namespace

Queries::Queries(Context& context, Broadcaster& broadcaster, const Roster& roster,
                 const Snapshot& snapshot, std::function<void(Event)> on_query)
    : context_{context},
      broadcaster_{broadcaster},
      roster_{roster},
      on_query_{std::move(on_query)} {
  clock_.advance_to(snapshot.query_time + 1);
  context_.resume(Snapshot::Clock::query, snapshot.query_time);
  cutoff_.skip_seen(snapshot.seen_queries);
}

void Queries::merge(const State& state) {
  if (state.query_time > clock_.time()) skipped_at_ = context_.now;
  clock_.advance_to(state.query_time);
  if (state.query_time <= clock_.time()) cutoff_.on_peer_clock(state.query_time);
}

// --- Outgoing queries

Result<void> Queries::ask(std::string_view name, std::string_view payload,
                          const QueryOptions& options, OnReply on_reply, OnLost on_lost) {
  if (context_.options.protocol < 4) return Error{Errc::unsupported, {}, "Feature not supported"};
  // Without RE2, this member could not apply the filter to itself.
  if (!options.tags.empty()) {
    if (const auto pattern = Pattern::compile(""); !pattern)
      return Error{pattern.error().code, "tags", pattern.error().detail};
  }
  const bool internal = is_internal(name);
  if (!internal && outgoing_.size() >= limits::serf_queries_max) {
    return Error{Errc::busy, {}, "too many running queries; send fewer or lower the timeout"};
  }
  const std::size_t members = std::max<std::size_t>(context_.node.live_members(), 1);
  const Duration timeout =
      options.timeout == Duration{0}
          ? context_.config.gossip_interval * swim::retransmit_limit(timeout_multiplier, members)
          : std::clamp(options.timeout, Duration{0}, max_timeout);
  const Endpoint here = context_.endpoint();
  const std::uint32_t mark = !internal && context_.node.uses_multicast() ? Query::by_multicast : 0;
  Query query{
      .ltime = clock_.time(),
      .id = static_cast<std::uint32_t>(context_.rng.next() >> 33U) | mark,
      .address = here.address(),
      .port = here.port,
      .source = context_.config.name,
      .flags = (options.acks ? Query::wants_ack : 0) | (mark != 0 ? Query::sends_receipts : 0),
      .relay_factor = options.relay_factor,
      .timeout_ns = timeout.count(),
      .name = name,
      .payload = payload_of(payload)};
  const std::vector<std::string> filters = filters_of(options);
  if (!filters.empty()) query.filters.emplace();
  for (const std::string& filter : filters) query.filters->push_back(as_bytes(filter));
  const std::string message = encode(query);
  const std::size_t limit = std::min(context_.options.query_size_limit, context_.message_bytes_max);
  if (message.size() > limit) return exceeds_limit("query", limit);
  if (has_large_filters(query)) return exceeds_limit("filter", limits::serf_pattern_bytes_max);

  const TimePoint deadline = context_.now + timeout;
  if (internal) {
    context_.originate(context_.internal_queue, message, {}, deadline);
  } else if (auto sent = broadcaster_.send(message, query.ltime, deadline); !sent) {
    return sent;
  }
  outgoing_[query.ltime] = {query.id, std::move(on_reply), std::move(on_lost),
                            internal ? message : ""};
  context_.call_in(timeout, [this, ltime = query.ltime] { finish(ltime); });
  take(query, {}, Copy::of(Path::local, context_.now));
  return {};
}

void Queries::finish(LamportTime ltime) {
  const Outgoing query = std::move(outgoing_.extract(ltime).mapped());
  for (const std::string& member : query.awaited) {
    if (query.replied.contains({member, false})) continue;
    context_.drop("response", "that of " + member + " was too large, or did not arrive in time");
    if (query.on_lost) query.on_lost(member);
  }
  query.on_reply(std::nullopt);
}

// A live member may have no handler, but one that has gone may have been running it.
void Queries::on_gone(const std::string& member) {
  for (auto& [ltime, query] : outgoing_) {
    if (query.on_lost && query.replied.contains({member, true})) query.awaited.insert(member);
  }
}

void Queries::repeat(LamportTime ltime, const Peer& to) {
  context_.node.send(context_.now, 0, to, as_bytes(outgoing_.at(ltime).message));
}

void Queries::take(const QueryResponse& response) {
  if ((response.flags & QueryResponse::is_receipt) != 0) return receipts_.take(response);
  const Member* const sender = roster_.find(response.from);
  const bool wants_receipt = (response.flags & QueryResponse::wants_receipt) != 0;
  if (wants_receipt && sender != nullptr) receipts_.confirm(response, *sender);
  const auto found = outgoing_.find(response.ltime);
  if (found == outgoing_.end() || found->second.id != response.id) {
    return context_.drop("response", "no such query is running");
  }
  Outgoing& query = found->second;
  constexpr std::size_t newcomers = 256;  // allowance for members that are not known yet
  if (response.from.empty() || response.from.size() > limits::name_bytes_max ||
      response.payload.size() > limits::serf_response_bytes_max ||
      (sender == nullptr && query.replied.size() >= 2 * (roster_.size() + newcomers))) {
    return context_.drop("response", "too large, or not from a member");
  }
  if ((response.flags & QueryResponse::is_notice) != 0) {
    if (sender != nullptr) query.awaited.emplace(response.from);
    return;
  }
  const bool ack = (response.flags & QueryResponse::is_ack) != 0;
  Stats& stats = context_.stats;
  if (!query.replied.emplace(response.from, ack).second) {
    ++(ack ? stats.query_duplicate_acks : stats.query_duplicate_responses);
    return;
  }
  ++(ack ? stats.query_acks : stats.query_responses);
  query.on_reply(Reply{std::string{response.from}, ack, std::string{as_text(response.payload)}});
}

// --- Incoming queries

void Queries::take(const Query& query, Bytes encoded, const Copy& copy) {
  if (query.ltime > clock_.time()) skipped_at_ = context_.now;
  const auto endpoint = Endpoint::from_address(query.address, query.port);
  if (!endpoint || query.source.size() > limits::name_bytes_max || has_large_filters(query) ||
      !clock_.witness(query.ltime)) {
    return context_.drop("query", "invalid source, filters or Lamport time");
  }
  const MessageKey key{query.ltime, query.id};
  const Cutoff::Verdict cut = cutoff_.judge(key, copy);
  if (cut == Cutoff::Verdict::ignore) return;
  // As in Serf, a query without an age is run even if it precedes the join. But a spare copy of a
  // multicast query is left to multicast.
  const bool is_spare = copy.path == Path::gossip && (query.id & Query::by_multicast) != 0 &&
                        context_.node.uses_multicast();
  const bool wanted = copy.age ? cut == Cutoff::Verdict::deliver : !is_spare;
  const History::Verdict verdict =
      history_.add(clock_.time(), query.ltime, std::to_string(query.id), {}, copy, wanted);
  if (verdict.too_old) context_.drop("query", "too old");
  const TimePoint sent_at = copy.age ? copy.age->sending.at : context_.now;
  const TimePoint deadline =
      sent_at + std::clamp(Duration{query.timeout_ns}, Duration{0}, max_timeout);
  if (verdict.forward && (query.flags & Query::no_broadcast) == 0) {
    context_.forward(is_internal(query.name) ? context_.internal_queue : context_.query_queue,
                     encoded, query.rest, copy, deadline);
  }
  if (!verdict.deliver) return;
  context_.adopt(encoded, query.rest, copy, deadline);
  ++context_.stats.queries;
  context_.last_message_at = context_.now;
  context_.record_seen(Snapshot::Clock::query, key);
  if (deadline >= context_.now &&
      std::ranges::all_of(items(query.filters), [&](Bytes filter) { return passes(filter); })) {
    // The seed's gossip can overtake its reply, so the roster may grow before the join is complete.
    const bool precedes_join =
        cut != Cutoff::Verdict::deliver || roster_.size() == 1 || !context_.merged;
    const bool may_be_late = !verdict.shares_ltime && skipped_at_ + (deadline - sent_at) > sent_at;
    run(query, {query.ltime, query.id, std::string{query.source}, *endpoint, query.relay_factor,
                deadline, copy.path == Path::local, precedes_join, may_be_late,
                (query.flags & Query::sends_receipts) != 0});
  }
}

void Queries::run(const Query& query, const IncomingQuery& incoming) {
  const auto is_expired = [&](const auto& one) { return one.second.deadline < context_.now; };
  if (incoming_.size() >= limits::serf_queries_max) std::erase_if(incoming_, is_expired);
  while (!incoming_.empty() &&
         (incoming_.size() >= limits::serf_queries_max || is_expired(*incoming_.begin()))) {
    incoming_.erase(incoming_.begin());
  }
  incoming_[++last_id_] = incoming;
  if ((query.flags & Query::wants_ack) != 0) {
    static_cast<void>(reply(incoming, QueryResponse::is_ack, {}));
  }
  on_query_({.kind = Event::Kind::query,
             .name = std::string{query.name},
             .payload = std::string{as_text(query.payload)},
             .ltime = query.ltime,
             .query = last_id_,
             .from = incoming.source,
             .timeout = incoming.deadline - context_.now,
             .nodes = named_nodes(query)});
}

bool Queries::passes(Bytes filter) {
  if (const auto nodes = decode<NodeFilter>(filter)) {
    return std::ranges::count(items(nodes->value), std::string_view{context_.config.name}) > 0;
  }
  const auto wanted = decode<TagFilter>(filter);
  const auto pattern = wanted ? Pattern::compile(wanted->expression)
                              : Result<Pattern>{Error{Errc::protocol, {}, "malformed filter"}};
  if (!pattern) {
    context_.drop("filter", pattern.error().detail);
    return false;
  }
  const Tags& tags = roster_.self().tags;
  const auto tag = tags.find(wanted->tag);
  return pattern->found_in(tag == tags.end() ? "" : std::string_view{tag->second});
}

Result<void> Queries::respond(QueryId query, std::string_view payload) {
  const auto found = incoming_.find(query);
  if (found == incoming_.end() || found->second.deadline < context_.now) {
    return Error{Errc::timed_out, {}, "response is past the deadline"};
  }
  if (found->second.answered) return Error{Errc::timed_out, {}, "response already sent"};
  if (payload.size() > limits::serf_response_bytes_max) {
    send_notice(found->second);
    return exceeds_limit("response", limits::serf_response_bytes_max);
  }
  auto sent = reply(found->second, 0, payload);
  found->second.answered = sent.has_value();
  return sent;
}

Result<void> Queries::reply(const IncomingQuery& query, std::uint32_t flags,
                            std::string_view payload) {
  const QueryResponse response{query.ltime, query.id, context_.config.name, flags,
                               payload_of(payload)};
  const std::string message = encode(response);
  const Peer to{query.endpoint, query.source};
  const std::size_t limit =
      std::min(context_.options.query_response_size_limit, context_.message_bytes_max);
  if (to.endpoint == context_.endpoint()) {
    context_.call_in({}, [this, message] { take(*decode<QueryResponse>(as_bytes(message))); });
    return {};
  }
  if (message.size() > limit) {
    if (!is_member(to)) return exceeds_limit("response", limit);
    send_notice(query);
    send_over_tcp(to, as_bytes(message));
  } else if (query.sends_receipts && is_member(to)) {
    receipts_.send(response, *roster_.find(to.name), query.deadline);
  } else {
    if (!may_send_to(to)) return Error{Errc::unknown_member, query.source, "is not a member"};
    context_.node.send(context_.now, 0, to, as_bytes(message));
  }
  const bool serf_would_send = message.size() <= context_.options.query_response_size_limit;
  if (query.relay_factor > 0 && serf_would_send && is_member(to)) relay(query, as_bytes(message));
  return {};
}

// Lets the source tell a lost response from a member that does not respond.
void Queries::send_notice(const IncomingQuery& query) {
  const QueryResponse notice{query.ltime, query.id, context_.config.name, QueryResponse::is_notice};
  if (query.is_local) return take(notice);
  if (!query.sends_receipts || !is_member({query.endpoint, query.source})) return;
  receipts_.send(notice, *roster_.find(query.source), query.deadline);
  if (query.relay_factor > 0) relay(query, as_bytes(encode(notice)));
}

void Queries::send_over_tcp(const Peer& member, Bytes message) {
  const auto sent = context_.operation([this](const Result<void>& outcome) {
    if (!outcome) context_.drop("response", to_string(outcome.error()));
  });
  context_.node.send_reliable(context_.now, sent, member, message);
}

// --- Relays

void Queries::send_relayed(const Peer& to, Bytes message) {
  if (message.size() > context_.message_bytes_max && is_member(to))
    return send_over_tcp(to, message);
  context_.node.send(context_.now, 0, to, message);
}

void Queries::relay(const IncomingQuery& query, Bytes response) {
  const std::string message =
      encode(Relay{{query.endpoint.address(), query.endpoint.port}, query.source, response});
  const auto can_relay = [&](const swim::Identity& who) {
    return who.versions().delegate_max >= 5 && who.name() != query.source;
  };
  for (const swim::Identity* who : context_.node.choose_peers(query.relay_factor, can_relay)) {
    send_relayed({who->endpoint(), who->name()}, as_bytes(message));
  }
}

void Queries::take(const Relay& relay) {
  const auto to = Endpoint::from_address(relay.to.ip, static_cast<std::uint16_t>(relay.to.port));
  const auto response = decode<QueryResponse>(relay.rest);
  if (!to || std::cmp_not_equal(to->port, relay.to.port) || !response) {
    return context_.drop("relay", "not a query response, or invalid destination");
  }
  if (*to == context_.endpoint()) return take(*response);
  if (may_send_to({*to, relay.name})) send_relayed({*to, relay.name}, relay.rest);
}

bool Queries::is_member(const Peer& peer) const {
  const Member* const member = roster_.find(peer.name);
  return member != nullptr && member->endpoint == peer.endpoint;
}

bool Queries::may_send_to(const Peer& peer) {
  if (is_member(peer)) return true;
  const Endpoint& to = peer.endpoint;
  const bool allowed = to.port != 0 && !to.is_group() && !to.is_unspecified() &&
                       context_.config.allows(to) && !context_.config.answer_members_only &&
                       non_member_budget_.take(context_.now);
  if (!allowed) context_.drop("response", "the destination is not a member");
  return allowed;
}

}  // namespace gossipod::serf
