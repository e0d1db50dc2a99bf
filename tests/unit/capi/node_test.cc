// The blocking calls of the C API.
#include <gossipod/c.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <string>
#include <thread>
#include <vector>

#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

TEST(CNode, StartsAsASingleMemberCluster) {
  const auto config = quick("anna");
  set(config.get(), "metadata", std::string_view{"a\0b", 3});
  const auto node = started(config.get());
  EXPECT_EQ(gossipod_is_running(node.get()), 1);

  const Own<gossipod_members> members{gossipod_members_take(node.get(), 0)};
  EXPECT_EQ(gossipod_members_count(members.get()), 1u);
  const gossipod_member* const self = gossipod_members_next(members.get());
  ASSERT_NE(self, nullptr);
  EXPECT_EQ(self->struct_size, sizeof(gossipod_member));
  EXPECT_EQ(text(self->name), "anna");
  EXPECT_EQ(text(self->metadata), (std::string_view{"a\0b", 3}));
  EXPECT_EQ(text(self->address), address(node.get()));
  EXPECT_EQ(self->state, GOSSIPOD_ALIVE);
  EXPECT_EQ(self->incarnation, 1u);
  EXPECT_EQ(self->protocol[0], 1);
  EXPECT_EQ(self->protocol[1], 5);
  EXPECT_EQ(self->protocol[2], 2);
  EXPECT_EQ(gossipod_members_next(members.get()), nullptr);
  EXPECT_EQ(gossipod_members_next(members.get()), nullptr);

  gossipod_stop(node.get());
  gossipod_stop(node.get());
  EXPECT_EQ(gossipod_is_running(node.get()), 0);
  EXPECT_EQ(gossipod_leave(node.get(), patience, nullptr), GOSSIPOD_STOPPED);
}

TEST(CNode, TruncatesTheAddressLikeSnprintf) {
  const auto node = started("anna");
  const std::string whole = address(node.get());
  std::array<char, 8> some{};
  EXPECT_EQ(gossipod_local_address(node.get(), some.data(), some.size()), whole.size());
  EXPECT_EQ(some.data(), whole.substr(0, 7));
  EXPECT_EQ(gossipod_local_address(node.get(), nullptr, 0), whole.size());
}

