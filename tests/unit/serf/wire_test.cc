// Checks the codec and the clocks against messages recorded from Serf.
#include <gtest/gtest.h>

#include "golden/vectors.h"
#include "lone_machine.h"

namespace gossipod::serf::test {
namespace {

using golden::Json;

const Json& recorded(const char* list) {
  static const Json all = golden::load("serf.json");
  return all.at(list);
}

template <class T>
void expect_fields(const T& ours, const Json& theirs) {
  if constexpr (std::is_arithmetic_v<T>) {
    EXPECT_EQ(ours, theirs.get<T>());
  } else if constexpr (std::is_same_v<T, std::string_view>) {
    EXPECT_EQ(ours, as_text(golden::bytes(theirs)));
  } else if constexpr (std::is_same_v<T, Bytes>) {
    expect_fields(as_text(ours), theirs);
  } else if constexpr (requires { T::fields; }) {
    std::apply([&](auto... one) { (expect_fields(ours.*one.member, theirs.at(one.name)), ...); },
               T::fields);
  } else if constexpr (requires { T::type; }) {
    expect_fields(ours.value, theirs);
  } else if constexpr (requires { ours.has_value(); }) {
    ASSERT_EQ(ours.has_value(), !theirs.is_null());
    if (ours) expect_fields(*ours, theirs);
  } else if constexpr (requires { ours.front().second; }) {
    ASSERT_EQ(ours.size(), theirs.size());
    for (const auto& [key, value] : ours) expect_fields(value, theirs.at(key));
  } else if (theirs.is_object()) {  // a ring buffer; the vector lists only the used slots
    ASSERT_EQ(ours.size(), theirs["slots"].get<std::size_t>());
    for (const Json& used : theirs["used"])
      expect_fields(ours[used["LTime"].get<std::size_t>()], used);
  } else {
    ASSERT_EQ(ours.size(), theirs.size());
    for (std::size_t i = 0; i < ours.size(); ++i) expect_fields(ours[i], theirs[i]);
  }
}

template <class M>
void check(Bytes bytes, const Json& fields) {
  const auto message = decode<M>(bytes);
  ASSERT_TRUE(message);
  EXPECT_EQ(encode(*message), as_text(bytes));
  if constexpr (std::is_same_v<M, Relay>) {
    expect_fields(*message, fields["Header"]);
    check<QueryResponse>(message->rest, fields["Inner"]);
    bytes = bytes.first(bytes.size() - message->rest.size());
  } else {
    expect_fields(*message, fields);
  }
  for (std::size_t cut = 0; cut < bytes.size(); ++cut) EXPECT_FALSE(decode<M>(bytes.first(cut)));
}

void check_tags(Bytes bytes, const Json& fields) {
  if (bytes[0] == TagMap::type) return check<TagMap>(bytes, fields);
  EXPECT_EQ(*encode_tags(fields.get<Tags>(), 2), as_text(bytes));
}

TEST(SerfWire, EachMessageIsReadAndWrittenByteForByte) {
  const std::map<std::string, void (*)(Bytes, const Json&)> checks{
      {"join", check<JoinIntent>},
      {"leave", check<LeaveIntent>},
      {"userEvent", check<UserEvent>},
      {"query", check<Query>},
      {"filterNode", check<NodeFilter>},
      {"filterTag", check<TagFilter>},
      {"queryResponse", check<QueryResponse>},
      {"relay", check<Relay>},
      {"conflictResponse", check<ConflictResponse>},
      {"keyRequest", check<KeyRequest>},
      {"keyResponse", check<KeyResponse>},
      {"pushPull", check<State>},
      {"tags", check_tags},
      {"coordinate", check<AckPayload>}};
  ASSERT_EQ(recorded("cases").size(), 130U);
  for (const Json& one : recorded("cases")) {
    SCOPED_TRACE(one["name"].get<std::string>());
    checks.at(one["kind"])(golden::octets(one), one["fields"]);
    EXPECT_EQ(encode_coordinate({}) == as_text(golden::octets(one)), one["kind"] == "coordinate");
  }
}

TEST(SerfWire, MalformedTagsDecodeAsInSerf) {
  for (const Json& one : recorded("tag_decoding")) {
    const Tags expected = one["tags"].is_null() ? Tags{} : one["tags"].get<Tags>();
    EXPECT_EQ(decode_tags(golden::octets(one)), expected) << one["hex"];
  }
}

TEST(SerfWire, UnknownKeysNilAndHugeLengths) {
  // {"X": [1], "Node": nil, "LTime": 5 as int16}
  EXPECT_EQ(decode<JoinIntent>(golden::unhex("0183a1589101a44e6f6465c0a54c54696d65d10005"))->ltime,
            5U);
  EXPECT_FALSE(decode<JoinIntent>(golden::unhex("0181a54c54696d65ff")));
  EXPECT_FALSE(decode<JoinIntent>(golden::unhex("01dfffffffff")));
  EXPECT_FALSE(decode<NodeFilter>(golden::unhex("00ddffffffffc0")));
  State state;
  state.events.emplace(limits::serf_items_max + 1);
  EXPECT_FALSE(decode<State>(as_bytes(encode(state))));
}

// Unlike the RPC, Serf's gossip has no array form and does not confuse empty arrays and maps.
TEST(SerfWire, RejectsContainersOfTheWrongKindAndSkipsEmptyKeys) {
  EXPECT_FALSE(decode<JoinIntent>(golden::unhex("019205a161")));
  EXPECT_FALSE(decode<JoinIntent>(golden::unhex("0190")));
  EXPECT_FALSE(decode<NodeFilter>(golden::unhex("0080")));
  EXPECT_FALSE(decode<TagMap>(golden::unhex("ff90")));
  EXPECT_TRUE(decode<JoinIntent>(golden::unhex("0182a001c001")));
}

TEST(SerfWire, MergesAndMalformedMessagesAdvanceClocksAsInSerf) {
  LoneMachine lone;
  const auto clocks = [&] {
    const Stats now = lone.machine.stats();
    return Json{{"member", now.member_time}, {"event", now.event_time}, {"query", now.query_time}};
  };
  for (const Json& one : recorded("merges")) {
    lone.merge(golden::octets(one));
    EXPECT_EQ(clocks(), (Json{{"member", one["member_clock"]},
                              {"event", one["event_clock"]},
                              {"query", one["query_clock"]}}));
  }
  EXPECT_EQ(lone.state().events->at(0)->ltime, 45U);
  EXPECT_FALSE(lone.receive(JoinIntent{20, "test"}));
  EXPECT_FALSE(lone.receive(LeaveIntent{16, "foo"}));
  lone.merge({});
  lone.merge(as_bytes(encode(JoinIntent{1000, "x"})));

  // Serf refutes just after the recording was taken, and it accepts any Lamport time.
  const std::map<std::string, std::array<int, 3>> otherwise{{"leave-self", {72, 50, 100}},
                                                            {"event-2^63", {72, 50, 205}},
                                                            {"event-after", {72, 61, 205}},
                                                            {"event-max", {72, 61, 205}},
                                                            {"join-max", {72, 61, 205}}};
  for (const Json& one : recorded("hostile")) {
    SCOPED_TRACE(one["name"].get<std::string>());
    const auto dropped = lone.machine.stats().dropped;
    lone.receive_bytes(golden::octets(one));
    if (const auto ours = otherwise.find(one["name"]); ours != otherwise.end()) {
      const auto& times = ours->second;
      EXPECT_EQ(clocks(), (Json{{"member", times[0]}, {"event", times[1]}, {"query", times[2]}}));
      continue;
    }
    EXPECT_EQ(clocks(), one["clocks_after"]);
    EXPECT_TRUE(one["log"].empty() || lone.machine.stats().dropped > dropped);
  }
}

TEST(SerfWire, CoordinateUpdatesMatchSerf) {
  const auto read = [](const Json& c) {
    return Coordinate{c["Vec"], c["Error"], c["Adjustment"], c["Height"]};
  };
  const auto expect_close = [](double ours, double theirs) {
    EXPECT_NEAR(ours, theirs, std::abs(theirs) * 1e-12);
  };
  Rng rng{1};
  Vivaldi vivaldi{rng, read(recorded("coordinate_start"))};
  for (const Json& step : recorded("coordinate_trace")) {
    const Coordinate other = read(step["other"]), result = read(step["result"]);
    EXPECT_EQ(vivaldi.update(step["node"].get<std::string>(), other,
                             Duration{step["rtt_ns"].get<std::int64_t>()}),
              !step.contains("error"));
    const Coordinate& own = vivaldi.own();
    for (std::size_t i = 0; i < own.vec.size(); ++i) expect_close(own.vec[i], result.vec[i]);
    expect_close(own.error, result.error);
    expect_close(own.adjustment, result.adjustment);
    expect_close(own.height, result.height);
    EXPECT_EQ(distance(own, other).count(), step["distance_after_ns"].get<std::int64_t>());
  }
}

}  // namespace
}  // namespace gossipod::serf::test
