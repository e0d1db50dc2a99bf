#include "app/agent/services/drain_server.h"

#include <gossipod/async.h>

#include <asio/post.hpp>

namespace gossipod::app::agent {

DrainServer::DrainServer(asio::io_context& io, const Gossipod& node, DrainInbox& inbox,
                         const std::string& name, const Maintenance& maintenance)
    : node_{node}, inbox_{inbox}, name_{name}, maintenance_{maintenance} {
  inbox_.set_listener([this, &io](const DrainMessage& message, bool by_stream) {
    constexpr int queued_max = 1024;  // a member repeats a dropped request
    if (message.kind != DrainMessage::Kind::request || queued_ >= queued_max) return;
    ++queued_;
    asio::post(io, [this, message, by_stream] {
      --queued_;
      respond(message, by_stream);
    });
  });
}

void DrainServer::notify(const std::string& member) const {
  send(member, {.kind = DrainMessage::Kind::changed, .sender = name_}, /*by_stream=*/false);
}

void DrainServer::respond(const DrainMessage& request, bool by_stream) const {
  const bool whole =
      maintenance_.of_host() != nullptr || maintenance_.reaches(unnamed_role(request.sender));
  ServiceList drained{request.list.services, whole};
  std::erase_if(drained.services, [&](const Service& service) {
    return !maintenance_.reaches(member_service(request.sender, service));
  });
  send(request.sender, {DrainMessage::Kind::response, request.id, drained, name_}, by_stream);
}

// Sends by name, so a member gets no response until the agent knows it, and can wait for it.
void DrainServer::send(const std::string& member, const DrainMessage& message,
                       bool by_stream) const {
  const auto transmit = by_stream ? Async::send_reliable : Async::send;
  transmit(node_, member, encode_drain_message(message), {}, [](const Result<void>&) {});
}

}  // namespace gossipod::app::agent
