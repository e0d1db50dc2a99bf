#include "serf/user_events.h"

#include <gossipod/limits.h>

#include <map>

#include "serf/codec.h"

namespace gossipod::serf {

UserEvents::UserEvents(Context& context, Broadcaster& broadcaster, const Snapshot& snapshot)
    : context_{context}, broadcaster_{broadcaster} {
  clock_.advance_to(snapshot.event_time + 1);
  context_.resume(Snapshot::Clock::event, snapshot.event_time);
  cutoff_.skip_seen(snapshot.seen_events);
  // The snapshot shows which events are new, including those sent while the member was down.
  if (!snapshot.is_used()) return;
  allow_replay();
  resumed_at_ = clock_.time();
}

Result<void> UserEvents::send(std::string_view name, std::string_view payload, bool coalesce,
                              std::optional<TimePoint> admitted_at) {
  const std::size_t limit = context_.options.user_event_size_limit;
  const auto exceeds = [&](const std::string& what, const char* when) {
    return Error{Errc::too_large,
                 {},
                 what + " exceeds configured limit of " + std::to_string(limit) + " bytes " + when};
  };
  if (name.size() + payload.size() > limit) return exceeds("user event", "before encoding");
  const UserEvent event{clock_.time(), name, payload_of(payload), coalesce};
  const std::string message = encode(event);
  if (message.size() > limit) return exceeds("encoded user event", "after encoding");
  if (!admitted_at && broadcaster_.is_overloaded(event.ltime)) {
    context_.reporter.count(Counter::broadcasts_refused);
    return Error{Errc::busy, {}, "too many events are queued for gossip; lower the event rate"};
  }
  auto sent = broadcaster_.send(message, event.ltime, never, admitted_at);
  if (sent) deliver(event, Copy::of(Path::local, admitted_at.value_or(context_.now)));
  return sent;
}

void UserEvents::take(const UserEvent& event, Bytes encoded, const Copy& copy) {
  const History::Verdict verdict = deliver(event, copy);
  if (verdict.too_old) context_.drop("event", "too old");
  if (verdict.forward) context_.forward(context_.event_queue, encoded, event.rest, copy);
  if (verdict.deliver) context_.adopt(encoded, event.rest, copy);
}

History::Verdict UserEvents::deliver(const UserEvent& event, const Copy& copy) {
  const bool large = event.name.size() + event.payload.size() > limits::serf_event_bytes_max;
  if (large || !clock_.witness(event.ltime)) {
    context_.drop("event", large ? "too large" : "Lamport time too far ahead");
    return {};
  }
  const auto known = copy.sending() || copy.is_stale_multicast()
                         ? std::nullopt
                         : history_.sent_at(event.ltime, event.name, as_text(event.payload));
  const auto key = MessageKey::of_event(event.ltime, event.name, event.payload);
  const Cutoff::Verdict cut = cutoff_.judge(key, known ? Copy::of(copy.path, known) : copy);
  if (cut == Cutoff::Verdict::ignore) return {};
  const History::Verdict verdict =
      history_.add(clock_.time(), event.ltime, event.name, as_text(event.payload), copy,
                   cut == Cutoff::Verdict::deliver);
  if (!verdict.deliver) {
    // An old event must not be replayed after a restart either.
    if (verdict.is_first_copy && cut != Cutoff::Verdict::defer)
      context_.record_seen(Snapshot::Clock::event, key);
    return verdict;
  }
  context_.last_message_at = context_.now;
  ++context_.stats.events;
  context_.record_unread(event.ltime);
  context_.emit({.kind = Event::Kind::user,
                 .name = std::string{event.name},
                 .payload = std::string{as_text(event.payload)},
                 .ltime = event.ltime,
                 .coalesce = event.coalesce});
  return verdict;
}

// Records the peer's events as seen, so that none is delivered after a restart. They are listed as
// far back as the peer has one for each time, because a member that loses its clock uses those
// times again. The rest, which another member may still have, counts as a range.
void UserEvents::record_as_old(const State& state) {
  std::multimap<LamportTime, MessageKey> keys;
  for (const auto& slot : items(state.events)) {
    if (!slot) continue;
    for (const PastEvent& past : items(slot->events))
      keys.emplace(slot->ltime, MessageKey::of_event(slot->ltime, past.name, past.payload));
  }
  LamportTime through = state.event_time - 1;
  while (through > 0 && keys.contains(through)) --through;
  context_.record_events_through(through);
  for (const auto& [ltime, key] : keys) {
    if (ltime > through && ltime < state.event_time)
      context_.record_seen(Snapshot::Clock::event, key);
  }
}

std::string UserEvents::write(State& state) const {
  state.event_time = clock_.time();
  state.events.emplace();
  SendTimes times;
  for (const auto& [ltime, slot] : history_.slots()) {
    std::vector<PastEvent> events;
    events.reserve(slot.size());
    for (const auto& [item, seen] : slot) {
      events.push_back({item.first, payload_of(item.second)});
      times.push_back(seen.sent_at);
    }
    state.events->emplace_back(EventSlot{ltime, std::move(events)});
  }
  return encode_ages(times, context_.now);
}

void UserEvents::merge(const State& state, Skip skip) {
  clock_.advance_to(state.event_time);
  const auto resumed_at = std::exchange(resumed_at_, std::nullopt);
  if (resumed_at && skip == Skip::nothing &&
      state.event_time > *resumed_at + limits::serf_history) {
    const LamportTime count = state.event_time - *resumed_at - limits::serf_history;
    context_.drop("event",
                  "about " + std::to_string(count) +
                      " that were sent while this member was down are too old for a replay");
  }
  if (state.event_time <= clock_.time()) {
    const bool skips = skip != Skip::nothing;
    if (state.event_time > 0 && (skips || cutoff_.awaits_peer_clock())) record_as_old(state);
    if (state.event_time > 0 && skips) cutoff_.skip_through(state.event_time - 1);
    cutoff_.on_peer_clock(state.event_time);
    if (skip == Skip::everything) cutoff_.skip_multicast_to(context_.now, state.event_time);
  }
  // With their positions. Serf sends its ring buffer unsorted.
  std::multimap<LamportTime, std::pair<const PastEvent*, std::size_t>> in_order;
  for (const auto& slot : items(state.events)) {
    if (!slot) continue;
    for (const PastEvent& past : items(slot->events)) {
      in_order.emplace(slot->ltime, std::pair{&past, in_order.size()});
    }
  }
  const SendTimes times =
      read_ages(state.rest, context_.now - stream_delay_.at_most(), in_order.size());
  for (const auto& [ltime, entry] : in_order) {
    const auto [past, position] = entry;
    deliver({ltime, past->name, past->payload}, Copy::of(Path::push_pull, times[position]));
  }
}

}  // namespace gossipod::serf
