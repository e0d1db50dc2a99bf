// Serf's messages: a type byte followed by msgpack (see codec.h). Strings and bytes are borrowed.
// An absent list is encoded as nil.
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/serf/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "wire/struct_codec.h"

namespace gossipod::serf {

template <class T>
using List = std::optional<std::vector<T>>;
template <class T>
using Map = List<std::pair<std::string_view, T>>;

using wire::field;

struct LeaveIntent {
  static constexpr std::uint8_t type = 0;
  LamportTime ltime = 0;
  std::string_view node{};
  bool prune = false;
  using M = LeaveIntent;
  static constexpr std::tuple fields{field("LTime", &M::ltime), field("Node", &M::node),
                                     field("Prune", &M::prune)};
};

struct JoinIntent {
  static constexpr std::uint8_t type = 1;
  LamportTime ltime = 0;
  std::string_view node{};
  static constexpr std::tuple fields{field("LTime", &JoinIntent::ltime),
                                     field("Node", &JoinIntent::node)};
};

struct PastEvent {
  std::string_view name{};
  Bytes payload{};
  static constexpr std::tuple fields{field("Name", &PastEvent::name),
                                     field("Payload", &PastEvent::payload)};
};

struct EventSlot {
  LamportTime ltime = 0;
  List<PastEvent> events{};
  static constexpr std::tuple fields{field("Events", &EventSlot::events),
                                     field("LTime", &EventSlot::ltime)};
};

// Sent as the user state of a push-pull.
struct State {
  static constexpr std::uint8_t type = 2;
  LamportTime member_time = 0;
  LamportTime event_time = 0;
  LamportTime query_time = 0;
  Map<LamportTime> status_times{};
  List<std::string_view> left{};
  List<std::optional<EventSlot>> events{};
  Bytes rest{};  // what follows the map: see message_age.h
  using M = State;
  static constexpr std::tuple fields{
      field("EventLTime", &M::event_time), field("Events", &M::events),
      field("LTime", &M::member_time),     field("LeftMembers", &M::left),
      field("QueryLTime", &M::query_time), field("StatusLTimes", &M::status_times)};
};

struct UserEvent {
  static constexpr std::uint8_t type = 3;
  LamportTime ltime = 0;
  std::string_view name{};
  Bytes payload{};
  bool coalesce = false;
  Bytes rest{};  // as in State
  using M = UserEvent;
  static constexpr std::tuple fields{field("CC", &M::coalesce), field("LTime", &M::ltime),
                                     field("Name", &M::name), field("Payload", &M::payload)};
};

struct Query {
  static constexpr std::uint8_t type = 4;
  static constexpr std::uint32_t wants_ack = 1, no_broadcast = 2;
  static constexpr std::uint32_t sends_receipts = 4;  // Serf ignores it
  // A bit of `id` that Serf never sets. Unlike the trailer's flag, it always has room in a packet.
  static constexpr std::uint32_t by_multicast = 0x8000'0000;
  LamportTime ltime = 0;
  std::uint32_t id = 0;
  Bytes address{};
  std::uint16_t port = 0;
  std::string_view source{};
  List<Bytes> filters{};
  std::uint32_t flags = 0;
  std::uint8_t relay_factor = 0;
  std::int64_t timeout_ns = 0;
  std::string_view name{};
  Bytes payload{};
  Bytes rest{};  // as in State
  using M = Query;
  static constexpr std::tuple fields{field("Addr", &M::address),
                                     field("Filters", &M::filters),
                                     field("Flags", &M::flags),
                                     field("ID", &M::id),
                                     field("LTime", &M::ltime),
                                     field("Name", &M::name),
                                     field("Payload", &M::payload),
                                     field("Port", &M::port),
                                     field("RelayFactor", &M::relay_factor),
                                     field("SourceNode", &M::source),
                                     field("Timeout", &M::timeout_ns)};
};

// Filters have their own type numbers. A message with `value` is encoded as that value, not a map.
struct NodeFilter {
  static constexpr std::uint8_t type = 0;
  List<std::string_view> value{};
};

struct TagFilter {
  static constexpr std::uint8_t type = 1;
  std::string_view tag{};
  std::string_view expression{};
  static constexpr std::tuple fields{field("Expr", &TagFilter::expression),
                                     field("Tag", &TagFilter::tag)};
};

struct QueryResponse {
  static constexpr std::uint8_t type = 5;
  static constexpr std::uint32_t is_ack = 1;
  static constexpr std::uint32_t wants_receipt = 2, is_receipt = 4;  // see Receipts
  static constexpr std::uint32_t is_notice = 8;  // of a response that does not fit a datagram
  LamportTime ltime = 0;
  std::uint32_t id = 0;
  std::string_view from{};
  std::uint32_t flags = 0;
  Bytes payload{};
  using M = QueryResponse;
  static constexpr std::tuple fields{field("Flags", &M::flags), field("From", &M::from),
                                     field("ID", &M::id), field("LTime", &M::ltime),
                                     field("Payload", &M::payload)};
};

struct MemberRecord {
  std::string_view name{};
  Bytes address{};
  std::uint16_t port = 0;
  Map<std::string_view> tags{};
  std::int64_t status = 0;
  std::uint8_t protocol_min = 0, protocol_max = 0, protocol_current = 0;
  std::uint8_t delegate_min = 0, delegate_max = 0, delegate_current = 0;
  using M = MemberRecord;
  static constexpr std::tuple fields{field("Addr", &M::address),
                                     field("DelegateCur", &M::delegate_current),
                                     field("DelegateMax", &M::delegate_max),
                                     field("DelegateMin", &M::delegate_min),
                                     field("Name", &M::name),
                                     field("Port", &M::port),
                                     field("ProtocolCur", &M::protocol_current),
                                     field("ProtocolMax", &M::protocol_max),
                                     field("ProtocolMin", &M::protocol_min),
                                     field("Status", &M::status),
                                     field("Tags", &M::tags)};
};

struct ConflictResponse {
  static constexpr std::uint8_t type = 6;
  std::optional<MemberRecord> value{};  // empty if the name is unknown
};

struct KeyRequest {
  static constexpr std::uint8_t type = 7;
  Bytes key{};
  static constexpr std::tuple fields{field("Key", &KeyRequest::key)};
};

struct KeyResponse {
  static constexpr std::uint8_t type = 8;
  bool result = false;
  std::string_view message{};
  List<std::string_view> keys{};  // base64
  std::string_view primary{};
  Bytes rest{};  // the digest of the live members that the sender knows
  using M = KeyResponse;
  static constexpr std::tuple fields{field("Keys", &M::keys), field("Message", &M::message),
                                     field("PrimaryKey", &M::primary), field("Result", &M::result)};
};

struct UdpAddress {
  Bytes ip{};
  std::int64_t port = 0;
  std::string_view zone{};
  using M = UdpAddress;
  static constexpr std::tuple fields{field("IP", &M::ip), field("Port", &M::port),
                                     field("Zone", &M::zone)};
};

struct Relay {
  static constexpr std::uint8_t type = 9;
  UdpAddress to{};
  std::string_view name{};
  Bytes rest{};  // the complete message that follows the map
  static constexpr std::tuple fields{field("DestAddr", &Relay::to),
                                     field("DestName", &Relay::name)};
};

// Sent as the payload of an ack.
struct AckPayload {
  static constexpr std::uint8_t type = 1;
  List<double> vec{};
  double error = 0, adjustment = 0, height = 0;
  using M = AckPayload;
  static constexpr std::tuple fields{field("Adjustment", &M::adjustment), field("Error", &M::error),
                                     field("Height", &M::height), field("Vec", &M::vec)};
};

// A member's metadata.
struct TagMap {
  static constexpr std::uint8_t type = 0xff;
  Map<std::string_view> value{};
};

[[nodiscard]] Map<std::string_view> borrow(const Tags& tags);
// Errors: too_large.
[[nodiscard]] Result<std::string> encode_tags(const Tags& tags, std::uint8_t protocol);
// Metadata that is not a map becomes the tag "role". A malformed map yields its readable entries.
[[nodiscard]] Tags decode_tags(Bytes metadata);

// An empty payload is encoded as nil.
[[nodiscard]] inline Bytes payload_of(std::string_view text) {
  return text.empty() ? Bytes{} : as_bytes(text);
}

}  // namespace gossipod::serf
