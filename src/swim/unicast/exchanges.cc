#include "swim/unicast/exchanges.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <string>

namespace gossipod::swim {
namespace {

// An empty message takes memory too.
std::size_t cost(std::size_t size) { return sizeof(Exchange) + size; }

}  // namespace

StreamId Exchanges::open(TimePoint deadline, Exchange exchange) {
  exchange.stream = StreamId{next_stream_++ & ~StreamId::incoming_bit};
  // A live member may have taken over the address of the lost one that is greeted.
  exchange.peer_down = exchange.asks == Exchange::Asks::greeting ||
                       exchange.asks == Exchange::Asks::support || is_down(exchange.to);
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

StreamId Exchanges::ping(TimePoint deadline, const IdentityRef& whom, SequenceNumber sequence,
                         Exchange::Asks asks, std::uint64_t session) {
  return open(deadline, {.kind = Exchange::Kind::ping,
                         .to = whom->endpoint(),
                         .peer = whom,
                         .sequence = sequence,
                         .session = session,
                         .asks = asks});
}

bool Exchanges::is_down(const Endpoint& endpoint) const {
  if (const auto member = table_.find(endpoint)) return table_[*member].state != MemberState::alive;
  return std::ranges::any_of(reconnect_.all(), [&](const Reconnect::Lost& lost) {
    return lost.who->endpoint() == endpoint;
  });
}

LargeBytes Exchanges::buffer(std::size_t size) {
  const bool fits = size >= SpareBuffers::bytes_min && size <= spares_.next_capacity();
  LargeBytes bytes = fits ? spares_.take() : LargeBytes{};
  bytes.resize(size);
  return bytes;
}

Result<void> Exchanges::check_room(const Endpoint& to, std::size_t size) const {
  const auto found = backlogs_.find(to);
  const std::size_t own = found == backlogs_.end() ? 0 : found->second.bytes;
  // The more a peer holds, the more it must leave free for the others.
  const std::size_t reserve = 3 * own;
  if (own + cost(size) <= limits::user_queue_bytes_max &&
      user_bytes_ + cost(size) + reserve <= limits::reliable_queue_bytes_max) {
    return {};
  }
  return Error{Errc::busy,
               {},
               "the queue of reliable messages is full: " + std::to_string(own) +
                   " bytes wait for this member and " + std::to_string(user_bytes_ - own) +
                   " for others"};
}

void Exchanges::send_user(TimePoint now, Exchange exchange) {
  const auto [at, idle] = backlogs_.try_emplace(exchange.to);
  Backlog& backlog = at->second;
  backlog.bytes += cost(exchange.message->size());
  user_bytes_ += cost(exchange.message->size());
  if (idle) {
    open(now + context_.config.stream_timeout, std::move(exchange));
  } else {
    backlog.waiting.push_back(std::move(exchange));
  }
}

void Exchanges::fail_next(const Exchange& failed, const Error& why) {
  Backlog& backlog = backlogs_[failed.to];
  if (backlog.waiting.empty()) return;
  release(backlog, backlog.waiting.front());
  context_.done(backlog.waiting.front().operation, why);
  backlog.waiting.pop_front();
}

void Exchanges::fail_waiting(const Exchange& failed, const Error& why) {
  Backlog& backlog = backlogs_[failed.to];
  backlog.waiting.remove_if([&](const Exchange& next) {
    if (!next.peer || next.peer->name() != failed.peer->name()) return false;
    release(backlog, next);
    context_.done(next.operation, why);
    return true;
  });
}

void Exchanges::release(Backlog& backlog, const Exchange& exchange) {
  backlog.bytes -= cost(exchange.message->size());
  user_bytes_ -= cost(exchange.message->size());
}

Exchange* Exchanges::find(StreamId stream) {
  const auto found = std::ranges::find(running_, stream, &Exchange::stream);
  return found == running_.end() ? nullptr : &*found;
}

void Exchanges::end(TimePoint now, StreamId stream) {
  const auto found = std::ranges::find(running_, stream, &Exchange::stream);
  if (found == running_.end()) return;
  const Exchange over = std::move(*found);
  running_.erase(found);
  if (over.kind != Exchange::Kind::user) return;
  Backlog& backlog = backlogs_[over.to];
  release(backlog, over);
  // After a failure, the link may still be reading it.
  if (over.message.use_count() == 1) spares_.keep(now, std::move(*over.message));
  if (backlog.waiting.empty()) {
    backlogs_.erase(over.to);
    return;
  }
  open(now + context_.config.stream_timeout, std::move(backlog.waiting.front()));
  backlog.waiting.pop_front();
}

void Exchanges::write(StreamId stream, SharedBytes bytes) {
  orders_.push({{.kind = StreamOrder::Kind::write,
                 .stream = stream,
                 .peer = {},
                 .deadline = {},
                 .bytes = std::move(bytes)},
                {}});
}

void Exchanges::order(StreamOrder::Kind kind, StreamId stream) {
  orders_.push({{.kind = kind, .stream = stream, .peer = {}, .deadline = {}, .bytes = {}}, {}});
}

std::optional<StreamOrder> Exchanges::poll() {
  auto next = orders_.pop();
  if (!next) return std::nullopt;
  polled_ = std::move(*next);
  if (polled_.peer) polled_.order.peer.name = polled_.peer->name();
  return polled_.order;
}

}  // namespace gossipod::swim
