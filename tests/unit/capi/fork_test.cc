// A node inherited through fork() rejects calls, never waits for an inherited lock, and can be
// freed without affecting the parent.
#include <gossipod/c.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <functional>
#include <string>
#include <thread>

#include "support/fork_safety.h"
#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

// GoogleTest cannot report from the child, so it exits with the number of the first failed check,
// or with 0.
int in_child(const std::function<int()>& check) {
  const pid_t child = ::fork();
  if (child == 0) {
    ::alarm(30);  // if it hangs
    ::_exit(check());
  }
  int status = -1;
  EXPECT_EQ(::waitpid(child, &status, 0), child);
  return WIFEXITED(status) ? WEXITSTATUS(status) : 100 + WTERMSIG(status);
}

int check_copy(gossipod_node* node) {
  gossipod_error error;
  int check = 0;
  const auto refused = [&](gossipod_status status) {
    const bool says_fork = std::string_view{error.detail}.contains("fork");
    return status == GOSSIPOD_STOPPED && says_fork;
  };
  ++check;
  if (gossipod_is_running(node) != 0) return check;
  ++check;
  if (!refused(gossipod_leave(node, patience, &error))) return check;
  ++check;
  if (!refused(gossipod_broadcast(node, "x", 1, &error))) return check;
  ++check;
  const Own<gossipod_members> members{gossipod_members_take(node, 1)};
  if (gossipod_members_count(members.get()) != 0) return check;
  ++check;
  if (gossipod_members_next(members.get()) != nullptr) return check;
  ++check;
  if (gossipod_local_address(node, nullptr, 0) != 0) return check;
  ++check;
  if (gossipod_next_event(node, patience) != nullptr) return check;
  ++check;
  if (gossipod_event_descriptor(node) != -1) return check;
  ++check;
  if (gossipod_keys(node, nullptr, 0) != 0) return check;
  ++check;
  if (!refused(gossipod_set_state(node, "k", 1, "v", 1, nullptr, &error))) return check;
  ++check;
  if (!refused(gossipod_sync_state(node, patience, &error))) return check;
  ++check;
  gossipod_state* state = nullptr;
  if (gossipod_state_take(node, "anna", 4, &state, &error) != 0 || state != nullptr) return check;
  ++check;
  const Own<gossipod_states> states{gossipod_states_take(node)};
  if (gossipod_states_next(states.get(), nullptr) != nullptr) return check;
  ++check;
  if (gossipod_next_done(node) != nullptr) return check;  // results belong to the parent
  ++check;
  gossipod_begin_leave(node, 5);
  if (!readable(gossipod_done_descriptor(node), 10'000)) return check;
  ++check;
  const Own<gossipod_done> done{gossipod_next_done(node)};
  if (done == nullptr || done->tag != 5 || done->error.code != GOSSIPOD_STOPPED) return check;
  gossipod_node_free(node);
  return 0;
}

TEST(CFork, AnInheritedNodeRejectsCalls) {
  int ends = 0;
  gossipod_handlers handlers{};
  handlers.struct_size = sizeof handlers;
  handlers.user = &ends;
  handlers.on_end = [](void* user) { ++*static_cast<int*>(user); };
  auto anna = started(quick("anna").get(), &handlers);
  gossipod_begin_ping(anna.get(), "nobody", 6, 1);
  const int ready = gossipod_done_descriptor(anna.get());
  ASSERT_TRUE(readable(ready, 60'000));
  EXPECT_EQ(in_child([&] {
              const int failed = check_copy(anna.release());
              return failed != 0 ? failed : ends;  // on_end runs only in the parent
            }),
            0);
  EXPECT_TRUE(readable(ready));
  EXPECT_EQ(done_of(anna.get())->tag, 1u);
  EXPECT_FALSE(readable(ready));
  const auto bert = started("bert");
  join(bert.get(), anna.get());
  anna.reset();
  EXPECT_EQ(ends, 1);
}

TEST(CFork, TheChildKeepsSnapshotsButCannotUseTheNodesState) {
  const auto config = quick("anna");
  set(config.get(), "state", "on");
  const auto node = started(config.get());
  ASSERT_EQ(gossipod_set_state(node.get(), "k", 1, "v", 1, nullptr, nullptr), 0);
  gossipod_state* taken = nullptr;
  ASSERT_EQ(gossipod_state_take(node.get(), "anna", 4, &taken, nullptr), 0);
  const Own<gossipod_state> state{taken};
  EXPECT_EQ(in_child([&] {
              const int failed = check_copy(node.get());
              return gossipod_state_get(state.get(), "k", 1, nullptr) == 1 ? failed : 99;
            }),
            0);
}

TEST(CFork, TheChildDoesNotWaitForInheritedLocks) {
  const auto node = started("anna");
  std::atomic<bool> over{false};
  std::thread busy{[&] {
    while (!over) {
      if (allocator_is_fork_safe) gossipod_begin_ping(node.get(), "nobody", 6, 1);
      while (const Own<gossipod_done> done{gossipod_next_done(node.get())}) {
      }
    }
  }};
  for (int i = 0; i < 20; ++i) {
    EXPECT_EQ(in_child([&] { return check_copy(node.get()); }), 0);
  }
  over = true;
  busy.join();
}

}  // namespace
}  // namespace gossipod::test
