// The messages of Serf's RPC. Each request and each response is a header, and a body if its command
// has one; the records of a stream are further responses to the request that began it.
#pragma once

#include <gossipod/serf/types.h>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/agent/rpc/codec.h"

namespace gossipod::app::agent::rpc {

inline constexpr std::int64_t protocol_version = 1;

// After these errors no body follows; after all others it does.
inline constexpr std::string_view handshake_required = "Handshake required";
inline constexpr std::string_view auth_required = "Authentication required";
inline constexpr std::string_view unsupported_command = "Unsupported command";

using Strings = std::vector<std::string>;
using KeyCounts = std::map<std::string, std::int64_t>;

struct RequestHeader {
  std::string command{};
  std::uint64_t seq = 0;
  static void fields(auto& self, auto visit) {
    visit("Command", self.command);
    visit("Seq", self.seq);
  }
};

struct ResponseHeader {
  std::uint64_t seq = 0;
  std::string error{};
  static void fields(auto& self, auto visit) {
    visit("Seq", self.seq);
    visit("Error", self.error);
  }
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
  static void fields(auto& self, auto visit) {
    visit("Name", self.name);
    visit("Addr", self.address);
    visit("Port", self.port);
    visit("Tags", self.tags);
    visit("Status", self.status);
    visit("ProtocolMin", self.protocol_min);
    visit("ProtocolMax", self.protocol_max);
    visit("ProtocolCur", self.protocol_current);
    visit("DelegateMin", self.delegate_min);
    visit("DelegateMax", self.delegate_max);
    visit("DelegateCur", self.delegate_current);
  }
};

struct MembersResponse {
  std::vector<MemberRecord> members{};
  static void fields(auto& self, auto visit) { visit("Members", self.members); }
};

struct JoinResponse {
  std::int64_t contacted = 0;
  static void fields(auto& self, auto visit) { visit("Num", self.contacted); }
};

struct KeyResponse {
  std::map<std::string, std::string> messages{};
  std::optional<KeyCounts> keys{};
  std::int64_t nodes = 0;
  std::int64_t errors = 0;
  std::int64_t responses = 0;
  Omittable<KeyCounts> primary_keys{};  // not in Serf
  static void fields(auto& self, auto visit) {
    visit("Messages", self.messages);
    visit("Keys", self.keys);
    visit("NumNodes", self.nodes);
    visit("NumErr", self.errors);
    visit("NumResp", self.responses);
    visit("PrimaryKeys", self.primary_keys);
  }
};

using StatsResponse = std::map<std::string, std::map<std::string, std::string>>;

struct CoordinateRecord {
  std::optional<std::vector<double>> vec{};
  double error = 0;
  double adjustment = 0;
  double height = 0;
  static void fields(auto& self, auto visit) {
    visit("Vec", self.vec);
    visit("Error", self.error);
    visit("Adjustment", self.adjustment);
    visit("Height", self.height);
  }
};

struct CoordinateResponse {
  CoordinateRecord coordinate{};
  bool known = false;
  static void fields(auto& self, auto visit) {
    visit("Coord", self.coordinate);
    visit("Ok", self.known);
  }
};

struct EventRecord {
  std::string event{};
  Omittable<std::vector<MemberRecord>> members{};  // member-*
  Omittable<std::uint64_t> id{};                   // query
  Omittable<std::uint64_t> ltime{};                // user, query
  Omittable<std::string> name{};                   // user, query
  Omittable<Blob> payload{};                       // user, query
  Omittable<bool> coalesce{};                      // user
  static void fields(auto& self, auto visit) {
    visit("Event", self.event);
    visit("Members", self.members);
    visit("ID", self.id);
    visit("LTime", self.ltime);
    visit("Name", self.name);
    visit("Payload", self.payload);
    visit("Coalesce", self.coalesce);
  }
};

struct LogRecord {
  std::string line{};
  static void fields(auto& self, auto visit) { visit("Log", self.line); }
};

struct QueryRecord {
  std::string type{};  // "ack", "response", and at last "done"
  std::string from{};
  Blob payload{};
  static void fields(auto& self, auto visit) {
    visit("Type", self.type);
    visit("From", self.from);
    visit("Payload", self.payload);
  }
};

// --- Requests

struct HandshakeRequest {
  static constexpr std::string_view command = "handshake";
  using Response = NoBody;
  std::int64_t version = 0;
  static void fields(auto& self, auto visit) { visit("Version", self.version); }
};

struct AuthRequest {
  static constexpr std::string_view command = "auth";
  using Response = NoBody;
  std::string token{};
  static void fields(auto& self, auto visit) { visit("AuthKey", self.token); }
};

struct EventRequest {
  static constexpr std::string_view command = "event";
  using Response = NoBody;
  std::string name{};
  Blob payload{};
  bool coalesce = false;
  static void fields(auto& self, auto visit) {
    visit("Name", self.name);
    visit("Payload", self.payload);
    visit("Coalesce", self.coalesce);
  }
};

struct ForceLeaveRequest {
  static constexpr std::string_view command = "force-leave";
  using Response = NoBody;
  std::string node{};
  bool prune = false;
  static void fields(auto& self, auto visit) {
    visit("Node", self.node);
    visit("Prune", self.prune);
  }
};

struct JoinRequest {
  static constexpr std::string_view command = "join";
  using Response = JoinResponse;
  Strings seeds{};
  bool replay = false;
  static void fields(auto& self, auto visit) {
    visit("Existing", self.seeds);
    visit("Replay", self.replay);
  }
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
  static void fields(auto& self, auto visit) {
    visit("Tags", self.tags);
    visit("Status", self.status);
    visit("Name", self.name);
  }
};

struct TagsRequest {
  static constexpr std::string_view command = "tags";
  using Response = NoBody;
  serf::Tags set{};
  std::optional<Strings> remove{};
  static void fields(auto& self, auto visit) {
    visit("Tags", self.set);
    visit("DeleteTags", self.remove);
  }
};

struct StreamRequest {
  static constexpr std::string_view command = "stream";
  using Response = NoBody;
  std::string filter{};
  static void fields(auto& self, auto visit) { visit("Type", self.filter); }
};

struct MonitorRequest {
  static constexpr std::string_view command = "monitor";
  using Response = NoBody;
  std::string level{};
  static void fields(auto& self, auto visit) { visit("LogLevel", self.level); }
};

struct StopRequest {
  static constexpr std::string_view command = "stop";
  using Response = NoBody;
  std::uint64_t seq = 0;
  static void fields(auto& self, auto visit) { visit("Stop", self.seq); }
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
  static void fields(auto& self, auto visit) {
    visit("FilterNodes", self.nodes);
    visit("FilterTags", self.tags);
    visit("RequestAck", self.acks);
    visit("RelayFactor", self.relay_factor);
    visit("Timeout", self.timeout_ns);
    visit("Name", self.name);
    visit("Payload", self.payload);
  }
};

struct RespondRequest {
  static constexpr std::string_view command = "respond";
  using Response = NoBody;
  std::uint64_t id = 0;
  Blob payload{};
  static void fields(auto& self, auto visit) {
    visit("ID", self.id);
    visit("Payload", self.payload);
  }
};

struct InstallKeyRequest {
  static constexpr std::string_view command = "install-key";
  using Response = KeyResponse;
  std::string key{};
  static void fields(auto& self, auto visit) { visit("Key", self.key); }
};

struct UseKeyRequest {
  static constexpr std::string_view command = "use-key";
  using Response = KeyResponse;
  std::string key{};
  Omittable<bool> force{};  // not in Serf
  static void fields(auto& self, auto visit) {
    visit("Key", self.key);
    visit("Force", self.force);
  }
};

struct RemoveKeyRequest {
  static constexpr std::string_view command = "remove-key";
  using Response = KeyResponse;
  std::string key{};
  static void fields(auto& self, auto visit) { visit("Key", self.key); }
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
  static void fields(auto& self, auto visit) { visit("Node", self.node); }
};

// Two of our own. They are answered with what the JSON interface has.
struct JsonResponse {
  std::string json{};
  static void fields(auto& self, auto visit) { visit("JSON", self.json); }
};

struct ExplainRequest {
  static constexpr std::string_view command = "gossipod-explain";
  using Response = JsonResponse;
  std::string node{};
  static void fields(auto& self, auto visit) { visit("Node", self.node); }
};

struct ReachRequest {
  static constexpr std::string_view command = "gossipod-reach";
  using Response = JsonResponse;
  Strings nodes{};
  static void fields(auto& self, auto visit) { visit("Nodes", self.nodes); }
};

// Whether it has a body nobody knows, so nothing behind it can be read.
struct UnknownRequest : NoBody {};

using RequestBody =
    std::variant<UnknownRequest, HandshakeRequest, AuthRequest, EventRequest, ForceLeaveRequest,
                 JoinRequest, MembersRequest, FilteredMembersRequest, TagsRequest, StreamRequest,
                 MonitorRequest, StopRequest, LeaveRequest, QueryRequest, RespondRequest,
                 InstallKeyRequest, UseKeyRequest, RemoveKeyRequest, ListKeysRequest, StatsRequest,
                 CoordinateRequest, ExplainRequest, ReachRequest>;

struct Request {
  std::uint64_t seq = 0;
  RequestBody body{};
};

}  // namespace gossipod::app::agent::rpc
