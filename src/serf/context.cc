#include "serf/context.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "base/packet_overhead.h"
#include "base/secret.h"
#include "serf/messages.h"

namespace gossipod::serf {
namespace {

constexpr std::size_t compound_overhead = 5;  // header, one length, and the type byte "user"

}  // namespace

Context::Context(const Config& configuration, Options chosen, const swim::NodeContext& given,
                 TimePoint start)
    : config{without_keys(configuration)},
      options{std::move(chosen)},
      message_bytes_max{config.packet_bytes - packet_overhead(configuration).total() -
                        compound_overhead},
      now{start},
      node{configuration, given, start},
      rng{~given.seed},
      reporter{given.observer, given.counters},
      events{options.member_coalescing, options.user_coalescing} {
  stats.encrypted = !configuration.keys.empty();
}

void Context::call_in(Duration span, std::function<void()> what) {
  calls_.emplace(now + span, std::move(what));
}

Done Context::within_timeout(Done done, const char* late) {
  Done once = [waiting = std::make_shared<Done>(std::move(done))](const Result<void>& outcome) {
    if (*waiting) std::exchange(*waiting, nullptr)(outcome);
  };
  call_in(options.broadcast_timeout, [once, late] { once(Error{Errc::timed_out, {}, late}); });
  return once;
}

bool Context::call_next() {
  if (calls_.empty() || calls_.begin()->first > now) return false;
  calls_.extract(calls_.begin()).mapped()();
  return true;
}

TimePoint Context::next_deadline() const {
  return std::min(events.next_deadline(), calls_.empty() ? never : calls_.begin()->first);
}

swim::OperationId Context::operation(Done done) {
  operations_[next_operation_] = std::move(done);
  return next_operation_++;
}

bool Context::on_outcome(const swim::Event& event) {
  if (event.operation < first_operation) return false;
  if (event.kind != swim::Event::Kind::done && event.kind != swim::Event::Kind::pong) return true;
  if (const auto over = operations_.extract(event.operation)) {
    over.mapped()(event.error ? Result<void>{*event.error} : Result<void>{});
  }
  return true;
}

std::optional<Sending> Context::fitting(Bytes message, std::optional<Sending> sending) const {
  const auto fits = [&] {
    return message.size() + sending->trailer_bytes_max() <= message_bytes_max;
  };
  if (sending && !fits()) sending->id.clear();
  return sending && fits() ? sending : std::nullopt;
}

bool Context::can_gossip(Bytes message, const std::optional<Sending>& sending) const {
  const bool needs_age = sending && sending->by_multicast && message.front() == UserEvent::type;
  return needs_age ? fitting(message, sending).has_value() : message.size() <= message_bytes_max;
}

void Context::enqueue(BroadcastQueue& queue, Bytes message, Done done, TimePoint deadline,
                      std::optional<Sending> sending) {
  if (!can_gossip(message, sending)) return;
  std::function<void()> on_sent;
  if (done) {  // deferred, because next() runs while the node writes a packet
    on_sent = [this, done = std::move(done)] { call_in({}, [done] { done({}); }); };
  }
  if (!queue.add(std::string{as_text(message)}, std::move(on_sent), deadline,
                 fitting(message, std::move(sending)))) {
    drop("gossip", "the broadcast queue is full");
  }
  has_new_broadcast = has_new_broadcast || queue.is_short();
}

void Context::forward(BroadcastQueue& queue, Bytes message, Bytes rest, const Copy& copy,
                      TimePoint deadline) {
  const auto sending = copy.sending();
  // A stale age that was written at this address would look fresh when it comes from here.
  const auto as_ours = sending ? std::nullopt : read_age(rest, now, endpoint());
  if (as_ours && !as_ours->stale) return;
  enqueue(queue, sending ? message.first(message.size() - rest.size()) : message, {}, deadline,
          sending);
}

void Context::adopt(Bytes message, Bytes rest, const Copy& copy, TimePoint deadline) {
  const auto sending = copy.sending();
  if (!sending || sending->id.empty()) return;
  const Bytes payload = message.first(message.size() - rest.size());
  node.on_gossip_copy(now, {{payload.begin(), payload.end()}, deadline, sending->at, sending->id});
}

void Context::originate(BroadcastQueue& queue, const std::string& message, Done done,
                        TimePoint deadline) {
  enqueue(queue, as_bytes(message), std::move(done), deadline);
  send_directly(queue, as_bytes(message));
}

void Context::send_directly(const BroadcastQueue& queue, Bytes message) {
  if (message.size() > message_bytes_max || !config.eager_gossip || !queue.is_short() ||
      node.live_members() > limits::serf_told_directly_max) {
    return;
  }
  for (const swim::Identity* other : node.live_peers()) {
    node.send(now, 0, {other->endpoint(), other->name()}, message);
  }
}

const Endpoint& Context::endpoint() const { return node.member(node.self()).identity->endpoint(); }

void Context::drop(std::string_view what, std::string_view reason) {
  ++stats.dropped;
  reporter.tell_limited(now, Fact::Level::warning, Fact::Id::serf_dropped,
                        {{"what", what}, {"reason", reason}});
}

void Context::record(const Member& member, Status status) {
  if (!leaving && !options.snapshot_path.empty()) {
    departure_lines_.erase(member.name);
    (status == Status::alive ? snapshot_lines : departure_lines_[member.name]) +=
        Snapshot::line(member.name, member.endpoint, status, member.tags);
  }
  if (status == Status::alive || status == Status::failed) return;
  if (snapshot_peers.erase(member.name) > 0) removed_peers.push_back(member.name);
}

void Context::record_own_leave() {
  for (const auto& [name, lines] : std::exchange(departure_lines_, {})) snapshot_lines += lines;
  snapshot_lines += Snapshot::leave_line;
}

void Context::record_removal(std::string_view name) { record({std::string{name}}, Status::none); }

void Context::record(Snapshot::Clock clock, LamportTime used) {
  LamportTime& recorded = recorded_[static_cast<std::size_t>(clock)];
  if (used <= recorded) return;
  recorded = used;
  // Of a stream of events, only the last needs a line for the clock.
  if (clock == Snapshot::Clock::event) {
    has_unwritten_event_ = true;
  } else {
    snapshot_lines += Snapshot::line(clock, used);
  }
}

void Context::record_seen(Snapshot::Clock clock, MessageKey key) {
  if (!options.snapshot_path.empty()) snapshot_lines += Snapshot::seen_line(clock, key);
  record(clock, key.ltime);
}

void Context::record_events_through(LamportTime ltime) {
  if (ltime == 0) return;
  snapshot_lines += Snapshot::seen_through_line(Snapshot::Clock::event, ltime);
  record(Snapshot::Clock::event, ltime);
}

void Context::complete_snapshot_lines() {
  std::erase_if(departure_lines_, [this](const auto& departure) {
    if (events.holds(departure.first)) return false;
    snapshot_lines += departure.second;
    return true;
  });
  constexpr auto clock = Snapshot::Clock::event;
  for (const MessageKey key : events.take_replaced()) record_seen(clock, key);
  // Without a line of this time, the clock's line would cover every event up to it.
  if (unread_ > recorded_[static_cast<std::size_t>(clock)]) record_seen(clock, {unread_, 0});
  if (!std::exchange(has_unwritten_event_, false)) return;
  snapshot_lines += Snapshot::line(clock, recorded_[static_cast<std::size_t>(clock)]);
}

}  // namespace gossipod::serf
