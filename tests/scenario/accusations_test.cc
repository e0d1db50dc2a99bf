// Without encryption, an attacker can add fake members and report real ones as failed. The
// refutations must still reach every member.
#include <gossipod/gossipod.h>
#include <gossipod/virtual.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "scenario/seeds.h"
#include "wire/codec.h"

namespace gossipod {
namespace {

using namespace std::chrono_literals;

// Sends arbitrary messages and ignores all input.
class Attacker final : public Sink {
 public:
  explicit Attacker(Loop& loop)
      : link_{*loop.attach({.bind = *Endpoint::from_ip("10.9.9.9", 9)}, *this)} {}

  template <class M>
  void send(const M& message, const Endpoint& to) {
    std::array<std::uint8_t, 1400> bytes{};
    wire::Writer writer{bytes};
    wire::encode(writer, message);
    const TxDatagram datagram{{to, {}}, Bytes{bytes}.first(writer.size())};
    link_->send({&datagram, 1});
  }

  void on_packets(TimePoint, std::span<RxDatagram>) noexcept override {}
  void on_stream_accepted(TimePoint, StreamId stream, const Endpoint&) noexcept override {
    link_->reset(stream);
  }
  void on_stream_opened(TimePoint, StreamId) noexcept override {}
  void on_stream_bytes(TimePoint, StreamId, Bytes) noexcept override {}
  void on_stream_written(TimePoint, StreamId) noexcept override {}
  void on_stream_peer_finished(TimePoint, StreamId) noexcept override {}
  void on_stream_closed(TimePoint, StreamId, const Error*) noexcept override {}
  void on_turn(TimePoint, bool) noexcept override {}
  [[nodiscard]] TimePoint next_deadline() const noexcept override { return never; }

 private:
  std::unique_ptr<Link> link_;
};

struct AttackedCluster {
  explicit AttackedCluster(std::uint64_t seed)
      : loop{std::make_shared<VirtualLoop>(VirtualOptions{.seed = seed})}, attacker{*loop} {
    for (std::size_t i = 0; i < 7; ++i) {
      const auto config = ConfigBuilder{}
                              .with_name("node-" + std::to_string(i))
                              .with_addr("10.0.0." + std::to_string(i + 1))
                              .with_gossip_to_the_dead(10min)
                              .with_push_pull_interval(5s)
                              .build();
      Parts parts;
      parts.loop = loop;
      parts.observer = std::make_shared<StderrObserver>(Fact::Level::error);
      nodes.push_back(*Gossipod::start(*config, parts));
      if (i == 0) continue;
      EXPECT_TRUE(nodes[i].join({"10.0.0.1"}, 10s));
    }
  }
  template <class M>
  void send_to_all(const M& message) {
    for (const Gossipod& node : nodes) attacker.send(message, node.local_endpoint());
  }
  void add_fake_members(std::size_t members) {
    const Endpoint nowhere = *Endpoint::from_ip("10.8.8.8", 8);
    const std::array<std::uint8_t, 6> versions{1, 5, 2, 0, 0, 0};
    for (std::size_t i = 0; i < members; ++i) {
      send_to_all(wire::Alive{.incarnation = Incarnation{1},
                              .node = "nobody-" + std::to_string(i),
                              .address = nowhere.address(),
                              .port = static_cast<std::uint16_t>(i + 1),
                              .metadata = {},
                              .versions = versions});
      loop->run_for(10ms);
    }
  }
  [[nodiscard]] bool converged() const {
    return std::ranges::all_of(nodes, [&](const Gossipod& witness) {
      const Members members = witness.members();
      return std::ranges::all_of(nodes, [&](const Gossipod& node) {
        const MemberEntry* entry = members.find(node.local_member().name);
        return entry != nullptr && entry->state() == MemberState::alive;
      });
    });
  }
  Duration until_converged() {
    const TimePoint begun = loop->now();
    while (!converged() && loop->now() - begun < 10min) loop->run_for(100ms);
    return loop->now() - begun;
  }
  std::shared_ptr<VirtualLoop> loop;
  Attacker attacker;
  std::vector<Gossipod> nodes;
};

// Returns how long a false report about one of seven members lasts, among ninety fake members.
Duration until_refuted(std::uint64_t seed, bool dead) {
  AttackedCluster cluster{seed};
  EXPECT_LT(cluster.until_converged(), 10s);
  cluster.add_fake_members(90);
  const std::string accused = "node-" + std::to_string(seed % 7);
  const Incarnation known = cluster.nodes[0].members().find(accused)->incarnation();
  if (dead) {
    cluster.send_to_all(wire::Dead{.incarnation = known, .node = accused, .from = "nobody"});
  } else {
    cluster.send_to_all(wire::Suspect{.incarnation = known, .node = accused, .from = "nobody"});
  }
  cluster.loop->run_for(10ms);
  return cluster.until_converged();
}

// Nearly all gossip goes to fake members, so each member probes the suspect itself before the
// suspicion can expire. With these timings and this cluster size, a suspicion that was learned by
// gossip expires after 9.9 s at the earliest.
TEST(Accusations, ASuspicionIsRefutedAmongFakeMembers) {
  sim::test::for_each_seed(
      [](std::uint64_t seed) { EXPECT_LT(until_refuted(seed, false), 9900ms); });
}

// A member that was declared dead is contacted within two reconnect intervals.
TEST(Accusations, AFalseDeathIsRefutedAmongFakeMembers) {
  sim::test::for_each_seed([](std::uint64_t seed) { EXPECT_LT(until_refuted(seed, true), 60s); });
}

}  // namespace
}  // namespace gossipod
