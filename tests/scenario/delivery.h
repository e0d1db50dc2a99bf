// Delivery: a fixture that sends numbered broadcasts in virtual time, and counts what arrives.
#pragma once

#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/rng.h"
#include "swim/multicast/session_number.h"
#include "wire/multicast_frame.h"
#include "world.h"

namespace gossipod::sim {

using namespace std::chrono_literals;

class Delivery : public testing::Test {
 protected:
  void start(const WorldOptions& options, std::uint64_t seed = 1) {
    world = std::make_unique<World>(seed, options);
    world->start_all_joined();
    ASSERT_TRUE(world->until([&] { return world->settled(); }, 2min));
    world->run_for(10s);
    senders.clear();
  }

  // A member without UDP gets no packets.
  void start_without_fallback(std::size_t members, std::uint64_t seed = 1) {
    start({.members = members, .lacks_framing = [](std::size_t) { return true; }}, seed);
  }

  void start_with_packets_of(std::uint32_t bytes, std::size_t members, std::uint64_t seed = 1) {
    const auto configure = [bytes](std::size_t, Config& config) { config.packet_bytes = bytes; };
    start({.members = members, .configure = configure}, seed);
  }

  // Members 0 and 1 form one group, and 2 and 3 another. The rest are alone.
  void start_two_pairs(std::size_t members) {
    world = std::make_unique<World>(1, WorldOptions{.members = members});
    for (std::size_t member = 0; member < members; ++member) world->start(member);
    world->join(1, 0);
    world->join(3, 2);
    world->run_for(5s);
  }

  // The payload starts with the message's number, and the rest is incompressible.
  bool send(std::size_t sender, std::size_t size = 100) {
    std::string data = std::to_string(senders.size()) + " ";
    while (data.size() < size) data.push_back(static_cast<char>(rng.next()));
    if (!world->broadcast(sender, data)) return false;
    senders.push_back(sender);
    return true;
  }

  // Member 0 sends messages that member 1 gets while member 2 is cut off for a second.
  void build_backlog(int count, std::size_t size) {
    world->cut(0, 2);
    world->cut(1, 2);
    for (int i = 0; i < count; ++i) ASSERT_TRUE(send(0, size));
    world->run_for(1s);
    ASSERT_EQ(lacking(1), 0U);
    world->heal();
  }

  // The members before `members` take turns.
  void send_at_rate(int per_second, Duration span, std::size_t members) {
    const std::int64_t count = span * per_second / 1s;
    for (std::int64_t i = 0; i < count; ++i) {
      ASSERT_TRUE(send(senders.size() % members)) << "refused message " << i;
      world->run_for(Duration{1s} / per_second);
    }
  }

  // How many of the other members' messages the member lacks. It must not have any twice.
  std::size_t lacking(std::size_t member) {
    std::vector<int> times(senders.size());
    for (const Received& one : world->received()) {
      if (one.by == member) ++times[std::stoul(one.data)];
    }
    std::size_t count = 0;
    std::size_t surplus = 0;
    for (std::size_t message = 0; message < times.size(); ++message) {
      const int due = senders[message] == member ? 0 : 1;
      if (times[message] < due) ++count;
      if (times[message] > due) ++surplus;
    }
    EXPECT_EQ(surplus, 0U) << "duplicates at member " << member;
    return count;
  }

  void expect_exactly_once() {
    for (std::size_t member = 0; member < world->size(); ++member) {
      EXPECT_EQ(world->runs(member) ? lacking(member) : 0, 0U) << "member " << member;
    }
    EXPECT_TRUE(world->missed().empty());
  }

  std::uint64_t total(Counter counter) {
    std::uint64_t sum = 0;
    for (std::size_t member = 0; member < world->size(); ++member) {
      if (world->runs(member)) sum += world->counter(member, counter);
    }
    return sum;
  }

  std::uint64_t reported_by(std::size_t member) {
    std::uint64_t sum = 0;
    for (const Missed& notice : world->missed()) sum += notice.by == member ? notice.count : 0;
    return sum;
  }

  // Member 2 sends member 1 a frame about a session of member 0.
  void offer_as_peer(wire::DataFrame frame, const std::vector<wire::MessagePiece>& pieces = {}) {
    frame.from_peer = true;
    frame.session = swim::session_number(1, World::name_of(0));
    frame.origin = world->address_of(0);
    std::vector<std::uint8_t> datagram(200);
    wire::FrameWriter out{datagram, std::nullopt};
    out.write(frame);
    for (const wire::MessagePiece& piece : pieces) ASSERT_TRUE(out.add(piece, 0));
    world->say(2, 1, Bytes{datagram}.first(out.finish()));
    world->run_for(1s);
  }

  void expect_efficient_at(int per_second, Duration span) {
    const std::uint64_t before = total(Counter::packets_sent_bytes);
    send_at_rate(per_second, span, world->size());
    world->run_for(2s);
    expect_exactly_once();
    const std::uint64_t sent = total(Counter::packets_sent_bytes) - before;
    EXPECT_LE(sent, world->received().size() * 100 * 2);
    EXPECT_EQ(world->false_positives(), 0U);
    RecordProperty("bytes_per_delivery", std::to_string(sent / world->received().size()));
  }

  std::unique_ptr<World> world;
  std::vector<std::size_t> senders;  // by message
  Rng rng{7};
};

}  // namespace gossipod::sim
