// Broadcasts on real sockets, from senders that are faster than the network.
#include <gtest/gtest.h>

#include <atomic>
#include <memory>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "world.h"

namespace gossipod::test {
namespace {

class BroadcastCounter final : public EventHandler {
 public:
  void on_message(const Endpoint& /*from*/, std::string_view data) override {
    ++(seen_.emplace(data).second ? distinct : duplicates);
  }
  void on_missed(const Endpoint& /*from*/, std::uint64_t count) override { missed += count; }

  std::atomic<std::uint64_t> distinct = 0;
  std::atomic<std::uint64_t> duplicates = 0;
  std::atomic<std::uint64_t> missed = 0;

 private:
  std::set<std::string> seen_;
};

// The socket buffers hold only a few packets, so the kernel drops some.
TEST(Load, EveryBroadcastOfConcurrentSendersArrivesOnce) {
  constexpr std::uint64_t members = 4;
  constexpr std::uint64_t each = 5'000;
  std::vector<std::shared_ptr<BroadcastCounter>> counters;
  std::vector<Gossipod> nodes;
  for (std::uint64_t i = 0; i < members; ++i) {
    Parts parts;
    parts.handler = counters.emplace_back(std::make_shared<BroadcastCounter>());
    const Config config = built(quick("n" + std::to_string(i))
                                    .with_socket_buffer_bytes(16 << 10)
                                    .with_broadcast_bandwidth(1 << 20));
    nodes.push_back(started(config, parts));
    ASSERT_TRUE(i == 0 || nodes.back().join({address(nodes.front())}, patience));
  }
  for (const Gossipod& node : nodes) {
    ASSERT_TRUE(eventually([&] { return node.members().size() == members; }));
  }

  std::vector<std::thread> senders;
  senders.reserve(members);
  for (Gossipod& node : nodes) {
    senders.emplace_back([&node] {
      for (std::uint64_t i = 0; i < each; ++i) {
        std::string data = address(node) + " " + std::to_string(i);
        data.resize(200, '.');
        ASSERT_TRUE(node.broadcast_within(data, patience));
      }
    });
  }
  for (std::thread& sender : senders) sender.join();

  for (const auto& counter : counters) {
    EXPECT_TRUE(eventually([&] { return counter->distinct == (members - 1) * each; }))
        << counter->distinct;
    EXPECT_EQ(counter->duplicates, 0U);
    EXPECT_EQ(counter->missed, 0U);
  }
}

}  // namespace
}  // namespace gossipod::test
