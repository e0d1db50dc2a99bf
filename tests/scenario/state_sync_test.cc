// sync_state gives a complete view or an error: guarantee 7 of docs/state.md, in virtual time.
#include <map>
#include <vector>

#include "scenario/state_fixture.h"

namespace gossipod::sim {
namespace {

using namespace std::chrono_literals;

class StateSync : public StateCluster {
 protected:
  // The members below `owners` have maps of 180 KB, and those up to `running` have no state.
  void start_owners(std::size_t owners, std::size_t running, std::size_t members,
                    std::uint64_t seed = 1) {
    owners_ = owners;
    create(
        {.members = members,
         .configure = [=](std::size_t member,
                          Config& config) { config.state = member < owners || member >= running; },
         .check_every = 256},
        seed);
    for (std::size_t member = 0; member < running; ++member) {
      world->start(member);
      if (member < owners) fill(member, 3, 60'000);
      if (member > 0) world->join(member, 0);
    }
    ASSERT_TRUE(world->until([&] { return world->settled(); }, 1min));
    world->run_for(10s);
  }

  // Each member from `first` on joins and then calls sync_state. Returns the number of calls that
  // succeed in time, and checks the view at each success.
  std::size_t join_and_sync(std::size_t first, Duration longest, std::size_t seed = 0) {
    std::map<std::size_t, swim::OperationId> calls;
    for (std::size_t member = first; member < world->size(); ++member) {
      if (!world->runs(member)) world->start(member);
      world->join(member, seed);
      calls[member] = 0;
    }
    std::size_t succeeded = 0;
    for (const TimePoint end = world->now() + longest; !calls.empty() && world->now() < end;) {
      world->loop().turn(1ms);
      for (auto& [member, call] : calls) {
        if (call == 0 && world->sees(member, seed)) call = world->sync_state(member);
      }
      std::erase_if(calls, [&](const auto& call) {
        const auto outcome = call.second != 0 ? world->outcome(call.second) : std::nullopt;
        if (!outcome) return false;
        if (*outcome) expect_complete_view(call.first);
        if (!*outcome) error = outcome->error();
        succeeded += *outcome ? 1U : 0U;
        return true;
      });
    }
    return succeeded;
  }

  void expect_complete_view(std::size_t reader) {
    for (std::size_t owner = 0; owner < owners_; ++owner) {
      const auto seen = world->sees(reader, owner);
      if (seen != MemberState::alive && seen != MemberState::suspect) continue;
      EXPECT_EQ(read(reader, owner).value_or(State{}).size(), 3U) << reader << " of " << owner;
    }
  }

  Error error;

 private:
  std::size_t owners_ = 0;
};

TEST_F(StateSync, ConcurrentJoinersGetEveryMap) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    start_owners(5, 5, 13, seed);
    EXPECT_EQ(join_and_sync(5, 200ms), 8U);
  }
}

TEST_F(StateSync, JoinersGetEveryMapUnderLoss) {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    start_owners(7, 10, 14, seed);
    world->set_weather({.loss_per_thousand = 250});
    EXPECT_EQ(join_and_sync(10, 2min), 4U) << to_string(error);
  }
}

TEST_F(StateSync, AJoinerWithoutUdpFindsTheOwnerAmongMembersWithoutState) {
  start_owners(1, 30, 31);
  world->start(30);
  world->deafen(30);
  world->mute(30);
  EXPECT_EQ(join_and_sync(30, 3s, 7), 1U);
}

TEST_F(StateSync, MembersWithoutStateTakeOnePing) {
  for (const std::size_t owners : {0U, 2U}) {
    start_owners(owners, 100, 101);
    EXPECT_EQ(join_and_sync(100, 50ms, 7), 1U) << owners;
  }
}

TEST_F(StateSync, AnUnreachableMemberWithoutStateCausesNoDelay) {
  start_owners(2, 5, 6);
  world->lose_host(4);
  EXPECT_EQ(join_and_sync(5, 50ms), 1U);
}

TEST_F(StateSync, TheMapsOfUnreachableOwnersComeFromAnotherMember) {
  for (std::uint64_t seed = 1; seed <= 3; ++seed) {
    start_owners(8, 8, 9, seed);
    for (std::size_t owner = 1; owner < 8; ++owner) {
      world->loop().reject_streams(world->address_of(8), world->address_of(owner));
    }
    EXPECT_EQ(join_and_sync(8, 1s), 1U) << to_string(error);
  }
}

TEST_F(StateSync, AnOwnerWhoseMapNobodyHasIsAwaitedUntilItIsDead) {
  start_owners(1, 2, 4);
  world->lose_host(0);
  EXPECT_EQ(join_and_sync(2, 1min, 1), 2U) << to_string(error);
  EXPECT_EQ(world->sees(2, 0), MemberState::dead);
}

TEST_F(StateSync, AMapThatCannotBeFetchedIsAnErrorThatNamesItsOwner) {
  start_owners(1, 2, 4);
  for (const std::size_t member : {2U, 3U}) {
    world->loop().cut_streams(world->address_of(member), world->address_of(0));
  }
  EXPECT_EQ(join_and_sync(2, 1min, 1), 0U);
  EXPECT_EQ(to_string(error), "state: the map of m0 has not arrived");
  EXPECT_EQ(error.code, Errc::timed_out);
}

TEST_F(StateSync, AMapBeyondTheMemoryLimitIsNotAwaited) {
  create({.members = 2, .configure = [](std::size_t, Config& config) { config.state_bytes = 10; }});
  world->start(0);
  fill(0, 100);
  EXPECT_EQ(join_and_sync(1, 50ms), 1U);
  EXPECT_FALSE(read(1, 0));
}

TEST_F(StateSync, ALeaveEndsTheCall) {
  start({.members = 2});
  world->lose_host(0);
  const swim::OperationId call = world->sync_state(1);
  world->leave(1);
  world->run_for(1ms);
  const Result<void> outcome = world->outcome(call).value_or(Result<void>{});
  ASSERT_FALSE(outcome);
  EXPECT_EQ(outcome.error().code, Errc::left);
}

}  // namespace
}  // namespace gossipod::sim