TEST(CNode, MembersJoinSendAndLeave) {
  const auto anna = started("anna");
  auto bert = started("bert");
  join(bert.get(), anna.get());
  gossipod_error error;
  ASSERT_EQ(gossipod_wait_members(anna.get(), 2, patience, &error), GOSSIPOD_OK) << said(error);

  ASSERT_EQ(gossipod_set_metadata(bert.get(), "db", GOSSIPOD_TEXT, patience, &error), GOSSIPOD_OK)
      << said(error);
  const auto update = event_of(anna.get(), GOSSIPOD_EVENT_UPDATE, "bert");
  ASSERT_NE(update, nullptr);
  EXPECT_EQ(update->struct_size, sizeof(gossipod_event));
  EXPECT_EQ(text(update->member->metadata), "db");

  ASSERT_EQ(gossipod_send_reliable(anna.get(), "bert", GOSSIPOD_TEXT, "a\0b", 3, patience, &error),
            GOSSIPOD_OK)
      << said(error);
  const auto message = event_of(bert.get(), GOSSIPOD_EVENT_MESSAGE);
  ASSERT_NE(message, nullptr);
  EXPECT_EQ(message->member, nullptr);
  EXPECT_EQ(text(message->data), (std::string_view{"a\0b", 3}));
  EXPECT_EQ(text(message->from).substr(0, 10), "127.0.0.1:");  // with an ephemeral port
  EXPECT_EQ(message->reliable, 1);

  // Datagrams on loopback are not lost unless the receiver is overloaded.
  const std::string at = address(bert.get());
  EXPECT_EQ(gossipod_send(anna.get(), "bert", 4, "1", 1, &error), GOSSIPOD_OK) << said(error);
  EXPECT_EQ(gossipod_send_to(anna.get(), at.c_str(), "2", 1, &error), GOSSIPOD_OK) << said(error);
  EXPECT_EQ(gossipod_broadcast(anna.get(), "3", 1, &error), GOSSIPOD_OK) << said(error);
  std::string heard;
  while (heard.size() < 3) {
    const auto next = event_of(bert.get(), GOSSIPOD_EVENT_MESSAGE);
    ASSERT_NE(next, nullptr) << heard;
    EXPECT_EQ(next->reliable, 0);
    heard += text(next->data);
  }
  std::ranges::sort(heard);
  EXPECT_EQ(heard, "123");

  std::int64_t round_trip = 0;
  ASSERT_EQ(gossipod_ping(anna.get(), "bert", 4, &round_trip, &error), GOSSIPOD_OK) << said(error);
  EXPECT_GT(round_trip, 0);
  EXPECT_EQ(gossipod_ping(anna.get(), "bert", 4, nullptr, nullptr), GOSSIPOD_OK);

  EXPECT_EQ(gossipod_leave(bert.get(), patience, &error), GOSSIPOD_OK) << said(error);
  EXPECT_EQ(gossipod_leave(bert.get(), patience, &error), GOSSIPOD_OK) << said(error);
  const auto leave = event_of(anna.get(), GOSSIPOD_EVENT_LEAVE, "bert");
  ASSERT_NE(leave, nullptr);
  EXPECT_EQ(leave->cause, GOSSIPOD_CAUSE_GOODBYE);
  EXPECT_EQ(text(leave->by), "bert");
  const std::string seed = address(anna.get());
  const std::array<const char*, 1> seeds{seed.c_str()};
  EXPECT_EQ(gossipod_join(bert.get(), seeds.data(), 1, patience, nullptr, nullptr),
            GOSSIPOD_ALREADY_LEFT);

  // Snapshots stay valid, find does not move the cursor, and `everyone` includes left members.
  const Own<gossipod_members> here{gossipod_members_take(anna.get(), 0)};
  const Own<gossipod_members> everyone{gossipod_members_take(anna.get(), 1)};
  bert.reset();
  EXPECT_EQ(gossipod_members_count(here.get()), 1u);
  EXPECT_EQ(gossipod_members_count(everyone.get()), 1u);
  EXPECT_GT(gossipod_members_epoch(here.get()), 1u);
  std::vector<std::string> names;
  while (const gossipod_member* const member = gossipod_members_next(everyone.get())) {
    names.emplace_back(text(member->name));
    const gossipod_member* const found = gossipod_members_find(everyone.get(), "bert", 4);
    ASSERT_NE(found, nullptr);
    EXPECT_EQ(found->state, GOSSIPOD_LEFT);
  }
  std::ranges::sort(names);
  EXPECT_EQ(names, (std::vector<std::string>{"anna", "bert"}));
  ASSERT_NE(gossipod_members_next(here.get()), nullptr);
  EXPECT_EQ(gossipod_members_next(here.get()), nullptr);
  EXPECT_EQ(gossipod_members_find(here.get(), "carl", 4), nullptr);
}

TEST(CNode, ReportsAStatusPerSeed) {
  const auto anna = started("anna");
  const auto bert = started("bert");
  const std::string good = address(anna.get());
  const std::array<const char*, 2> seeds{"no address at all:", good.c_str()};
  std::array<gossipod_status, 2> each{-1, -1};
  gossipod_error error;
  EXPECT_EQ(gossipod_join(bert.get(), seeds.data(), 2, patience, each.data(), &error), GOSSIPOD_OK)
      << said(error);
  EXPECT_EQ(each[0], GOSSIPOD_INVALID_ADDRESS);
  EXPECT_EQ(each[1], GOSSIPOD_OK);
  EXPECT_EQ(gossipod_join(bert.get(), seeds.data(), 1, patience, each.data(), &error),
            GOSSIPOD_INVALID_ADDRESS);
  EXPECT_EQ(each[0], GOSSIPOD_INVALID_ADDRESS);
  EXPECT_EQ(gossipod_set_seeds(bert.get(), &seeds[1], 1, &error), GOSSIPOD_OK) << said(error);
  EXPECT_EQ(gossipod_set_seeds(bert.get(), seeds.data(), 1, &error), GOSSIPOD_INVALID_ADDRESS);
}

