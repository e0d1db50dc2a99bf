// Flap penalties and exemptions: how long they last, and that they belong to one process.
#include "swim/health/history.h"

#include <gtest/gtest.h>

#include <string>

namespace gossipod::swim {
namespace {

using namespace std::chrono_literals;

class HistoryTest : public testing::Test {
 protected:
  IdentityRef who(const std::string& name) {
    return pool.intern({.name = name, .address = {}, .metadata = {}, .versions = {}});
  }
  // It is declared dead and comes back with that uptime.
  void flap(const std::string& name = "a", std::optional<Duration> uptime = 24h) {
    history.add_flap(now, who(name), now - 4s);
    history.on_death(name);
    history.on_answer(now, name, uptime);
  }
  Duration timeout(Duration later = 0s, const std::string& name = "a") {
    return history.damped(now + later, name, 4s);
  }

  IdentityPool pool{1};
  History history;
  TimePoint now{100h};
};

TEST_F(HistoryTest, EachFlapLengthensTheTimeoutUpToSixTimes) {
  EXPECT_EQ(timeout(), 4s);
  flap();
  EXPECT_EQ(timeout(), 10s);
  EXPECT_EQ(timeout(0s, "b"), 4s);
  flap();
  EXPECT_EQ(timeout(), 16s);
  for (int i = 0; i < 10; ++i) flap();
  EXPECT_EQ(timeout(), 24s);
}

TEST_F(HistoryTest, HalfIsForgottenInSevenMinutes) {
  flap();
  EXPECT_EQ(timeout(7min), 7s);
  EXPECT_EQ(timeout(14min), 5500ms);
  now += 7min;
  flap();
  EXPECT_EQ(timeout(), 13s);
}

TEST_F(HistoryTest, TheOldestRecordIsEvicted) {
  for (int i = 0; i < 300; ++i) flap("m" + std::to_string(i));
  EXPECT_EQ(timeout(0s, "m0"), 4s);
  EXPECT_EQ(timeout(0s, "m299"), 10s);
}

TEST_F(HistoryTest, ARestartedProcessInheritsNoPenalty) {
  flap();
  flap("a", 1s);
  EXPECT_EQ(timeout(), 4s);
  flap();
  EXPECT_EQ(timeout(), 10s);
}

TEST_F(HistoryTest, WithoutAnUptimeThereIsNoPenalty) {
  flap("a", std::nullopt);
  EXPECT_EQ(timeout(), 4s);
}

TEST_F(HistoryTest, AMemberIsSlowUntilItAnswersPromptly) {
  history.set_round_trip(now, who("a"), 3s, true);
  history.on_answer(now, "a", 1h);
  EXPECT_EQ(history.round_trip("a"), 3s);
  history.set_round_trip(now, who("a"), 0s, true);
  history.on_answer(now, "a", 1h);
  EXPECT_EQ(history.round_trip("a"), 0s);
  EXPECT_FALSE(history.has("a"));
}

TEST_F(HistoryTest, ALateAckDoesNotReplaceTheQuery) {
  history.set_round_trip(now, who("a"), 3s, true);
  history.on_answer(now, "a", 1h);
  EXPECT_TRUE(history.poll_query(now, 1s));
}

TEST_F(HistoryTest, ARestartedProcessIsNotSlow) {
  history.set_round_trip(now, who("a"), 3s, true);
  history.on_answer(now, "a", 50ms);
  EXPECT_EQ(history.round_trip("a"), 0s);
}

TEST_F(HistoryTest, AnUnansweredQueryIsSentEightTimes) {
  history.set_round_trip(now, who("a"), 3s, true);
  int questions = 0;
  while (history.next_deadline() != never) {
    questions += history.poll_query(history.next_deadline(), 1s) ? 1 : 0;
  }
  EXPECT_EQ(questions, 8);
}

}  // namespace
}  // namespace gossipod::swim
