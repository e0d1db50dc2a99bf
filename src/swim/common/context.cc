#include "swim/common/context.h"

#include <string>

#include "swim/common/packed_messages.h"
#include "wire/name_trailer.h"

namespace gossipod::swim {
namespace {

constexpr std::size_t packed_bytes_max = 16 << 10;

// Returns false unless the message continues the packed ones of the event.
bool pack_into(Event& event, const Context::UserMessage& message, std::string_view name) {
  const std::size_t bytes = event.payload.size() + packed_header_bytes + message.payload.size();
  if (event.packed == 0 || bytes > packed_bytes_max || event.from != message.from ||
      event.sender_name != name) {
    return false;
  }
  event.payload.reserve(packed_bytes_max);
  pack_message(event.payload, message.payload);
  ++event.packed;
  return true;
}

std::size_t undelivered_cost(const Event& event) {
  const std::size_t payload = event.payload.size() - event.packed * packed_header_bytes;
  return std::max<std::size_t>(event.packed, 1) * Context::cost_of(event.sender_name.size()) +
         payload;
}

}  // namespace

void Context::deliver(TimePoint now, const UserMessage& message) {
  reporter.count(Counter::user_messages_received);
  if (delegate != nullptr &&
      delegate->take_user_message(message.from, message.payload, message.reliable)) {
    return;
  }
  const std::size_t most = limits::undelivered_bytes_max * (message.reliable ? 2 : 1);
  const std::string_view name = wire::checked_name(message.sender_name);
  const std::size_t bytes = cost_of(message.payload.size() + name.size());
  // Multicast messages are already acknowledged, so reliable messages must not displace them.
  if (undelivered_bytes > 0 &&
      undelivered_bytes + bytes > (message.multicast_at ? 3 * most : most)) {
    reporter.count(Counter::user_messages_dropped);
    ++dropped_messages;
    return tell_overload(now);
  }
  undelivered_bytes += bytes;
  const bool packs = packs_messages && !message.reliable;
  if (packs && !events.empty() && pack_into(events.back(), message, name)) return;
  Event& event = events.emplace();
  event.kind = Event::Kind::message;
  event.from = message.from;
  if (packs) {
    event.payload.reserve(packed_header_bytes + message.payload.size());
    pack_message(event.payload, message.payload);
    event.packed = 1;
  } else {
    event.payload.assign(message.payload.begin(), message.payload.end());
  }
  event.sender_name.append(name);
  event.reliable = message.reliable;
  event.multicast_at = message.multicast_at;
  event.arrived = message.arrived.value_or(now);
}

void Context::report_missed(TimePoint now, const Endpoint& origin, std::uint64_t count,
                            std::optional<std::uint64_t> session) {
  reporter.count(Counter::broadcasts_missed, count);
  const std::string peer = to_string(origin);
  reporter.tell_limited(now, Fact::Level::warning, Fact::Id::messages_missed,
                        {{"peer", std::string_view{peer}}, {"count", count}});
  events.push({.kind = Event::Kind::missed, .from = origin, .missed = count, .session = session});
}

std::optional<Event> Context::next_event() {
  std::optional<Event> event = events.pop();
  if (event && event->kind == Event::Kind::message) {
    undelivered_bytes -= undelivered_cost(*event);
  } else if (!event && dropped_messages > 0) {
    event = {.kind = Event::Kind::missed, .missed = std::exchange(dropped_messages, 0)};
  }
  return event;
}

Error over_limit(const char* field, std::size_t size, std::size_t most, const char* unit) {
  return {Errc::too_large, field,
          std::to_string(size) + " " + unit + "; at most " + std::to_string(most)};
}

Error message_too_large(std::size_t bytes, std::size_t bytes_max) {
  return {Errc::too_large, "data",
          std::to_string(bytes) + " bytes; at most " + std::to_string(bytes_max) + " fit"};
}

}  // namespace gossipod::swim