TEST(CNode, RemovesAFailedMember) {
  const auto anna = started("anna");
  auto bert = started("bert");
  join(bert.get(), anna.get());
  gossipod_error error;
  ASSERT_EQ(gossipod_wait_members(anna.get(), 2, patience, &error), GOSSIPOD_OK) << said(error);
  bert.reset();
  ASSERT_EQ(gossipod_remove(anna.get(), "bert", 4, &error), GOSSIPOD_OK) << said(error);
  const auto leave = event_of(anna.get(), GOSSIPOD_EVENT_LEAVE, "bert");
  ASSERT_NE(leave, nullptr);
  EXPECT_EQ(leave->cause, GOSSIPOD_CAUSE_REMOVAL);
  EXPECT_EQ(gossipod_remove(anna.get(), "carl", 4, &error), GOSSIPOD_UNKNOWN_MEMBER);
}

// Negative timeouts do not wait, and the maximum does not overflow.
TEST(CNode, AcceptsExtremeTimeouts) {
  const auto node = started("anna");
  ASSERT_NE(event_of(node.get(), GOSSIPOD_EVENT_JOIN, "anna"), nullptr);
  for (const std::int64_t none : {INT64_MIN, std::int64_t{-1}, std::int64_t{0}}) {
    EXPECT_EQ(gossipod_next_event(node.get(), none), nullptr);
    EXPECT_EQ(gossipod_wait_members(node.get(), 2, none, nullptr), GOSSIPOD_TIMED_OUT);
    EXPECT_EQ(gossipod_wait_members(node.get(), 1, none, nullptr), GOSSIPOD_OK);
    const std::array<const char*, 1> seeds{"127.0.0.1:1"};
    EXPECT_NE(gossipod_join(node.get(), seeds.data(), 1, none, nullptr, nullptr), GOSSIPOD_OK);
  }
  std::thread late{[&] { EXPECT_EQ(gossipod_broadcast(node.get(), "x", 1, nullptr), 0); }};
  const auto bert = started("bert");
  std::thread joins{[&] { join(bert.get(), node.get()); }};
  EXPECT_EQ(gossipod_wait_members(node.get(), 2, GOSSIPOD_FOREVER, nullptr), GOSSIPOD_OK);
  EXPECT_NE(Own<gossipod_event>{gossipod_next_event(node.get(), GOSSIPOD_FOREVER)}, nullptr);
  late.join();
  joins.join();
  EXPECT_EQ(gossipod_leave(node.get(), GOSSIPOD_FOREVER, nullptr), GOSSIPOD_OK);
}

TEST(CNode, StopUnblocksWaitingCalls) {
  auto node = started("anna");
  ASSERT_NE(event_of(node.get(), GOSSIPOD_EVENT_JOIN, "anna"), nullptr);
  std::thread event{[at = node.get()] { EXPECT_EQ(gossipod_next_event(at, patience), nullptr); }};
  std::thread members{[at = node.get()] {
    EXPECT_EQ(gossipod_wait_members(at, 2, patience, nullptr), GOSSIPOD_STOPPED);
  }};
  std::this_thread::sleep_for(std::chrono::milliseconds{20});  // the test holds for either order
  gossipod_stop(node.get());
  event.join();
  members.join();
}

