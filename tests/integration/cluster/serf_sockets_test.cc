// The Serf API on real sockets: threads, files, handlers, callbacks and coroutines.
#include <gtest/gtest.h>

#include <gossipod/asio.h>
#include <gossipod/asio_serf.h>
#include <poll.h>
#include <asio/co_spawn.hpp>
#include <asio/use_awaitable.hpp>
#include <atomic>
#include <future>
#include <thread>
#include "integration/cluster/world.h"
#include "unit/serf/folder.h"

namespace gossipod::serf::test {
namespace {

using namespace std::chrono_literals;
using gossipod::test::patience;

Config keyed(std::string_view name) {
  return *gossipod::test::quick(name).with_key(std::string(32, 'a')).build();
}
std::string address_of(const Serf& node) { return to_string(node.node().local_endpoint()); }

struct Echo : Handler {
  void on_event(const Event& event) override {
    if (event.kind == Event::Kind::user) ++events;
    EXPECT_TRUE(event.kind != Event::Kind::query ||
                node.load()->respond(event.query, event.payload));
  }
  std::atomic<Serf*> node;
  std::atomic<int> events;
};

TEST(SerfSockets, ManyThreadsAHandlerAndFiles) {
  const Folder folder;
  const auto echo = std::make_shared<Echo>();
  Serf a = *Serf::start(keyed("a"));
  Serf b =
      *Serf::start(keyed("b"), {.snapshot_path = folder / "s", .keyring_path = folder / "k"}, echo);
  echo->node = &b;
  ASSERT_TRUE(b.join(address_of(a), patience));
  std::vector<std::jthread> threads(4);
  for (std::jthread& thread : threads) {
    thread = std::jthread{[&] {
      for (const std::string payload : {"1", "2", "3"}) {
        EXPECT_EQ(a.query("echo", payload, {.timeout = patience})->next().value().payload, payload);
        EXPECT_TRUE(b.event("e", payload) &&
                    b.keys(KeyAction::install, as_bytes("0123456789abcdef")));
        EXPECT_EQ(b.members().size(), 2U);
      }
    }};
  }
  threads.clear();
  b.stop();
  EXPECT_EQ(echo->events, 12);
  EXPECT_NE(read_file(folder / "s").find("event-clock: 12\n"), std::string::npos);
  EXPECT_NE(read_file(folder / "k").find("MDEyMzQ1Njc4OWFiY2RlZg=="), std::string::npos);
}

// A stopped node has no loop that could tell the time, like one whose process was paused.
TEST(SerfSockets, AQueryExpiresInTheQueueWithoutTheLoop) {
  Serf node = *Serf::start(keyed("a"));
  Serf::Query brief = *node.query("brief", "", {.timeout = 50ms});
  ASSERT_TRUE(node.query("lasting", "", {.timeout = 1h}));
  const auto queued = std::chrono::steady_clock::now();
  node.stop();
  EXPECT_FALSE(brief.next());
  // The margin is for the estimate of the loop's clock, which may lag by one loop iteration.
  ASSERT_TRUE(
      gossipod::test::eventually([&] { return std::chrono::steady_clock::now() > queued + 1s; }));
  std::string names;
  while (const auto event = node.next_event()) names += event->name;
  EXPECT_EQ(names, "lasting");
}

TEST(SerfSockets, PendingCallsCompleteOnCancelAndOnStop) {
  std::optional<Serf> node{*Serf::start(keyed("a"))};
  pollfd readable{node->event_descriptor(), POLLIN, 0};
  EXPECT_EQ(::poll(&readable, 1, 0), 1);
  Serf::Query query = *node->query("q", "", {.nodes = {"nobody"}, .timeout = 1h});
  EXPECT_EQ(node->next_event()->kind, Event::Kind::member_join);
  EXPECT_EQ(::poll(&readable, 1, 0), 0);
  std::promise<Errc> cancelled, ended;
  const std::stop_source cancel;
  SerfAsync::next_event(*node, cancel.get_token(),
                        [&](const auto& event) { cancelled.set_value(event.error().code); });
  SerfAsync::next_event(*node, {}, [&](const auto& event) { ended.set_value(event.error().code); });
  const std::jthread waits{[&] { EXPECT_FALSE(query.next()); }};
  cancel.request_stop();
  node.reset();
  EXPECT_EQ(cancelled.get_future().get(), Errc::cancelled);
  EXPECT_EQ(ended.get_future().get(), Errc::stopped);
}

// All arguments are named variables, not temporaries: see gossipod/asio_async.h.
asio::awaitable<void> full_lifecycle(const AsioSerf& a, const AsioSerf& b,
                                     std::vector<std::string> seeds) {
  using asio::use_awaitable;
  const JoinOptions join_options;
  const QueryOptions query_options{.timeout = patience};
  const std::string word = "word";
  const std::vector<std::uint8_t> no_key;
  const Tags tags;
  const auto joined = co_await b.async_join(seeds, join_options, Replay::no, use_awaitable);
  const auto tagged = co_await a.async_set_tags(tags, use_awaitable);
  const auto sent = co_await a.async_event(word, word, false, use_awaitable);
  EXPECT_TRUE(co_await a.async_event_within(word, word, false, patience, use_awaitable));
  const auto query = co_await a.async_query(word, word, query_options, use_awaitable);
  QueryId id = 0;
  while (id == 0) {
    const auto event = co_await b.async_next_event(use_awaitable);
    id = event->query;
  }
  const auto answered = co_await b.async_respond(id, word, use_awaitable);
  const auto reply = co_await a.async_next_reply(*query, use_awaitable);
  EXPECT_EQ(reply->value().from, "b");
  const auto keys = co_await a.async_keys(KeyAction::list, no_key, use_awaitable);
  const auto forced = co_await a.async_force_leave(word, false, use_awaitable);
  const auto left = co_await b.async_leave(use_awaitable);
  EXPECT_TRUE(joined && tagged && sent && answered && keys && forced && left);
  EXPECT_TRUE(co_await a.async_leave_for_restart(use_awaitable));
}

TEST(SerfSockets, CoroutinesWithoutAThread) {
  asio::io_context context;
  Parts parts;
  parts.loop = std::make_shared<AsioLoop>(context);
  const Serf a = *Serf::start(keyed("a"), {.leave_propagate_delay = 50ms}, nullptr, parts);
  const Serf b = *Serf::start(keyed("b"), {.leave_propagate_delay = 50ms}, nullptr, parts);
  const AsioSerf on_a{a, context.get_executor()}, on_b{b, context.get_executor()};
  asio::co_spawn(context, full_lifecycle(on_a, on_b, {address_of(a)}),
                 [&](const auto&) { context.stop(); });
  context.run();
  EXPECT_EQ(a.members().at(1).status, Status::left);
}

}  // namespace
}  // namespace gossipod::serf::test
