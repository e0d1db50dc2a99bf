// The frames of the multicast protocol. The bytes are the examples of docs/wire.md.
#include "wire/multicast_frame.h"

#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <vector>

#include "golden/vectors.h"
#include "wire/codec.h"
#include "wire/message_id.h"
#include "wire/name_trailer.h"
#include "wire/walk.h"

namespace gossipod::wire {
namespace {

Endpoint frame_host(int last) {
  return Endpoint::from_ip("10.0.0." + std::to_string(last), 7946).value_or(Endpoint{});
}

golden::Octets golden_frame(std::string_view name) {
  const golden::Json file = golden::load("multicast.json");
  for (const golden::Json& one : file["cases"]) {
    if (one["name"].get<std::string>() == name) return golden::octets(one);
  }
  ADD_FAILURE() << "no such case: " << name;
  return {};
}

// The frame inside a written message, as the decoder of nacks finds it.
std::vector<std::uint8_t> frame_in(const std::vector<std::uint8_t>& buffer, std::size_t size) {
  EXPECT_EQ(buffer[0], static_cast<std::uint8_t>(Type::nack));
  Reader in{Bytes{buffer}.first(size).subspan(1)};
  Nack nack;
  EXPECT_TRUE(decode(in, nack));
  return {nack.frame.begin(), nack.frame.end()};
}

template <class F>
F decoded_as(const std::vector<std::uint8_t>& bytes) {
  const auto frame = decode_frame(bytes);
  const F* const found = frame ? std::get_if<F>(&*frame) : nullptr;
  EXPECT_NE(found, nullptr);
  return found != nullptr ? *found : F{};
}

AckFrame example_ack() {
  return {.session = 0x1234,
          .token = 3,
          .serial = 7,
          .time_ms = 9,
          .window = 48,
          .next = 5,
          .ranges = {{{{5}, {7}}, {{10}, {11}}}},
          .range_count = 2};
}

template <class M>
std::string sender_in(Bytes packet) {
  std::vector<std::uint8_t> scratch;
  Counters counters;
  Reporter reporter{nullptr, &counters};
  const auto message = Walk{packet, scratch, reporter}.next();
  return message ? std::string{std::get<M>(*message).sender_name} : "no message";
}

TEST(SenderNames, TrailersMatchTheGoldenBytes) {
  golden::Octets packet{8, 'h', 'i'};
  packet.resize(11);
  EXPECT_EQ(append_name_trailer(packet, 3, {"ab"}), 0U);
  EXPECT_EQ(append_name_trailer(packet, 3, {"a"}), 11U);
  EXPECT_EQ(packet, golden_frame("named datagram"));
  EXPECT_EQ(sender_in<User>(packet), "a");
  for (const std::size_t size : {7U, 9U, 10U})
    EXPECT_EQ(sender_in<User>(Bytes{packet}.first(size)), "");
  packet.resize(append_name_trailer(packet, 7, {announced_name}));
  EXPECT_EQ(packet, golden_frame("announced datagram"));
  EXPECT_EQ(sender_in<User>(packet), announced_name);
  packet.resize(append_name_trailer(packet, 0, {"a", 7}));
  EXPECT_EQ(packet, golden_frame("announcement"));
  EXPECT_EQ(sender_in<Nack>(packet), "a");
}

TEST(SenderNames, FieldsMatchTheGoldenBytes) {
  golden::Octets bytes(20);
  Writer out{bytes};
  encode(out, UserHeader{2, "a"});
  out.raw(as_bytes("hi"));
  EXPECT_EQ(bytes, golden_frame("named reliable message"));
  FrameWriter frame{bytes, std::nullopt};
  frame.write_encoded(as_bytes("hi"), "a");
  bytes.resize(frame.finish());
  EXPECT_EQ(bytes, golden_frame("named frame"));
  EXPECT_EQ(sender_in<Nack>(bytes), "a");
}

TEST(MulticastFrame, LostFramesTravelBesideAnAckAndPaddingIsIgnored) {
  golden::Octets packet(100);
  FrameWriter writer{packet, std::nullopt};
  AckFrame ack = example_ack();
  ack.lost_frames = 200;
  writer.write(ack);
  packet.resize(writer.finish());
  EXPECT_EQ(packet, golden_frame("ack with lost frames"));

  packet.resize(packet.size() + 20);
  Reader in{Bytes{packet}.subspan(1)};
  Nack nack;
  ASSERT_TRUE(decode(in, nack));
  EXPECT_EQ(nack.lost_frames, 200);
  EXPECT_EQ(frame_in(packet, packet.size()), golden_frame("ack"));
}

TEST(MulticastFrame, TheShortcutsForPlainMessagesChangeNoByte) {
  for (const std::uint32_t age_ms : {0U, 127U, 128U, 255U, 256U, 65'535U, 65'536U}) {
    for (const std::size_t size : {0U, 1U, 255U, 256U, 900U}) {
      const golden::Octets payload(size, 7);
      const auto written = [&](bool plain) {
        golden::Octets packet(2'000);
        FrameWriter writer{packet, std::nullopt};
        writer.write(DataFrame{.origin = *Endpoint::from_ip("10.0.0.1", 1)});
        for (const MessageIndex index : {0U, 127U}) {
          if (plain && writer.add_plain(index, Content::layer, age_ms, payload)) continue;
          EXPECT_TRUE(writer.add({index, Content::layer, age_ms, 0, 0, 0, payload}));
        }
        return frame_in(packet, writer.finish());
      };
      const golden::Octets frame = written(true);
      ASSERT_EQ(frame, written(false));
      MessagePieces pieces{decoded_as<DataFrame>(frame)};
      for (const MessageIndex index : {0U, 127U}) {
        const MessagePiece piece = pieces.next().value_or(MessagePiece{.index = 1});
        EXPECT_EQ(piece.index, index);
        EXPECT_EQ(piece.age_ms, age_ms);
        EXPECT_EQ(piece.size, size);
        EXPECT_EQ(golden::Octets(piece.bytes.begin(), piece.bytes.end()), payload);
      }
      EXPECT_FALSE(pieces.next());
    }
  }
}

TEST(MulticastFrame, DataMatchesTheGoldenBytes) {
  std::vector<std::uint8_t> buffer(100);
  FrameWriter writer{buffer, std::nullopt};
  writer.write(DataFrame{.session = 0x1234,
                         .origin = frame_host(1),
                         .token = 3,
                         .serial = 7,
                         .time_ms = 9,
                         .base = 5,
                         .floor = 5,
                         .sent = 5,
                         .stable = 4});
  EXPECT_EQ(writer.add({.index = 5, .age_ms = 2, .bytes = as_bytes("hi")}), 2U);
  writer.request_ack();
  const auto expected = golden_frame("data");
  EXPECT_EQ(frame_in(buffer, writer.finish()), expected);

  const auto frame = decoded_as<DataFrame>(expected);
  EXPECT_TRUE(frame.wants_ack && !frame.relayed && !frame.from_peer);
  EXPECT_EQ(frame.origin, frame_host(1));
  EXPECT_EQ(frame.time_ms, 9U);
  EXPECT_EQ(std::tuple(frame.session, frame.token, frame.serial), std::tuple(0x1234U, 3U, 7U));
  EXPECT_EQ(std::tuple(frame.base, frame.floor, frame.sent, frame.stable),
            std::tuple(5U, 5U, 5U, 4U));
  MessagePieces pieces{frame};
  const MessagePiece piece = pieces.next().value_or(MessagePiece{});
  EXPECT_EQ(std::tuple(piece.index, piece.age_ms, as_text(piece.bytes)), std::tuple(5U, 2U, "hi"));
  EXPECT_FALSE(pieces.next());
}

TEST(MulticastFrame, CoverageMatchesTheGoldenBytes) {
  for (const auto& [name, coverage] :
       {std::pair{"data with complete coverage", Coverage::complete},
        std::pair{"data with incomplete coverage", Coverage::incomplete},
        std::pair{"data for a newcomer", Coverage::unknown}}) {
    const auto expected = golden_frame(name);
    const auto frame = decoded_as<DataFrame>(expected);
    EXPECT_EQ(frame.coverage, coverage);
    std::vector<std::uint8_t> buffer(100);
    FrameWriter writer{buffer, std::nullopt};
    writer.write(frame);
    EXPECT_EQ(frame_in(buffer, writer.finish()), expected);
  }
  EXPECT_EQ(decoded_as<DataFrame>(golden_frame("data")).coverage, Coverage::unknown);
}

TEST(MulticastFrame, TheAddressedFlagMatchesTheGoldenBytes) {
  const auto check = [](const auto& frame, std::string_view name) {
    EXPECT_TRUE(frame.addressed);
    std::vector<std::uint8_t> buffer(100);
    FrameWriter writer{buffer, std::nullopt};
    writer.write(frame);
    EXPECT_EQ(frame_in(buffer, writer.finish()), golden_frame(name));
  };
  check(decoded_as<DataFrame>(golden_frame("addressed data")), "addressed data");
  check(decoded_as<AckFrame>(golden_frame("addressed ack")), "addressed ack");
  EXPECT_FALSE(decoded_as<DataFrame>(golden_frame("data")).addressed);
}

TEST(MulticastFrame, OlderReleasesSeeNoLossInAFrameForANewcomer) {
  auto bytes = golden_frame("data for a newcomer");
  const auto frame = decoded_as<DataFrame>(bytes);
  EXPECT_EQ(std::tuple(frame.to_newcomer, frame.base, frame.floor, frame.lost_age_ms),
            std::tuple(true, 0U, 5U, 6000U));

  bytes[1] = 0;  // the flag that they ignore
  const auto as_older = decoded_as<DataFrame>(bytes);
  EXPECT_EQ(std::tuple(as_older.base, as_older.floor, as_older.sent), std::tuple(4U, 4U, 5U));
  const auto piece = MessagePieces{as_older}.next().value_or(MessagePiece{});
  EXPECT_EQ(std::tuple(piece.index, piece.content), std::tuple(4U, Content::expired));
}

TEST(MulticastFrame, AMessageIdMatchesTheGoldenBytes) {
  const auto bytes = golden_frame("message ID");
  EXPECT_EQ(encode_message_id({0x1234, 5, frame_host(1)}), as_text(bytes));
  const MessageId id = decode_message_id(bytes).value_or(MessageId{});
  EXPECT_EQ(std::tuple(id.session, id.index, id.origin), std::tuple(0x1234U, 5U, frame_host(1)));
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_FALSE(decode_message_id(Bytes{bytes}.first(size))) << size;
  }
}

// Decodes the golden message, and expects the same bytes from encoding it.
template <class M>
M round_trip(const golden::Octets& bytes) {
  Reader in{Bytes{bytes}.subspan(1)};
  M message;
  EXPECT_TRUE(decode(in, message));
  golden::Octets buffer(100);
  Writer out{buffer};
  encode(out, message);
  buffer.resize(out.size());
  EXPECT_EQ(buffer, bytes);
  return message;
}

TEST(MulticastFrame, MarkersAndTheSupportFlagMatchTheGoldenBytes) {
  const auto short_marker = round_trip<Nack>(golden_frame("short marker"));
  EXPECT_EQ(std::tuple(short_marker.age, short_marker.broadcast_id), std::tuple(5U, 0x12345678));
  const auto long_marker = round_trip<Nack>(golden_frame("long marker"));
  EXPECT_EQ(std::tuple(long_marker.age, long_marker.broadcast), std::tuple(5U, 0x1234567800000001));
  const auto with_id = golden_frame("marker with an ID");
  EXPECT_TRUE(decode_message_id(round_trip<Nack>(with_id).message_id));
  EXPECT_EQ(round_trip<Ack>(golden_frame("ack with support")).multicast, 1U);
}

TEST(MulticastFrame, AckAndRelayMatchTheGoldenBytes) {
  std::vector<std::uint8_t> buffer(100);
  FrameWriter direct{buffer, std::nullopt};
  direct.write(example_ack());
  EXPECT_EQ(frame_in(buffer, direct.finish()), golden_frame("ack"));
  FrameWriter relayed{buffer, frame_host(2)};
  relayed.write(example_ack());
  const auto expected = golden_frame("relay");
  EXPECT_EQ(frame_in(buffer, relayed.finish()), expected);

  const auto relay = decoded_as<RelayFrame>(expected);
  EXPECT_EQ(relay.to, frame_host(2));
  const auto ack = decoded_as<AckFrame>({relay.inner.begin(), relay.inner.end()});
  EXPECT_EQ(std::tuple(ack.next, ack.window, ack.range_count), std::tuple(5U, 48U, 2U));
  EXPECT_EQ(ack.ranges, example_ack().ranges);
}

TEST(MulticastFrame, AnAckWithOffsetsMatchesTheGoldenBytes) {
  AckFrame ack = example_ack();
  ack.has_offsets = true;
  ack.ranges = {{{{5, 400}, {5, 800}}, {{5, 1'200}, {7}}}};
  std::vector<std::uint8_t> buffer(100);
  FrameWriter writer{buffer, std::nullopt};
  writer.write(ack);
  const auto expected = golden_frame("ack with offsets");
  EXPECT_EQ(frame_in(buffer, writer.finish()), expected);
  EXPECT_TRUE(decoded_as<AckFrame>(expected).has_offsets);
  EXPECT_EQ(decoded_as<AckFrame>(expected).ranges, ack.ranges);
}

TEST(MulticastFrame, AnAckWithAnOldMessageMatchesTheGoldenBytes) {
  AckFrame ack = example_ack();
  ack.old = {.index = 4, .before_start_ms = 1'000};
  std::vector<std::uint8_t> buffer(100);
  FrameWriter writer{buffer, std::nullopt};
  writer.write(ack);
  const auto expected = golden_frame("ack with an old message");
  EXPECT_EQ(frame_in(buffer, writer.finish()), expected);
  EXPECT_EQ(decoded_as<AckFrame>(expected).old, ack.old);
  EXPECT_EQ(decoded_as<AckFrame>(expected).ranges, ack.ranges);
}

TEST(MulticastFrame, AnAckIsCutToTheRangesThatFit) {
  AckFrame ack = example_ack();
  ack.has_offsets = true;
  for (ack.range_count = 0; ack.range_count < AckFrame::ranges_max; ++ack.range_count) {
    const MessageIndex index = 1'000 * (ack.range_count + 1);
    ack.ranges[ack.range_count] = {{index, 50'000}, {index + 500, 60'000}};
  }
  for (std::size_t room = 20; room < 250; ++room) {
    std::vector<std::uint8_t> buffer(room);
    FrameWriter writer{buffer, std::nullopt};
    writer.write(ack);
    const std::size_t bytes = writer.finish();
    ASSERT_GT(bytes, 0U) << room;
    const auto cut = decoded_as<AckFrame>(frame_in(buffer, bytes));
    EXPECT_TRUE(std::ranges::equal(cut.missing(), ack.missing().first(cut.range_count)));
    EXPECT_TRUE(cut.range_count == ack.range_count || room - bytes < 12) << room;
  }
}

TEST(MulticastFrame, ALongMessageIsSplitAndNoFrameExceedsItsBuffer) {
  std::string message;
  for (int i = 0; i < 300; ++i) message += std::to_string(i);
  for (std::size_t room = 50; room < 400; ++room) {
    std::string received;
    for (std::uint32_t offset = 0; offset < message.size();) {
      std::vector<std::uint8_t> buffer(room);
      FrameWriter writer{buffer, std::nullopt};
      writer.write(DataFrame{.origin = frame_host(1)});
      const std::uint32_t rest =
          writer.add({.lifetime_ms = 1000, .bytes = as_bytes(message)}, offset).value_or(0);
      ASSERT_GT(rest, offset);
      const auto bytes = frame_in(buffer, writer.finish());
      const MessagePiece piece =
          MessagePieces{decoded_as<DataFrame>(bytes)}.next().value_or(MessagePiece{});
      ASSERT_EQ(std::tuple(piece.offset, piece.size, piece.lifetime_ms),
                std::tuple(offset, message.size(), 1000U));
      received += as_text(piece.bytes);
      offset = rest;
    }
    ASSERT_EQ(received, message);
  }
}

TEST(MulticastFrame, MalformedFramesAreRejectedWhole) {
  for (const std::string_view hex : {
           "",
           "03",                                                          // unknown type
           "0001cd1234a40a000001cd1f0a03070905010000000002c40268",        // truncated message
           "0001cd1234a30a0000cd1f0a03070905010000",                      // address of 3 bytes
           "0001cd1234a40a000001cd1f0a03070905060000",                    // stable before 0
           "0001cd1234a40a000001cd1f0a03070905010000030002c4026869",      // unknown content
           "0001cd1234a40a000001cd1f0a030709050100000800020302c4026869",  // fragment past the end
           "0100cd12340307093005000203",                                  // half a range
           "0104cd1234030709300500090008",            // a range that runs backwards
           "02a40a000002cd1f0a",                      // nothing to relay
           "02a40a000002cd1f0a0100cd1234",            // relay of a truncated ack
           "02a40a000002cd1f0a02a40a000002cd1f0a01",  // nested relay
       }) {
    EXPECT_FALSE(decode_frame(golden::unhex(hex))) << hex;
  }
}

}  // namespace
}  // namespace gossipod::wire
