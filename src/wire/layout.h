// The fields of each memberlist message that is a msgpack map, in the order of its array form.
// Extensions are the fields that only gossipod sends.
#pragma once

#include "wire/codec.h"
#include "wire/struct_codec.h"

namespace gossipod::wire {

template <>
inline constexpr auto fields_of<Ping> =
    std::tuple{field("SeqNo", &Ping::sequence),
               field("Node", &Ping::node),
               field("SourceAddr", &Ping::source_address, Presence::omit_zero),
               field("SourcePort", &Ping::source_port, Presence::omit_zero),
               field("SourceNode", &Ping::source_node, Presence::omit_zero),
               field("D", &Ping::digest, Presence::extension),
               field("H", &Ping::broadcasts, Presence::extension),
               field("Keep", &Ping::keep, Presence::extension),
               field("Uptime", &Ping::uptime, Presence::extension),
               field("S", &Ping::state_digest, Presence::extension),
               field("P", &Ping::state_request, Presence::extension),
               field("E", &Ping::ends, Presence::extension),
               field("G", &Ping::session, Presence::extension),
               field("T", &Ping::framing, Presence::extension)};

template <>
inline constexpr auto fields_of<IndirectPing> =
    std::tuple{field("SeqNo", &IndirectPing::sequence),
               field("Target", &IndirectPing::target),
               field("Port", &IndirectPing::port),
               field("Node", &IndirectPing::node),
               field("Nack", &IndirectPing::nack),
               field("SourceAddr", &IndirectPing::source_address, Presence::omit_zero),
               field("SourcePort", &IndirectPing::source_port, Presence::omit_zero),
               field("SourceNode", &IndirectPing::source_node, Presence::omit_zero),
               field("D", &IndirectPing::digest, Presence::extension),
               field("Refusal", &IndirectPing::refusal, Presence::extension),
               field("M", &IndirectPing::asks_support, Presence::extension)};

template <>
inline constexpr auto fields_of<Ack> =
    std::tuple{field("SeqNo", &Ack::sequence),
               field("Payload", &Ack::payload),
               field("D", &Ack::digest, Presence::extension),
               field("H", &Ack::broadcasts, Presence::extension),
               field("Keep", &Ack::keep, Presence::extension),
               field("Uptime", &Ack::uptime, Presence::extension),
               field("S", &Ack::state_match, Presence::extension),
               field("K", &Ack::state_response, Presence::extension),
               field("M", &Ack::multicast, Presence::extension),
               field("T", &Ack::framing, Presence::extension)};

template <>
inline constexpr auto fields_of<Nack> =
    std::tuple{field("SeqNo", &Nack::sequence),
               field("Broadcast", &Nack::broadcast, Presence::omit_zero),
               field("B", &Nack::broadcast_id, Presence::extension),
               field("D", &Nack::digest, Presence::extension),
               field("F", &Nack::frame, Presence::extension),
               field("Refused", &Nack::refused, Presence::extension),
               field("K", &Nack::state_frame, Presence::extension),
               field("A", &Nack::age, Presence::extension),
               field("I", &Nack::message_id, Presence::extension),
               field("N", &Nack::sender_name, Presence::extension),
               field("O", &Nack::announced, Presence::extension),
               field("L", &Nack::lost_frames, Presence::extension)};

// A nack that is none, and so has no sequence number.
struct BroadcastMark {
  std::int64_t number = 0;
  std::int64_t id = 0;
  std::uint32_t age = 0;
  Bytes message_id{};
  std::string_view sender_name{};
};
template <>
inline constexpr auto fields_of<BroadcastMark> =
    std::tuple{field("Broadcast", &BroadcastMark::number, Presence::omit_zero),
               field("B", &BroadcastMark::id, Presence::omit_zero),
               field("A", &BroadcastMark::age, Presence::omit_zero),
               field("I", &BroadcastMark::message_id, Presence::extension),
               field("N", &BroadcastMark::sender_name, Presence::extension)};

template <>
inline constexpr auto fields_of<Suspect> =
    std::tuple{field("Incarnation", &Suspect::incarnation), field("Node", &Suspect::node),
               field("From", &Suspect::from)};

template <>
inline constexpr auto fields_of<Alive> = std::tuple{field("Incarnation", &Alive::incarnation),
                                                    field("Node", &Alive::node),
                                                    field("Addr", &Alive::address),
                                                    field("Port", &Alive::port),
                                                    field("Meta", &Alive::metadata),
                                                    field("Vsn", &Alive::versions)};

template <>
inline constexpr auto fields_of<Dead> =
    std::tuple{field("Incarnation", &Dead::incarnation), field("Node", &Dead::node),
               field("From", &Dead::from), field("R", &Dead::removed, Presence::extension)};

template <>
inline constexpr auto fields_of<ErrorReply> = std::tuple{field("Error", &ErrorReply::text)};

template <>
inline constexpr auto fields_of<Compressed> =
    std::tuple{field("Algo", &Compressed::algorithm), field("Buf", &Compressed::packed)};

template <>
inline constexpr auto fields_of<PushPullHeader> =
    std::tuple{field("Nodes", &PushPullHeader::nodes),
               field("UserStateLen", &PushPullHeader::user_state_length),
               field("Join", &PushPullHeader::join),
               field("Sync", &PushPullHeader::sync, Presence::extension),
               field("Next", &PushPullHeader::next, Presence::extension),
               field("Since", &PushPullHeader::since, Presence::extension),
               field("Digest", &PushPullHeader::digest, Presence::extension)};

template <>
inline constexpr auto fields_of<Record> = std::tuple{field("Name", &Record::name),
                                                     field("Addr", &Record::address),
                                                     field("Port", &Record::port),
                                                     field("Meta", &Record::metadata),
                                                     field("Incarnation", &Record::incarnation),
                                                     field("State", &Record::state),
                                                     field("Vsn", &Record::versions)};

template <>
inline constexpr auto fields_of<UserHeader> =
    std::tuple{field("UserMsgLen", &UserHeader::length),
               field("N", &UserHeader::sender_name, Presence::extension)};

}  // namespace gossipod::wire
