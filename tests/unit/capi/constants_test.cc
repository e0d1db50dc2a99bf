// C programs compile the constants of c.h in, so their values never change. The ABI check in
// tests/distribution/abi cannot see them, because no declaration uses their types.
#include <gossipod/c.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
#include <string>

namespace gossipod::test {
namespace {

void expect_numbered_from(int first, std::initializer_list<int> constants) {
  int expected = first;
  for (const int constant : constants) EXPECT_EQ(constant, expected++);
}

// Joins the names of the values from 0 to `last`.
std::string names_up_to(const char* (*name_of)(std::int32_t), std::int32_t last) {
  std::string names = name_of(0);
  for (std::int32_t value = 1; value <= last; ++value) names.append(" ").append(name_of(value));
  return names;
}

TEST(CConstants, StatusCodes) {
  expect_numbered_from(0, {GOSSIPOD_OK,
                           GOSSIPOD_INVALID_CONFIG,
                           GOSSIPOD_INVALID_ADDRESS,
                           GOSSIPOD_ADDRESS_IN_USE,
                           GOSSIPOD_NO_SEED_ANSWERED,
                           GOSSIPOD_STOPPED,
                           GOSSIPOD_TIMED_OUT,
                           GOSSIPOD_UNKNOWN_MEMBER,
                           GOSSIPOD_TOO_LARGE,
                           GOSSIPOD_CONNECTION_FAILED,
                           GOSSIPOD_PROTOCOL,
                           GOSSIPOD_REMOTE,
                           GOSSIPOD_VETOED,
                           GOSSIPOD_KEY_ABSENT,
                           GOSSIPOD_KEY_IN_USE,
                           GOSSIPOD_UNSUPPORTED,
                           GOSSIPOD_SYSTEM,
                           GOSSIPOD_CANCELLED,
                           GOSSIPOD_UNRESOLVED,
                           GOSSIPOD_BUSY,
                           GOSSIPOD_NAME_TAKEN,
                           GOSSIPOD_ALREADY_LEFT});
  EXPECT_EQ(names_up_to(gossipod_status_name, GOSSIPOD_ALREADY_LEFT),
            "ok invalid_config invalid_address address_in_use no_seed_answered stopped timed_out "
            "unknown_member too_large connection_failed protocol remote vetoed key_absent "
            "key_in_use unsupported system cancelled unresolved busy name_taken left");
}

TEST(CConstants, MembersAndEvents) {
  expect_numbered_from(0, {GOSSIPOD_ALIVE, GOSSIPOD_SUSPECT, GOSSIPOD_DEAD, GOSSIPOD_LEFT});
  expect_numbered_from(
      0, {GOSSIPOD_EVENT_JOIN, GOSSIPOD_EVENT_LEAVE, GOSSIPOD_EVENT_DEAD, GOSSIPOD_EVENT_SUSPECT,
          GOSSIPOD_EVENT_ALIVE, GOSSIPOD_EVENT_UPDATE, GOSSIPOD_EVENT_REFUTED,
          GOSSIPOD_EVENT_CONFLICT, GOSSIPOD_EVENT_MESSAGE, GOSSIPOD_EVENT_ISOLATED,
          GOSSIPOD_EVENT_RECONNECTED, GOSSIPOD_EVENT_MISSED, GOSSIPOD_EVENT_STATE_CHANGED});
  EXPECT_EQ(names_up_to(gossipod_event_name, GOSSIPOD_EVENT_STATE_CHANGED),
            "join leave dead suspect alive update refuted conflict message isolated reconnected "
            "missed state_changed");
  expect_numbered_from(0,
                       {GOSSIPOD_CAUSE_UNKNOWN, GOSSIPOD_CAUSE_OWN_PROBE, GOSSIPOD_CAUSE_CLAIM,
                        GOSSIPOD_CAUSE_SUSPICION, GOSSIPOD_CAUSE_GOODBYE, GOSSIPOD_CAUSE_REMOVAL});
  expect_numbered_from(0, {GOSSIPOD_EVIDENCE_NONE, GOSSIPOD_EVIDENCE_SILENCE,
                           GOSSIPOD_EVIDENCE_REFUSED, GOSSIPOD_EVIDENCE_BOND_ENDED});
  EXPECT_EQ(names_up_to(gossipod_evidence_name, GOSSIPOD_EVIDENCE_BOND_ENDED),
            "none silence refused bond_ended");
}

TEST(CConstants, LogLevelsAndStateEdits) {
  expect_numbered_from(1, {GOSSIPOD_LOG_TRACE, GOSSIPOD_LOG_DEBUG, GOSSIPOD_LOG_INFO,
                           GOSSIPOD_LOG_WARNING, GOSSIPOD_LOG_ERROR});
  expect_numbered_from(0, {GOSSIPOD_STATE_SET, GOSSIPOD_STATE_ERASE, GOSSIPOD_STATE_CLEAR});
}

TEST(CConstants, Serf) {
  expect_numbered_from(0, {GOSSIPOD_SERF_NONE, GOSSIPOD_SERF_ALIVE, GOSSIPOD_SERF_LEAVING,
                           GOSSIPOD_SERF_LEFT, GOSSIPOD_SERF_FAILED});
  EXPECT_EQ(names_up_to(gossipod_serf_status_name, GOSSIPOD_SERF_FAILED),
            "none alive leaving left failed");
  expect_numbered_from(0, {GOSSIPOD_SERF_EVENT_MEMBER_JOIN, GOSSIPOD_SERF_EVENT_MEMBER_LEAVE,
                           GOSSIPOD_SERF_EVENT_MEMBER_FAILED, GOSSIPOD_SERF_EVENT_MEMBER_UPDATE,
                           GOSSIPOD_SERF_EVENT_MEMBER_REAP, GOSSIPOD_SERF_EVENT_USER,
                           GOSSIPOD_SERF_EVENT_QUERY, GOSSIPOD_SERF_EVENT_NAME_LOST,
                           GOSSIPOD_SERF_EVENT_MISSED, GOSSIPOD_SERF_EVENT_STATE_CHANGED});
  EXPECT_EQ(names_up_to(gossipod_serf_event_name, GOSSIPOD_SERF_EVENT_STATE_CHANGED),
            "member-join member-leave member-failed member-update member-reap user query "
            "name-lost missed state-changed");
  expect_numbered_from(0, {GOSSIPOD_KEYS_INSTALL, GOSSIPOD_KEYS_USE, GOSSIPOD_KEYS_FORCE_USE,
                           GOSSIPOD_KEYS_REMOVE, GOSSIPOD_KEYS_LIST});
}

}  // namespace
}  // namespace gossipod::test
