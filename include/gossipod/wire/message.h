// The messages, as plain structs: views into the packet or stream they were decoded from.
//
// memberlist's wire, protocol versions 1 to 5. Keys, types and order of fields are drawn in
// docs/wire.md. A byte field with a null data() was, or will be, nil (see bytes.h).
#pragma once

#include <gossipod/bytes.h>
#include <gossipod/numbers.h>

#include <cstdint>
#include <string_view>
#include <variant>

namespace gossipod::wire {

enum class Type : std::uint8_t {
  ping = 0,
  indirect_ping = 1,
  ack = 2,
  suspect = 3,
  alive = 4,
  dead = 5,
  push_pull = 6,
  compound = 7,
  user = 8,
  compressed = 9,
  encrypted = 10,  // streams only; a sealed packet has no type byte
  nack = 11,
  crc = 12,
  error = 13,
  label = 244,
};

struct Ping {
  SequenceNumber sequence{};
  std::string_view node{};  // whom we think we ping; empty: anyone
  Bytes source_address{};   // optional, with port and name: where the ack goes
  std::uint16_t source_port = 0;
  std::string_view source_node{};
  // Ours: what the sender believes of everybody, in 4 bytes, and the ids of the broadcasts that it
  // has heard lately, 4 bytes each.
  Bytes digest{};
  Bytes broadcasts{};
  std::uint8_t keep = 0;    // ours, on a stream: 1: let it stay open, in silence
  std::uint8_t uptime = 0;  // ours: 1: the ack is to carry the uptime of its sender
  Bytes state_digest{};     // gossipod: 8 bytes that summarize the sender's replicated maps
  Bytes state_request{};    // gossipod, on a stream: a pull of replicated maps
  Bytes ends{};  // gossipod, with `keep`: both endpoints of the stream, the sender's first
  // gossipod: the sender's multicast session. On a stream it also requests Ack::multicast.
  std::uint64_t session = 0;
  std::uint8_t framing = 0;  // gossipod, on a stream: 1: the sender wants a packet connection
};

struct IndirectPing {
  SequenceNumber sequence{};
  Bytes target{};
  std::uint16_t port = 0;  // 0: the receiver's own bind port
  std::string_view node{};
  bool nack = false;  // tell me if it does not answer
  Bytes source_address{};
  std::uint16_t source_port = 0;
  std::string_view source_node{};
  Bytes digest{};            // as in a ping
  std::uint8_t refusal = 0;  // ours: 1: ask by stream too, and tell me at once if that is refused
  std::uint8_t asks_support = 0;  // gossipod: 1: report whether the target has multicast
};

struct Ack {
  SequenceNumber sequence{};
  Bytes payload{};
  // Ours, to a ping with them: as there, but a digest of one byte is the same as that of the ping,
  // and ids are there only if the sender lacks one of the ping's; one of zeros: it has none.
  Bytes digest{};
  Bytes broadcasts{};
  std::uint8_t keep = 0;  // as in a ping: it stays open; 2: and both sides see the same `ends`
  // Ours, if the ping asked for it: milliseconds since the sender started, at least 1.
  std::int64_t uptime = 0;
  std::uint8_t state_match = 0;  // gossipod, to a ping with a state digest: 1: equal; 2: different
  Bytes state_response{};        // gossipod, on a stream: the response to a pull
  std::uint8_t multicast = 0;    // gossipod, on request: 1: it has multicast; 2: it has none
  std::uint8_t framing = 0;      // gossipod, on request: 1: it accepts packet connections
};

struct Nack {
  SequenceNumber sequence{};
  // Ours: this is no nack, but says that the user message behind it in the same packet is a
  // broadcast, and which one: for everybody, so to be passed on, once. 0: a nack. Others skip the
  // field, and find that they wait for no such nack.
  std::int64_t broadcast = 0;
  Bytes digest{};  // as in an ack
  // Says the same as `broadcast` in fewer bytes: an id of 31 bits. With it the message has nothing
  // else.
  std::int64_t broadcast_id = 0;
  // Ours: 1: its host refused me too; 2: so it did, but an idle stream of mine to it stands.
  std::uint8_t refused = 0;
  // gossipod: the message is no nack, but carries a frame of the multicast protocol.
  Bytes frame{};
  // gossipod: the same for a frame of replicated state.
  Bytes state_frame{};
  // gossipod, with `broadcast` or `broadcast_id`: milliseconds since the broadcast was sent, plus
  // one. With it the message has nothing else.
  std::uint32_t age = 0;
  Bytes message_id{};  // gossipod, with `age`: the broadcast's place in its multicast session
  // gossipod: the name of the origin of a broadcast or a frame. Otherwise the message announces the
  // sender of the message with the number `announced`, or with 0 that of the next datagram.
  std::string_view sender_name{};
  std::int64_t announced = 0;
  // gossipod, with the `frame` of an ack: how many frames were lost, modulo 256.
  std::uint8_t lost_frames = 0;
};

struct Suspect {
  Incarnation incarnation{};
  std::string_view node{};
  std::string_view from{};
};

struct Alive {
  Incarnation incarnation{};
  std::string_view node{};
  Bytes address{};
  std::uint16_t port = 0;
  Bytes metadata{};
  Bytes versions{};  // six, or what the peer sent
};

struct Dead {
  Incarnation incarnation{};
  std::string_view node{};
  std::string_view from{};  // equal to node: it left
  // gossipod, in a leave: 1: the member was removed, or the leave is old or second-hand.
  std::uint8_t removed = 0;
  // The value of `removed` if the sender doubts the leave itself, and has not checked it yet.
  static constexpr std::uint8_t unchecked = 2;
};

struct User {  // in a packet: the bytes after the type byte; on a stream: after the header
  Bytes payload{};
  std::string_view sender_name{};  // gossipod: from the packet's trailer or the stream's header
};

struct ErrorReply {  // streams only
  std::string_view text{};
};

// One line of a push-pull.
struct Record {
  std::string_view name{};
  Bytes address{};
  std::uint16_t port = 0;
  Bytes metadata{};
  Incarnation incarnation{};
  std::int64_t state = 0;  // MemberState, or anything: such a record is ignored
  Bytes versions{};
};

// gossipod's extensions to the push-pull header. Zero or empty values are not sent.
struct SyncFields {
  // 1: the sender supports these fields. 2: so does every member, and all have just started.
  std::uint8_t level = 0;
  std::uint32_t next = 0;    // the position at which the sender's member list ends
  std::uint32_t since = 0;   // request: send only the members from this position on
  std::uint32_t digest = 0;  // as in a ping; request: send no members if it matches
};

// A whole push-pull message: validated, its records decoded again as they are asked for.
class PushPull {
 public:
  PushPull() = default;
  // `records` are `count` encoded records that decode without error.
  PushPull(bool join, std::size_t count, Bytes records, Bytes user_state,
           const SyncFields& sync = {})
      : join_{join}, count_{count}, records_{records}, user_state_{user_state}, sync_{sync} {}

  [[nodiscard]] bool join() const { return join_; }
  [[nodiscard]] std::size_t size() const { return count_; }
  [[nodiscard]] Bytes encoded_records() const { return records_; }
  [[nodiscard]] Bytes user_state() const { return user_state_; }
  [[nodiscard]] const SyncFields& sync() const { return sync_; }

 private:
  bool join_ = false;
  std::size_t count_ = 0;
  Bytes records_;
  Bytes user_state_;
  SyncFields sync_;
};

// What a packet carries, and what a stream carries.
using Message = std::variant<Ping, IndirectPing, Ack, Nack, Suspect, Alive, Dead, User>;
using StreamMessage = std::variant<Ping, Ack, PushPull, User, ErrorReply>;

}  // namespace gossipod::wire
