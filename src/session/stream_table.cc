#include "session/stream_table.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "session/mismatch.h"
#include "wire/codec.h"

namespace gossipod::session {

// --- What the link tells

StreamNews StreamTable::accepted(TimePoint now, StreamId id, const Endpoint& from) {
  GOSSIPOD_ASSERT(id.incoming() && find(id) == nullptr);
  reporter_.count(Counter::streams_accepted);
  if (!sources_.allow(from)) {
    return turn_away(now, id, from, Counter::stream_drop_source);
  }
  const Source source = source_of(from);
  const auto known = shares_.find(source);
  const std::size_t same_source = known == shares_.end() ? 0 : known->second.streams;
  const bool source_is_full = same_source >= limits::streams_in_per_source_max;
  StreamNews news;
  if (source_is_full || accepted_ >= limits::streams_in_max) {
    const Counter reason =
        source_is_full ? Counter::stream_drop_source_streams : Counter::stream_drop_overload;
    Stream* const victim = source_is_full ? slowest(now, same_source - 1, &known->second)
                                          : slowest(now, same_source, nullptr);
    if (victim == nullptr) return turn_away(now, id, from, reason);
    news = replace(now, *victim, reason);
  }
  Share& share = shares_.try_emplace(source, budget_).first->second;
  const auto at = streams_.try_emplace(id.value(), id, from, envelope_, share.bytes, spares_).first;
  at->second.share = &share;
  at->second.greeted = true;
  ++share.streams;
  ++accepted_;
  ++unheard_;
  set_deadline(at->second, now + timeout_);
  return news;
}

StreamNews StreamTable::turn_away(TimePoint now, StreamId id, const Endpoint& from,
                                  Counter reason) {
  push(LinkOrder::Kind::reset, id);
  drop(now, from, reason);
  return {};
}

// Idle connections are cheap to open, and who has something to say says it soon: so the newcomer
// gets the place of the one that has kept us waiting longest, of whoever has most of them. Of
// those, one that does not read what it is answered goes only if we wait for none, and not at once.
// Whoever has one only, and was answered, keeps it: thousands may have come at once.
StreamTable::Stream* StreamTable::slowest(TimePoint now, std::size_t newcomers_share,
                                          const Share* only) {
  Stream* victim = nullptr;
  std::size_t most = newcomers_share + 1;
  const auto is_worse = [&](const Stream& stream, std::size_t share) {
    if (share != most || victim == nullptr) return share >= most;
    if (stream.reading != victim->reading) return stream.reading;
    return stream.deadline < victim->deadline;
  };
  for (auto& [id, stream] : streams_) {
    if (stream.share == nullptr || (only != nullptr && stream.share != only)) continue;
    if (stream.keeping) continue;
    if (!stream.reading && !(stream.writing && kept_us_waiting(stream, now))) continue;
    const std::size_t share = stream.share->streams;
    if ((share == 1 && !stream.reading) || !is_worse(stream, share)) continue;
    most = share;
    victim = &stream;
  }
  return victim;
}

StreamNews StreamTable::replace(TimePoint now, Stream& stream, Counter reason) {
  turn_away(now, stream.id, stream.peer, reason);
  if (!stream.known) return retire(stream);
  return retire(stream,
                Error{Errc::connection_failed, {}, "evicted to make room for a new connection"});
}

// Here whoever speaks has the time to: descriptors may be short for long, and not by our fault.
StreamNews StreamTable::make_room(TimePoint now) {
  Stream* const victim = slowest(now, 0, nullptr);
  if (victim == nullptr || !kept_us_waiting(*victim, now)) return {};
  return replace(now, *victim, Counter::stream_drop_overload);
}

StreamNews StreamTable::opened(TimePoint now, StreamId id) {
  Stream* stream = find(id);
  if (stream == nullptr || !stream->connecting) return {};
  reporter_.count(Counter::streams_opened);
  stream->connecting = false;
  set_deadline(*stream, std::min(stream->latest, now + timeout_));
  for (const SharedBytes& bytes : stream->unwritten) hand_over(*stream, bytes);
  if (!stream->finishing) return {.kind = StreamNews::Kind::opened, .stream = id};
  return stream->writing ? StreamNews{} : end(*stream);
}

StreamNews StreamTable::arrived(TimePoint now, StreamId id, Bytes bytes) {
  reporter_.count(Counter::streams_received_bytes, bytes.size());
  Stream* stream = find(id);
  if (stream == nullptr || !stream->reading || bytes.empty()) return {};
  return read(now, *stream, bytes, false);
}

StreamNews StreamTable::peer_finished(TimePoint now, StreamId id) {
  Stream* stream = find(id);
  if (stream != nullptr && stream->keeping) return end(*stream);
  if (stream == nullptr || !stream->reading) return {};
  if (!stream->input->empty()) return read(now, *stream, {}, true);
  // Nobody owes us a first byte, but to a question. That is how memberlist turns away whoever comes
  // while it has too much to do.
  if (!id.incoming() && !stream->one_way) {
    const std::string why =
        "closed without an answer, so this may not be a gossip port; " + label_doubt(envelope_);
    return give_up(now, *stream, Counter::stream_failed, {Errc::busy, to_string(stream->peer), why},
                   why);
  }
  return end(*stream);
}

StreamNews StreamTable::written(TimePoint now, StreamId id) {
  Stream* stream = find(id);
  if (stream == nullptr || !stream->writing) return {};
  stream->writing = false;
  let_go(*stream);
  if (stream->finishing) return end(*stream);
  if (stream->keeping) {
    keep(*stream);
    return {};
  }
  // Now it is the peer's turn, and it gets the full time for it.
  if (!id.incoming()) set_deadline(*stream, std::min(stream->latest, now + timeout_));
  return {};
}

StreamNews StreamTable::closed(TimePoint now, StreamId id, const Error* why) {
  Stream* stream = find(id);
  if (stream == nullptr) return {};
  std::optional<Error> error;
  const bool cut = stream->reading && id.incoming();
  if (cut && !stream->input->empty()) {
    drop(now, stream->peer, Counter::stream_drop_truncated);
  } else if (why != nullptr || !cut) {
    const bool missing = stream->reading || stream->writing;
    const bool may_retry = why != nullptr && why->code != Errc::protocol;
    if (may_retry && stream->reading && !stream->connecting && stream->input->empty()) {
      error = Error{Errc::busy, why->field, why->detail};
    } else if (why != nullptr) {
      error = *why;
    } else if (missing) {
      error =
          Error{Errc::connection_failed, to_string(stream->peer), "connection closed unexpectedly"};
    }
    if (error && !stream->kept) reporter_.count(Counter::stream_failed);
  }
  return retire(*stream, std::move(error));
}

std::optional<StreamNews> StreamTable::expire(TimePoint now) {
  spares_.on_deadline(now);
  if (earliest_stream_deadline() > now) return std::nullopt;
  const auto due = std::find_if(streams_.begin(), streams_.end(),
                                [&](const auto& entry) { return entry.second.deadline <= now; });
  GOSSIPOD_ASSERT(due != streams_.end());
  return give_up(now, due->second, Counter::stream_drop_deadline,
                 {Errc::timed_out, {}, "the connection made no progress before the timeout"});
}

void StreamTable::release(StreamId id) {
  Stream* const stream = find(id);
  if (stream == nullptr || stream->input == nullptr) return;
  stream->input->recycle(last_message_at_);
  stream->input.reset();
}

StreamNews StreamTable::read(TimePoint now, Stream& stream, Bytes bytes, bool last) {
  switch (stream.input->feed(bytes, last)) {
    case StreamInput::Status::more:
      return {};
    case StreamInput::Status::message:
      stop_reading(stream);
      stream.known = true;
      last_message_at_ = now;
      return {.kind = StreamNews::Kind::message,
              .stream = stream.id,
              .from = stream.peer,
              .message = &stream.input->message()};
    case StreamInput::Status::failed:
      break;
  }
  const StreamFault fault = stream.input->fault();
  if (stream.id.incoming() && fault.answer) {
    drop(now, stream.peer, fault.reason, fault.detail);
    reply_error(now, stream, fault.what);
    return {};
  }
  std::string what{fault.what};
  if (!fault.detail.empty()) what += ": " + fault.detail;
  const Error why = fault.reason == Counter::stream_drop_truncated
                        ? Error{Errc::connection_failed, to_string(stream.peer), what}
                        : Error{Errc::protocol, {}, what};
  return give_up(now, stream, fault.reason, why, fault.detail);
}

// --- What the machine orders, and what is said on a stream

StreamNews StreamTable::order(TimePoint now, const swim::StreamOrder& order) {
  if (order.kind == swim::StreamOrder::Kind::open) {
    open(now, order);
    return {};
  }
  // It may have ended before the machine could know.
  Stream* stream = find(order.stream);
  if (stream == nullptr || stream->finishing) return {};
  switch (order.kind) {
    case swim::StreamOrder::Kind::write:
      if (const auto full = write(now, *stream, order.bytes)) {
        if (*full == Counter::stream_drop_limit) {
          return give_up(now, *stream, *full,
                         {Errc::too_large, {}, "the message exceeds 20 MiB once it is encrypted"});
        }
        return give_up(
            now, *stream, *full,
            {Errc::busy, to_string(stream->peer), "too many bytes are waiting to be written"});
      }
      return {};
    case swim::StreamOrder::Kind::finish:
      stream->finishing = true;
      stop_reading(*stream);
      return stream->connecting || stream->writing ? StreamNews{} : end(*stream);
    case swim::StreamOrder::Kind::keep:
      stream->keeping = true;
      stop_reading(*stream);
      if (!stream->connecting && !stream->writing) keep(*stream);
      return {};
    default:
      push(LinkOrder::Kind::reset, order.stream);
      erase(*stream);
      return {};
  }
}

void StreamTable::open(TimePoint now, const swim::StreamOrder& order) {
  GOSSIPOD_ASSERT(!order.stream.incoming() && find(order.stream) == nullptr);
  const auto at = streams_
                      .try_emplace(order.stream.value(), order.stream, order.peer.endpoint,
                                   envelope_, budget_, spares_)
                      .first;
  Stream& stream = at->second;
  stream.connecting = true;
  stream.known = true;
  stream.peer_down = order.peer_down;
  stream.latest = order.deadline;
  set_deadline(stream, std::min(stream.latest, now + timeout_));
  orders_.push({.kind = LinkOrder::Kind::open, .stream = order.stream, .peer = order.peer});
}

std::optional<Counter> StreamTable::write(TimePoint now, Stream& stream,
                                          const SharedBytes& message) {
  stream.one_way = !stream.id.incoming() && wire::Type{message->front()} == wire::Type::user;
  SharedBytes wrapped = output_.wrap(message, stream.peer, !stream.greeted, stream.one_way);
  if (wrapped == nullptr) return Counter::stream_drop_limit;
  if (envelope_.seals()) reporter_.count(Counter::seals);
  if (const auto full = hold(stream, wrapped)) return full;
  stream.greeted = true;
  if (stream.connecting) return std::nullopt;
  hand_over(stream, std::move(wrapped));
  if (stream.id.incoming()) set_deadline(stream, now + timeout_);
  return std::nullopt;
}

std::optional<Counter> StreamTable::hold(Stream& stream, const SharedBytes& bytes) {
  Share* const share = stream.share;
  if (share != nullptr && !share->unwritten.hold(bytes)) return Counter::stream_drop_source_bytes;
  if (!unwritten_.hold(bytes)) {
    if (share != nullptr) share->unwritten.let_go(bytes);
    return Counter::stream_drop_bytes;
  }
  stream.unwritten.push_back(bytes);
  return std::nullopt;
}

void StreamTable::let_go(Stream& stream) {
  for (const SharedBytes& bytes : std::exchange(stream.unwritten, {})) {
    if (stream.share != nullptr) stream.share->unwritten.let_go(bytes);
    unwritten_.let_go(bytes);
  }
}

std::optional<LinkOrder> StreamTable::poll() {
  auto order = orders_.pop();
  if (!order) output_.forget_what_is_gone();
  return order;
}

void StreamTable::reply_error(TimePoint now, Stream& stream, std::string_view text) {
  LargeBytes message = wire::encoded_bytes(wire::ErrorReply{.text = text});
  stream.finishing = true;
  stop_reading(stream);
  if (write(now, stream, std::make_shared<const LargeBytes>(std::move(message)))) {
    push(LinkOrder::Kind::reset, stream.id);
    erase(stream);
  }
}

void StreamTable::hand_over(Stream& stream, SharedBytes bytes) {
  reporter_.count(Counter::streams_sent_bytes, bytes->size());
  stream.writing = true;
  orders_.push({.kind = LinkOrder::Kind::write, .stream = stream.id, .bytes = std::move(bytes)});
}

// --- Both

StreamTable::Stream* StreamTable::find(StreamId id) {
  const auto at = streams_.find(id.value());
  return at == streams_.end() ? nullptr : &at->second;
}

StreamNews StreamTable::end(Stream& stream) {
  push(LinkOrder::Kind::close, stream.id);
  return retire(stream);
}

StreamNews StreamTable::retire(Stream& stream, std::optional<Error> why) {
  StreamNews news{.kind = stream.known ? StreamNews::Kind::closed : StreamNews::Kind::nothing,
                  .stream = stream.id,
                  .error = std::move(why)};
  erase(stream);
  return news;
}

// From now on it is none of those that a newcomer may replace, or that count against one.
void StreamTable::keep(Stream& stream) {
  if (std::exchange(stream.kept, true)) return;
  stream.latest = never;
  set_deadline(stream, never);
  orders_.push({.kind = LinkOrder::Kind::pause, .stream = stream.id, .keep = true});
  if (stream.share == nullptr) return;
  --accepted_;
  --stream.share->streams;
  ++stream.share->kept;
}

StreamNews StreamTable::give_up(TimePoint now, Stream& stream, Counter reason, Error why,
                                std::string_view detail) {
  const bool expected = stream.peer_down && (reason == Counter::stream_drop_deadline ||
                                             reason == Counter::stream_failed);
  drop(now, stream.peer, reason, detail, expected ? Fact::Level::info : Fact::Level::warning);
  // A peer that makes no sense is hung up on; one that only costs us is cut off.
  const bool costly = reason == Counter::stream_drop_deadline ||
                      reason == Counter::stream_drop_bytes ||
                      reason == Counter::stream_drop_source_bytes;
  push(costly ? LinkOrder::Kind::reset : LinkOrder::Kind::close, stream.id);
  return retire(stream, std::move(why));
}

void StreamTable::drop(TimePoint now, const Endpoint& from, Counter reason, std::string_view detail,
                       Fact::Level level) {
  reporter_.count(reason);
  if (!reporter_.wants(level)) return;
  std::string_view text = to_string(reason);
  for (const std::string_view prefix : {"stream_drop_", "stream_"}) {
    if (text.starts_with(prefix)) {
      text.remove_prefix(prefix.size());
      break;
    }
  }
  const std::string peer = to_string(from);
  const Fact::Field why{"reason", text};
  const Fact::Field by{"from", std::string_view{peer}};
  constexpr auto id = Fact::Id::stream_dropped;
  if (detail.empty()) {
    reporter_.tell_limited(now, level, id, {why, by});
  } else {
    reporter_.tell_limited(now, level, id, {why, by, {"detail", detail}});
  }
}

void StreamTable::set_deadline(Stream& stream, TimePoint deadline) {
  if (stream.deadline == earliest_) earliest_known_ = false;
  stream.deadline = deadline;
  earliest_ = std::min(earliest_, deadline);
}

TimePoint StreamTable::next_deadline() const {
  return std::min(earliest_stream_deadline(), spares_.next_deadline());
}

TimePoint StreamTable::earliest_stream_deadline() const {
  if (!earliest_known_) {
    earliest_ = never;
    for (const auto& [id, stream] : streams_) earliest_ = std::min(earliest_, stream.deadline);
    earliest_known_ = true;
  }
  return earliest_;
}

void StreamTable::stop_reading(Stream& stream) {
  if (stream.reading && stream.id.incoming()) --unheard_;
  stream.reading = false;
}

void StreamTable::erase(Stream& stream) {
  stop_reading(stream);
  if (stream.deadline == earliest_) earliest_known_ = false;
  let_go(stream);
  const bool incoming = stream.id.incoming();
  const bool kept = stream.kept;
  const Source source = source_of(stream.peer);
  streams_.erase(stream.id.value());
  if (!incoming) return;
  accepted_ -= kept ? 0 : 1;
  const auto found = shares_.find(source);
  Share& share = found->second;
  --(kept ? share.kept : share.streams);
  if (share.streams + share.kept == 0) shares_.erase(found);
}

}  // namespace gossipod::session
