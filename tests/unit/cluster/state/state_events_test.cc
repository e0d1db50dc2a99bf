// How both event queues merge the state changes of a member.
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "base/state_editor.h"
#include "cluster/events/event_queue.h"
#include "cluster/events/serf_queue.h"
#include "unit/cluster/people.h"

namespace gossipod {
namespace {

// Version 0 stands for an absent map.
StateChanged change_of(const std::string& member, std::uint64_t before, std::uint64_t after) {
  const auto at = [](std::uint64_t version) -> std::optional<State> {
    if (version == 0) return std::nullopt;
    return StateEditor::apply({}, {1, version}, {});
  };
  return {member, at(before), at(after)};
}

template <class AnyEvent>
std::string summary_of(const AnyEvent& event) {
  if (event.kind != AnyEvent::Kind::state_changed) {
    return event.kind == typename AnyEvent::Kind{} ? "join" : "dead";
  }
  const auto version = [](const std::optional<State>& map) {
    return std::to_string(map.value_or(State{}).stamp().version);
  };
  return event.state.member + version(event.state.before) + version(event.state.after);
}

struct PlainQueue {
  void change(StateChanged next) {
    cluster::WaitingEvent event = people.event(Event::Kind::state_changed, next.member);
    event.more = std::make_unique<cluster::WaitingEvent::More>();
    event.more->change = std::make_unique<StateChanged>(std::move(next));
    queue.push_state(std::move(event));
  }
  void membership(Event::Kind kind) { EXPECT_TRUE(queue.push(people.event(kind, "a"))); }
  test::People people;
  cluster::EventQueue queue{1};
};

struct SerfQueue {
  using Kind = serf::Event::Kind;
  void change(const StateChanged& next) {
    queue.push_state(
        std::make_unique<serf::Event>(serf::Event{.kind = Kind::state_changed, .state = next}));
  }
  void membership(Event::Kind kind) {
    EXPECT_TRUE(queue.push(std::make_unique<serf::Event>(
        serf::Event{.kind = kind == Event::Kind::join ? Kind::member_join : Kind::member_failed,
                    .members = {{.name = "a"}}})));
  }
  cluster::SerfQueue queue{1};
};

template <class Queue>
class StateEvents : public testing::Test, protected Queue {
 protected:
  std::string drain() {
    std::string all;
    while (const auto event = this->queue.pop()) all += summary_of(*event) + " ";
    return all;
  }
};
using StateQueues = testing::Types<PlainQueue, SerfQueue>;
TYPED_TEST_SUITE(StateEvents, StateQueues, );

TYPED_TEST(StateEvents, AMergedChangeKeepsItsPlace) {
  this->change(change_of("a", 1, 2));
  this->change(change_of("b", 0, 1));
  this->change(change_of("a", 2, 3));
  EXPECT_EQ(this->drain(), "a13 b01 ");
  this->change(change_of("a", 3, 4));
  EXPECT_EQ(this->drain(), "a34 ");
}

TYPED_TEST(StateEvents, ANewMapFollowsTheJoinOfItsOwner) {
  this->change(change_of("a", 1, 2));
  this->membership(Event::Kind::dead);
  this->change(change_of("a", 2, 0));
  this->membership(Event::Kind::join);
  this->change(change_of("a", 0, 5));
  this->change(change_of("a", 5, 6));
  EXPECT_EQ(this->drain(), "dead join a16 ");
}

TYPED_TEST(StateEvents, AMapThatCameAndWentIsReportedAsGone) {
  this->change(change_of("a", 0, 1));
  this->change(change_of("a", 1, 0));
  EXPECT_EQ(this->drain(), "a00 ");
}

TYPED_TEST(StateEvents, MembersThatComeAndGoDoNotFillAQueueThatNobodyReads) {
  for (int i = 0; i < 17'000; ++i) {
    this->change(change_of(std::to_string(i), 0, 1));
    this->change(change_of(std::to_string(i), 1, 0));
  }
  EXPECT_EQ(this->queue.size(), 16'384U);
}

TEST(StateEventQueue, ChangesSurviveTheMergingOfMembershipEvents) {
  PlainQueue plain;
  plain.change(change_of("a", 1, 2));
  for (std::size_t i = 0; i < 2 * limits::events_merged_above; ++i) {
    plain.membership(i % 2 == 0 ? Event::Kind::suspect : Event::Kind::alive);
  }
  plain.change(change_of("a", 2, 3));
  EXPECT_LE(plain.queue.size(), limits::events_merged_above + 1);
  plain.queue.close(true);
  EXPECT_EQ(summary_of(plain.queue.pop().value_or(Event{})), "a13");
}

}  // namespace
}  // namespace gossipod
