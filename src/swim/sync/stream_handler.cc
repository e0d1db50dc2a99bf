#include "swim/sync/stream_handler.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <string>
#include <utility>

#include "wire/codec.h"

namespace gossipod::swim {
namespace {

// `busy` is a connection that the peer closed or reset before it had sent anything.
bool is_no_response(const Error& why) {
  return why.code == Errc::connection_failed || why.code == Errc::timed_out ||
         why.code == Errc::busy;
}

}  // namespace

template <class M>
void StreamHandler::write(StreamId stream, const M& message) {
  LargeBytes bytes(1024);  // pings and acks: two names at most
  wire::Writer writer{bytes};
  wire::encode(writer, message);
  GOSSIPOD_ASSERT(writer.ok());
  bytes.resize(writer.size());
  exchanges_.write(stream, std::make_shared<const LargeBytes>(std::move(bytes)));
}

void StreamHandler::greet(TimePoint now, const IdentityRef& lost) {
  exchanges_.ping(now + context_.config.stream_timeout, lost,
                  SequenceNumber{static_cast<std::uint32_t>(context_.rng.next())},
                  Exchange::Asks::greeting);
}

void StreamHandler::on_opened(StreamId stream) {
  const Exchange* exchange = exchanges_.find(stream);
  if (exchange == nullptr) return;
  switch (exchange->kind) {
    case Exchange::Kind::push_pull:
      exchanges_.write(stream, push_pull_.question(*exchange));
      break;
    case Exchange::Kind::state:
      break;
    case Exchange::Kind::user:
      exchanges_.write(stream, exchange->message);
      // The peer closes once it has read an announcement. Only then may the message follow.
      if (!exchange->announces_next) exchanges_.finish(stream);
      break;
    case Exchange::Kind::ping: {
      const Identity& self = *table_[context_.self].identity;
      if (exchange->asks == Exchange::Asks::probe) probes_.on_stream_opened(exchange->sequence);
      const bool keep = exchange->asks == Exchange::Asks::bond;
      const auto ends = keep ? bonds_.describe_ends(stream) : std::vector<std::uint8_t>{};
      write(stream,
            wire::Ping{.sequence = exchange->sequence,
                       .node = exchange->peer->name(),
                       .source_address = self.address(),
                       .source_port = self.endpoint().port,
                       .source_node = self.name(),
                       .keep = keep ? std::uint8_t{1} : std::uint8_t{0},
                       .uptime = observed_.history.has(exchange->peer->name()) ? uptime_query
                                                                               : std::uint8_t{0},
                       .ends = ends,
                       .session = exchange->session});
      break;
    }
  }
}

void StreamHandler::on_message(TimePoint now, StreamId stream, const Endpoint& from,
                               const wire::StreamMessage& message) {
  if (stream.incoming()) return on_request(now, stream, from, message);
  if (const Exchange* exchange = exchanges_.find(stream)) on_reply(now, *exchange, from, message);
}

void StreamHandler::on_request(TimePoint now, StreamId stream, const Endpoint& from,
                               const wire::StreamMessage& message) {
  if (const auto* remote = std::get_if<wire::PushPull>(&message)) {
    const bool merges_first =
        push_pull_.is_brief_accusation(*remote) || push_pull_.is_rejoin_during_leave(*remote);
    if (merges_first) merge_request(now, from, *remote);
    // Otherwise our answer is what we knew before; a refusal of ours does not show on the wire. But
    // when others are about to ask as well, all of them get the same answer, later: with each other
    // in it, and encoded once.
    if (unheard_ == 0 && owed_.empty()) {
      answer(stream, push_pull_.scope_of(*remote));
    } else {
      owe(now, stream, push_pull_.scope_of(*remote));
    }
    if (!merges_first) merge_request(now, from, *remote);
    return;
  }
  if (const auto* ping = std::get_if<wire::Ping>(&message)) {
    if (ping->node.empty() || ping->node == table_[context_.self].identity->name()) {
      const std::uint8_t keep = ping->keep != 0 ? bonds_.accept(stream, from, *ping) : 0;
      const std::uint8_t support = comparison_.on() ? multicast_supported : multicast_unsupported;
      write(stream, wire::Ack{.sequence = ping->sequence,
                              .payload = {},
                              .keep = keep,
                              .uptime = ping->uptime != 0 ? context_.uptime(now) : 0,
                              .multicast = ping->session != 0 ? support : std::uint8_t{0}});
      if (keep != 0) return exchanges_.keep(stream);
    } else {
      context_.reporter.count(Counter::stream_drop_wrong_node);
    }
  } else if (const auto* user = std::get_if<wire::User>(&message)) {
    user_messages_.on_reliable(now, from, *user);
  } else {
    context_.reporter.count(Counter::stream_drop_type);
  }
  exchanges_.finish(stream);
}

void StreamHandler::merge_request(TimePoint now, const Endpoint& from,
                                  const wire::PushPull& request) {
  const auto error = push_pull_.merge(now, from, request);
  if (!error) return;
  context_.reporter.count(Counter::push_pulls_failed);
  context_.reporter.tell_limited(
      now, Fact::Level::warning, Fact::Id::push_pull_failed,
      {{"peer", to_string(from)}, {"reason", std::string_view{error->detail}}});
}

void StreamHandler::answer(StreamId stream, const PushPull::Scope& scope) {
  exchanges_.write(stream, push_pull_.state(scope));
  exchanges_.finish(stream);
}

void StreamHandler::owe(TimePoint now, StreamId stream, const PushPull::Scope& scope) {
  if (owed_.empty()) answer_at_ = now + answer_longest;
  owed_.push_back({stream, scope});
}

void StreamHandler::answer_owed() {
  // Only consecutive responses share their encoding and compression.
  std::ranges::stable_sort(owed_, {}, &Owed::scope);
  for (const Owed& owed : std::exchange(owed_, {})) answer(owed.stream, owed.scope);
  answer_at_ = never;
}

void StreamHandler::on_reply(TimePoint now, const Exchange& exchange, const Endpoint& from,
                             const wire::StreamMessage& message) {
  const auto* remote = std::get_if<wire::PushPull>(&message);
  const auto doubt = remote != nullptr ? push_pull_.doubt(now, exchange, *remote) : std::nullopt;
  // Where we are no member, we are not to know the others either.
  std::optional<Error> error;
  if (!doubt || doubt->merge()) error = take_reply(now, exchange, from, message);
  if (!error && exchange.kind == Exchange::Kind::ping && exchange.asks == Exchange::Asks::bond &&
      std::get<wire::Ack>(message).keep != 0) {
    exchanges_.keep(exchange.stream);
    return bonds_.on_kept(now, exchange.stream, std::get<wire::Ack>(message));
  }
  exchanges_.finish(exchange.stream);
  if (doubt && !error) return end(now, exchange, &doubt->why, doubt->namesake, doubt->reached_self);
  const bool greeted = exchange.asks == Exchange::Asks::greeting && !error;
  const IdentityRef met = greeted ? exchange.peer : IdentityRef{};
  auto repeat =
      remote != nullptr && !error ? push_pull_.repeat_of(now, exchange, *remote) : std::nullopt;
  end(now, exchange, error ? &*error : nullptr);
  if (repeat) push_pull_.dial(now, std::move(*repeat));
  if (met) push_pull_.dial(now, 0, {met->endpoint(), met->name()}, true);
}

std::optional<Error> StreamHandler::take_reply(TimePoint now, const Exchange& exchange,
                                               const Endpoint& from,
                                               const wire::StreamMessage& message) {
  if (const auto* refusal = std::get_if<wire::ErrorReply>(&message)) {
    return Error{Errc::remote, {}, "the peer refused: " + std::string{refusal->text}};
  }
  if (exchange.kind == Exchange::Kind::push_pull) {
    if (const auto* remote = std::get_if<wire::PushPull>(&message)) {
      return push_pull_.merge(now, from, *remote, &exchange);
    }
  }
  if (exchange.kind == Exchange::Kind::ping) {
    const auto* ack = std::get_if<wire::Ack>(&message);
    if (ack != nullptr && ack->sequence == exchange.sequence) {
      if (ack->uptime > 0) observed_.history.on_answer(now, exchange.peer->name(), uptime_of(*ack));
      if (exchange.asks == Exchange::Asks::support) probes_.on_stream_support(now, *ack);
      return std::nullopt;
    }
  }
  return Error{Errc::protocol, {}, "the peer sent an unexpected response"};
}

void StreamHandler::on_refused(StreamId stream) {
  if (Exchange* const exchange = exchanges_.find(stream)) exchange->refused = true;
}

void StreamHandler::on_answered(TimePoint now, const Exchange& ping) {
  switch (ping.asks) {
    case Exchange::Asks::probe:
      return probes_.on_stream_ack(now, ping.sequence);
    case Exchange::Asks::relay:
      responder_.on_ack(now, {.sequence = ping.sequence});
      return;
    case Exchange::Asks::bond:
      return bonds_.on_end(now, ping, nullptr);
    case Exchange::Asks::greeting:
    case Exchange::Asks::support:
      return;
  }
}

void StreamHandler::on_unanswered(TimePoint now, const Exchange& ping, const Error& why) {
  if (ping.asks == Exchange::Asks::bond) return bonds_.on_end(now, ping, &why);
  if (!ping.refused) return;
  if (ping.asks == Exchange::Asks::probe) probes_.on_stream_refused(now, ping.sequence);
  if (ping.asks == Exchange::Asks::relay) responder_.on_stream_refused(now, ping.sequence);
}

void StreamHandler::on_closed(TimePoint now, StreamId stream, const Error* why) {
  if (stream.incoming()) return bonds_.on_accepted_end(now, stream, why);
  Exchange* const exchange = exchanges_.find(stream);
  if (exchange == nullptr) return;
  exchange->closed_by_peer = why == nullptr;
  if (why == nullptr && exchange->kind != Exchange::Kind::user) {
    const Error early{
        Errc::connection_failed, {}, "the peer closed the connection without responding"};
    return end(now, *exchange, &early);
  }
  end(now, *exchange, why);
}

void StreamHandler::end(TimePoint now, const Exchange& exchange, const Error* why,
                        const std::optional<JoinRetries::Namesake>& namesake, bool reached_self) {
  const bool closed = why != nullptr && why->code == Errc::busy;
  if (namesake ? join_retries_.retry_name(now, exchange, *namesake)
               : closed && join_retries_.retry_closed(now, exchange)) {
    context_.delayed(exchange.operation, *why);
    return exchanges_.end(now, exchange.stream);
  }
  const bool is_ping = exchange.kind == Exchange::Kind::ping;
  const bool compares = exchange.kind == Exchange::Kind::push_pull ||
                        (is_ping && exchange.asks == Exchange::Asks::greeting);
  if (compares && why != nullptr) {
    context_.reporter.count(Counter::push_pulls_failed);
    if (exchange.again) push_pull_.on_unanswered(now, exchange);
    // The one who asked for it is told by the operation.
    if (exchange.operation == 0) {
      const bool expected =
          is_no_response(*why) && (exchange.peer_down || exchanges_.is_down(exchange.to));
      context_.reporter.tell_limited(
          now, expected ? Fact::Level::info : Fact::Level::warning, Fact::Id::push_pull_failed,
          {{"peer", to_string(exchange.to)}, {"reason", std::string_view{why->detail}}});
    }
  }
  if (exchange.kind == Exchange::Kind::push_pull) seeds_.on_end(now, exchange.to, why == nullptr);
  context_.done(exchange.operation, why == nullptr ? std::nullopt : std::optional{*why},
                reached_self);
  if (exchange.announces_next && why != nullptr) exchanges_.fail_next(exchange, *why);
  if (exchange.kind == Exchange::Kind::user && why != nullptr && exchange.peer) {
    // The backlog of a dead member would hold its memory for one timeout per message.
    const auto member = table_.find(exchange.peer->name());
    if (!member || is_gone(table_[*member].state)) exchanges_.fail_waiting(exchange, *why);
  }
  if (!is_ping) return exchanges_.end(now, exchange.stream);
  const Exchange over = exchange;  // whoever hears of it may begin another
  exchanges_.end(now, over.stream);
  if (why == nullptr) {
    on_answered(now, over);
  } else {
    on_unanswered(now, over, *why);
  }
}

}  // namespace gossipod::swim
