#include "swim/unicast/user_messages.h"

#include <gossipod/limits.h>

#include <utility>

#include "wire/codec.h"
#include "wire/name_trailer.h"

namespace gossipod::swim {
namespace {

// An encrypted frame has the same limit as a message, so a name could push it over.
bool may_fill_a_frame(Bytes payload, std::size_t name_bytes) {
  constexpr std::size_t framing_bytes_max = 72;
  return payload.size() + name_bytes + framing_bytes_max > limits::stream_frame_max;
}

std::size_t encoded_bytes_max(const wire::User& message) {
  return 32 + wire::name_field_bytes(message.sender_name) + message.payload.size();
}

std::int64_t reliable_number(Bytes payload) { return broadcast_number(1, payload); }

}  // namespace

void UserMessages::on_datagram(TimePoint now, const Arrival& arrival, const wire::User& message) {
  std::string_view name = message.sender_name;
  const bool is_announced = name == wire::announced_name;
  std::string announced;
  if (names_.name_for(message.payload).empty()) {
    name = {};
  } else if (is_announced || name.empty()) {
    if (is_announced)
      announced = announced_.take_for_datagram(arrival.at, arrival.from, message.payload);
    name = announced.empty() ? member_at(arrival.from) : std::string_view{announced};
    if (is_announced && name.empty()) return hold(arrival, message.payload);
  }
  context_.deliver(now, {.from = arrival.from,
                         .payload = message.payload,
                         .arrived = actual_time(arrival, now),
                         .sender_name = name});
}

std::string_view UserMessages::member_at(const Endpoint& source) const {
  const auto member = table_.find_live(table_.sender_at(source));
  if (!member) return {};
  return table_[*member].identity->name();
}

void UserMessages::hold(const Arrival& arrival, Bytes payload) {
  constexpr std::size_t held_max = 64;
  if (held_.size() == held_max) {
    held_.erase(held_.begin());
    context_.reporter.count(Counter::user_messages_dropped);
  }
  held_.push_back({arrival, {payload.begin(), payload.end()}});
}

void UserMessages::on_announcement(TimePoint now, const Arrival& arrival, std::int64_t number,
                                   std::string_view name) {
  announced_.add(arrival.at, arrival.from, number, name);
  for (Held& held : std::exchange(held_, {})) {
    if (arrival.at - held.arrival.at >= AnnouncedNames::source_lifetime) {
      context_.reporter.count(Counter::user_messages_dropped);
    } else if (held.arrival.from == arrival.from) {
      on_datagram(now, held.arrival, {held.payload, wire::announced_name});
    } else {
      held_.push_back(std::move(held));
    }
  }
}

void UserMessages::on_reliable(TimePoint now, const Endpoint& from, const wire::User& message) {
  if (message.payload.empty()) {  // the application does not receive those
    const auto [name, number] = wire::read_announcement(as_bytes(message.sender_name));
    if (number != 0) announced_.add(now, from, number, wire::checked_name(name));
    return;
  }
  const bool is_announced =
      message.sender_name.empty() && may_fill_a_frame(message.payload, limits::name_bytes_max);
  const std::string name = is_announced ? announced_.take(reliable_number(message.payload))
                                        : std::string{message.sender_name};
  context_.deliver(
      now, {.from = from, .payload = message.payload, .reliable = true, .sender_name = name});
}

void UserMessages::send(TimePoint now, OperationId operation, const Peer& to, Bytes payload) {
  if (payload.size() > max_bytes()) {
    return context_.done(operation, message_too_large(payload.size(), max_bytes()));
  }
  const bool may_combine = units_.allows_units(now, to.endpoint);
  transmitter_.queue(now, {.kind = Intention::Kind::user,
                           .to = to.endpoint,
                           .peer = known(to),
                           .may_combine = may_combine,
                           .payload = {payload.begin(), payload.end()}});
  if (!may_combine) units_.on_single(now, to.endpoint);
  context_.done(operation);
}

void UserMessages::send_reliable(TimePoint now, OperationId operation, const Peer& to,
                                 Bytes payload) {
  if (payload.size() > limits::user_message_max) {
    return context_.done(operation, message_too_large(payload.size(), limits::user_message_max));
  }
  // Receivers discard an empty reliable message.
  std::string_view name = payload.empty() ? std::string_view{} : names_.name_for(payload);
  if (auto room = reliable_.check_room(to.endpoint, encoded_bytes_max({payload, name})); !room) {
    return context_.done(operation, room.error());
  }
  if (context_.has_keys && !name.empty() && may_fill_a_frame(payload, name.size())) {
    const auto bytes =
        wire::encode_announcement({std::exchange(name, {}), reliable_number(payload)});
    ReliableQueue::Message announcement = encode_reliable(0, to, {.sender_name = as_text(bytes)});
    announcement.announces_next = true;
    reliable_.send(now, to.endpoint, std::move(announcement));
  }
  reliable_.send(now, to.endpoint, encode_reliable(operation, to, {payload, name}));
}

ReliableQueue::Message UserMessages::encode_reliable(OperationId operation, const Peer& to,
                                                     const wire::User& message) {
  LargeBytes bytes = reliable_.buffer(encoded_bytes_max(message));
  wire::Writer writer{bytes};
  wire::encode(writer, wire::UserHeader{.length = static_cast<std::int64_t>(message.payload.size()),
                                        .sender_name = message.sender_name});
  writer.raw(message.payload);
  bytes.resize(writer.size());
  return {.peer = known(to),
          .operation = operation,
          .bytes = std::make_shared<LargeBytes>(std::move(bytes))};
}

IdentityRef UserMessages::known(const Peer& peer) const {
  if (const auto member = table_.find(peer.name)) return table_[*member].identity;
  return {};
}

}  // namespace gossipod::swim
