// Replicated state through the C API.
#include <gossipod/c.h>
#include <gossipod/limits.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <future>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

using namespace std::string_literals;
using Lines = std::vector<std::string>;

Own<gossipod_config> state_config(std::string_view name) {
  auto config = quick(name);
  set(config.get(), "state", "on");
  return config;
}

// NOLINTBEGIN(bugprone-suspicious-stringview-data-usage): the size follows
gossipod_state_edit set_edit(std::string_view key, std::string_view value) {
  return {.action = GOSSIPOD_STATE_SET,
          .key = {key.data(), key.size()},
          .value = {value.data(), value.size()}};
}

gossipod_state_edit erase_edit(std::string_view key) {
  return {.action = GOSSIPOD_STATE_ERASE, .key = {key.data(), key.size()}, .value = {}};
}
// NOLINTEND(bugprone-suspicious-stringview-data-usage)

constexpr gossipod_state_edit clear_edit{.action = GOSSIPOD_STATE_CLEAR, .key = {}, .value = {}};

gossipod_stamp update(gossipod_node* node, const std::vector<gossipod_state_edit>& edits) {
  gossipod_stamp stamp{};
  gossipod_error error;
  EXPECT_EQ(gossipod_update_state(node, edits.data(), edits.size(), &stamp, &error), 0)
      << said(error);
  return stamp;
}

std::pair<std::uint64_t, std::uint64_t> as_pair(const gossipod_stamp& stamp) {
  return {stamp.generation, stamp.version};
}

Own<gossipod_state> state_of(const gossipod_node* node, std::string_view member) {
  gossipod_state* state = nullptr;
  EXPECT_EQ(gossipod_state_take(node, member.data(), member.size(), &state, nullptr), 0);
  return Own<gossipod_state>{state};
}

// "key=value" for each entry.
Lines entries_of(const gossipod_state* state, std::string_view prefix = {}) {
  if (state == nullptr) return {"absent"};
  const Own<gossipod_state_entries> cursor{
      gossipod_state_entries_take(state, prefix.data(), prefix.size())};
  Lines lines;
  while (const auto* const entry = gossipod_state_entries_next(cursor.get())) {
    lines.push_back(std::string{text(entry->key)}.append("=").append(text(entry->value)));
  }
  return lines;
}

// "key:before>after" for each difference, with "-" for no value.
Lines differences_of(const gossipod_state_change& change, std::string_view prefix = {}) {
  const Own<gossipod_state_differences> cursor{
      gossipod_state_differences_take(change.before, change.after, prefix.data(), prefix.size())};
  Lines lines;
  while (const auto* const each = gossipod_state_differences_next(cursor.get())) {
    std::string& line = lines.emplace_back(text(each->key));
    line.append(":").append(each->before != nullptr ? text(*each->before) : "-");
    line.append(">").append(each->after != nullptr ? text(*each->after) : "-");
  }
  return lines;
}

Lines owners_of(const gossipod_node* node) {
  const Own<gossipod_states> cursor{gossipod_states_take(node)};
  Lines names;
  gossipod_bytes name{};
  while (const gossipod_state* const state = gossipod_states_next(cursor.get(), &name)) {
    EXPECT_EQ(entries_of(state), entries_of(state_of(node, text(name)).get()));
    names.emplace_back(text(name));
  }
  return names;
}

bool arrives_at(const gossipod_state_change* change, std::string_view member,
                const Lines& entries) {
  return change != nullptr && text(change->member) == member &&
         entries_of(change->after) == entries;
}

// Skips to the event after which the member's map has these entries. Returns null on timeout.
Own<gossipod_event> change_to(gossipod_node* node, std::string_view member, const Lines& entries) {
  while (true) {
    Own<gossipod_event> event{gossipod_next_event(node, patience)};
    if (event == nullptr) return event;
    EXPECT_EQ(event->state != nullptr, event->kind == GOSSIPOD_EVENT_STATE_CHANGED);
    if (arrives_at(event->state, member, entries)) return event;
  }
}

class CState : public testing::Test {
 protected:
  // Expects that a batch fails and leaves the map as it was.
  void expect_refused(const std::vector<gossipod_state_edit>& edits, gossipod_status status) {
    const auto before = state_of(anna, "anna");
    gossipod_stamp stamp{.generation = 1, .version = 2};
    EXPECT_EQ(gossipod_update_state(anna, edits.data(), edits.size(), &stamp, &error), status);
    EXPECT_EQ(as_pair(stamp), as_pair({1, 2}));
    gossipod_begin_update_state(anna, edits.data(), edits.size(), 1);
    const auto done = done_of(anna);
    EXPECT_EQ(done->error.code, status);
    EXPECT_EQ(gossipod_done_stamp(done.get()), nullptr);
    const auto after = state_of(anna, "anna");
    EXPECT_EQ(entries_of(after.get()), entries_of(before.get()));
    EXPECT_EQ(as_pair(gossipod_state_stamp(after.get())),
              as_pair(gossipod_state_stamp(before.get())));
  }

