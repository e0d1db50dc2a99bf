// Serf members and sharing work through the C API.
#include <gossipod/c.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <future>
#include <string>

#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

constexpr std::size_t whole = GOSSIPOD_TEXT;

gossipod_key key_filled_with(std::uint8_t byte) {
  gossipod_key key{.size = 32, .bytes = {}};
  std::ranges::fill(key.bytes, byte);
  return key;
}

Own<gossipod_node> serf_member(const char* name, const gossipod_handlers* handlers = nullptr,
                               gossipod_serf_callback callback = nullptr) {
  const auto config = quick(name);
  const gossipod_key key = key_filled_with(1);
  EXPECT_EQ(gossipod_config_add_key(config.get(), &key, nullptr), 0);
  EXPECT_EQ(gossipod_config_set_tag(config.get(), "role", whole, name, whole, nullptr), 0);
  EXPECT_EQ(gossipod_config_set_serf(config.get(), "leave_propagate_delay", "0", 1, nullptr), 0);
  gossipod_node* node = nullptr;
  gossipod_error error;
  EXPECT_EQ(gossipod_serf_start(config.get(), handlers, callback, &node, &error), 0) << said(error);
  return Own<gossipod_node>{node};
}

Own<gossipod_serf_event> serf_event_of(gossipod_node* node, std::int32_t kind) {
  while (true) {
    Own<gossipod_serf_event> event{gossipod_next_serf_event(node, patience)};
    if (event == nullptr || event->kind == kind) return event;
  }
}

class CSerf : public testing::Test {
 protected:
  CSerf() {
    join(bert, anna);
    EXPECT_EQ(gossipod_wait_members(anna, 2, patience, nullptr), 0);
  }

  Own<gossipod_node> first = serf_member("anna");
  Own<gossipod_node> second = serf_member("bert");
  gossipod_node* anna = first.get();
  gossipod_node* bert = second.get();
  gossipod_error error{};
};

TEST_F(CSerf, EventsCanWaitForCapacity) {
  ASSERT_EQ(gossipod_send_event_within(anna, "first", whole, "1", 1, 0, patience, &error), 0)
      << said(error);
  EXPECT_EQ(text(serf_event_of(bert, GOSSIPOD_SERF_EVENT_USER)->name), "first");
  gossipod_begin_send_event_within(anna, "second", whole, "2", 1, 0, patience, 7);
  const auto done = done_of(anna);
  EXPECT_EQ(done->tag, 7U);
  EXPECT_EQ(done->error.code, GOSSIPOD_OK) << said(done->error);
  EXPECT_EQ(text(serf_event_of(bert, GOSSIPOD_SERF_EVENT_USER)->name), "second");
}

TEST_F(CSerf, TagsAndStatusAreDecoded) {
  const gossipod_tag tag{{"candidate", whole}, {"7", whole}};
  ASSERT_EQ(gossipod_set_tags(bert, &tag, 1, &error), 0) << said(error);
  const auto update = serf_event_of(anna, GOSSIPOD_SERF_EVENT_MEMBER_UPDATE);
  ASSERT_EQ(update->member_count, 1U);
  ASSERT_EQ(update->members[0]->tag_count, 1U);
  EXPECT_EQ(text(update->members[0]->tags[0].value), "7");
  const Own<gossipod_members> participants{gossipod_participants_take(anna)};
  EXPECT_EQ(text(gossipod_leader_hint(participants.get())->name), "bert");

  ASSERT_EQ(gossipod_leave(bert, patience, &error), 0) << said(error);
  ASSERT_NE(serf_event_of(anna, GOSSIPOD_SERF_EVENT_MEMBER_LEAVE), nullptr);
  const Own<gossipod_serf_members> members{gossipod_serf_members_take(anna)};
  EXPECT_EQ(text(gossipod_serf_members_next(members.get())->tags[0].value), "anna");
  EXPECT_STREQ(
      gossipod_serf_status_name(gossipod_serf_members_find(members.get(), "bert", 4)->status),
      "left");
  gossipod_begin_force_leave(anna, "bert", whole, 1, 1);
  EXPECT_EQ(done_of(anna)->error.code, 0);
  EXPECT_NE(serf_event_of(anna, GOSSIPOD_SERF_EVENT_MEMBER_REAP), nullptr);
}

