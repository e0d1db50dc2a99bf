#include "app/agent/services/drain_server.h"

#include <gossipod/async.h>

#include <asio/post.hpp>

namespace gossipod::app::agent {

DrainServer::DrainServer(asio::io_context& io, const Gossipod& node, DrainInbox& inbox,
                         const Settings& settings, const Maintenance& maintenance)
    : node_{node},
      inbox_{inbox},
      name_{settings.node_name},
      role_{settings.dns_service_tag, settings.dns_port_tag},
      maintenance_{maintenance} {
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
  // A member gets no response until the agent knows it, and can wait for it.
  const Members members = node_.members();
  const MemberEntry* member = members.find(request.sender);
  if (member == nullptr) return;
  serf::Tags tags;
  if (!maintenance_.drains.empty()) {
    tags = serf::tags_of(member->metadata());
    if (fixed_tags_digest(tags) != request.tags_digest) return;  // they are of an earlier process
    tags[std::string{services_tag}] = encode_services(request.list);  // the digest omits this one
  }
  const auto role = unlisted_role(request.sender, tags, role_);
  const bool whole = maintenance_.of_host() != nullptr || (role && maintenance_.reaches(*role));
  ServiceList drained{request.list.services, whole};
  const Service listed = drainable_services(tags, role_).role;
  std::erase_if(drained.services, [&](const Service& service) {
    return !maintenance_.reaches(
        member_service(request.sender, service.name == listed.name ? listed : service));
  });
  send(request.sender, {DrainMessage::Kind::response, request.id, drained, name_}, by_stream);
}

void DrainServer::send(const std::string& member, const DrainMessage& message,
                       bool by_stream) const {
  const auto transmit = by_stream ? Async::send_reliable : Async::send;
  transmit(node_, member, encode_drain_message(message), {}, [](const Result<void>&) {});
}

}  // namespace gossipod::app::agent
