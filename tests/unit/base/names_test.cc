#include <gossipod/error.h>
#include <gossipod/event.h>
#include <gossipod/member.h>
#include <gossipod/observer.h>
#include <gossipod/stats.h>
#include <gtest/gtest.h>

#include <cstring>
#include <set>
#include <string>

namespace gossipod {
namespace {

TEST(Names, OfErrors) {
  EXPECT_STREQ(to_string(Errc::invalid_config), "invalid_config");
  EXPECT_STREQ(to_string(Errc::key_in_use), "key_in_use");
  EXPECT_STREQ(to_string(Errc::system), "system");
  EXPECT_STREQ(to_string(Errc{0}), "unknown");
  EXPECT_STREQ(to_string(Errc::cancelled), "cancelled");
  EXPECT_STREQ(to_string(Errc::unresolved), "unresolved");
  EXPECT_STREQ(to_string(Errc::busy), "busy");
  EXPECT_STREQ(to_string(Errc::name_taken), "name_taken");
  EXPECT_STREQ(to_string(Errc::left), "left");
  EXPECT_STREQ(to_string(Errc{22}), "unknown");
}

TEST(Names, OfStatesAndEvents) {
  EXPECT_STREQ(to_string(MemberState::alive), "alive");
  EXPECT_STREQ(to_string(MemberState::left), "left");
  EXPECT_STREQ(to_string(MemberState{4}), "unknown");
  EXPECT_STREQ(to_string(Event::Kind::join), "join");
  EXPECT_STREQ(to_string(Event::Kind::message), "message");
  EXPECT_STREQ(to_string(Cause::unknown), "unknown");
  EXPECT_STREQ(to_string(Cause::own_probe), "own_probe");
  EXPECT_STREQ(to_string(Cause::removal), "removal");
  EXPECT_STREQ(to_string(Cause{6}), "unknown");
  EXPECT_STREQ(to_string(Event::Kind::isolated), "isolated");
  EXPECT_STREQ(to_string(Event::Kind::reconnected), "reconnected");
  EXPECT_STREQ(to_string(Event::Kind::missed), "missed");
  EXPECT_STREQ(to_string(Event::Kind::state_changed), "state_changed");
  EXPECT_STREQ(to_string(Event::Kind{13}), "unknown");
}

TEST(Names, OfFacts) {
  EXPECT_STREQ(to_string(Fact::Level::trace), "trace");
  EXPECT_STREQ(to_string(Fact::Level::error), "error");
  std::string names;
  for (int id = 1; id <= 50; ++id) names += to_string(static_cast<Fact::Id>(id)) + std::string{" "};
  EXPECT_EQ(names,
            "message_sent message_received packet_dropped stream_dropped probe_failed suspected "
            "confirmed died member_left joined updated alive_again refuted conflict "
            "push_pull_failed stream_fallback health_changed late_turn started stopped "
            "send_failed claim_refused handler_failed gave_up unresolved address_chosen isolated "
            "no_bonds serf_missing serf_member serf_dropped serf_file serf_rejoined "
            "serf_name_vote probe_answered state_changed forgotten serf_status serf_rejoining "
            "reconnected name_in_use name_released messages_missed state_refused state_exhausted "
            "key_rotation_due transport_changed tls_failed tls_reloaded tls_reload_failed ");
  EXPECT_STREQ(to_string(Fact::Id{0}), "unknown");
  EXPECT_STREQ(to_string(Fact::Id{999}), "unknown");
}

TEST(Names, EveryCounterHasOneOfItsOwn) {
  std::set<std::string_view> names;
  for (std::size_t i = 0; i < counter_count; ++i) {
    const std::string_view name = to_string(static_cast<Counter>(i));
    EXPECT_NE(name, "unknown") << i;
    EXPECT_TRUE(names.insert(name).second) << name;
  }
  EXPECT_EQ(to_string(Counter::drop_crc), "drop_crc");
  EXPECT_EQ(to_string(Counter::facts_suppressed), "facts_suppressed");
  EXPECT_EQ(to_string(Counter::count_), "unknown");
}

TEST(ErrorText, SaysWhereAndWhat) {
  struct Row {
    Error error;
    const char* text;
  };
  const Row rows[] = {
      {{Errc::invalid_config, "ack_timeout", "0s: too short"}, "ack_timeout: 0s: too short"},
      {{Errc::timed_out, "", "after 5s"}, "after 5s"},
      {{Errc::timed_out, "", ""}, "timed_out"},
      {{Errc::unknown_member, "member", ""}, "member: unknown_member"},
      {{Errc::remote, "", "no\x1b[2J\n"}, "no\\x1b[2J\\n"},  // a peer's words
  };
  for (const Row& row : rows) EXPECT_EQ(to_string(row.error), row.text);
}

TEST(ErrorText, ReportWritesALineAndFails) {
  testing::internal::CaptureStderr();
  EXPECT_EQ(report({Errc::invalid_config, "name", "missing"}), 1);
  EXPECT_EQ(testing::internal::GetCapturedStderr(), "gossipod: name: missing\n");
}

}  // namespace
}  // namespace gossipod
