// Replicated state through AsioGossipod, on the application's io_context.
#include <gossipod/asio.h>
#include <gtest/gtest.h>

#include <asio/io_context.hpp>
#include <asio/use_future.hpp>
#include <chrono>
#include <future>
#include <memory>
#include <optional>

#include "integration/cluster/state_support.h"

namespace gossipod::test {
namespace {

class AsioState : public testing::Test {
 protected:
  AsioState() { parts_.loop = std::make_shared<AsioLoop>(context_); }

  [[nodiscard]] Gossipod start(const ConfigBuilder& config) {
    return started(built(config), parts_);
  }
  [[nodiscard]] AsioGossipod adapter(const Gossipod& node) {
    return AsioGossipod{node, context_.get_executor()};
  }
  template <class T>
  Result<T> run(std::future<Result<T>> future) {
    const auto deadline = std::chrono::steady_clock::now() + patience;
    while (future.wait_for(0s) != std::future_status::ready) {
      if (std::chrono::steady_clock::now() > deadline) return Error{Errc::timed_out, "test", {}};
      if (context_.stopped()) context_.restart();
      context_.run_one_for(100ms);
    }
    return future.get();
  }

 private:
  asio::io_context context_{1};
  Parts parts_;
};

TEST_F(AsioState, WritesSyncsAndReceivesEvents) {
  const Gossipod a = start(with_state("a"));
  const Gossipod b = start(with_state("b"));
  const Contents expected{{"one", "1"}, {"two", "2"}};
  const auto stamp = run(adapter(a).async_update_state(replace_with(expected), asio::use_future));
  ASSERT_TRUE(stamp);
  EXPECT_EQ(stamp_of(a.state("a")), *stamp);

  ASSERT_TRUE(run(adapter(b).async_join({address(a)}, {.longest = patience}, asio::use_future)));
  ASSERT_TRUE(run(adapter(b).async_sync_state(asio::use_future, patience)));
  EXPECT_EQ(contents(b.state("a")), expected);

  ASSERT_TRUE(run(adapter(a).async_update_state(StateBatch{}.erase("one"), asio::use_future)));
  std::optional<Contents> reported;
  while (reported != Contents{{"two", "2"}}) {
    const auto event = run(adapter(b).async_next_event(asio::use_future));
    ASSERT_TRUE(event);
    if (event->state.member == "a") reported = contents(event->state.after);
  }
}

TEST_F(AsioState, ReportsErrors) {
  const Gossipod off = start(quick("off"));
  EXPECT_EQ(error_of(run(adapter(off).async_update_state({}, asio::use_future))),
            Errc::unsupported);
  EXPECT_EQ(error_of(run(adapter(off).async_sync_state(asio::use_future))), Errc::unsupported);

  Gossipod stopped = start(with_state("stopped"));
  stopped.stop();
  EXPECT_EQ(error_of(run(adapter(stopped).async_update_state({}, asio::use_future))),
            Errc::stopped);
  EXPECT_EQ(error_of(run(adapter(stopped).async_sync_state(asio::use_future))), Errc::stopped);
}

}  // namespace
}  // namespace gossipod::test
