// SessionCore: what comes in and goes out, without the machine. A packet's path is in
// packet_path.h, a stream's in stream_table.h.
#include <gossipod/session/session.h>
#include <gossipod/swim/node.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "base/reporter.h"
#include "envelope/envelope.h"
#include "session/key_face.h"
#include "session/packet_path.h"
#include "session/stream_table.h"

namespace gossipod::session {

Result<void> check_keys(const Config& config) {
  for (const std::vector<std::uint8_t>& key : config.keys) {
    if (auto usable = envelope::Cipher::check(key.size()); !usable) return usable;
  }
  return {};
}

struct SessionCore::Parts {
  Parts(const Config& config, const SessionContext& context)
      : reporter{context.observer, context.counters},
        envelope{envelope::settings_from(config, context.link_secured), keyring_from(config)},
        packets{envelope, reporter, context.scratch != nullptr ? *context.scratch : own_scratch,
                context.entropy, config},
        streams{envelope, reporter, context.entropy, config},
        keys{envelope} {}

  Reporter reporter;
  envelope::Envelope envelope;
  Scratch own_scratch;
  PacketPath packets;
  StreamTable streams;
  KeyFace keys;
};

SessionCore::SessionCore(const Config& config, const SessionContext& context)
    : parts_{std::make_unique<Parts>(config, context)} {}
SessionCore::SessionCore(SessionCore&&) noexcept = default;
SessionCore::~SessionCore() = default;

// --- Packets

void SessionCore::open_packet(const RxDatagram& datagram) { parts_->packets.open(datagram); }

std::span<const wire::Message> SessionCore::next_messages() { return parts_->packets.next(); }

void SessionCore::close_packet(TimePoint now, const Arrival& arrival) {
  parts_->packets.close(now, arrival);
}

MutableBytes SessionCore::packet_room(MutableBytes frame) const {
  return parts_->packets.room(frame);
}

TxDatagram SessionCore::seal_packet(MutableBytes frame, const swim::Transmit& transmit) {
  return parts_->packets.seal(frame, transmit);
}

void SessionCore::end_packets() { parts_->packets.discard_nonces(); }

// --- Streams

StreamNews SessionCore::on_stream_accepted(TimePoint now, StreamId stream, const Endpoint& from) {
  return parts_->streams.accepted(now, stream, from);
}

StreamNews SessionCore::on_stream_opened(TimePoint now, StreamId stream) {
  return parts_->streams.opened(now, stream);
}

StreamNews SessionCore::on_stream_bytes(TimePoint now, StreamId stream, Bytes bytes) {
  return parts_->streams.arrived(now, stream, bytes);
}

StreamNews SessionCore::on_stream_written(TimePoint now, StreamId stream) {
  return parts_->streams.written(now, stream);
}

StreamNews SessionCore::on_stream_peer_finished(TimePoint now, StreamId stream) {
  return parts_->streams.peer_finished(now, stream);
}

StreamNews SessionCore::on_stream_closed(TimePoint now, StreamId stream, const Error* why) {
  return parts_->streams.closed(now, stream, why);
}

std::optional<StreamNews> SessionCore::expire_stream(TimePoint now) {
  return parts_->streams.expire(now);
}

void SessionCore::release(StreamId stream) { parts_->streams.release(stream); }

StreamNews SessionCore::make_room(TimePoint now) { return parts_->streams.make_room(now); }

StreamNews SessionCore::order(TimePoint now, const swim::StreamOrder& order) {
  return parts_->streams.order(now, order);
}

std::optional<LinkOrder> SessionCore::poll_link() { return parts_->streams.poll(); }

TimePoint SessionCore::next_deadline() const { return parts_->streams.next_deadline(); }
std::size_t SessionCore::streams() const { return parts_->streams.size(); }
std::size_t SessionCore::unheard_streams() const { return parts_->streams.unheard(); }
Keys& SessionCore::keys() { return parts_->keys; }

template class Session<swim::Node>;

}  // namespace gossipod::session
