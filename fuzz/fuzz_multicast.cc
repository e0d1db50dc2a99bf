// A node with two members receives arbitrary multicast frames while it broadcasts. It must deliver
// no message of a session twice, send only frames that decode, and never be due in the past.
#include <gossipod/assert.h>
#include <gossipod/limits.h>
#include <gossipod/swim/node.h>

#include <array>
#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "input.h"
#include "swim/multicast/addressed_token.h"
#include "wire/codec.h"
#include "wire/multicast_frame.h"

namespace {

using namespace gossipod;

Endpoint multicast_host(std::uint8_t last) {
  return Endpoint::from_address(std::array<std::uint8_t, 4>{10, 0, 0, last}, 7946)
      .value_or(Endpoint{});
}

Config multicast_config() {
  Config config;
  config.name = "1";
  return config;
}

class MulticastTarget {
 public:
  MulticastTarget() {
    constexpr std::array<std::uint8_t, 6> versions{1, 5, 2, 0, 0, 0};
    for (const std::uint8_t last : std::array<std::uint8_t, 2>{2, 3}) {
      const Endpoint at = multicast_host(last);
      const std::string name = std::to_string(last);
      node_.on_message(now_, {at, now_},
                       wire::Alive{.incarnation = Incarnation{1},
                                   .node = name,
                                   .address = at.address(),
                                   .port = at.port,
                                   .versions = versions});
    }
  }

  void step(fuzz::Input& in) {
    const std::uint8_t action = in.byte();
    const std::uint8_t amount = in.byte();
    const Endpoint from = multicast_host(2 + action / 8 % 3);
    switch (action % 8) {
      case 0:
        pass(std::chrono::milliseconds{amount * amount});
        break;
      case 1:
        static_cast<void>(
            node_.try_broadcast(now_, as_bytes(std::string(std::size_t{amount} * 5, 'x'))));
        break;
      case 2:
        acknowledge(from, in);
        break;
      case 3:
        node_.on_gossip_copy(now_, {.payload = {action},
                                    .accepted = now_,
                                    .id = std::string{as_text(in.bytes(amount % 32))}});
        break;
      default:
        receive(from, in.bytes(amount));
    }
    drain();
  }

 private:
  void receive(const Endpoint& from, Bytes frame) {
    node_.on_message(now_, {from, now_}, wire::Nack{.frame = frame});
    drain();
    // The same frame again must deliver nothing, unless it completes a fragmented message or
    // closes a gap that had put a message out of range.
    for (int repetition = 0; repetition < 256; ++repetition) {
      const std::uint64_t before = counters_[Counter::user_messages_received];
      node_.on_message(now_, {from, now_}, wire::Nack{.frame = frame});
      if (counters_[Counter::user_messages_received] == before) return;
    }
    GOSSIPOD_ASSERT(false);
  }

  // The fuzzer cannot guess the node's session.
  void acknowledge(const Endpoint& from, fuzz::Input& in) {
    const std::uint8_t choice = in.byte();
    const std::uint32_t number = choice % 3U;
    const bool addressed = choice < 128;
    const auto token_for = addressed ? swim::ack_token : swim::addressed_token;
    wire::AckFrame ack{.addressed = addressed,
                       .session = session_,
                       .token = token_for(number, std::to_string(number + 1)),
                       .serial = in.byte()};
    ack.window = in.byte();
    ack.next = in.byte();
    ack.has_offsets = addressed;
    if (choice < 32) ack.old = {ack.next, choice * 100U};
    wire::Position at{ack.next};
    const auto next_position = [&] {
      const std::uint8_t step = in.byte();
      return at = std::max(at, {at.index + step % 8U, addressed ? step / 8U * 100U : 0U});
    };
    for (; ack.range_count < 3; ++ack.range_count) {
      const wire::Position begin = next_position();
      ack.ranges[ack.range_count] = {begin, next_position()};
    }
    wire::FrameWriter writer{out_, std::nullopt};
    writer.write(ack);
    node_.on_message(now_, {from, now_}, nack_in(writer.finish()));
  }

  void pass(Duration span) {
    const TimePoint end = now_ + span;
    while (node_.next_deadline() <= end) {
      now_ = std::max(now_, node_.next_deadline());
      node_.on_deadline(now_);
      drain();
      GOSSIPOD_ASSERT(node_.next_deadline() > now_);
    }
    now_ = end;
  }

  wire::Nack nack_in(std::size_t size) {
    wire::Reader reader{Bytes{out_}.first(size).subspan(1)};
    wire::Nack nack;
    const bool decoded = wire::decode(reader, nack);
    GOSSIPOD_ASSERT(decoded);
    return nack;
  }

  void drain() {
    while (const auto packet = node_.poll_transmit(now_, out_)) {
      if (out_[0] != static_cast<std::uint8_t>(wire::Type::nack)) continue;
      const Bytes encoded = nack_in(packet->bytes).frame;
      const auto frame = wire::decode_frame(encoded);
      GOSSIPOD_ASSERT(encoded.empty() || frame);
      const auto* data = frame ? std::get_if<wire::DataFrame>(&*frame) : nullptr;
      if (data != nullptr && !data->from_peer && data->origin == multicast_host(1)) {
        session_ = data->session;
      }
    }
    while (node_.poll_stream() || node_.poll_event()) {
    }
  }

  TimePoint now_{std::chrono::hours{1}};
  Counters counters_;
  swim::Node node_{multicast_config(),
                   {.local = multicast_host(1),
                    .pool = std::make_shared<swim::IdentityPool>(1),
                    .counters = &counters_},
                   now_};
  std::vector<std::uint8_t> out_ =
      std::vector<std::uint8_t>(limits::packet_bytes - limits::crc_bytes);
  std::uint64_t session_ = 0;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  fuzz::Input in{data, size};
  MulticastTarget target;
  for (int steps = 0; steps < 64 && !in.empty(); ++steps) target.step(in);
  return 0;
}
