#include "swim/unicast/reliable_queue.h"

#include <gossipod/limits.h>
#include <optional>
#include <utility>

namespace gossipod::swim {

namespace {

// Includes the bookkeeping, because an empty message takes memory too.
std::size_t cost(std::size_t size) { return 128 + size; }

}  // namespace

LargeBytes ReliableQueue::buffer(std::size_t size) {
  const bool fits = size >= SpareBuffers::bytes_min && size <= spares_.next_capacity();
  LargeBytes bytes = fits ? spares_.take() : LargeBytes{};
  bytes.resize(size);
  return bytes;
}

Result<void> ReliableQueue::check_room(const Endpoint& to, std::size_t size) const {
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

void ReliableQueue::send(TimePoint now, const Endpoint& to, Message message) {
  Backlog& backlog = backlogs_[to];
  backlog.bytes += cost(message.bytes->size());
  user_bytes_ += cost(message.bytes->size());
  if (backlog.messages.empty()) open(now, to, message);
  backlog.messages.push_back(std::move(message));
}

void ReliableQueue::open(TimePoint now, const Endpoint& to, const Message& message) {
  exchanges_.open(now + context_.config.stream_timeout,
                  {.owner = this, .peer = message.peer, .to = to});
}

void ReliableQueue::on_opened(const Exchange& exchange) {
  const Message& message = backlogs_[exchange.to].messages.front();
  exchanges_.write(exchange.stream, message.bytes);
  // The peer closes once it has read an announcement. Only then may the message follow.
  if (!message.announces_next) exchanges_.finish(exchange.stream);
}

void ReliableQueue::on_reply(TimePoint now, const Exchange& exchange,
                             const wire::StreamMessage& reply) {
  exchanges_.finish(exchange.stream);
  const Error why = unexpected_reply(reply);
  on_closed(now, exchange, &why);
}

void ReliableQueue::on_closed(TimePoint now, const Exchange& exchange, const Error* why) {
  Backlog& backlog = backlogs_[exchange.to];
  std::list<Message>& messages = backlog.messages;
  const auto complete = [&](std::list<Message>::iterator message) {
    backlog.bytes -= cost(message->bytes->size());
    user_bytes_ -= cost(message->bytes->size());
    context_.done(message->operation, why == nullptr ? std::nullopt : std::optional{*why});
    return messages.erase(message);
  };
  const Message sent = messages.front();
  complete(messages.begin());
  // After a failure, the link may still be reading it.
  if (sent.bytes.use_count() == 1) spares_.keep(now, std::move(*sent.bytes));
  if (why != nullptr && sent.announces_next && !messages.empty()) complete(messages.begin());
  if (why != nullptr && sent.peer) {
    // The backlog of a dead member would hold its memory for one timeout per message.
    const bool is_dead = !table_.find_live(sent.peer->name());
    for (auto next = messages.begin(); is_dead && next != messages.end();) {
      next =
          next->peer && next->peer->name() == sent.peer->name() ? complete(next) : std::next(next);
    }
  }
  if (!messages.empty()) return open(now, exchange.to, messages.front());
  backlogs_.erase(exchange.to);
}

}  // namespace gossipod::swim
