#include "capi/serf/views.h"

#include <cstdint>

#include "capi/texts.h"

namespace gossipod::capi {

static_assert(GOSSIPOD_SERF_NONE == static_cast<int>(serf::Status::none));
static_assert(GOSSIPOD_SERF_ALIVE == static_cast<int>(serf::Status::alive));
static_assert(GOSSIPOD_SERF_LEAVING == static_cast<int>(serf::Status::leaving));
static_assert(GOSSIPOD_SERF_LEFT == static_cast<int>(serf::Status::left));
static_assert(GOSSIPOD_SERF_FAILED == static_cast<int>(serf::Status::failed));

using SerfKind = serf::Event::Kind;
static_assert(GOSSIPOD_SERF_EVENT_MEMBER_JOIN == static_cast<int>(SerfKind::member_join));
static_assert(GOSSIPOD_SERF_EVENT_MEMBER_LEAVE == static_cast<int>(SerfKind::member_leave));
static_assert(GOSSIPOD_SERF_EVENT_MEMBER_FAILED == static_cast<int>(SerfKind::member_failed));
static_assert(GOSSIPOD_SERF_EVENT_MEMBER_UPDATE == static_cast<int>(SerfKind::member_update));
static_assert(GOSSIPOD_SERF_EVENT_MEMBER_REAP == static_cast<int>(SerfKind::member_reap));
static_assert(GOSSIPOD_SERF_EVENT_USER == static_cast<int>(SerfKind::user));
static_assert(GOSSIPOD_SERF_EVENT_QUERY == static_cast<int>(SerfKind::query));
static_assert(GOSSIPOD_SERF_EVENT_NAME_LOST == static_cast<int>(SerfKind::name_lost));
static_assert(GOSSIPOD_SERF_EVENT_MISSED == static_cast<int>(SerfKind::missed));
static_assert(GOSSIPOD_SERF_EVENT_STATE_CHANGED == static_cast<int>(SerfKind::state_changed));

SerfMemberView::SerfMemberView(const serf::Member& member)
    : gossipod_serf_member{}, address_{to_string(member.endpoint)} {
  for (const auto& [key, value] : member.tags) tags_.push_back({bytes_of(key), bytes_of(value)});
  const Versions& versions = member.versions;
  static_cast<gossipod_serf_member&>(*this) = {
      .struct_size = sizeof(gossipod_serf_member),
      .name = bytes_of(member.name),
      .address = bytes_of(address_),
      .tags = tags_.data(),
      .tag_count = tags_.size(),
      .status = static_cast<std::int32_t>(member.status),
      .protocol = {versions.protocol_min, versions.protocol_max, versions.protocol_current},
      .delegate = {versions.delegate_min, versions.delegate_max, versions.delegate_current}};
}

SerfEventView::SerfEventView(const serf::Event& event) : gossipod_serf_event{} {
  for (const serf::Member& member : event.members)
    pointers_.push_back(&views_.emplace_back(member));
  struct_size = sizeof(gossipod_serf_event);
  kind = static_cast<std::int32_t>(event.kind);
  coalesce = event.coalesce ? 1 : 0;
  members = pointers_.data();
  member_count = pointers_.size();
  name = bytes_of(event.name);
  payload = bytes_of(event.payload);
  ltime = event.ltime;
  query = event.query;
  from = bytes_of(event.from);
  timeout = event.remaining.count();
  missed = event.missed;
  if (event.kind == SerfKind::state_changed) state = &change_.emplace(event.state);
}

}  // namespace gossipod::capi

const char* gossipod_serf_status_name(int32_t status) {
  if (status < 0 || status > GOSSIPOD_SERF_FAILED) return "unknown";
  return to_string(static_cast<gossipod::serf::Status>(status));
}

const char* gossipod_serf_event_name(int32_t kind) {
  if (kind < 0 || kind > GOSSIPOD_SERF_EVENT_STATE_CHANGED) return "unknown";
  return to_string(static_cast<gossipod::serf::Event::Kind>(kind));
}
