#include "swim/unicast/exchanges.h"

#include <algorithm>
#include <string>
#include <variant>
#include "swim/common/multicast_support.h"

namespace gossipod::swim {

Error unexpected_reply(const wire::StreamMessage& reply) {
  if (const auto* refusal = std::get_if<wire::ErrorReply>(&reply)) {
    return {Errc::remote, {}, "the peer refused: " + std::string{refusal->text}};
  }
  return {Errc::protocol, {}, "the peer sent an unexpected response"};
}

Error missing_reply(const Error* why) {
  if (why != nullptr) return *why;
  return {Errc::connection_failed, {}, "the peer closed the connection without responding"};
}

std::optional<Duration> uptime_of(const wire::Ack& ack) {
  constexpr auto longest = std::chrono::floor<std::chrono::milliseconds>(Duration::max());
  if (ack.uptime <= 0) return std::nullopt;
  return std::min(std::chrono::milliseconds{ack.uptime}, longest);
}

StreamId Exchanges::open(TimePoint deadline, Exchange exchange) {
  exchange.stream = StreamId{next_stream_++ % StreamId::link_bit};
  if (exchange.peer) deadline += 2 * history_.round_trip(exchange.peer->name());
  exchange.peer_down = exchange.peer_down || is_down(exchange.to);
  StreamOrder order{.kind = StreamOrder::Kind::open,
                    .stream = exchange.stream,
                    .peer = {exchange.to, {}},
                    .deadline = deadline,
                    .bytes = {},
                    .peer_down = exchange.peer_down};
  orders_.push({std::move(order), exchange.peer});
  running_.push_back(std::move(exchange));
  return running_.back().stream;
}

Exchange* Exchanges::find(StreamId stream) {
  const auto found = std::ranges::find(running_, stream, &Exchange::stream);
  return found == running_.end() ? nullptr : &*found;
}

std::optional<Exchange> Exchanges::take(StreamId stream) {
  const auto found = std::ranges::find(running_, stream, &Exchange::stream);
  if (found == running_.end()) return std::nullopt;
  Exchange taken = std::move(*found);
  running_.erase(found);
  return taken;
}

wire::Ping Exchanges::ping_for(const Exchange& exchange) const {
  const Identity& self = *local_identity();
  return {.sequence = exchange.sequence,
          .node = exchange.peer->name(),
          .source_address = self.address(),
          .source_port = self.endpoint().port,
          .source_node = self.name(),
          .uptime = history_.has(exchange.peer->name()) ? uptime_query : std::uint8_t{0}};
}

const wire::Ack* Exchanges::read_ack(TimePoint now, const Exchange& exchange,
                                     const wire::StreamMessage& reply) {
  const auto* ack = std::get_if<wire::Ack>(&reply);
  if (ack == nullptr || ack->sequence != exchange.sequence) return nullptr;
  if (ack->uptime > 0) history_.on_answer(now, exchange.peer->name(), uptime_of(*ack));
  return ack;
}

bool Exchanges::is_down(const Endpoint& endpoint) const {
  if (const auto member = table_.find(endpoint)) return table_[*member].state != MemberState::alive;
  return std::ranges::any_of(reconnect_.all(), [&](const Reconnect::Lost& lost) {
    return lost.who->endpoint() == endpoint;
  });
}

void Exchanges::order(StreamOrder::Kind kind, StreamId stream, SharedBytes bytes) {
  orders_.push(
      {{.kind = kind, .stream = stream, .peer = {}, .deadline = {}, .bytes = std::move(bytes)},
       {}});
}

std::optional<StreamOrder> Exchanges::poll() {
  auto next = orders_.pop();
  if (!next) return std::nullopt;
  polled_ = std::move(*next);
  if (polled_.peer) polled_.order.peer.name = polled_.peer->name();
  return polled_.order;
}

}  // namespace gossipod::swim
