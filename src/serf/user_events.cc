#include "serf/user_events.h"

#include <gossipod/limits.h>

#include <map>

#include "serf/codec.h"

namespace gossipod::serf {

UserEvents::UserEvents(Context& context, const GossipFallback& fallback, LamportTime remembered)
    : context_{context}, fallback_{fallback} {
  clock_.advance_to(remembered + 1);
  skip_to(clock_.time());
}

Result<void> UserEvents::send(std::string_view name, std::string_view payload, bool coalesce) {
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
  if (fallback_.is_overloaded(event.ltime)) {
    context_.reporter.count(Counter::broadcasts_refused);
    return Error{Errc::busy, {}, "too many events are queued for gossip; lower the event rate"};
  }
  auto sent = context_.multicast(context_.event_queue, message, never);
  if (sent) take(event, Path::local);
  return sent;
}

bool UserEvents::take(const UserEvent& event, Path path) {
  const History::Verdict verdict = deliver(event, path);
  if (verdict.too_old) context_.drop("event", "too old");
  return verdict.forward;
}

History::Verdict UserEvents::deliver(const UserEvent& event, Path path) {
  const bool large = event.name.size() + event.payload.size() > limits::serf_event_bytes_max;
  if (large || !clock_.witness(event.ltime)) {
    context_.drop("event", large ? "too large" : "Lamport time too far ahead");
    return {};
  }
  const History::Verdict verdict =
      history_.add(clock_.time(), event.ltime, event.name, as_text(event.payload), path);
  if (!verdict.deliver) return verdict;
  context_.last_message_at = context_.now;
  ++context_.stats.events;
  context_.record(Snapshot::Clock::event, event.ltime);
  context_.emit({.kind = Event::Kind::user,
                 .name = std::string{event.name},
                 .payload = std::string{as_text(event.payload)},
                 .ltime = event.ltime,
                 .coalesce = event.coalesce});
  return verdict;
}

// Also recorded in the snapshot, so that the skipped events are not delivered after a restart.
void UserEvents::skip_to(LamportTime ltime) {
  if (ltime == 0 || ltime > clock_.time()) return;
  history_.skip_to(ltime);
  context_.record(Snapshot::Clock::event, ltime - 1);
}

void UserEvents::write(State& state) const {
  state.event_time = clock_.time();
  state.events.emplace();
  for (const auto& [ltime, seen] : history_.slots()) {
    std::vector<PastEvent> events;
    events.reserve(seen.size());
    for (const auto& [item, unforwarded] : seen)
      events.push_back({item.first, payload_of(item.second)});
    state.events->emplace_back(EventSlot{ltime, std::move(events)});
  }
}

void UserEvents::merge(const State& state, bool joined, bool skip_old) {
  clock_.advance_to(state.event_time);
  if (skip_old) skip_to(state.event_time);
  if (joined) history_.on_joined();
  std::multimap<LamportTime, const EventSlot*> in_order;  // Serf sends its ring buffer unsorted
  for (const auto& slot : items(state.events)) {
    if (slot) in_order.emplace(slot->ltime, &*slot);
  }
  for (const auto& [ltime, slot] : in_order) {
    for (const PastEvent& past : items(slot->events)) {
      deliver({ltime, past.name, past.payload}, Path::push_pull);
    }
  }
}

}  // namespace gossipod::serf
