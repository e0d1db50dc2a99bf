#include <gossipod/state.h>

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <ranges>
#include <string>
#include <vector>

#include "base/rng.h"
#include "base/state_editor.h"

namespace gossipod {
namespace {

using namespace std::string_literals;
using StateModel = std::map<std::string, std::string>;
static_assert(std::ranges::forward_range<State> && std::ranges::forward_range<StateRange>);

State edited(const State& state, const StateBatch& batch) {
  std::vector<KeyChange> changes;
  for (const auto& [key, value] : batch.changes()) changes.push_back({key, value});
  return StateEditor::apply(state, {1, state.stamp().version + 1}, changes);
}

template <class Range>
std::vector<std::string> keys_in(const Range& range) {
  std::vector<std::string> keys;
  // NOLINTNEXTLINE(performance-inefficient-vector-operation): the range has no size
  for (const auto& [key, value] : range) keys.emplace_back(key);
  return keys;
}

std::vector<StateDifference> model_differences(const StateModel& before, const StateModel& after,
                                               const std::string& prefix) {
  std::map<std::string, StateDifference> all;
  for (const auto& [key, value] : before) all[key].before = value;
  for (const auto& [key, value] : after) all[key].after = value;
  std::vector<StateDifference> differences;
  for (const auto& [key, one] : all) {
    if (key.starts_with(prefix) && one.before != one.after) {
      differences.push_back({key, one.before, one.after});
    }
  }
  return differences;
}

TEST(State, ADefaultOneIsEmpty) {
  const State state;
  EXPECT_TRUE(state.empty());
  EXPECT_EQ(state.stamp(), Stamp{});
  EXPECT_EQ(state.get("a"), std::nullopt);
  EXPECT_TRUE(state.prefix("").empty());
  EXPECT_TRUE(StateChanged{}.differences().empty());
}

TEST(State, AnEmptyValueDiffersFromAnAbsentKey) {
  const State state = edited({}, StateBatch{}.set("a", "").set("b\0c"s, "\0"s));
  EXPECT_EQ(state.get("a"), "");
  EXPECT_EQ(state.get("b"), std::nullopt);
  EXPECT_EQ(state.get("b\0c"s), "\0"s);
  EXPECT_EQ(state.bytes(), 5U);
}

TEST(State, PrefixesCompareUnsignedBytes) {
  StateBatch batch;
  for (const char* key : {"a", "a\x7f", "a\x80", "a\xff", "a\xff\xff", "b", "\xff", "\xff\xff"}) {
    batch.set(key, "");
  }
  const State state = edited({}, batch);
  EXPECT_EQ(keys_in(state.prefix("a")).size(), 5U);
  EXPECT_EQ(keys_in(state.prefix("a\x7f")), (std::vector{"a\x7f"s}));
  EXPECT_EQ(keys_in(state.prefix("a\xff")), (std::vector{"a\xff"s, "a\xff\xff"s}));
  EXPECT_EQ(keys_in(state.prefix("\xff")), (std::vector{"\xff"s, "\xff\xff"s}));
  EXPECT_TRUE(state.prefix("c").empty());
}

TEST(State, ARangeKeepsItsSnapshotAlive) {
  const StateRange range = edited({}, StateBatch{}.set("key", std::string(100, 'x'))).prefix("k");
  EXPECT_EQ((*range.begin()).value, std::string(100, 'x'));
}

TEST(State, AChangeSharesTheRestOfTheMap) {
  StateBatch batch;
  for (int i = 1000; i < 2000; ++i) batch.set(std::to_string(i), std::string(100, 'x'));
  batch.set("1500/large", std::string(60'000, 'x'));
  const State before = edited({}, batch);
  const State after = edited(before, StateBatch{}.set("1500", "y"));
  std::size_t copied = 0;
  for (const auto [key, value] : after) {
    if ((*before.find(key)).value.data() != value.data()) copied += value.size();
  }
  EXPECT_LT(copied, 8192U);
}

TEST(State, RandomEditsMatchAModel) {
  Rng rng{1};
  State state;
  StateModel model;
  for (int round = 0; round < 1500; ++round) {
    const StateModel old_model = model;
    StateBatch batch;
    const std::uint32_t erase_percent = round / 250 % 2 == 0 ? 20 : 95;
    for (std::uint32_t count = rng.below(8) == 0 ? rng.below(120) : 2; count > 0; --count) {
      const std::string key = std::to_string(rng.below(500));
      if (rng.below(100) < erase_percent) {
        batch.erase(key);
        model.erase(key);
      } else {
        model[key] =
            std::to_string(round) + std::string(rng.below(80) == 0 ? 5000 : rng.below(99), '.');
        batch.set(key, model[key]);
      }
    }
    const StateChanged change{"m", state, edited(state, batch)};
    state = change.after.value_or(State{});
    std::size_t bytes = 0;
    for (const auto& [key, value] : model) bytes += key.size() + value.size();
    ASSERT_EQ(keys_in(state), keys_in(model));
    ASSERT_EQ(state.size(), model.size());
    ASSERT_EQ(state.bytes(), bytes);
    const std::string key = std::to_string(rng.below(500));
    ASSERT_EQ(state.get(key), model.contains(key) ? std::optional{model[key]} : std::nullopt);
    const std::string prefix = key.substr(0, rng.below(3));
    ASSERT_EQ(change.differences(prefix), model_differences(old_model, model, prefix));
  }
}

TEST(StateBatch, TheLastCallForAKeyWins) {
  StateBatch batch;
  batch.set("gone", "1").clear().set("a", "1").erase("a").erase("b").set("b", "2");
  EXPECT_TRUE(batch.clears());
  EXPECT_EQ(batch.changes(), (StateBatch::Changes{{"a", std::nullopt}, {"b", "2"}}));
}

}  // namespace
}  // namespace gossipod
