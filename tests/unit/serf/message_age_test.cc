// The ages that follow Serf's messages. The bytes are the examples of docs/wire.md.
#include "serf/message_age.h"

#include <gtest/gtest.h>

#include <chrono>
#include <string>

#include "golden/vectors.h"

namespace gossipod::serf {
namespace {

using namespace std::chrono_literals;

constexpr TimePoint read_at{1h};

std::string golden_ages(std::string_view name) {
  const golden::Json file = golden::load("multicast.json");
  for (const golden::Json& one : file["cases"]) {
    if (one["name"].get<std::string>() == name) return std::string{as_text(golden::octets(one))};
  }
  ADD_FAILURE() << "no such case: " << name;
  return {};
}

Endpoint age_writer(const char* ip) { return Endpoint::from_ip(ip, 7946).value_or(Endpoint{}); }

TEST(MessageAge, ATrailerMatchesTheGoldenBytes) {
  const std::string bytes = golden_ages("age of an event");
  std::string written;
  append_age(written, read_at, {read_at - 4ms, true}, age_writer("10.0.0.1"));
  EXPECT_EQ(written, bytes);

  const AgeTrailer age =
      read_age(as_bytes(bytes), read_at, age_writer("10.0.0.1")).value_or(AgeTrailer{});
  EXPECT_EQ(age.sending.at, read_at - 4ms);
  EXPECT_TRUE(age.sending.by_multicast);
  EXPECT_FALSE(age.stale);
}

TEST(MessageAge, ATrailerWithAnIdMatchesTheGoldenBytes) {
  const std::string bytes = golden_ages("age with an ID");
  const std::string id = golden_ages("message ID");
  std::string written;
  append_age(written, read_at, {read_at - 4ms, true, id}, age_writer("10.0.0.1"));
  EXPECT_EQ(written, bytes);
  const auto age = read_age(as_bytes(bytes), read_at, age_writer("10.0.0.1"));
  EXPECT_EQ(age.value_or(AgeTrailer{}).sending.id, id);
}

TEST(MessageAge, ATrailerThatAnotherMemberForwardedIsStale) {
  const std::string bytes = golden_ages("age of an event");
  EXPECT_TRUE(
      read_age(as_bytes(bytes), read_at, age_writer("10.0.0.2")).value_or(AgeTrailer{}).stale);
}

TEST(MessageAge, ATruncatedTrailerIsNone) {
  const std::string bytes = golden_ages("age of an event");
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    EXPECT_FALSE(read_age(as_bytes(bytes).first(size), read_at, age_writer("10.0.0.1"))) << size;
  }
}

TEST(MessageAge, TheAgesOfAPushPullMatchTheGoldenBytes) {
  const std::string bytes = golden_ages("ages in a push-pull");
  const SendTimes times{read_at - 299ms, std::nullopt};
  EXPECT_EQ(encode_ages(times, read_at), bytes);
  EXPECT_EQ(read_ages(as_bytes(bytes), read_at, 2), times);
  EXPECT_EQ(read_ages(as_bytes(bytes), read_at, 3), SendTimes(3));
}

}  // namespace
}  // namespace gossipod::serf
