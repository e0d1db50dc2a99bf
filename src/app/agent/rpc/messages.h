// The messages of Serf's RPC. A request or response is a header, followed by a body if the command
// has one. The records of a stream are additional responses to the request that started it.
#pragma once

#include <gossipod/serf/types.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "wire/struct_codec.h"

namespace gossipod::app::agent::rpc {

using wire::Blob;
using wire::field;
using wire::Omittable;

// Text is encoded as str, a Blob as bin.
inline constexpr wire::Dialect dialect{
    .writes_str8 = true, .reads_struct_as_array = true, .reads_any_empty_as_list = true};

// Marks a request or response that consists of its header only.
struct NoBody {};

template <class... Values>
[[nodiscard]] std::string encode(const Values&... values) {
  const auto write = []<class T>(wire::Writer& out, const T& value) {
    if constexpr (!std::derived_from<T, NoBody>) wire::write_value<dialect>(out, value);
  };
  return wire::write_string([&](wire::Writer& out) { (write(out, values), ...); });
}

template <class T>
[[nodiscard]] bool decode(Bytes bytes, T& value) {
  wire::Reader in{bytes};
  if constexpr (!std::derived_from<T, NoBody>) wire::Decoder<dialect>{in}.read(value);
  return in.ok();
}

inline constexpr std::int64_t protocol_version = 1;

// These errors have no response body. All other errors have one if the command does.
inline constexpr std::string_view handshake_required = "Handshake required";
inline constexpr std::string_view auth_required = "Authentication required";
inline constexpr std::string_view unsupported_command = "Unsupported command";

using Strings = std::vector<std::string>;
using KeyCounts = std::map<std::string, std::int64_t>;
using StateEntries = std::vector<std::pair<Blob, Blob>>;  // encoded as a map

struct RequestHeader {
  std::string command{};
  std::uint64_t seq = 0;
  static constexpr std::tuple fields{field("Command", &RequestHeader::command),
                                     field("Seq", &RequestHeader::seq)};
};

struct ResponseHeader {
  std::uint64_t seq = 0;
  std::string error{};
  static constexpr std::tuple fields{field("Seq", &ResponseHeader::seq),
                                     field("Error", &ResponseHeader::error)};
};

// --- Responses and records

struct MemberRecord {
  std::string name{};
  Blob address{};
  std::uint16_t port = 0;
  serf::Tags tags{};
  std::string status{};
  std::uint8_t protocol_min = 0;
  std::uint8_t protocol_max = 0;
  std::uint8_t protocol_current = 0;
  std::uint8_t delegate_min = 0;
  std::uint8_t delegate_max = 0;
  std::uint8_t delegate_current = 0;
  using M = MemberRecord;
  static constexpr std::tuple fields{field("Name", &M::name),
                                     field("Addr", &M::address),
                                     field("Port", &M::port),
                                     field("Tags", &M::tags),
                                     field("Status", &M::status),
                                     field("ProtocolMin", &M::protocol_min),
                                     field("ProtocolMax", &M::protocol_max),
                                     field("ProtocolCur", &M::protocol_current),
                                     field("DelegateMin", &M::delegate_min),
                                     field("DelegateMax", &M::delegate_max),
                                     field("DelegateCur", &M::delegate_current)};
};

struct MembersResponse {
  std::vector<MemberRecord> members{};
  static constexpr std::tuple fields{field("Members", &MembersResponse::members)};
};

struct JoinResponse {
  std::int64_t contacted = 0;
  static constexpr std::tuple fields{field("Num", &JoinResponse::contacted)};
};

struct KeyResponse {
  std::map<std::string, std::string> messages{};
  std::optional<KeyCounts> keys{};
  std::int64_t nodes = 0;
  std::int64_t errors = 0;
  std::int64_t responses = 0;
  Omittable<KeyCounts> primary_keys{};  // not in Serf
  using M = KeyResponse;
  static constexpr std::tuple fields{
      field("Messages", &M::messages), field("Keys", &M::keys),
      field("NumNodes", &M::nodes),    field("NumErr", &M::errors),
      field("NumResp", &M::responses), field("PrimaryKeys", &M::primary_keys)};
};

using StatsResponse = std::map<std::string, std::map<std::string, std::string>>;

struct CoordinateRecord {
  std::optional<std::vector<double>> vec{};
  double error = 0;
  double adjustment = 0;
  double height = 0;
  using M = CoordinateRecord;
  static constexpr std::tuple fields{field("Vec", &M::vec), field("Error", &M::error),
                                     field("Adjustment", &M::adjustment),
                                     field("Height", &M::height)};
};

struct CoordinateResponse {
  CoordinateRecord coordinate{};
  bool known = false;
  static constexpr std::tuple fields{field("Coord", &CoordinateResponse::coordinate),
                                     field("Ok", &CoordinateResponse::known)};
};

struct EventRecord {
  std::string event{};
  Omittable<std::vector<MemberRecord>> members{};  // member-*
  Omittable<std::uint64_t> id{};                   // query
  Omittable<std::uint64_t> ltime{};                // user, query
  Omittable<std::string> name{};                   // user, query
  Omittable<Blob> payload{};                       // user, query
  Omittable<bool> coalesce{};                      // user
  using M = EventRecord;
  static constexpr std::tuple fields{
      field("Event", &M::event),      field("Members", &M::members), field("ID", &M::id),
      field("LTime", &M::ltime),      field("Name", &M::name),       field("Payload", &M::payload),
      field("Coalesce", &M::coalesce)};
};

// A gossipod extension, sent only for the filter "service".
struct ServiceRecord {
  std::string event = "service";
  std::string name{};
  std::string node{};
  std::string address{};
  std::uint64_t port = 0;
  std::string health{};                        // or "removed"
  std::string previous{};                      // or "none"
  Omittable<std::vector<std::string>> tags{};  // if it has any
  using M = ServiceRecord;
  static constexpr std::tuple fields{field("Event", &M::event),       field("Name", &M::name),
                                     field("Node", &M::node),         field("Address", &M::address),
                                     field("Port", &M::port),         field("Health", &M::health),
                                     field("Previous", &M::previous), field("Tags", &M::tags)};
};

struct LogRecord {
  std::string line{};
  static constexpr std::tuple fields{field("Log", &LogRecord::line)};
};

struct QueryRecord {
  std::string type{};  // "ack", "response", or "done" for the last record
  std::string from{};
  Blob payload{};  // for "done", why responses may be missing
  using M = QueryRecord;
  static constexpr std::tuple fields{field("Type", &M::type), field("From", &M::from),
                                     field("Payload", &M::payload)};
};

// --- Requests

struct HandshakeRequest {
  static constexpr std::string_view command = "handshake";
  using Response = NoBody;
  std::int64_t version = 0;
  static constexpr std::tuple fields{field("Version", &HandshakeRequest::version)};
};

struct AuthRequest {
  static constexpr std::string_view command = "auth";
  using Response = NoBody;
  std::string token{};
  static constexpr std::tuple fields{field("AuthKey", &AuthRequest::token)};
};

struct EventRequest {
  static constexpr std::string_view command = "event";
  using Response = NoBody;
  std::string name{};
  Blob payload{};
  bool coalesce = false;
  using M = EventRequest;
  static constexpr std::tuple fields{field("Name", &M::name), field("Payload", &M::payload),
                                     field("Coalesce", &M::coalesce)};
};

struct ForceLeaveRequest {
  static constexpr std::string_view command = "force-leave";
  using Response = NoBody;
  std::string node{};
  bool prune = false;
  static constexpr std::tuple fields{field("Node", &ForceLeaveRequest::node),
                                     field("Prune", &ForceLeaveRequest::prune)};
};

struct JoinRequest {
  static constexpr std::string_view command = "join";
  using Response = JoinResponse;
  Strings seeds{};
  bool replay = false;
  static constexpr std::tuple fields{field("Existing", &JoinRequest::seeds),
                                     field("Replay", &JoinRequest::replay)};
};

struct MembersRequest : NoBody {
  static constexpr std::string_view command = "members";
  using Response = MembersResponse;
};

struct FilteredMembersRequest {
  static constexpr std::string_view command = "members-filtered";
  using Response = MembersResponse;
  serf::Tags tags{};
  std::string status{};
  std::string name{};
  using M = FilteredMembersRequest;
  static constexpr std::tuple fields{field("Tags", &M::tags), field("Status", &M::status),
                                     field("Name", &M::name)};
};

struct TagsRequest {
  static constexpr std::string_view command = "tags";
  using Response = NoBody;
  serf::Tags set{};
  std::optional<Strings> remove{};
  static constexpr std::tuple fields{field("Tags", &TagsRequest::set),
                                     field("DeleteTags", &TagsRequest::remove)};
};

struct StreamRequest {
  static constexpr std::string_view command = "stream";
  using Response = NoBody;
  std::string filter{};
  static constexpr std::tuple fields{field("Type", &StreamRequest::filter)};
};

struct MonitorRequest {
  static constexpr std::string_view command = "monitor";
  using Response = NoBody;
  std::string level{};
  static constexpr std::tuple fields{field("LogLevel", &MonitorRequest::level)};
};

struct StopRequest {
  static constexpr std::string_view command = "stop";
  using Response = NoBody;
  std::uint64_t seq = 0;
  static constexpr std::tuple fields{field("Stop", &StopRequest::seq)};
};

struct LeaveRequest : NoBody {
  static constexpr std::string_view command = "leave";
  using Response = NoBody;
};

struct QueryRequest {
  static constexpr std::string_view command = "query";
  using Response = NoBody;
  std::optional<Strings> nodes{};
  std::optional<serf::Tags> tags{};
  bool acks = false;
  std::uint8_t relay_factor = 0;
  std::int64_t timeout_ns = 0;
  std::string name{};
  Blob payload{};
  using M = QueryRequest;
  static constexpr std::tuple fields{
      field("FilterNodes", &M::nodes),  field("FilterTags", &M::tags),
      field("RequestAck", &M::acks),    field("RelayFactor", &M::relay_factor),
      field("Timeout", &M::timeout_ns), field("Name", &M::name),
      field("Payload", &M::payload)};
};

struct RespondRequest {
  static constexpr std::string_view command = "respond";
  using Response = NoBody;
  std::uint64_t id = 0;
  Blob payload{};
  static constexpr std::tuple fields{field("ID", &RespondRequest::id),
                                     field("Payload", &RespondRequest::payload)};
};

struct InstallKeyRequest {
  static constexpr std::string_view command = "install-key";
  using Response = KeyResponse;
  std::string key{};
  static constexpr std::tuple fields{field("Key", &InstallKeyRequest::key)};
};

struct UseKeyRequest {
  static constexpr std::string_view command = "use-key";
  using Response = KeyResponse;
  std::string key{};
  Omittable<bool> force{};  // not in Serf
  static constexpr std::tuple fields{field("Key", &UseKeyRequest::key),
                                     field("Force", &UseKeyRequest::force)};
};

struct RemoveKeyRequest {
  static constexpr std::string_view command = "remove-key";
  using Response = KeyResponse;
  std::string key{};
  Omittable<bool> force{};  // not in Serf
  static constexpr std::tuple fields{field("Key", &RemoveKeyRequest::key),
                                     field("Force", &RemoveKeyRequest::force)};
};

struct ListKeysRequest : NoBody {
  static constexpr std::string_view command = "list-keys";
  using Response = KeyResponse;
};

struct StatsRequest : NoBody {
  static constexpr std::string_view command = "stats";
  using Response = StatsResponse;
};

struct CoordinateRequest {
  static constexpr std::string_view command = "get-coordinate";
  using Response = CoordinateResponse;
  std::string node{};
  static constexpr std::tuple fields{field("Node", &CoordinateRequest::node)};
};

// The remaining commands are gossipod extensions. Most return the same JSON as the HTTP interface.
struct JsonResponse {
  std::string json{};
  static constexpr std::tuple fields{field("JSON", &JsonResponse::json)};
};

struct ExplainRequest {
  static constexpr std::string_view command = "gossipod-explain";
  using Response = JsonResponse;
  std::string node{};
  static constexpr std::tuple fields{field("Node", &ExplainRequest::node)};
};

struct ReachRequest {
  static constexpr std::string_view command = "gossipod-reach";
  using Response = JsonResponse;
  Strings nodes{};
  static constexpr std::tuple fields{field("Nodes", &ReachRequest::nodes)};
};

struct ServicesRequest {
  static constexpr std::string_view command = "gossipod-services";
  using Response = JsonResponse;
  std::string name{};  // empty means every name
  bool all = false;    // includes those that are not passing
  static constexpr std::tuple fields{field("All", &ServicesRequest::all),
                                     field("Name", &ServicesRequest::name)};
};

// Returns the agent's own services, after the change.
struct MaintenanceRequest {
  static constexpr std::string_view command = "gossipod-maintenance";
  using Response = JsonResponse;
  std::string action{};  // "enable", "disable", or empty for no change
  std::string service{};
  std::string reason{};
  static constexpr std::tuple fields{field("Action", &MaintenanceRequest::action),
                                     field("Reason", &MaintenanceRequest::reason),
                                     field("Service", &MaintenanceRequest::service)};
};

// One member's map, or its changes since the previous record of a watch.
struct StateRecord {
  std::string code{};  // in an error response: a code of StateProblem, or empty
  std::string node{};
  bool present = false;  // false if the agent holds no map for the member
  std::uint64_t generation = 0;
  std::uint64_t version = 0;
  std::uint64_t keys = 0;   // of the whole map
  std::uint64_t bytes = 0;  // of the whole map
  StateEntries set{};
  std::vector<Blob> remove{};
  using M = StateRecord;
  static constexpr std::tuple fields{
      field("Code", &M::code),       field("Node", &M::node),
      field("Present", &M::present), field("Generation", &M::generation),
      field("Version", &M::version), field("Keys", &M::keys),
      field("Bytes", &M::bytes),     field("Set", &M::set),
      field("Delete", &M::remove)};
};

struct StateRequest {
  static constexpr std::string_view command = "gossipod-state";
  using Response = StateRecord;
  std::string node{};  // empty means the agent itself
  Blob prefix{};
  Blob key{};  // unless empty, it replaces the prefix
  using M = StateRequest;
  static constexpr std::tuple fields{field("Node", &M::node), field("Prefix", &M::prefix),
                                     field("Key", &M::key)};
};

// The response has only the node and the stamp.
struct UpdateStateRequest {
  static constexpr std::string_view command = "gossipod-update-state";
  using Response = StateRecord;
  bool clear = false;
  std::vector<Blob> remove{};
  StateEntries set{};
  using M = UpdateStateRequest;
  static constexpr std::tuple fields{field("Clear", &M::clear), field("Delete", &M::remove),
                                     field("Set", &M::set)};
};

// The response has only the code. Each NextStateRequest permits one record.
struct WatchStateRequest {
  static constexpr std::string_view command = "gossipod-watch-state";
  using Response = StateRecord;
  std::string node{};  // empty means the agent itself
  bool all = false;    // replaces the node
  Blob prefix{};
  using M = WatchStateRequest;
  static constexpr std::tuple fields{field("Node", &M::node), field("All", &M::all),
                                     field("Prefix", &M::prefix)};
};

struct NextStateRequest : NoBody {
  static constexpr std::string_view command = "gossipod-next-state";
  using Response = NoBody;
};

// An unknown command may or may not have a body, so the rest of the stream cannot be parsed.
struct UnknownRequest : NoBody {};

using RequestBody = std::variant<
    UnknownRequest, HandshakeRequest, AuthRequest, EventRequest, ForceLeaveRequest, JoinRequest,
    MembersRequest, FilteredMembersRequest, TagsRequest, StreamRequest, MonitorRequest, StopRequest,
    LeaveRequest, QueryRequest, RespondRequest, InstallKeyRequest, UseKeyRequest, RemoveKeyRequest,
    ListKeysRequest, StatsRequest, CoordinateRequest, ExplainRequest, ReachRequest, ServicesRequest,
    MaintenanceRequest, StateRequest, UpdateStateRequest, WatchStateRequest, NextStateRequest>;

struct Request {
  std::uint64_t seq = 0;
  RequestBody body{};
};

}  // namespace gossipod::app::agent::rpc
