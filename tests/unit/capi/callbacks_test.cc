// The event, log and end callbacks of gossipod_handlers.
#include <gossipod/c.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "unit/capi/world.h"

namespace gossipod::test {
namespace {

// Application state that holds the node, as a C program would.
struct Program {
  gossipod_node* node = nullptr;
  std::function<void(Program&, const gossipod_event&)> then;
  std::mutex mutex;
  std::condition_variable changed;
  std::vector<std::string> events;
  std::vector<std::string> lines;
  std::set<std::int32_t> levels;
  int ends = 0;

  static Program& of(void* user) { return *static_cast<Program*>(user); }
  static void on_event(void* user, const gossipod_event* event) {
    Program& self = of(user);
    if (self.then) self.then(self, *event);
    const std::scoped_lock lock{self.mutex};
    EXPECT_EQ(self.ends, 0);
    const std::string_view about =
        text(event->member != nullptr ? event->member->name : event->data);
    self.events.push_back(std::string{gossipod_event_name(event->kind)} + " " + std::string{about});
    self.changed.notify_all();
  }
  static void on_log(void* user, std::int32_t level, const char* line) {
    Program& self = of(user);
    const std::scoped_lock lock{self.mutex};
    EXPECT_EQ(self.ends, 0);
    self.lines.emplace_back(line);
    self.levels.insert(level);
  }
  static void on_end(void* user) {
    Program& self = of(user);
    const std::scoped_lock lock{self.mutex};
    ++self.ends;
    self.changed.notify_all();
  }

  [[nodiscard]] gossipod_handlers handlers() {
    gossipod_handlers all{};
    all.struct_size = sizeof all;
    all.user = this;
    all.on_event = on_event;
    all.on_log = on_log;
    all.on_end = on_end;
    return all;
  }
  void start(const char* name) {
    const auto config = quick(name);
    const gossipod_handlers all = handlers();
    gossipod_error error;
    ASSERT_EQ(gossipod_start(config.get(), &all, &node, &error), GOSSIPOD_OK) << said(error);
  }
  bool await(const std::function<bool()>& holds) {
    std::unique_lock lock{mutex};
    return changed.wait_for(lock, std::chrono::nanoseconds{patience}, holds);
  }
  bool hears(const std::string& event) {
    return await([&] { return std::ranges::contains(events, event); });
  }
};

TEST(CCallbacks, DeliversEventsAndCallsOnEndLast) {
  Program program;
  program.start("anna");
  EXPECT_EQ(gossipod_event_descriptor(program.node), -1);
  EXPECT_EQ(gossipod_next_event(program.node, GOSSIPOD_FOREVER), nullptr);
  const auto bert = started("bert");
  join(bert.get(), program.node);
  EXPECT_TRUE(program.hears("join bert"));
  EXPECT_EQ(gossipod_send_reliable(bert.get(), "anna", 4, "hello", 5, patience, nullptr), 0);
  EXPECT_TRUE(program.hears("message hello"));
  EXPECT_EQ(program.ends, 0);
  gossipod_node_free(program.node);
  EXPECT_EQ(program.ends, 1);  // the caller may free `user` from here on
}

// The node handle is set before the first event, even if gossipod_start has not returned yet.
TEST(CCallbacks, TheFirstEventMayCallTheNode) {
  for (int i = 0; i < 20; ++i) {
    Program program;
    program.then = [](Program& self, const gossipod_event&) {
      ASSERT_NE(self.node, nullptr);
      EXPECT_EQ(gossipod_is_running(self.node), 1);
      EXPECT_EQ(gossipod_broadcast(self.node, "x", 1, nullptr), GOSSIPOD_OK);
    };
    program.start("anna");
    EXPECT_TRUE(program.hears("join anna"));
    gossipod_node_free(program.node);
    EXPECT_EQ(program.ends, 1);
  }
}

TEST(CCallbacks, AnEventMayFreeTheNode) {
  for (int i = 0; i < 20; ++i) {
    Program program;
    std::atomic<int> calls{0};
    program.then = [&](Program& self, const gossipod_event& event) {
      ++calls;
      gossipod_begin_ping(self.node, "nobody", GOSSIPOD_TEXT, 1);
      gossipod_node_free(self.node);
      EXPECT_EQ(text(event.member->name), "anna");  // valid until the callback returns
      const std::scoped_lock lock{self.mutex};
      EXPECT_EQ(self.ends, 0);
    };
    program.start("anna");
    EXPECT_TRUE(program.await([&] { return program.ends == 1; }));
    EXPECT_EQ(calls, 1);
    EXPECT_EQ(program.events.size(), 1u);
  }
}

TEST(CCallbacks, CallsOnEndIfStartFails) {
  Program program;
  const gossipod_handlers all = program.handlers();
  const Own<gossipod_config> nameless{gossipod_config_new()};
  gossipod_error error;
  program.node = reinterpret_cast<gossipod_node*>(&program);  // a garbage value
  EXPECT_EQ(gossipod_start(nameless.get(), &all, &program.node, &error), GOSSIPOD_INVALID_CONFIG);
  EXPECT_STREQ(error.field, "name");
  EXPECT_EQ(program.node, nullptr);
  EXPECT_EQ(program.ends, 1);

  const auto anna = started("anna");
  const auto config = quick("bert");
  set(config.get(), "bind", address(anna.get()));
  EXPECT_EQ(gossipod_start(config.get(), &all, &program.node, &error), GOSSIPOD_ADDRESS_IN_USE);
  EXPECT_EQ(program.node, nullptr);
  EXPECT_EQ(program.ends, 2);
}

TEST(CCallbacks, FiltersLogLinesByLevel) {
  for (const int level : std::initializer_list<int>{0, GOSSIPOD_LOG_INFO, GOSSIPOD_LOG_TRACE}) {
    Program program;
    gossipod_handlers all = program.handlers();
    all.on_event = nullptr;
    all.log_level = level;
    const auto config = quick("anna");
    const auto node = started(config.get(), &all);
    const auto bert = started("bert");
    join(bert.get(), node.get());
    EXPECT_NE(event_of(node.get(), GOSSIPOD_EVENT_JOIN, "bert"), nullptr);
    const std::scoped_lock lock{program.mutex};
    const bool info = program.levels.contains(GOSSIPOD_LOG_INFO);
    EXPECT_EQ(info, level != 0);
    if (info) {
      EXPECT_NE(program.lines.front().find("info started name=anna"), std::string::npos);
    }
    for (const std::int32_t said : program.levels) EXPECT_GE(said, level);
  }
}

TEST(CCallbacks, ChecksTheSizeOfTheHandlersStruct) {
  const auto config = quick("anna");
  gossipod_node* node = nullptr;
  gossipod_error error;
  gossipod_handlers unset{};
  EXPECT_EQ(gossipod_start(config.get(), &unset, &node, &error), GOSSIPOD_INVALID_CONFIG);
  EXPECT_STREQ(error.field, "struct_size");
  EXPECT_STREQ(error.detail, "0: must be sizeof(gossipod_handlers)");

  struct Newer {
    gossipod_handlers known;
    void* more;
  };
  Newer newer{};
  newer.known.struct_size = sizeof newer;
  EXPECT_NE(started(config.get(), &newer.known), nullptr);
  newer.more = &newer;
  EXPECT_EQ(gossipod_start(config.get(), &newer.known, &node, &error), GOSSIPOD_UNSUPPORTED);
}

}  // namespace
}  // namespace gossipod::test