TEST(CNode, RotatesKeys) {
  gossipod_key first{};
  gossipod_key second{};
  gossipod_error error;
  ASSERT_EQ(gossipod_key_parse("000102030405060708090a0b0c0d0e0f", &first, &error), GOSSIPOD_OK);
  ASSERT_EQ(gossipod_key_parse("AAECAwQFBgcICQoLDA0ODxAREhMUFRYX\n", &second, &error), GOSSIPOD_OK);
  EXPECT_EQ(first.size, 16);
  EXPECT_EQ(second.size, 24);
  EXPECT_EQ(second.bytes[23], 23);
  EXPECT_EQ(second.bytes[24], 0);

  const auto config = quick("anna");
  ASSERT_EQ(gossipod_config_add_key(config.get(), &first, &error), GOSSIPOD_OK);
  const auto node = started(config.get());
  EXPECT_EQ(gossipod_add_key(node.get(), &second, &error), GOSSIPOD_OK) << said(error);
  EXPECT_EQ(gossipod_remove_key(node.get(), &first, &error), GOSSIPOD_KEY_IN_USE);
  EXPECT_EQ(gossipod_use_key(node.get(), &second, &error), GOSSIPOD_OK) << said(error);

  std::array<gossipod_key, 3> keys{};
  EXPECT_EQ(gossipod_keys(node.get(), keys.data(), 1), 2u);
  EXPECT_EQ(keys[1].size, 0);
  EXPECT_EQ(gossipod_keys(node.get(), keys.data(), keys.size()), 2u);
  EXPECT_EQ(std::memcmp(keys.data(), &second, sizeof second), 0);
  EXPECT_EQ(std::memcmp(&keys[1], &first, sizeof first), 0);
  EXPECT_EQ(gossipod_keys(node.get(), nullptr, 0), 2u);

  EXPECT_EQ(gossipod_remove_key(node.get(), &first, &error), GOSSIPOD_OK) << said(error);
  EXPECT_EQ(gossipod_use_key(node.get(), &first, &error), GOSSIPOD_KEY_ABSENT);
}

TEST(CNode, CountersAndGauges) {
  const auto node = started("anna");
  const Own<gossipod_stats> stats{gossipod_stats_take(node.get())};
  std::vector<std::string> names;
  std::uint64_t alive = 0;
  while (const gossipod_metric* const metric = gossipod_stats_next(stats.get())) {
    EXPECT_EQ(metric->struct_size, sizeof(gossipod_metric));
    names.emplace_back(metric->name);
    if (names.back() == "packets_received_bytes") {
      EXPECT_STREQ(metric->unit, "bytes");
    }
    if (names.back() == "members_alive") {
      EXPECT_EQ(metric->is_gauge, 1);
      EXPECT_STREQ(metric->unit, "members");
      alive = metric->value;
    }
  }
  EXPECT_EQ(gossipod_stats_next(stats.get()), nullptr);
  EXPECT_EQ(alive, 1u);
  // This would catch a name that is not NUL-terminated.
  for (const std::string& name : names) {
    EXPECT_EQ(name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_"), std::string::npos);
  }
  EXPECT_EQ(names.front(), "packets_received");
}

TEST(CNode, VersionsAndNames) {
  EXPECT_EQ(gossipod_version(), std::uint32_t{GOSSIPOD_VERSION});
  EXPECT_STREQ(gossipod_version_text(), GOSSIPOD_VERSION_TEXT);
  EXPECT_STREQ(gossipod_status_name(GOSSIPOD_OK), "ok");
  EXPECT_STREQ(gossipod_status_name(GOSSIPOD_ALREADY_LEFT), "left");
  EXPECT_STREQ(gossipod_state_name(GOSSIPOD_SUSPECT), "suspect");
  EXPECT_STREQ(gossipod_event_name(GOSSIPOD_EVENT_MESSAGE), "message");
  EXPECT_STREQ(gossipod_cause_name(GOSSIPOD_CAUSE_OWN_PROBE), "own_probe");
  for (const std::int32_t wrong : {-1, 99, 65'537, INT32_MAX, INT32_MIN}) {
    EXPECT_STREQ(gossipod_status_name(wrong), "unknown");
    EXPECT_STREQ(gossipod_state_name(wrong), "unknown");
    EXPECT_STREQ(gossipod_event_name(wrong), "unknown");
    EXPECT_STREQ(gossipod_cause_name(wrong), "unknown");
  }
}

}  // namespace
}  // namespace gossipod::test
