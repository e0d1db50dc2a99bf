// Asynchronous operations, and the result and event descriptors.
#include <gossipod/c.h>
#include <gtest/gtest.h>

#include <array>
#include <atomic>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "integration/cluster/mute.h"
#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

TEST(COperations, BroadcastsCanWaitForCapacity) {
  const auto config = quick("anna");
  set(config.get(), "broadcast_bandwidth", "8192");
  const auto anna = started(config.get());
  const auto bert = started("bert");
  join(anna.get(), bert.get());
  const std::string data(1000, 'x');
  gossipod_error error;
  int accepted = 0;
  while (gossipod_broadcast(anna.get(), data.data(), data.size(), &error) == 0) ++accepted;
  ASSERT_EQ(error.code, GOSSIPOD_BUSY) << said(error);

  ASSERT_EQ(gossipod_broadcast_within(anna.get(), data.data(), data.size(), patience, &error), 0)
      << said(error);
  gossipod_begin_broadcast_within(anna.get(), data.data(), data.size(), patience, 7);
  const auto done = done_of(anna.get());
  EXPECT_EQ(done->tag, 7U);
  EXPECT_EQ(done->error.code, GOSSIPOD_OK) << said(done->error);
  for (int received = 0; received < accepted + 2; ++received) {
    ASSERT_NE(event_of(bert.get(), GOSSIPOD_EVENT_MESSAGE), nullptr);
  }
}

TEST(COperations, EachCompletesOnceWithItsTag) {
  const auto anna = started("anna");
  const auto bert = started("bert");
  const int ready = gossipod_done_descriptor(anna.get());
  EXPECT_FALSE(readable(ready));
  EXPECT_EQ(gossipod_next_done(anna.get()), nullptr);

  const std::string seed = address(bert.get());
  const std::array<const char*, 1> seeds{seed.c_str()};
  gossipod_begin_join(anna.get(), seeds.data(), 1, 7);
  auto done = done_of(anna.get());
  ASSERT_NE(done, nullptr);
  EXPECT_EQ(done->struct_size, sizeof(gossipod_done));
  EXPECT_EQ(done->tag, 7u);
  EXPECT_EQ(done->error.code, GOSSIPOD_OK) << said(done->error);
  EXPECT_EQ(done->number, 1);
  EXPECT_FALSE(readable(ready));

  gossipod_begin_ping(anna.get(), "bert", GOSSIPOD_TEXT, UINT64_MAX);
  done = done_of(anna.get());
  EXPECT_EQ(done->tag, UINT64_MAX);
  EXPECT_EQ(done->error.code, GOSSIPOD_OK) << said(done->error);
  EXPECT_GT(done->number, 0);

  gossipod_begin_send_reliable(anna.get(), "bert", 4, "hello", 5, 1);
  gossipod_begin_set_metadata(anna.get(), "new", 3, 2);
  gossipod_begin_ping(anna.get(), "carl", 4, 3);
  std::map<std::uint64_t, gossipod_status> ends;
  while (ends.size() < 3) {
    done = done_of(anna.get());
    EXPECT_TRUE(ends.emplace(done->tag, done->error.code).second);
  }
  EXPECT_EQ(ends, (std::map<std::uint64_t, gossipod_status>{
                      {1, GOSSIPOD_OK}, {2, GOSSIPOD_OK}, {3, GOSSIPOD_UNKNOWN_MEMBER}}));
  EXPECT_FALSE(readable(ready));
  const auto message = event_of(bert.get(), GOSSIPOD_EVENT_MESSAGE);
  ASSERT_NE(message, nullptr);
  EXPECT_EQ(text(message->data), "hello");

  gossipod_begin_leave(anna.get(), 4);
  EXPECT_EQ(done_of(anna.get())->error.code, GOSSIPOD_OK);
  gossipod_stop(anna.get());
  gossipod_begin_leave(anna.get(), 5);
  done = done_of(anna.get());
  EXPECT_EQ(done->tag, 5u);
  EXPECT_EQ(done->error.code, GOSSIPOD_STOPPED);
  EXPECT_EQ(gossipod_next_done(anna.get()), nullptr);
}

TEST(COperations, InvalidArgumentsProduceAResult) {
  const auto node = started("anna");
  gossipod_begin_join(node.get(), nullptr, 1, 1);
  gossipod_begin_join(node.get(), nullptr, 0, 2);
  gossipod_begin_send_reliable(node.get(), nullptr, 4, "x", 1, 3);
  gossipod_begin_send_reliable(node.get(), "anna", 4, nullptr, 1, 4);
  gossipod_begin_set_metadata(node.get(), "x", 513, 5);
  gossipod_begin_ping(node.get(), "x", 256, 6);
  std::map<std::uint64_t, std::string> ends;
  while (ends.size() < 6) {
    const auto done = done_of(node.get());
    ends.emplace(done->tag, said(done->error));
  }
  EXPECT_EQ(ends[1], "invalid_address seeds: the pointer is NULL");
  EXPECT_EQ(ends[2].substr(0, 16), "invalid_address ");
  EXPECT_EQ(ends[3], "unknown_member member: the pointer is NULL");
  EXPECT_EQ(ends[4], "invalid_config data: the pointer is NULL");
  EXPECT_EQ(ends[5], "too_large metadata: 513 bytes: must be at most 512");
  EXPECT_EQ(ends[6], "unknown_member member: 256 bytes: must be at most 255");
}