  Own<gossipod_node> first = started(state_config("anna").get());
  gossipod_node* anna = first.get();
  gossipod_error error{};
};

TEST_F(CState, AnAbsentMapDiffersFromAnEmptyOne) {
  EXPECT_EQ(entries_of(state_of(anna, "anna").get()), Lines{});
  EXPECT_EQ(state_of(anna, "nobody"), nullptr);
  EXPECT_EQ(state_of(anna, std::string(100'000, 'n')), nullptr);
}

TEST_F(CState, EditsApplyInOrderAsOneVersion) {
  const gossipod_stamp one = update(anna, {set_edit("old", "0")});
  const gossipod_stamp two =
      update(anna, {set_edit("lost", "1"), clear_edit, set_edit("b", "2"), set_edit("a", "3"),
                    set_edit("c", "4"), erase_edit("c"), erase_edit("b"), set_edit("b", "5")});
  EXPECT_EQ(as_pair(two), as_pair({one.generation, one.version + 1}));
  const auto state = state_of(anna, "anna");
  EXPECT_EQ(entries_of(state.get()), (Lines{"a=3", "b=5"}));
  EXPECT_EQ(as_pair(gossipod_state_stamp(state.get())), as_pair(two));
  EXPECT_EQ(gossipod_state_count(state.get()), 2U);
  EXPECT_EQ(gossipod_state_bytes(state.get()), 4U);
  EXPECT_EQ(as_pair(update(anna, {})), as_pair(two));
  EXPECT_EQ(as_pair(update(anna, {set_edit("a", "3"), erase_edit("c")})), as_pair(two));
}

TEST_F(CState, SingleKeysAreSetAndErased) {
  gossipod_stamp stamp{};
  ASSERT_EQ(gossipod_set_state(anna, "k", GOSSIPOD_TEXT, "v", GOSSIPOD_TEXT, nullptr, &error), 0);
  ASSERT_EQ(gossipod_set_state(anna, "empty", 5, nullptr, 0, nullptr, &error), 0);
  const auto before = state_of(anna, "anna");
  ASSERT_EQ(gossipod_erase_state(anna, "k", GOSSIPOD_TEXT, &stamp, &error), 0);
  const auto after = state_of(anna, "anna");
  EXPECT_EQ(as_pair(gossipod_state_stamp(after.get())), as_pair(stamp));

  gossipod_bytes value{};
  ASSERT_EQ(gossipod_state_get(before.get(), "k", GOSSIPOD_TEXT, &value), 1);
  EXPECT_EQ(text(value), "v");
  ASSERT_EQ(gossipod_state_get(after.get(), "empty", 5, &value), 1);
  EXPECT_EQ(value.size, 0U);
  EXPECT_EQ(gossipod_state_get(after.get(), "empty", 5, nullptr), 1);
  EXPECT_EQ(gossipod_state_get(after.get(), "k", 1, &value), 0);
  EXPECT_EQ(gossipod_state_get(after.get(), nullptr, 1, &value), 0);
}

TEST_F(CState, KeysAndValuesAreArbitraryBytes) {
  update(anna, {set_edit("\xff\xff", "\x80"), set_edit("a\0b"s, "\0"s), set_edit("a", "1")});
  const auto bert = started(state_config("bert").get());
  join(bert.get(), anna);
  ASSERT_EQ(gossipod_sync_state(bert.get(), patience, &error), 0) << said(error);
  const auto state = state_of(bert.get(), "anna");
  EXPECT_EQ(entries_of(state.get()), (Lines{"a=1", "a\0b=\0"s, "\xff\xff=\x80"}));
  EXPECT_EQ(entries_of(state.get(), "a\0"s), Lines{"a\0b=\0"s});
  EXPECT_EQ(entries_of(state.get(), "\xff"), Lines{"\xff\xff=\x80"});
  EXPECT_EQ(entries_of(state.get(), std::string(256, 'a')), Lines{});
  EXPECT_EQ(owners_of(bert.get()), (Lines{"anna", "bert"}));
}

TEST_F(CState, ABatchPastALimitIsRefusedWhole) {
  const std::string key(limits::state_key_bytes_max, 'k');
  const std::string value(limits::state_value_bytes_max, 'v');
  update(anna, {set_edit(key, value)});
  expect_refused({clear_edit, set_edit(key + "k", "")}, GOSSIPOD_TOO_LARGE);
  EXPECT_STREQ(error.field, "key");
  expect_refused({clear_edit, set_edit("a", value + "v")}, GOSSIPOD_TOO_LARGE);
  EXPECT_STREQ(error.field, "value");
  expect_refused({set_edit("a", value), set_edit("b", value), set_edit("c", value)},
                 GOSSIPOD_TOO_LARGE);

  Lines keys(limits::state_keys_max);
  std::vector<gossipod_state_edit> edits;
  for (std::string& each : keys) {
    each = std::to_string(edits.size());
    edits.push_back(set_edit(each, ""));
  }
  expect_refused(edits, GOSSIPOD_TOO_LARGE);
  edits.pop_back();
  update(anna, edits);
  EXPECT_EQ(gossipod_state_count(state_of(anna, "anna").get()), limits::state_keys_max);
}

TEST_F(CState, ABatchWithAnInvalidEditIsRefusedWhole) {
  const gossipod_state_edit valid = set_edit("a", "1");
  expect_refused({valid, set_edit("", "1")}, GOSSIPOD_INVALID_CONFIG);
  expect_refused({valid, {3, {"b", 1}, {}}}, GOSSIPOD_INVALID_CONFIG);
  EXPECT_STREQ(error.field, "action");
  expect_refused({valid, {GOSSIPOD_STATE_ERASE, {nullptr, 1}, {}}}, GOSSIPOD_INVALID_CONFIG);
  EXPECT_STREQ(error.field, "key");
  expect_refused({valid, {GOSSIPOD_STATE_SET, {"b", 1}, {nullptr, 1}}}, GOSSIPOD_INVALID_CONFIG);
  EXPECT_STREQ(error.field, "value");
  EXPECT_EQ(gossipod_update_state(anna, nullptr, 1, nullptr, &error), GOSSIPOD_INVALID_CONFIG);
  EXPECT_STREQ(error.field, "edits");
}

TEST_F(CState, SnapshotsAndCursorsOutliveTheirSources) {
  update(anna, {set_edit("a", "1")});
  auto state = state_of(anna, "anna");
  const Own<gossipod_states> states{gossipod_states_take(anna)};
  update(anna, {set_edit("a", "2")});
  const Own<gossipod_state_entries> entries{
      gossipod_state_entries_take(state_of(anna, "anna").get(), nullptr, 0)};
  gossipod_stop(anna);
  EXPECT_EQ(state_of(anna, "anna"), nullptr);
  EXPECT_EQ(gossipod_erase_state(anna, "a", 1, nullptr, nullptr), GOSSIPOD_STOPPED);
  first.reset();

  const Own<gossipod_state> copy{gossipod_state_copy(state.get())};
  state.reset();
  EXPECT_EQ(entries_of(copy.get()), Lines{"a=1"});
  EXPECT_EQ(entries_of(gossipod_states_next(states.get(), nullptr)), Lines{"a=1"});
  EXPECT_EQ(text(gossipod_state_entries_next(entries.get())->value), "2");
}

TEST_F(CState, EventsListAdditionsChangesAndDeletes) {
  update(anna, {set_edit("a", "1"), set_edit("b", "")});
  const auto bert = started(state_config("bert").get());
  join(bert.get(), anna);
  const auto appeared = change_to(bert.get(), "anna", {"a=1", "b="});
  ASSERT_NE(appeared, nullptr);
  EXPECT_STREQ(gossipod_event_name(appeared->kind), "state_changed");
  EXPECT_EQ(text(appeared->member->name), "anna");
  EXPECT_EQ(appeared->state->struct_size, sizeof(gossipod_state_change));
  EXPECT_EQ(appeared->state->before, nullptr);
  EXPECT_EQ(differences_of(*appeared->state), (Lines{"a:->1", "b:->"}));

  update(anna, {set_edit("a", "2"), erase_edit("b"), set_edit("c", "3")});
  const auto changed = change_to(bert.get(), "anna", {"a=2", "c=3"});
  ASSERT_NE(changed, nullptr);
  EXPECT_EQ(differences_of(*changed->state), (Lines{"a:1>2", "b:>-", "c:->3"}));
  EXPECT_EQ(differences_of(*changed->state, "b"), Lines{"b:>-"});

  ASSERT_EQ(gossipod_leave(anna, patience, &error), 0) << said(error);
  EXPECT_EQ(gossipod_erase_state(anna, "a", 1, nullptr, nullptr), GOSSIPOD_ALREADY_LEFT);
  const auto gone = change_to(bert.get(), "anna", {"absent"});
  ASSERT_NE(gone, nullptr);
  EXPECT_EQ(differences_of(*gone->state), (Lines{"a:2>-", "c:3>-"}));
  EXPECT_EQ(owners_of(bert.get()), Lines{"bert"});
}

TEST_F(CState, ACallbackCanKeepASnapshot) {
  using Kept = std::promise<Own<gossipod_state>>;
  Kept kept;
  auto received = kept.get_future();
  gossipod_handlers handlers{};
  handlers.struct_size = sizeof handlers;
  handlers.user = &kept;
  handlers.on_event = [](void* user, const gossipod_event* event) {
    if (!arrives_at(event->state, "anna", {"a=1"})) return;
    static_cast<Kept*>(user)->set_value(
        Own<gossipod_state>{gossipod_state_copy(event->state->after)});
  };
  auto bert = started(state_config("bert").get(), &handlers);
  join(bert.get(), anna);
  update(anna, {set_edit("a", "1")});
  ASSERT_EQ(received.wait_for(std::chrono::nanoseconds{patience}), std::future_status::ready);
  bert.reset();
  EXPECT_EQ(entries_of(received.get().get()), Lines{"a=1"});
}

TEST_F(CState, AsynchronousCallsCompleteAndAreCounted) {
  const gossipod_state_edit edit = set_edit("key", "value");
  gossipod_begin_update_state(anna, &edit, 1, 7);
  const auto written = done_of(anna);
  EXPECT_EQ(written->tag, 7U);
  ASSERT_NE(gossipod_done_stamp(written.get()), nullptr) << said(written->error);

  const auto bert = started(state_config("bert").get());
  join(bert.get(), anna);
  gossipod_begin_sync_state(bert.get(), 8);
  const auto synced = done_of(bert.get());
  EXPECT_EQ(synced->tag, 8U);
  ASSERT_EQ(synced->error.code, 0) << said(synced->error);
  EXPECT_EQ(gossipod_done_stamp(synced.get()), nullptr);
  EXPECT_EQ(as_pair(gossipod_state_stamp(state_of(bert.get(), "anna").get())),
            as_pair(*gossipod_done_stamp(written.get())));

  const Own<gossipod_stats> stats{gossipod_stats_take(bert.get())};
  std::map<std::string, gossipod_metric> metrics;
  while (const auto* const each = gossipod_stats_next(stats.get())) metrics[each->name] = *each;
  EXPECT_EQ(metrics.at("state_maps").value, 2U);
  EXPECT_EQ(metrics.at("state_bytes").value, 8U);
  EXPECT_EQ(metrics.at("state_bytes").is_gauge, 1);
  EXPECT_GE(metrics.at("state_pulls").value, 1U);
  EXPECT_EQ(metrics.at("state_pulls").is_gauge, 0);
}

TEST_F(CState, ANodeWithoutTheOptionHasNoState) {
  const auto bert = started("bert");
  join(bert.get(), anna);
  EXPECT_EQ(gossipod_set_state(bert.get(), "a", 1, "1", 1, nullptr, nullptr), GOSSIPOD_UNSUPPORTED);
  EXPECT_EQ(gossipod_sync_state(bert.get(), patience, nullptr), GOSSIPOD_UNSUPPORTED);
  gossipod_begin_sync_state(bert.get(), 1);
  EXPECT_EQ(done_of(bert.get())->error.code, GOSSIPOD_UNSUPPORTED);
  EXPECT_EQ(state_of(bert.get(), "bert"), nullptr);
  EXPECT_EQ(owners_of(bert.get()), Lines{});

  ASSERT_EQ(gossipod_wait_members(anna, 2, patience, nullptr), 0);
  EXPECT_EQ(gossipod_sync_state(anna, patience, &error), 0) << said(error);
  EXPECT_EQ(owners_of(anna), Lines{"anna"});
}

TEST(CSerfState, ChangesArriveAsSerfEvents) {
  const auto start = [](std::string_view name) {
    gossipod_node* node = nullptr;
    EXPECT_EQ(gossipod_serf_start(state_config(name).get(), nullptr, nullptr, &node, nullptr), 0);
    return Own<gossipod_node>{node};
  };
  const auto anna = start("anna");
  const auto bert = start("bert");
  const auto serf_change_to = [&](const Lines& entries) {
    while (true) {
      Own<gossipod_serf_event> event{gossipod_next_serf_event(bert.get(), patience)};
      if (event == nullptr || arrives_at(event->state, "anna", entries)) return event;
    }
  };
  join(bert.get(), anna.get());
  update(anna.get(), {set_edit("a", "1"), set_edit("b", "2")});
  ASSERT_NE(serf_change_to({"a=1", "b=2"}), nullptr);
  update(anna.get(), {erase_edit("a")});
  const auto event = serf_change_to({"b=2"});
  ASSERT_NE(event, nullptr);
  EXPECT_EQ(event->kind, GOSSIPOD_SERF_EVENT_STATE_CHANGED);
  EXPECT_STREQ(gossipod_serf_event_name(event->kind), "state-changed");
  EXPECT_EQ(differences_of(*event->state), Lines{"a:1>-"});
  EXPECT_EQ(entries_of(state_of(bert.get(), "anna").get()), Lines{"b=2"});
}

}  // namespace
}  // namespace gossipod::test