TEST_F(CSerf, AMemberThatLeftForARestartCanBePruned) {
  EXPECT_EQ(gossipod_is_serf(bert), 1);
  EXPECT_EQ(gossipod_is_serf(started("plain").get()), 0);
  ASSERT_EQ(gossipod_leave_for_restart(bert, patience, &error), 0) << said(error);
  ASSERT_NE(serf_event_of(anna, GOSSIPOD_SERF_EVENT_MEMBER_LEAVE), nullptr);
  ASSERT_EQ(gossipod_force_leave(anna, "bert", whole, 1, &error), 0) << said(error);
  EXPECT_NE(serf_event_of(anna, GOSSIPOD_SERF_EVENT_MEMBER_REAP), nullptr);
}

TEST_F(CSerf, EventsAndMessagesArrive) {
  ASSERT_EQ(gossipod_send_event(anna, "deploy", whole, "a\0b", 3, 1, &error), 0) << said(error);
  ASSERT_TRUE(readable(gossipod_serf_event_descriptor(bert), 60'000));
  const auto event = serf_event_of(bert, GOSSIPOD_SERF_EVENT_USER);
  EXPECT_EQ(text(event->name), "deploy");
  EXPECT_EQ(text(event->payload), std::string_view("a\0b", 3));
  EXPECT_EQ(event->coalesce, 1);
  ASSERT_EQ(gossipod_send_reliable(anna, "bert", whole, "hello", whole, patience, &error), 0);
  EXPECT_EQ(text(event_of(bert, GOSSIPOD_EVENT_MESSAGE)->data), "hello");

  const auto late = serf_member("carl");
  const std::string seed = address(anna);
  const char* const seeds = seed.c_str();
  ASSERT_EQ(gossipod_join_replaying(late.get(), &seeds, 1, patience, nullptr, &error), 0);
  EXPECT_EQ(text(serf_event_of(late.get(), GOSSIPOD_SERF_EVENT_USER)->name), "deploy");
}

TEST_F(CSerf, AsynchronousQueryLosesNoReplyToCancellation) {
  const gossipod_bytes only{"bert", whole};
  gossipod_query_options options{};
  options.struct_size = sizeof options;
  options.nodes = &only;
  options.node_count = 1;
  options.timeout = patience;
  options.acks = 1;
  gossipod_begin_send_query(anna, "load", whole, nullptr, 0, &options, 1);
  const Own<gossipod_query> query{gossipod_done_take_query(done_of(anna).get())};
  ASSERT_NE(query, nullptr);
  EXPECT_EQ(gossipod_query_next(query.get())->ack, 1);
  gossipod_begin_query_next(anna, query.get(), 2);
  gossipod_cancel(anna, 2);
  EXPECT_EQ(done_of(anna)->error.code, GOSSIPOD_CANCELLED);

  const auto asked = serf_event_of(bert, GOSSIPOD_SERF_EVENT_QUERY);
  EXPECT_EQ(text(asked->from), "anna");
  ASSERT_EQ(gossipod_respond(bert, asked->query, "0.4", whole, &error), 0) << said(error);
  gossipod_begin_query_next(anna, query.get(), 3);
  EXPECT_EQ(text(gossipod_done_reply(done_of(anna).get())->payload), "0.4");
  gossipod_begin_query_next(anna, query.get(), 4);
  gossipod_stop(anna);
  const auto end = done_of(anna);
  EXPECT_EQ(end->error.code, 0);
  EXPECT_EQ(gossipod_done_reply(end.get()), nullptr);
}

TEST_F(CSerf, ExpiredQueriesAreSkippedAndTheTimeoutIsWhatIsLeft) {
  const auto ask = [&](const char* name, std::int64_t timeout) {
    gossipod_query_options options{};
    options.struct_size = sizeof options;
    options.timeout = timeout;
    gossipod_query* query = nullptr;
    EXPECT_EQ(gossipod_send_query(anna, name, whole, "", 0, &options, &query, &error), 0);
    return Own<gossipod_query>{query};
  };
  // Anna's own copies are queued before each call returns.
  const std::int64_t brief = GOSSIPOD_SECONDS(1) / 20;
  ask("expired", brief);
  const auto lasting = ask("lasting", patience);
  const auto clock = ask("clock", 2 * brief);
  gossipod_begin_query_next(anna, clock.get(), 1);
  done_of(anna);

  const auto event = serf_event_of(anna, GOSSIPOD_SERF_EVENT_QUERY);
  EXPECT_EQ(text(event->name), "lasting");
  EXPECT_GT(event->timeout, 0);
  EXPECT_LT(event->timeout, patience - brief);
}

TEST_F(CSerf, KeyReportsDescribeSuccessAndFailure) {
  const gossipod_key old = key_filled_with(1), fresh = key_filled_with(2);
  gossipod_key_report* report = nullptr;
  EXPECT_NE(gossipod_cluster_keys(anna, GOSSIPOD_KEYS_REMOVE, &old, &report, &error), 0);
  ASSERT_NE(report, nullptr);
  EXPECT_EQ(report->errors, 2U);
  EXPECT_EQ(text(report->messages[1].key), "bert");
  gossipod_key_report_free(report);
  EXPECT_EQ(gossipod_cluster_keys(anna, GOSSIPOD_KEYS_INSTALL, &fresh, nullptr, &error), 0);
  gossipod_begin_cluster_keys(bert, GOSSIPOD_KEYS_LIST, nullptr, 1);
  const auto done = done_of(bert);
  const gossipod_key_report* const list = gossipod_done_key_report(done.get());
  ASSERT_EQ(list->key_count, 2U);
  EXPECT_EQ(list->keys[0].primary, 2U);
  EXPECT_EQ(list->keys[1].primary, 0U);
  EXPECT_EQ(list->keys[1].holder_count, 2U);
}

TEST_F(CSerf, InvalidArgumentsAreReported) {
  const auto config = quick("carl");
  for (const auto& [option, value] : {std::pair{"protocol", "256"},
                                      {"coordinates", "maybe"},
                                      {"tombstone_timeout", "-1s"},
                                      {"name", "x"}}) {
    EXPECT_EQ(gossipod_config_set_serf(config.get(), option, value, whole, &error),
              GOSSIPOD_INVALID_CONFIG);
    EXPECT_STREQ(error.field, option);
  }
  const auto plain = started(config.get());
  EXPECT_EQ(gossipod_send_event(plain.get(), "a", 1, "", 0, 0, &error), GOSSIPOD_UNSUPPORTED);
  gossipod_begin_leave_for_restart(plain.get(), 1);
  EXPECT_EQ(done_of(plain.get())->error.code, GOSSIPOD_UNSUPPORTED);
  ASSERT_EQ(gossipod_config_set_serf_number(config.get(), "user_coalesce_period", 1, &error), 0);
  gossipod_node* none = nullptr;
  EXPECT_EQ(gossipod_start(config.get(), nullptr, &none, &error), GOSSIPOD_INVALID_CONFIG);

  const std::string large(600, 'x');
  const gossipod_tag tag{{"a", 1}, {large.data(), large.size()}};
  EXPECT_EQ(gossipod_set_tags(anna, &tag, 1, &error), GOSSIPOD_TOO_LARGE);
  EXPECT_EQ(gossipod_set_tags(anna, nullptr, 1, &error), GOSSIPOD_INVALID_CONFIG);
  EXPECT_EQ(gossipod_cluster_keys(anna, 9, nullptr, nullptr, &error), GOSSIPOD_INVALID_CONFIG);
  std::int64_t estimate = -1;
  EXPECT_EQ(gossipod_rtt(anna, "zoe", 3, nullptr, 0, &estimate, &error), GOSSIPOD_UNKNOWN_MEMBER);
  EXPECT_EQ(gossipod_rtt(anna, "anna", 4, nullptr, 0, &estimate, &error), 0);
  EXPECT_GE(estimate, 0);
}

TEST(CSerfCallback, MayFreeTheNode) {
  struct State {
    gossipod_node* node = nullptr;
    std::promise<void> ended;
  } state;
  gossipod_handlers handlers{};
  handlers.struct_size = sizeof handlers;
  handlers.user = &state;
  handlers.on_end = [](void* user) { static_cast<State*>(user)->ended.set_value(); };
  const auto callback = [](void* user, const gossipod_serf_event* event) {
    if (event->kind == GOSSIPOD_SERF_EVENT_USER)
      gossipod_node_free(static_cast<State*>(user)->node);
  };
  const auto sender = serf_member("anna");
  state.node = serf_member("bert", &handlers, callback).release();
  EXPECT_EQ(gossipod_serf_event_descriptor(state.node), -1);
  join(sender.get(), state.node);
  ASSERT_EQ(gossipod_send_event(sender.get(), "stop", whole, nullptr, 0, 0, nullptr), 0);
  EXPECT_EQ(state.ended.get_future().wait_for(std::chrono::minutes{1}), std::future_status::ready);
}

TEST(CSharing, FollowsTheSpecification) {
  EXPECT_EQ(gossipod_rendezvous_score("anna", whole, "customer 17", whole, 0), 0xb69d86ff26bc2871U);
  const std::array<gossipod_tag, 2> tags{
      {{{"drained", whole}, {"yes", whole}}, {{"candidate", whole}, {"9000000000000", whole}}}};
  std::array<gossipod_participant, 3> list{{{{"anna", whole}, {}, nullptr, 0},
                                            {{"bert", whole}, {"candidate=5", whole}, nullptr, 0},
                                            {{"carl", whole}, {}, tags.data(), 2}}};
  gossipod_members* made = nullptr;
  ASSERT_EQ(gossipod_members_from(list.data(), 3, &made, nullptr), 0);
  Own<gossipod_members> members{made};
  EXPECT_EQ(text(gossipod_leader_hint(made)->name), "bert");
  EXPECT_EQ(gossipod_candidacy(made), 9'000'000'000'001U);
  const auto weigh = [](void*, const gossipod_member* member) {
    gossipod_bytes value{};
    return gossipod_member_tag(member, "drained", whole, &value) != 0 && text(value) == "yes" ? 0U
                                                                                              : 1U;
  };
  const Own<gossipod_rendezvous> work{gossipod_rendezvous_new(made, weigh, nullptr)};
  members.reset();

  std::array<const gossipod_member*, 8> owners{};
  ASSERT_EQ(gossipod_rendezvous_owners(work.get(), "key", 3, owners.data(), 8), 2U);
  EXPECT_EQ(owners[0], gossipod_rendezvous_owner(work.get(), "key", 3));
  const auto score = [](const gossipod_member* member) {
    return gossipod_rendezvous_score(member->name.data, member->name.size, "key", 3, 0);
  };
  EXPECT_GT(score(owners[0]), score(owners[1]));
  const gossipod_member* const one = owners[0];
  ASSERT_EQ(gossipod_rendezvous_partitions(work.get(), 8, 0, owners.data(), nullptr), 0);
  EXPECT_EQ(std::ranges::count(owners, one), 4);

  list[2].name = list[0].name;
  EXPECT_EQ(gossipod_members_from(list.data(), 3, &made, nullptr), GOSSIPOD_INVALID_CONFIG);
}

}  // namespace
}  // namespace gossipod::test
