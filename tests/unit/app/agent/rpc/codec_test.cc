// Checks the RPC codec against traffic recorded from Serf's agent and client, and at the boundaries
// of the msgpack forms.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/agent/rpc/request_reader.h"
#include "golden/vectors.h"

namespace gossipod::app::agent::rpc {
namespace {

std::string hex_of(const std::string& bytes) { return golden::to_hex(as_bytes(bytes)); }

template <class T>
std::string rewritten(Bytes bytes) {
  T value{};
  return decode(bytes, value) ? encode(value) : "undecodable";
}

std::string rewritten_response(const golden::Json& described, Bytes bytes) {
  if (described.contains("Seq")) return rewritten<ResponseHeader>(bytes);
  if (described.contains("Event")) return rewritten<EventRecord>(bytes);
  if (described.contains("Members")) return rewritten<MembersResponse>(bytes);
  if (described.contains("Num")) return rewritten<JoinResponse>(bytes);
  if (described.contains("Keys")) return rewritten<KeyResponse>(bytes);
  if (described.contains("Coord")) return rewritten<CoordinateResponse>(bytes);
  if (described.contains("Log")) return rewritten<LogRecord>(bytes);
  if (described.contains("From")) return rewritten<QueryRecord>(bytes);
  return rewritten<StatsResponse>(bytes);
}

TEST(RpcVectors, SerfClientRequestsRoundTripWhenFedByteByByte) {
  const auto file = golden::load("serf_rpc.json");
  int checked = 0;
  for (const auto& one : file["cases"]) {
    if (!one.contains("client_error")) continue;
    const auto recorded = golden::octets(one, "request_");
    RequestReader reader;
    std::string written;
    for (const char byte : as_text(recorded)) {
      reader.append({&byte, 1});
      const auto request = reader.next(limits::rpc_request_bytes_max).value();
      if (!request) continue;
      const auto write = [&]<class Body>(const Body& body) {
        if constexpr (!std::same_as<Body, UnknownRequest>) {
          written += encode(RequestHeader{std::string{Body::command}, request->seq}, body);
        }
      };
      std::visit(write, request->body);
    }
    EXPECT_EQ(hex_of(written), golden::to_hex(recorded)) << one["name"].get<std::string>();
    EXPECT_TRUE(reader.empty());
    ++checked;
  }
  EXPECT_EQ(checked, 40);
}

TEST(RpcVectors, ResponsesRoundTrip) {
  const auto file = golden::load("serf_rpc.json");
  ASSERT_EQ(file["cases"].size(), 56U);
  for (const auto& one : file["cases"]) {
    const auto name = one["name"].get<std::string>();
    ValueBuffer values{limits::rpc_response_items_max};
    values.append(as_text(golden::octets(one, "response_")));
    for (const auto& described : one["response"]) {
      const Bytes recorded = values.next(limits::rpc_response_bytes_max).value();
      const std::string written = rewritten_response(described, recorded);
      if (name == "stats" || name == "list-keys") {  // Go wrote their maps in a random order
        EXPECT_TRUE(std::ranges::is_permutation(written, as_text(recorded))) << name;
      } else {
        EXPECT_EQ(hex_of(written), golden::to_hex(recorded)) << name;
      }
    }
    EXPECT_TRUE(values.empty()) << name;
  }
}

TEST(RpcCodec, LengthsTakeTheShortestForm) {
  const auto expect_head = []<class T>(const T& value, std::string_view head) {
    const std::string bytes = encode(value);
    EXPECT_EQ(hex_of(bytes).substr(0, head.size()), head);
    EXPECT_TRUE(rewritten<T>(as_bytes(bytes)) == bytes) << head;
  };
  expect_head(std::string(31, 'x'), "bf");
  expect_head(std::string(32, 'x'), "d920");
  expect_head(std::string(256, 'x'), "da0100");
  expect_head(std::string(65536, 'x'), "db00010000");
  expect_head(Blob{std::string(255, 'x')}, "c4ff");
  expect_head(Blob{std::string(65535, 'x')}, "c5ffff");
  expect_head(Blob{std::string(65536, 'x')}, "c600010000");
  expect_head(Strings(15), "9f");
  expect_head(Strings(16), "dc0010");
  KeyCounts map;
  for (int i = 0; i < 16; ++i) map[std::to_string(i)] = i;
  expect_head(map, "de0010");
}

TEST(RpcCodec, AcceptsAlternativeFormsAndRejectsWrongTypes) {
  EXPECT_EQ(rewritten<double>(golden::unhex("ca3fc00000")), encode(1.5));
  EXPECT_EQ(rewritten<double>(golden::unhex("02")), encode(2.0));
  EXPECT_EQ(rewritten<KeyCounts>(golden::unhex("90")), encode(KeyCounts{}));
  EXPECT_EQ(rewritten<JoinRequest>(golden::unhex("c0")), encode(JoinRequest{}));
  EXPECT_EQ(rewritten<KeyCounts>(golden::unhex("92a001")), "undecodable");
  EXPECT_EQ(rewritten<Strings>(golden::unhex("81a0a0")), "undecodable");
  EXPECT_EQ(rewritten<Strings>(golden::unhex("ddffffffff")), "undecodable");
  EXPECT_EQ(rewritten<std::uint8_t>(golden::unhex("cd0100")), "undecodable");
  EXPECT_EQ(rewritten<std::uint64_t>(golden::unhex("ff")), "undecodable");
}

TEST(RpcCodec, ReadsArrayFormInDeclarationOrderAndSkipsEmptyKeys) {
  EXPECT_EQ(rewritten<ResponseHeader>(golden::unhex("9307a178c3")), encode(ResponseHeader{7, "x"}));
  EXPECT_EQ(rewritten<ResponseHeader>(golden::unhex("9107")), encode(ResponseHeader{7}));
  EXPECT_EQ(rewritten<ResponseHeader>(golden::unhex("82a001a353657107")),
            encode(ResponseHeader{7}));
}

TEST(RpcCodec, SizeLimitIsInclusive) {
  ValueBuffer values{1};
  values.append(encode(std::string(9, 'x'), std::string(10, 'x')));
  EXPECT_EQ(values.next(10).value().size(), 10U);
  EXPECT_EQ(values.next(10).error().code, Errc::too_large);
}

}  // namespace
}  // namespace gossipod::app::agent::rpc
