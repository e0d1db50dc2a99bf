#include "capi/views.h"

#include "capi/texts.h"

namespace gossipod::capi {
namespace {

gossipod_member to_member(std::string_view name, std::string_view metadata,
                          const std::string& address, const Versions& versions,
                          Incarnation incarnation, MemberState state) {
  return {.struct_size = sizeof(gossipod_member),
          .name = bytes_of(name),
          .metadata = bytes_of(metadata),
          .address = bytes_of(address),
          .incarnation = incarnation.value(),
          .state = static_cast<std::int32_t>(state),
          .protocol = {versions.protocol_min, versions.protocol_max, versions.protocol_current},
          .delegate = {versions.delegate_min, versions.delegate_max, versions.delegate_current}};
}

}  // namespace

MemberView::MemberView(const Member& member) : address_{to_string(member.endpoint)} {
  member_ = to_member(member.name, member.metadata, address_, member.versions, member.incarnation,
                      member.state);
}

void MemberView::show(const MemberEntry& entry) {
  address_ = to_string(entry.endpoint());
  member_ = to_member(entry.name(), entry.metadata(), address_, entry.versions(),
                      entry.incarnation(), entry.state());
}

EventView::EventView(const Event& event) : gossipod_event{} {
  const bool is_message = event.kind == Event::Kind::message;
  const bool is_conflict = event.kind == Event::Kind::conflict;
  if (is_message || is_conflict) from_.assign(is_message ? event.from : event.other);
  const bool is_missed = event.kind == Event::Kind::missed;
  if (is_missed && event.from != Endpoint{}) from_.assign(event.from);
  struct_size = sizeof(gossipod_event);
  kind = static_cast<std::int32_t>(event.kind);
  cause = static_cast<std::int32_t>(event.cause);
  member = is_message || is_missed ? nullptr : subject_.emplace(event.member).get();
  from = {from_.view().data(), from_.view().size()};
  data = bytes_of(event.data);
  sender_name = bytes_of(event.sender_name);
  by = bytes_of(event.by);
  accuser = bytes_of(event.accuser);
  confirmations = event.confirmations;
  reliable = event.reliable ? 1 : 0;
  missed = event.missed;
  evidence = static_cast<std::int32_t>(event.evidence);
  if (event.kind == Event::Kind::state_changed) state = &change_.emplace(event.state);
}

}  // namespace gossipod::capi
