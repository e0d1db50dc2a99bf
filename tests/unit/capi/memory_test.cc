// On allocation failure every call returns an error or NULL, no exception escapes, and the node
// keeps running.
#include <gossipod/c.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <functional>
#include <new>
#include <string>

#include "capi/node.h"
#include "capi/serf/views.h"
#include "capi/views.h"
#include "unit/capi/world.h"

namespace {

// Remaining successful allocations on this thread. Negative means unlimited.
thread_local int left = -1;
thread_local bool was_starved = false;

void* allocate(std::size_t size) noexcept {
  was_starved = was_starved || left == 0;
  if (left == 0) return nullptr;
  if (left > 0) --left;
  return std::malloc(size);
}

}  // namespace

// Not inlined, because GCC would warn about mismatched allocation functions.
[[gnu::noinline]] void* operator new(std::size_t size) {
  if (void* const memory = allocate(size)) return memory;
  throw std::bad_alloc{};
}
[[gnu::noinline]] void* operator new(std::size_t size, const std::nothrow_t&) noexcept {
  return allocate(size);
}
[[gnu::noinline]] void operator delete(void* memory) noexcept { std::free(memory); }
[[gnu::noinline]] void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }

namespace gossipod::test {
namespace {

// Runs `call` with 0, 1, 2, ... allocations allowed until none fails. It returns true on success.
void starve(const char* what, const std::function<bool()>& call) {
  for (int room = 0; room < 1000; ++room) {
    was_starved = false;
    left = room;
    const bool good = call();
    left = -1;
    EXPECT_EQ(good, !was_starved) << what << " with memory for " << room;
    if (!was_starved) return;
  }
  ADD_FAILURE() << what << " never has enough";
}

void starve(const char* what, const std::function<gossipod_status(gossipod_error*)>& call) {
  starve(what, [&] {
    gossipod_error error;
    const gossipod_status status = call(&error);
    const int room = std::exchange(left, -1);
    if (status != GOSSIPOD_OK) {
      EXPECT_EQ(said(error), "system : out of memory") << what << " with memory for " << room;
    }
    return status == GOSSIPOD_OK;
  });
}

constexpr const char* long_name = "a name that is too long to be kept without an allocation";

TEST(CMemory, ConfigCallsReportAllocationFailure) {
  starve("new", [] {
    const Own<gossipod_config> config{gossipod_config_new()};
    return config != nullptr;
  });
  const auto config = quick("anna");
  starve("set", [&](gossipod_error* error) {
    return gossipod_config_set(config.get(), "name", long_name, GOSSIPOD_TEXT, error);
  });
  starve("set_number", [&](gossipod_error* error) {
    return gossipod_config_set_number(config.get(), "members_max", 10, error);
  });
  gossipod_key key{};
  key.size = 32;
  starve("add_key",
         [&](gossipod_error* error) { return gossipod_config_add_key(config.get(), &key, error); });
  starve("check",
         [&](gossipod_error* error) { return gossipod_config_check(config.get(), error); });
  starve("key_parse", [&](gossipod_error* error) {
    return gossipod_key_parse("000102030405060708090a0b0c0d0e0f", &key, error);
  });
}

TEST(CMemory, NodeCallsReportAllocationFailureAndRecover) {
  const auto node = started(long_name);
  const auto other = started("other");
  join(other.get(), node.get());
  gossipod_node* const at = node.get();
  const std::string seed = address(other.get());
  const std::array<const char*, 1> seeds{seed.c_str()};
  starve("join", [&](gossipod_error* error) {
    return gossipod_join(at, seeds.data(), 1, patience, nullptr, error);
  });
  starve("set_seeds",
         [&](gossipod_error* error) { return gossipod_set_seeds(at, seeds.data(), 1, error); });
  starve("wait_members",
         [&](gossipod_error* error) { return gossipod_wait_members(at, 2, patience, error); });
  starve("send",
         [&](gossipod_error* error) { return gossipod_send(at, "other", 5, "x", 1, error); });
  starve("send_reliable", [&](gossipod_error* error) {
    return gossipod_send_reliable(at, "other", 5, "x", 1, patience, error);
  });
  starve("broadcast", [&](gossipod_error* error) { return gossipod_broadcast(at, "x", 1, error); });
  starve("set_metadata", [&](gossipod_error* error) {
    return gossipod_set_metadata(at, long_name, GOSSIPOD_TEXT, patience, error);
  });
  starve("ping",
         [&](gossipod_error* error) { return gossipod_ping(at, "other", 5, nullptr, error); });

  starve("members", [&] {
    const Own<gossipod_members> members{gossipod_members_take(at, 1)};
    return members != nullptr && gossipod_members_next(members.get()) != nullptr;
  });
  starve("stats", [&] {
    const Own<gossipod_stats> stats{gossipod_stats_take(at)};
    return stats != nullptr;
  });
  ASSERT_NE(event_of(at, GOSSIPOD_EVENT_UPDATE), nullptr);
  EXPECT_EQ(gossipod_leave(at, patience, nullptr), GOSSIPOD_OK);
}

// The fewest allocations of several calls, which excludes those that fill a cache or grow a buffer.
// They are too few to count as a burst.
int allocations(const std::function<void()>& call) {
  constexpr int plenty = 1000;
  int fewest = plenty;
  for (int round = 0; round < 12; ++round) {
    left = plenty;
    call();
    fewest = std::min(fewest, plenty - std::exchange(left, -1));
  }
  return fewest;
}

struct Sender {
  Sender() { join(node.get(), other.get()); }
  void broadcast() const {
    EXPECT_EQ(gossipod_broadcast(node.get(), data.data(), data.size(), nullptr), GOSSIPOD_OK);
  }
  void send() const {
    EXPECT_EQ(
        gossipod_send(node.get(), long_name, GOSSIPOD_TEXT, data.data(), data.size(), nullptr),
        GOSSIPOD_OK);
  }
  void broadcast_in_cpp() const { EXPECT_TRUE(node->running().broadcast(data)); }
  void send_in_cpp() const { EXPECT_TRUE(node->running().send(long_name, data)); }

