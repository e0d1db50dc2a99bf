// What the golden vectors do not say about the codec.
#include "wire/codec.h"

#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <string>

#include "octets.h"

namespace gossipod::wire {
namespace {

const Octets address = octets("0a000002");
const Octets versions = octets("01 05 02 00 00 00");

Alive sample() {
  return {.incarnation = Incarnation{1},
          .node = "b",
          .address = address,
          .port = 7946,
          .metadata = {},
          .versions = versions};
}

TEST(Codec, KeysInAnyOrderAndRepeated) {
  const Octets body = octets(
      "8a a3 'Vsn' a6 010502000000 a4 'Node' a1 'x' a4 'Port' cd 1f0a a3 'new' 93 01 02 03 "
      "a4 'Addr' a4 0a000002 a4 'Node' a1 'b' ab 'Incarnation' 01 a4 'node' a1 'y' "
      "a4 'Meta' c0 a5 'Other' c3");
  Alive message;
  Reader in{body};
  ASSERT_TRUE(decode(in, message));
  EXPECT_EQ(in.consumed(), body.size());
  EXPECT_EQ(encoded(message), encoded(sample()));
}

TEST(Codec, OptionalFieldsInTheMiddleOfAnUnknownWorld) {
  const Octets body = octets(
      "86 a4 'Nack' c3 a4 'Node' a1 'b' a4 'Port' 05 a5 'SeqNo' 07 a4 'Some' c0 a6 'Target' a4 "
      "0a000002");
  IndirectPing message;
  Reader in{body};
  ASSERT_TRUE(decode(in, message));
  EXPECT_TRUE(message.nack);
  EXPECT_EQ(message.port, 5);
  EXPECT_EQ(message.target.size(), 4u);
  EXPECT_TRUE(message.source_node.empty());
}

TEST(Codec, QueriesForMulticastSupport) {
  EXPECT_EQ(encoded(IndirectPing{.target = address, .port = 5, .node = "b", .asks_support = 1}),
            octets("01 86 a1 'M' 01 a4 'Nack' c2 a4 'Node' a1 'b' a4 'Port' 05 a5 'SeqNo' 00 "
                   "a6 'Target' a4 0a000002"));
  const Octets ping = octets("00 83 a1 'G' cf fedcba9876543210 a4 'Node' a1 'b' a5 'SeqNo' 00");
  EXPECT_EQ(encoded(Ping{.node = "b", .session = 0xfedc'ba98'7654'3210}), ping);
  Ping read;
  Reader in{Bytes{ping}.subspan(1)};
  ASSERT_TRUE(decode(in, read));
  EXPECT_EQ(read.session, 0xfedc'ba98'7654'3210);
}

// What the detector says, in these bytes for ever; members of memberlist skip it.
TEST(Codec, RefusalsAndKeptStreams) {
  EXPECT_EQ(encoded(IndirectPing{.sequence = SequenceNumber{7},
                                 .target = address,
                                 .port = 5,
                                 .node = "b",
                                 .nack = true,
                                 .refusal = 1}),
            octets("01 86 a4 'Nack' c3 a4 'Node' a1 'b' a4 'Port' 05 a7 'Refusal' 01 a5 'SeqNo' 07 "
                   "a6 'Target' a4 0a000002"));
  const Octets nack = octets("0b 82 a7 'Refused' 01 a5 'SeqNo' cd 012c");
  EXPECT_EQ(encoded(Nack{.sequence = SequenceNumber{300}, .refused = 1}), nack);
  EXPECT_EQ(encoded(Ping{.sequence = SequenceNumber{7}, .node = "b", .keep = 1}),
            octets("00 83 a4 'Keep' 01 a4 'Node' a1 'b' a5 'SeqNo' 07"));
  const Octets ends = octets(
      "00000000000000000000ffff0a000001 c350 "
      "00000000000000000000ffff0a000002 1f0a");
  EXPECT_EQ(encoded(Ping{.sequence = SequenceNumber{7}, .node = "b", .keep = 1, .ends = ends}),
            octets("00 84 a1 'E' da 0024 00000000000000000000ffff0a000001 c350 "
                   "00000000000000000000ffff0a000002 1f0a a4 'Keep' 01 a4 'Node' a1 'b' "
                   "a5 'SeqNo' 07"));
  EXPECT_EQ(encoded(Ack{.sequence = SequenceNumber{7}, .keep = 1}),
            octets("02 83 a4 'Keep' 01 a7 'Payload' c0 a5 'SeqNo' 07"));
  Nack read;
  Reader in{Bytes{nack}.subspan(1)};
  ASSERT_TRUE(decode(in, read));
  EXPECT_EQ(read.refused, 1);
}

TEST(Codec, ARemovalIsAMarkedLeave) {
  const Octets dead =
      octets("05 84 a4 'From' a1 'b' ab 'Incarnation' 07 a4 'Node' a1 'b' a1 'R' 01");
  EXPECT_EQ(encoded(Dead{.incarnation = Incarnation{7}, .node = "b", .from = "b", .removed = 1}),
            dead);
  Dead read;
  Reader in{Bytes{dead}.subspan(1)};
  ASSERT_TRUE(decode(in, read));
  EXPECT_EQ(read.removed, 1);
}

TEST(Codec, UptimeIsAskedForAndAnswered) {
  const Octets ping = octets("00 83 a4 'Node' a1 'b' a5 'SeqNo' 07 a6 'Uptime' 01");
  EXPECT_EQ(encoded(Ping{.sequence = SequenceNumber{7}, .node = "b", .uptime = 1}), ping);
  Ping asked;
  Reader ping_in{Bytes{ping}.subspan(1)};
  ASSERT_TRUE(decode(ping_in, asked));
  EXPECT_EQ(asked.uptime, 1);

  const Octets ack = octets("02 83 a7 'Payload' c0 a5 'SeqNo' 07 a6 'Uptime' d1 1388");
  EXPECT_EQ(encoded(Ack{.sequence = SequenceNumber{7}, .uptime = 5000}), ack);
  Ack answered;
  Reader ack_in{Bytes{ack}.subspan(1)};
  ASSERT_TRUE(decode(ack_in, answered));
  EXPECT_EQ(answered.uptime, 5000);
}

TEST(Codec, IncrementalPushPullFields) {
  const Octets bytes = octets(
      "06 87 a6 'Digest' ce b6965f1d a4 'Join' c2 a4 'Next' cd 012c a5 'Nodes' 01 a5 'Since' 65 "
      "a4 'Sync' 02 ac 'UserStateLen' 00");
  EXPECT_EQ(encoded(PushPullHeader{
                .nodes = 1, .sync = 2, .next = 300, .since = 101, .digest = 0xb696'5f1d}),
            bytes);
  PushPullHeader header;
  Reader in{Bytes{bytes}.subspan(1)};
  ASSERT_TRUE(decode(in, header));
  EXPECT_EQ(encoded(header), bytes);
}

TEST(Codec, CompactRecord) {
  const Record record{.name = "b",
                      .address = address,
                      .port = 7946,
                      .metadata = as_bytes("m1"),
                      .incarnation = Incarnation{3},
                      .state = 1,
                      .versions = versions};
  const Octets bytes = octets("97 a1 'b' a4 0a000002 cd 1f0a a2 'm1' 03 01 a6 010502000000");
  Octets written(bytes.size());
  Writer out{written};
  encode_compact(out, record);
  EXPECT_TRUE(out.ok());
  EXPECT_EQ(written, bytes);
  Record read;
  Reader in{bytes};
  ASSERT_TRUE(decode(in, read));
  EXPECT_EQ(encoded(read), encoded(record));
}

TEST(Codec, DecodingStartsFromNothing) {
  Alive message = sample();
  const Octets empty = octets("80");
  Reader in{empty};
  ASSERT_TRUE(decode(in, message));
  EXPECT_EQ(message.node, "");
  EXPECT_EQ(message.address.data(), nullptr);
  EXPECT_EQ(message.incarnation, Incarnation{});
}

TEST(Codec, VariantsAreEncodedLikeWhatTheyHold) {
  const Message message = sample();
  EXPECT_EQ(encoded(message), encoded(sample()));
}

TEST(Codec, TheLongestAliveIsAsLongAsTheLimitsSay) {
  const Octets longest_address(16, 1);
  const Octets metadata(limits::metadata_bytes_max, 2);
  const std::string name(limits::name_bytes_max, 'n');
  const Alive longest{.incarnation = Incarnation{UINT32_MAX},
                      .node = name,
                      .address = longest_address,
                      .port = UINT16_MAX,
                      .metadata = metadata,
                      .versions = versions};
  EXPECT_EQ(encoded(longest).size(), encoded_size(longest));
  EXPECT_LE(encoded_size(longest), limits::alive_bytes_max);
}

TEST(Codec, RecordsComeOneAfterAnother) {
  const Octets b = encoded(Record{.name = "b", .address = address, .state = 1});
  const Octets c = encoded(Record{.name = "c", .address = address, .state = -7});
  const Octets all = b + c;
  Records records{PushPull{true, 2, all, {}}};
  const auto first = records.next();
  ASSERT_TRUE(first.has_value());
  EXPECT_EQ(first->name, "b");
  const auto second = records.next();
  ASSERT_TRUE(second.has_value());
  EXPECT_EQ(second->name, "c");
  EXPECT_EQ(second->state, -7);
  EXPECT_FALSE(records.next().has_value());
}

}  // namespace
}  // namespace gossipod::wire
