// Sending and receiving many messages per call.
#include <gossipod/c.h>
#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <set>
#include <span>
#include <string>

#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

using Messages = std::multiset<std::string>;

// Reads runs until `count` messages have arrived.
Messages receive(gossipod_node* node, std::size_t count, std::size_t limit) {
  Messages messages;
  while (messages.size() < count && readable(gossipod_event_descriptor(node), 60'000)) {
    const Own<gossipod_event_runs> runs{gossipod_event_runs_take(node, limit)};
    std::size_t taken = 0;
    while (const gossipod_event_run* run = gossipod_event_runs_next(runs.get())) {
      taken += 1 + run->count;
      if (run->first->kind == GOSSIPOD_EVENT_MESSAGE) messages.emplace(text(run->first->data));
      std::size_t offset = 0;
      for (const std::size_t size : std::span{run->sizes, run->count}) {
        messages.emplace(text(run->data).substr(offset, size));
        offset += size;
      }
      EXPECT_EQ(offset, run->data.size);
    }
    EXPECT_EQ(gossipod_event_runs_next(runs.get()), nullptr);
    EXPECT_LE(taken, limit);
  }
  return messages;
}

TEST(CBatches, MessagesArriveSeparatelyAndAreCountedUpToTheFirstFailure) {
  const auto anna = started("anna");
  const auto bert = started("bert");
  join(anna.get(), bert.get());
  const std::size_t too_large = gossipod_max_broadcast_bytes(anna.get()) + 1;
  const std::string data = "onefourseven" + std::string(too_large + 1, 'x');
  const std::array<std::size_t, 6> sizes{3, 0, 4, 5, too_large, 1};
  std::size_t sent = 10;
  EXPECT_EQ(gossipod_broadcast_many(anna.get(), data.data(), sizes.data(), 6, &sent, nullptr),
            GOSSIPOD_TOO_LARGE);
  EXPECT_EQ(sent, 14U);
  EXPECT_EQ(gossipod_broadcast_many(anna.get(), "end", sizes.data(), 1, nullptr, nullptr), 0);
  EXPECT_EQ(receive(bert.get(), 5, 3), (Messages{"one", "", "four", "seven", "end"}));
}

TEST(CBatches, InvalidArgumentsSendNothing) {
  const auto anna = started("anna");
  gossipod_node* const node = anna.get();
  const std::size_t one = 1;
  const std::size_t whole = GOSSIPOD_TEXT;
  std::size_t sent = 0;
  EXPECT_EQ(gossipod_broadcast_many(node, nullptr, nullptr, 0, &sent, nullptr), GOSSIPOD_OK);
  EXPECT_EQ(gossipod_broadcast_many(node, "x", nullptr, 1, &sent, nullptr),
            GOSSIPOD_INVALID_CONFIG);
  EXPECT_EQ(gossipod_broadcast_many(node, nullptr, &one, 1, &sent, nullptr),
            GOSSIPOD_INVALID_CONFIG);
  EXPECT_EQ(gossipod_broadcast_many(node, "x", &whole, 1, &sent, nullptr), GOSSIPOD_TOO_LARGE);
  EXPECT_EQ(gossipod_send_event_many(node, "name", 4, 0, "x", &one, 1, &sent, nullptr),
            GOSSIPOD_UNSUPPORTED);
  gossipod_stop(node);
  EXPECT_EQ(gossipod_broadcast_many(node, "x", &one, 1, &sent, nullptr), GOSSIPOD_STOPPED);
  EXPECT_EQ(sent, 0U);
}

TEST(CBatches, ACursorOutlivesItsNode) {
  auto anna = started("anna");
  ASSERT_TRUE(readable(gossipod_event_descriptor(anna.get()), 60'000));
  const Own<gossipod_event_runs> none{gossipod_event_runs_take(anna.get(), 0)};
  const Own<gossipod_event_runs> runs{gossipod_event_runs_take(anna.get(), 10)};
  anna = nullptr;
  EXPECT_EQ(gossipod_event_runs_next(none.get()), nullptr);
  const gossipod_event_run* const run = gossipod_event_runs_next(runs.get());
  ASSERT_NE(run, nullptr);
  EXPECT_EQ(run->struct_size, sizeof *run);
  EXPECT_EQ(text(run->first->member->name), "anna");
  EXPECT_EQ(run->count, 0U);
}

}  // namespace
}  // namespace gossipod::test