  Own<gossipod_node> node = started("anna");
  Own<gossipod_node> other = started(long_name);
  std::string data = std::string(100, 'x');
};

TEST(CMemory, SendingAllocatesNoMoreThanInCpp) {
  // Each measurement has its own node, because earlier calls would make it part of a burst.
  const auto allocations_of = [](void (Sender::*call)() const) {
    const Sender sender;
    return allocations([&] { (sender.*call)(); });
  };
  EXPECT_LE(allocations_of(&Sender::broadcast), allocations_of(&Sender::broadcast_in_cpp));
  EXPECT_LE(allocations_of(&Sender::send), allocations_of(&Sender::send_in_cpp));
}

TEST(CMemory, SendingInABurstDoesNotAllocate) {
  for (const auto call : {&Sender::broadcast, &Sender::send}) {
    const Sender sender;
    const auto deadline = std::chrono::steady_clock::now() + Duration{patience};
    while (allocations([&] { (sender.*call)(); }) > 0) {
      ASSERT_LT(std::chrono::steady_clock::now(), deadline);
    }
  }
}

TEST(CMemory, ViewsOfMessagesDoNotAllocate) {
  Event message;
  message.kind = Event::Kind::message;
  for (const char* ip : {"::", "127.100.100.100", "fd00:1111:2222:3333:4444:5555:6666:7777"}) {
    message.from = Endpoint::from_ip(ip, 65535).value_or(Endpoint{});
    const std::string expected = to_string(message.from);
    EXPECT_EQ(allocations([&] { EXPECT_EQ(text(capi::EventView{message}.from), expected); }), 0);
  }
  serf::Event user;
  user.kind = serf::Event::Kind::user;
  EXPECT_EQ(allocations([&] { EXPECT_EQ(capi::SerfEventView{user}.member_count, 0U); }), 0);
}

TEST(CMemory, StateCallsReportAllocationFailure) {
  const auto config = quick("anna");
  set(config.get(), "state", "on");
  const auto node = started(config.get());
  starve("set_state", [&](gossipod_error* error) {
    return gossipod_set_state(node.get(), long_name, GOSSIPOD_TEXT, "v", 1, nullptr, error);
  });
  starve("sync_state",
         [&](gossipod_error* error) { return gossipod_sync_state(node.get(), patience, error); });
  gossipod_state* taken = nullptr;
  starve("state", [&](gossipod_error* error) {
    return gossipod_state_take(node.get(), "anna", 4, &taken, error);
  });
  const Own<gossipod_state> state{taken};
  ASSERT_NE(state, nullptr);
  starve("copy", [&] { return Own<gossipod_state>{gossipod_state_copy(taken)} != nullptr; });
  starve("states",
         [&] { return Own<gossipod_states>{gossipod_states_take(node.get())} != nullptr; });
  starve("entries", [&] {
    const Own<gossipod_state_entries> entries{
        gossipod_state_entries_take(taken, long_name, GOSSIPOD_TEXT)};
    return entries != nullptr && gossipod_state_entries_next(entries.get()) != nullptr;
  });
  starve("differences", [&] {
    const Own<gossipod_state_differences> all{
        gossipod_state_differences_take(nullptr, taken, nullptr, 0)};
    return all != nullptr && gossipod_state_differences_next(all.get()) != nullptr;
  });
}

// Each operation has exactly one result, even if it runs out of memory.
TEST(CMemory, OperationsCompleteAfterAllocationFailure) {
  const auto node = started("anna");
  constexpr int outcome_and_registration = 4;
  for (int room = outcome_and_registration; room < 40; ++room) {
    left = room;
    gossipod_begin_set_metadata(node.get(), long_name, GOSSIPOD_TEXT, 1);
    left = -1;
    const auto done = done_of(node.get());
    ASSERT_NE(done, nullptr);
    EXPECT_TRUE(done->error.code == GOSSIPOD_OK || said(done->error) == "system : out of memory");
    EXPECT_EQ(gossipod_next_done(node.get()), nullptr);
  }
}

// Covers only the allocations before the node starts, because stopping it needs memory.
TEST(CMemory, StartReportsAllocationFailure) {
  int ends = 0;
  gossipod_handlers handlers{};
  handlers.struct_size = sizeof handlers;
  handlers.user = &ends;
  handlers.on_event = [](void*, const gossipod_event*) {};
  handlers.on_log = [](void*, std::int32_t, const char*) {};
  handlers.on_end = [](void* user) { ++*static_cast<int*>(user); };
  const auto config = quick("anna");
  constexpr int before_the_node = 8;
  for (int room = 0; room < before_the_node; ++room) {
    gossipod_node* node = nullptr;
    gossipod_error error;
    left = room;
    const gossipod_status status = gossipod_start(config.get(), &handlers, &node, &error);
    left = -1;
    ASSERT_EQ(status, GOSSIPOD_SYSTEM) << room;
    EXPECT_EQ(said(error), "system : out of memory");
    EXPECT_EQ(node, nullptr);
    EXPECT_EQ(ends, room + 1);
  }
}

}  // namespace
}  // namespace gossipod::test
