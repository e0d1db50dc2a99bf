// Which key changes a member's gossip carries, and to whom.
#include <gtest/gtest.h>

#include <set>

#include "lone_machine.h"

namespace gossipod::serf::test {
namespace {

using namespace std::chrono_literals;

class SerfKeyGossip : public testing::Test, protected LoneMachine {
 protected:
  using Letters = std::set<char>;

  SerfKeyGossip() {
    mark_alive("n2", 2);
    mark_alive("n3", 3);
    mark_alive("n5", 5);
    mark_dead("n5", "n2");
    pass(1min);
  }
  // The key consists of `letter`.
  void receive_change(char letter, std::string_view source = "n2", std::size_t key_bytes = 32) {
    const std::string key(key_bytes, letter);
    ASSERT_TRUE(receive(Query{.ltime = ++ltime,
                              .address = at(2).address(),
                              .port = 7946,
                              .source = source,
                              .timeout_ns = 3'000'000'000,
                              .name = "_serf_install-key",
                              .payload = as_bytes(encode(KeyRequest{as_bytes(key)}))}));
  }
  // The keys in the packets for that member, until the first packet that has any.
  Letters next_changes_for(std::uint8_t member) {
    Letters found;
    std::array<std::uint8_t, limits::packet_bytes> out{};
    for (int step = 0; step < 20 && found.empty(); ++step) {
      pass(50ms);
      machine.node().on_deadline(now);
      while (const auto packet = machine.node().poll_transmit(now, out)) {
        if (packet->to.endpoint != at(member) || !found.empty()) continue;
        const std::string_view text = as_text(Bytes{out}.first(packet->bytes));
        for (const char letter : {'a', 'b', 'c'}) {
          if (text.find(std::string(16, letter)) != std::string_view::npos) found.insert(letter);
        }
      }
    }
    return found;
  }

  LamportTime ltime = 0;
};

// A Serf agent that restarts before it is declared failed would apply all of them again.
TEST_F(SerfKeyGossip, ALiveMemberGetsOnlyTheLatestChangeOfEachSource) {
  receive_change('a');
  receive_change('b', "n3");
  receive_change('c');
  EXPECT_EQ(next_changes_for(3), (Letters{'b', 'c'}));
}

TEST_F(SerfKeyGossip, AMemberThatTheSourceMayNotKnowYetGetsAllChanges) {
  mark_alive("n4", 4);
  receive_change('a');
  receive_change('b');
  EXPECT_EQ(next_changes_for(4), (Letters{'a', 'b'}));
}

TEST_F(SerfKeyGossip, AllChangesOfASourceThatHasJustJoinedAreForwarded) {
  mark_alive("n4", 4);
  receive_change('a', "n4");
  receive_change('b', "n4");
  EXPECT_EQ(next_changes_for(3), (Letters{'a', 'b'}));
}

TEST_F(SerfKeyGossip, AMemberThatHadFailedGetsAllChanges) {
  ASSERT_EQ(status_of("n5"), Status::failed);
  receive_change('a');
  receive_change('b');
  mark_alive("n5", 5, 2);
  EXPECT_EQ(next_changes_for(5), (Letters{'a', 'b'}));
}

TEST_F(SerfKeyGossip, ChangesFromBeforeAJoinDoNotBlockLaterOnes) {
  mark_dead("n2", "n2");
  mark_dead("n3", "n3");
  for (int i = 0; i < 100; ++i) receive_change('a');
  pass(1ms);
  mark_alive("n4", 4);
  receive_change('b');
  EXPECT_EQ(next_changes_for(4), Letters{'b'});
}

TEST_F(SerfKeyGossip, AChangeDoesNotOvertakeOneThatDoesNotFit) {
  mark_alive("n4", 4);
  receive_change('a', "n4", 700);
  receive_change('b', "n4", 700);
  receive_change('c', "n4");
  EXPECT_EQ(next_changes_for(3), Letters{'a'});
}

}  // namespace
}  // namespace gossipod::serf::test
