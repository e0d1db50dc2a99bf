#include "swim/gossip/user_messages.h"

#include <gossipod/limits.h>

#include <utility>

#include "wire/codec.h"

namespace gossipod::swim {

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
  constexpr std::size_t header_bytes_max = 32;
  if (auto room = exchanges_.check_room(to.endpoint, header_bytes_max + payload.size()); !room) {
    return context_.done(operation, room.error());
  }
  LargeBytes message = exchanges_.buffer(header_bytes_max + payload.size());
  wire::Writer writer{message};
  wire::encode(writer, wire::UserHeader{.length = static_cast<std::int64_t>(payload.size())});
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
