// Starts the Serf layer from an arbitrary snapshot, then feeds it messages, states, tags and
// coordinates while members join and leave. It must be able to parse everything it writes.
#include <gossipod/assert.h>

#include "../tests/unit/serf/lone_machine.h"
#include "input.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace gossipod;
  using namespace std::chrono_literals;
  fuzz::Input input{data, size};
  serf::Snapshot snapshot, again;
  snapshot.replay(as_text(input.run()));
  GOSSIPOD_ASSERT(again.replay(snapshot.text()).skipped == 0);
  GOSSIPOD_ASSERT(again.event_time == snapshot.event_time);
  GOSSIPOD_ASSERT(again.seen_events.through() == snapshot.seen_events.through());
  GOSSIPOD_ASSERT(again.seen_events.recent() == snapshot.seen_events.recent());

  serf::test::LoneMachine lone{
      {.tombstone_timeout = 1min, .member_coalescing = {3s, 1s}, .user_coalescing = {3s, 1s}},
      snapshot};
  serf::Machine& machine = lone.machine;
  const auto ignore = [](const auto&) {};
  std::optional<serf::QueryResponse> expected;  // the response that matches the last local query
  lone.mark_alive("n2", 2);
  for (std::uint32_t step = 1; !input.empty(); ++step) {
    const std::uint8_t what = input.byte();
    const std::uint8_t number = what >> 4U;
    const std::string name = std::array{"foo", "n1", "n2"}[number % 3];
    const auto bytes = input.run();
    switch (what & 15U) {
      case 1:
        lone.merge(bytes);
        break;
      case 2:
        lone.mark_alive(name, number, step, bytes);
        break;
      case 3:
        lone.mark_dead(name, number < 8 ? name : "other", step);
        break;
      case 4:
        machine.delegate().ping_complete(*machine.node().member(MemberIndex{1}).identity,
                                         number * 1ms, bytes);
        break;
      case 5:
        machine.force_leave(name, number < 8, ignore);
        break;
      case 6:
        machine.leave(ignore);
        break;
      case 7:
        machine.keys().run(static_cast<serf::KeyAction>(number % 5),
                           std::make_shared<const Secret>(bytes), ignore);
        break;
      case 8:
        if (expected)
          lone.receive(serf::QueryResponse{expected->ltime, expected->id, name, 0, bytes});
        break;
      case 9:
        lone.pass(number * number * 2s);
        break;
      default:
        lone.receive_bytes(bytes);
    }
    for (const auto& order : machine.keys().take_orders()) machine.keys().answer(order.query, {});
    while (const auto event = machine.poll_event())
      static_cast<void>(machine.respond(event->query, event->payload));
    machine.delegate().begin_packet();
    for (Bytes broadcast;
         !(broadcast = machine.delegate().next_broadcast(limits::packet_bytes)).empty();) {
      if (const auto query = serf::decode<serf::Query>(broadcast))
        expected = {query->ltime, query->id};
    }
    lone.sent(0);
    lone.pass(1ms);
    GOSSIPOD_ASSERT(lone.status_of("n1") != serf::Status::none && lone.state().member_time > 0);
  }
  return 0;
}
