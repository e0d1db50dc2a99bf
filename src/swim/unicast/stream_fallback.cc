#include "swim/unicast/stream_fallback.h"

#include <algorithm>
#include <chrono>

namespace gossipod::swim {
namespace {

constexpr std::ptrdiff_t open_questions_max = 64;
constexpr Duration question_gap = std::chrono::seconds{1};  // for one member

}  // namespace

void StreamFallback::on_doubt(TimePoint now, const Context::PathDoubt& doubt) {
  if (!context_.use_connection) return;
  // Without UDP, it shows that a new connection is faster than the one that carries the packets.
  if (!context_.falls_back()) return context_.use_connection(doubt.who->endpoint());
  if (doubt.evidence != Context::PathDoubt::Evidence::none) return ask(now, doubt.who);
  if (probes_.is_waiting_for(doubt.who->name())) return;
  const Duration timeout = context_.config.ack_timeout;
  probes_.start(now, *this, doubt.who, {.timeout = timeout, .repeat_after = timeout / 2});
}

void StreamFallback::ask(TimePoint now, const IdentityRef& who) {
  constexpr std::uint8_t first_protocol_with_stream_pings = 3;
  if (who->versions().protocol_max < first_protocol_with_stream_pings) return;
  std::erase_if(questions_,
                [&](const Question& one) { return !one.is_open && one.repeat_from <= now; });
  if (std::ranges::find(questions_, who->endpoint(), &Question::to) != questions_.end()) return;
  if (std::ranges::count(questions_, true, &Question::is_open) >= open_questions_max) return;
  questions_.push_back({who->endpoint(), now + question_gap});
  // TCP repeats a lost request to connect after 1 s, but then too rarely.
  const Duration timeout = std::max(2 * question_gap, 4 * context_.config.ack_timeout);
  exchanges_.open(
      now + timeout,
      {.owner = this, .peer = who, .sequence = transmitter_.next_sequence(), .peer_down = true});
}

void StreamFallback::on_opened(const Exchange& exchange) {
  wire::Ping ping = exchanges_.ping_for(exchange);
  ping.framing = 1;
  exchanges_.send(exchange.stream, ping);
}

void StreamFallback::on_reply(TimePoint now, const Exchange& exchange,
                              const wire::StreamMessage& reply) {
  exchanges_.finish(exchange.stream);
  on_closed(now, exchange, nullptr);
  const wire::Ack* const ack = exchanges_.read_ack(now, exchange, reply);
  if (ack != nullptr && ack->framing != 0) connect(now, exchange.peer);
}

void StreamFallback::on_closed(TimePoint /*now*/, const Exchange& exchange, const Error* /*why*/) {
  const auto question = std::ranges::find(questions_, exchange.to, &Question::to);
  if (question != questions_.end()) question->is_open = false;
}

// The member uses the connection too, once a valid packet has arrived on it.
void StreamFallback::connect(TimePoint now, const IdentityRef& who) {
  context_.use_connection(who->endpoint());
  probes_.start(now, *this, who, {.valid_for = context_.config.stream_timeout});
}

bool StreamFallback::on_request(TimePoint now, const Endpoint& from, const wire::Ping& ping) {
  // A proxy that routes by the label would not know where a packet connection belongs.
  if (!context_.use_connection || context_.config.skip_inbound_label_check) return false;
  // The link does not answer on a connection from another address, as through a proxy.
  const auto member = table_.find(ping.source_node);
  if (member && *member != context_.self && context_.falls_back() &&
      table_[*member].identity->endpoint().ip != from.ip) {
    connect(now, table_[*member].identity);
  }
  return true;
}

}  // namespace gossipod::swim
