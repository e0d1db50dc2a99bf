// The frames of packet connections: Alertmanager's recorded bytes, and gossipod's extensions.
#include "wire/packet_frame.h"

#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "golden/vectors.h"

namespace gossipod::wire {
namespace {

using FrameStatus = PacketFrameReader::Status;

golden::Json fields_of_frame(const PacketFrame& frame) {
  golden::Json fields{{"kind", static_cast<int>(frame.kind)},
                      {"sender", frame.sender},
                      {"payload_hex", golden::to_hex(frame.payload)}};
  if (frame.sent_at) fields["sent_at"] = *frame.sent_at;
  return fields;
}

golden::Json expected_fields(golden::Json one) {
  one.erase("name");
  one.erase("hex");
  return one;
}

// Reads the bytes in pieces of that size. Returns the status that ended the last piece.
FrameStatus read_in_pieces(Bytes bytes, std::size_t size, std::vector<golden::Json>& frames) {
  PacketFrameReader reader;
  FrameStatus status = FrameStatus::incomplete;
  while (!bytes.empty() && status == FrameStatus::incomplete) {
    const Bytes next = bytes.first(std::min(size, bytes.size()));
    const golden::Octets copy{next.begin(), next.end()};  // it ends with this round
    bytes = bytes.subspan(copy.size());
    Bytes piece = copy;
    PacketFrame frame;
    while ((status = reader.read(piece, frame)) == FrameStatus::frame) {
      frames.push_back(fields_of_frame(frame));
    }
  }
  return status;
}

TEST(PacketFrames, AreWrittenAsRecorded) {
  const golden::Json file = golden::load("frames.json");
  for (const char* list : {"recorded", "extensions"}) {
    ASSERT_FALSE(file[list].empty());
    for (const golden::Json& one : file[list]) {
      const std::string sender = one["sender"];
      const golden::Octets payload = golden::octets(one, "payload_");
      PacketFrame frame{one["kind"].get<PacketFrame::Kind>(), sender, payload};
      if (one.contains("sent_at")) frame.sent_at = one["sent_at"].get<std::uint64_t>();
      LargeBytes bytes;
      append_frame(bytes, frame);
      EXPECT_EQ(golden::to_hex(bytes), one["hex"].get<std::string>()) << one["name"];
    }
  }
}

TEST(PacketFrames, AreReadInPiecesOfEverySize) {
  const golden::Json file = golden::load("frames.json");
  golden::Octets all;
  std::vector<golden::Json> expected;
  for (const char* list : {"recorded", "extensions", "tolerated"}) {
    for (const golden::Json& one : file[list]) {
      const golden::Octets bytes = golden::octets(one);
      all.insert(all.end(), bytes.begin(), bytes.end());
      expected.push_back(expected_fields(one));
    }
  }
  for (std::size_t size = 1; size <= all.size(); ++size) {
    std::vector<golden::Json> frames;
    ASSERT_EQ(read_in_pieces(all, size, frames), FrameStatus::incomplete) << size;
    ASSERT_EQ(frames, expected) << size;
  }
}

TEST(PacketFrames, EveryKindIsReadAsItWasWritten) {
  for (int kind = 0; kind <= 0xff; ++kind) {
    const PacketFrame frame{.kind = static_cast<PacketFrame::Kind>(kind), .sender = "10.0.0.1:1"};
    LargeBytes bytes;
    append_frame(bytes, frame);
    std::vector<golden::Json> frames;
    ASSERT_EQ(read_in_pieces(bytes, bytes.size(), frames), FrameStatus::incomplete) << kind;
    ASSERT_EQ(frames, std::vector<golden::Json>(1, fields_of_frame(frame)));
  }
}

TEST(PacketFrames, MalformedOnesAreRejected) {
  const golden::Json file = golden::load("frames.json");
  ASSERT_FALSE(file["malformed"].empty());
  for (const golden::Json& one : file["malformed"]) {
    for (const std::size_t size : {1U, 1000U}) {
      std::vector<golden::Json> frames;
      EXPECT_EQ(read_in_pieces(golden::octets(one), size, frames), FrameStatus::malformed)
          << one["name"];
      EXPECT_TRUE(frames.empty());
    }
  }
}

TEST(PacketFrames, TheLargestPacketFitsAndALongerFrameIsRefusedByItsLength) {
  const golden::Octets packet(limits::datagram_bytes_max, 7);
  LargeBytes bytes;
  append_frame(bytes, {PacketFrame::Kind::packet, "[ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff]:65535",
                       packet, 1});
  std::vector<golden::Json> frames;
  EXPECT_EQ(read_in_pieces(bytes, 1000, frames), FrameStatus::incomplete);
  EXPECT_EQ(frames.size(), 1U);
  for (const char* length : {"00080100", "ffffffff"}) {
    EXPECT_EQ(read_in_pieces(golden::unhex(length), 1, frames), FrameStatus::too_long) << length;
  }
}

}  // namespace
}  // namespace gossipod::wire
