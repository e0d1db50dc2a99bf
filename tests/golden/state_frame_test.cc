// The messages of replicated state. The valid bytes are the examples of docs/wire.md.
#include "wire/state_frame.h"

#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "golden/vectors.h"

namespace gossipod::wire {
namespace {

using Octets = std::vector<std::uint8_t>;

Endpoint state_host(int last) {
  return Endpoint::from_ip("10.0.0." + std::to_string(last), 7946).value_or(Endpoint{});
}

template <class Message>
Octets state_octets(const Message& message) {
  const LargeBytes bytes = encoded_bytes(message);
  return {bytes.begin(), bytes.end()};
}

// Decodes and encodes again. Returns nothing if the bytes are rejected.
Octets state_round_trip(const std::string& kind, Bytes bytes) {
  if (kind == "request") {
    const auto request = decode_pull_request(bytes);
    return request ? state_octets(*request) : Octets{};
  }
  if (kind == "response") {
    const auto response = decode_pull_response(bytes);
    return response ? state_octets(*response) : Octets{};
  }
  const auto frame = decode_state_frame(bytes);
  return frame ? std::visit([](const auto& one) { return state_octets(one); }, *frame) : Octets{};
}

TEST(StateFrame, EncodersWriteTheGoldenBytes) {
  using Kind = StateRecord::Kind;
  const Stamp stamp{0x1234, 7};
  const StateSender reader{"b", state_host(2)};
  const StateRecord delta{Kind::delta, "a", stamp, 3, 5, {{"k", "hi"}, {"l", std::nullopt}}};
  const std::vector<Octets> written{
      state_octets(UpdateFrame{state_host(1), {Kind::notice, "a", stamp, 2048}, 9}),
      state_octets(UpdateFrame{
          state_host(1), {Kind::snapshot, "a", stamp, 4, 0, {{"k", "hi"}, {"l", ""}}}, 9}),
      state_octets(UpdateFrame{state_host(1), delta, 9}),
      state_octets(UpdateAck{reader, stamp, 9, true}),
      state_octets(PullRequest{reader, 0xabcd, {{"a", {0x1234, 5}, PullEntry::Holds::map}, {"c"}}}),
      state_octets(PullResponse{PullResponse::Status::other_digest,
                                2,
                                {delta, {Kind::notice, "c", {9, closed_version}}}}),
      state_octets(UpdateAck{.reader = reader, .lacks_map = true, .held = {0x1234, 5}}),
      state_octets(PullResponse{PullResponse::Status::other_digest, 3, {}, {0, 2}})};
  const golden::Json cases = golden::load("state.json")["cases"];
  ASSERT_EQ(cases.size(), written.size());
  for (std::size_t i = 0; i < written.size(); ++i) {
    EXPECT_EQ(written[i], golden::octets(cases[i])) << cases[i]["name"];
  }
}

TEST(StateFrame, DecodersReadTheGoldenBytesAndRejectEveryTruncation) {
  const golden::Json file = golden::load("state.json");
  for (const golden::Json& one : file["cases"]) {
    const Octets bytes = golden::octets(one);
    EXPECT_EQ(state_round_trip(one["kind"], bytes), bytes) << one["name"];
    for (std::size_t size = 0; size < bytes.size(); ++size) {
      // Older releases end the message before the optional values.
      const bool is_complete = size + one.value("optional_bytes", 0U) == bytes.size();
      EXPECT_NE(state_round_trip(one["kind"], Bytes{bytes}.first(size)).empty(), is_complete)
          << one["name"] << " cut at " << size;
    }
  }
}

TEST(StateFrame, MalformedMessagesAreRejected) {
  const golden::Json file = golden::load("state.json");
  for (const golden::Json& one : file["malformed"]) {
    EXPECT_TRUE(state_round_trip(one["kind"], golden::octets(one)).empty()) << one["name"];
  }
}

TEST(StateFrame, KeysAndValuesMayReachTheirLimitsButNotExceedThem) {
  const auto decodes = [](std::size_t keys, std::size_t key_bytes, std::size_t value_bytes) {
    std::vector<std::string> names;
    names.reserve(keys);
    const std::string value(value_bytes, 'v');
    StateRecord record{StateRecord::Kind::snapshot, "a", {1, 1}};
    for (std::size_t i = 0; i < keys; ++i) {
      names.push_back(std::to_string(10'000 + i) + std::string(key_bytes - 5, 'k'));
      record.changes.push_back({names.back(), value});
    }
    record.bytes = static_cast<std::uint32_t>(keys * (key_bytes + value_bytes));
    return decode_state_frame(state_octets(UpdateFrame{state_host(1), record})).has_value();
  };
  EXPECT_TRUE(decodes(1, limits::state_key_bytes_max, limits::state_value_bytes_max));
  EXPECT_FALSE(decodes(1, limits::state_key_bytes_max + 1, 0));
  EXPECT_FALSE(decodes(1, 5, limits::state_value_bytes_max + 1));
  EXPECT_TRUE(decodes(limits::state_keys_max, 5, 59));
  EXPECT_FALSE(decodes(limits::state_keys_max + 1, 5, 0));
}

}  // namespace
}  // namespace gossipod::wire
