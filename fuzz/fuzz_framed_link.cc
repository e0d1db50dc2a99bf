// FramedLink against a peer that opens, accepts, fills and ends connections at will. The pool stays
// within its limit, and no packet is dated after the present.
#include <gossipod/assert.h>
#include <gossipod/virtual.h>

#include <chrono>
#include <memory>
#include <vector>

#include "fuzz/input.h"
#include "runtime/framed/framed_link.h"
#include "tests/support/quiet_sink.h"

namespace {

using namespace gossipod;  // NOLINT(google-build-using-namespace)

constexpr std::size_t pool_size = 3;

Endpoint host(std::uint8_t number) {
  return Endpoint::from_ip("10.0.0." + std::to_string(number), 7946).value_or(Endpoint{});
}

// Stands in for the protocol, which accepts the packets that begin with a known type.
struct Protocol final : test::QuietSink, runtime::TransportHost {
  explicit Protocol(Loop& on) : loop{on} {}

  void on_packets(TimePoint now, std::span<RxDatagram> batch) noexcept override {
    for (const RxDatagram& packet : batch) {
      GOSSIPOD_ASSERT(packet.arrival.held >= Duration{0});
      GOSSIPOD_ASSERT(packet.arrival.at + packet.arrival.held <= now);
      if (!packet.bytes.empty() && packet.bytes[0] < 14) counters.add(Counter::messages_received);
    }
  }
  TimePoint read_clock() override { return loop.now(); }
  [[nodiscard]] Endpoint advertised() const override { return host(1); }
  [[nodiscard]] bool is_short_of_descriptors() const override { return false; }

  Loop& loop;
  Counters counters;
};

struct RawPeer final : test::QuietSink {
  void on_stream_accepted(TimePoint /*now*/, StreamId stream,
                          const Endpoint& /*from*/) noexcept override {
    streams.push_back(stream);
  }
  std::vector<StreamId> streams;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  fuzz::Input input{data, size};
  VirtualLoop loop;
  Config config;
  config.packet_transport = input.byte() % 2 == 0 ? PacketTransport::udp : PacketTransport::tcp;
  Protocol protocol{loop};
  runtime::FramedLink link{protocol,
                           config,
                           {.host = &protocol,
                            .entropy = &loop.entropy(),
                            .counters = &protocol.counters,
                            .connections_max = pool_size}};
  link.own(*loop.attach({host(1)}, link));
  RawPeer peer;
  const std::unique_ptr<Link> raw = *loop.attach({host(2)}, peer);

  while (!input.empty()) {
    const std::uint8_t action = input.byte();
    const std::uint8_t number = input.byte();
    const StreamId stream =
        peer.streams.empty() ? StreamId{} : peer.streams[number % peer.streams.size()];
    const Endpoint member = host(static_cast<std::uint8_t>(2 + number % 4));
    link.on_turn(loop.now(), true);
    switch (action % 8) {
      case 0:
        peer.streams.emplace_back(static_cast<std::uint32_t>(peer.streams.size() + 1));
        raw->open(peer.streams.back(), {host(1), {}});
        break;
      case 1: {
        const std::vector<std::uint8_t> bytes = input.run();
        raw->write(stream, std::make_shared<const LargeBytes>(bytes.begin(), bytes.end()));
        break;
      }
      case 2:
        number < 128 ? raw->close(stream) : raw->reset(stream);
        break;
      case 3: {
        const TxDatagram packet{{member, {}}, as_bytes("packet")};
        GOSSIPOD_ASSERT(link.send({&packet, 1}) == 1);
        break;
      }
      case 4:
        link.use_connection(member, std::chrono::seconds{number / 64});
        break;
      case 5: {
        const std::vector<std::uint8_t> bytes = input.run();
        const TxDatagram datagram{{host(1), {}}, bytes};
        raw->send({&datagram, 1});
        break;
      }
      case 6:
        loop.run_for(number * std::chrono::milliseconds{10});
        break;
      default:
        number < 128 ? loop.cut_both_ways(host(1), member) : loop.heal_all();
    }
    link.on_turn(loop.now(), true);
    loop.reschedule(link);
    loop.run_for(std::chrono::milliseconds{5});
    GOSSIPOD_ASSERT(link.connections() <= pool_size);
  }
  return 0;
}
