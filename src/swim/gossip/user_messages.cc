#include "swim/gossip/user_messages.h"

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

std::int64_t reliable_number(Bytes payload) { return broadcast_number(1, payload); }

}  // namespace

void UserMessages::on_datagram(TimePoint now, const Arrival& arrival, const wire::User& message) {
  std::string_view name = message.sender_name;
  if (name.empty()) name = announced_.at(arrival.at, arrival.from);
  const auto member = name.empty() ? table_.find(table_.sender_at(arrival.from)) : std::nullopt;
  if (member && !is_gone(table_[*member].state)) name = table_[*member].identity->name();
  context_.deliver(now, {.from = arrival.from,
                         .payload = message.payload,
                         .arrived = arrival.at,
                         .sender_name = name});
}

void UserMessages::on_reliable(TimePoint now, const Endpoint& from, const wire::User& message) {
  const bool is_announced =
      message.sender_name.empty() && may_fill_a_frame(message.payload, limits::name_bytes_max);
  const std::string name = is_announced ? announced_.take(reliable_number(message.payload))
                                        : std::string{message.sender_name};
  context_.deliver(
      now, {.from = from, .payload = message.payload, .reliable = true, .sender_name = name});
}

void UserMessages::send(TimePoint now, OperationId operation, const Peer& to, Bytes payload) {
  if (payload.size() + 1 > context_.packet_room) {
    return refuse(operation, payload.size(), context_.packet_room - 1);
  }
  transmitter_.queue(now, {.kind = Intention::Kind::user,
                           .to = to.endpoint,
                           .peer = known(to),
                           .subject = {},
                           .sequence = {},
                           .incarnation = {},
                           .payload = {payload.begin(), payload.end()}});
  context_.done(operation);
}

void UserMessages::send_reliable(TimePoint now, OperationId operation, const Peer& to,
                                 Bytes payload) {
  if (payload.size() > limits::user_message_max) {
    return refuse(operation, payload.size(), limits::user_message_max);
  }
  // Receivers discard an empty reliable message.
  std::string_view name = payload.empty() ? std::string_view{} : names_.name_for(payload);
  const std::size_t header_bytes_max = 32 + wire::name_field_bytes(name);
  if (auto room = exchanges_.check_room(to.endpoint, header_bytes_max + payload.size()); !room) {
    return context_.done(operation, room.error());
  }
  if (context_.has_keys && may_fill_a_frame(payload, name.size())) {
    names_.announce(to.endpoint, reliable_number(payload));
    name = {};
  }
  LargeBytes message = exchanges_.buffer(header_bytes_max + payload.size());
  wire::Writer writer{message};
  wire::encode(writer, wire::UserHeader{.length = static_cast<std::int64_t>(payload.size()),
                                        .sender_name = name});
  writer.raw(payload);
  message.resize(writer.size());
  exchanges_.send_user(now, {.kind = Exchange::Kind::user,
                             .stream = {},
                             .to = to.endpoint,
                             .peer = known(to),
                             .operation = operation,
                             .sequence = {},
                             .message = std::make_shared<LargeBytes>(std::move(message))});
}

IdentityRef UserMessages::known(const Peer& peer) const {
  if (const auto member = table_.find(peer.name)) return table_[*member].identity;
  return {};
}

void UserMessages::refuse(OperationId operation, std::size_t bytes, std::size_t bytes_max) {
  context_.done(operation, message_too_large(bytes, bytes_max));
}

}  // namespace gossipod::swim