TEST(COperations, ManyAreCancelledByTheirTag) {
  const Mute mute;
  const auto config = quick("anna");
  set(config.get(), "stream_timeout", "60s");
  const auto node = started(config.get());
  const std::string& seed = mute.address();
  const std::array<const char*, 1> seeds{seed.c_str()};
  for (const std::uint64_t tag : {1U, 2U, 2U})
    gossipod_begin_join(node.get(), seeds.data(), 1, tag);
  EXPECT_EQ(gossipod_next_done(node.get()), nullptr);
  gossipod_cancel(node.get(), 3);
  EXPECT_EQ(gossipod_next_done(node.get()), nullptr);
  gossipod_cancel(node.get(), 2);  // both
  for (int i = 0; i < 2; ++i) {
    const auto done = done_of(node.get());
    EXPECT_EQ(done->tag, 2u);
    EXPECT_EQ(done->error.code, GOSSIPOD_CANCELLED) << said(done->error);
  }
  gossipod_cancel(node.get(), 2);
  EXPECT_FALSE(readable(gossipod_done_descriptor(node.get())));
  gossipod_stop(node.get());
  const auto done = done_of(node.get());
  EXPECT_EQ(done->tag, 1u);
  EXPECT_EQ(done->error.code, GOSSIPOD_STOPPED) << said(done->error);
}

TEST(COperations, TheNodeCanBeFreedWithPendingOperations) {
  const Mute mute;
  const std::string& seed = mute.address();
  const std::array<const char*, 1> seeds{seed.c_str()};
  for (int i = 0; i < 10; ++i) {
    const auto node = started("anna");
    gossipod_begin_join(node.get(), seeds.data(), 1, 1);
    gossipod_begin_ping(node.get(), "nobody", 6, 2);
    if (i % 2 == 0) {
      EXPECT_TRUE(readable(gossipod_done_descriptor(node.get()), 60'000));
    }
  }
}

// The descriptor stays consistent with the queue under concurrent producers and consumers.
TEST(COperations, ManyThreadsBeginAndFetch) {
  constexpr std::uint64_t each = 300;
  constexpr std::uint64_t threads = 3;
  const auto node = started("anna");
  const int ready = gossipod_done_descriptor(node.get());
  std::atomic<std::uint64_t> fetched{0};
  std::mutex mutex;
  std::set<std::uint64_t> tags;
  std::vector<std::thread> all;
  for (std::uint64_t thread = 0; thread < threads; ++thread) {
    all.emplace_back([&, thread] {
      for (std::uint64_t i = 0; i < each; ++i) {
        gossipod_begin_ping(node.get(), "nobody", 6, thread * each + i);
        gossipod_cancel(node.get(), thread * each + i);
      }
    });
    all.emplace_back([&] {
      while (fetched < threads * each) {
        if (!readable(ready, 10)) continue;
        const Own<gossipod_done> done{gossipod_next_done(node.get())};
        if (done == nullptr) continue;  // another thread took it
        ++fetched;
        const std::scoped_lock lock{mutex};
        EXPECT_TRUE(tags.insert(done->tag).second);
      }
    });
  }
  for (std::thread& thread : all) thread.join();
  EXPECT_EQ(tags.size(), threads * each);
  EXPECT_FALSE(readable(ready));
}

TEST(CEvents, TheDescriptorIsReadableWhileAnEventIsQueued) {
  const auto anna = started("anna");
  const int ready = gossipod_event_descriptor(anna.get());
  ASSERT_GE(ready, 0);
  EXPECT_EQ(gossipod_event_descriptor(anna.get()), ready);
  EXPECT_TRUE(readable(ready, 60'000));
  ASSERT_NE(event_of(anna.get(), GOSSIPOD_EVENT_JOIN, "anna"), nullptr);
  EXPECT_FALSE(readable(ready));
  const auto bert = started("bert");
  join(bert.get(), anna.get());
  EXPECT_TRUE(readable(ready, 60'000));
  ASSERT_NE(event_of(anna.get(), GOSSIPOD_EVENT_JOIN, "bert"), nullptr);
  EXPECT_FALSE(readable(ready));
}

TEST(CEvents, TwoThreadsFetchAThousandEvents) {
  constexpr int count = 1000;
  const auto anna = started("anna");
  const auto bert = started("bert");
  join(bert.get(), anna.get());
  std::atomic<int> heard{0};
  const auto hear = [&] {
    while (heard < count) {
      if (!readable(gossipod_event_descriptor(bert.get()), 10)) continue;
      const Own<gossipod_event> event{gossipod_next_event(bert.get(), 0)};
      if (event != nullptr && event->kind == GOSSIPOD_EVENT_MESSAGE) {
        EXPECT_EQ(text(event->data), "hello");
        ++heard;
      }
    }
  };
  std::thread one{hear};
  std::thread two{hear};
  gossipod_error error;
  for (int i = 0; i < count; ++i) {
    ASSERT_EQ(gossipod_send_reliable(anna.get(), "bert", 4, "hello", 5, patience, &error), 0)
        << said(error);
  }
  one.join();
  two.join();
  EXPECT_EQ(heard, count);
}

}  // namespace
}  // namespace gossipod::test
