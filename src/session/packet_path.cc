#include "session/packet_path.h"

#include <gossipod/assert.h>

#include <algorithm>
#include <utility>

#include "base/secret.h"
#include "session/mismatch.h"
#include "wire/codec.h"
#include "wire/lzw.h"
#include "wire/name_trailer.h"

namespace gossipod::session {
namespace {

// Type 9 around the packed bytes: type, map, "Algo", 0, "Buf" and the head of a string.
constexpr std::size_t wrapping = 1 + 1 + 5 + 1 + 4;
constexpr std::size_t short_string_max = 31;  // one byte of head; longer ones, up to 64 KiB: three

// How long the packed form of `plain` bytes may be, so that it pays together with its wrapping.
constexpr std::size_t packed_max(std::size_t plain) {
  if (plain <= wrapping + 2) return 0;
  const std::size_t if_short = plain - wrapping - 2;
  if (if_short <= short_string_max) return if_short;
  return std::max(short_string_max, plain - wrapping - 4);
}

// No packet this short gets shorter. Packed there are at least the clear code, n codes of 9 bits
// for at most n(n+1)/2 bytes, and the end code. At 24 bytes 10 packed bytes would pay: 8 codes, of
// which 6 are left for data, and they cannot mean more than 21 bytes.
constexpr std::size_t incompressible_max = 24;
static_assert(packed_max(incompressible_max) * 8 / 9 - 2 == 6);

// So many messages of a packet are decoded before the first is handled: a machine that keeps much
// can fetch what they are about in the meantime.
constexpr std::size_t messages_ahead = 16;

constexpr std::size_t nonces_at_once = 48;  // a system call costs more than its bytes

constexpr std::size_t compressed_frame_bytes_min = 128;
constexpr std::uint8_t bulk_skipped = 7;

}  // namespace

void PacketPath::open(const RxDatagram& datagram) {
  discard_nonces();
  received_ = datagram.bytes;
  if (const std::optional<Bytes> plain = unwrap(datagram)) {
    if (envelope_.must_be_sealed()) decrypted_ = datagram.bytes;
    walk_.emplace(*plain, scratch_.inflated, reporter_);
  }
}

std::span<const wire::Message> PacketPath::next() {
  if (!walk_ || !walk_->next_together(scratch_.ahead, messages_ahead)) return {};
  return scratch_.ahead;
}

std::optional<Bytes> PacketPath::unwrap(const RxDatagram& datagram) {
  reporter_.count(Counter::packets_received);
  reporter_.count(Counter::packets_received_bytes, datagram.bytes.size());
  if (datagram.truncated) {
    reporter_.count(Counter::drop_budget);
    return std::nullopt;
  }
  if (!sources_.allow(datagram.arrival.from)) {
    reporter_.count(Counter::drop_source);
    return std::nullopt;
  }
  return envelope_.unwrap(datagram.bytes, scratch_.opened, reporter_);
}

void PacketPath::close(TimePoint now, const Arrival& arrival) {
  walk_.reset();
  const Bytes received = std::exchange(received_, {});
  if (const auto dropped = reporter_.take_drop()) {
    reporter_.tell_drop(now, *dropped, arrival.from,
                        [&] { return packet_mismatch(*dropped, received, envelope_); });
  }
  // Serf's key rotation sends keys in packets, and these buffers are reused, not freed.
  if (!envelope_.opens()) return;
  wipe(std::exchange(decrypted_, {}));
  wipe(MutableBytes{scratch_.opened}.first(std::min(scratch_.opened.size(), received.size())));
  wipe(scratch_.inflated);
}

MutableBytes PacketPath::room(MutableBytes frame) const {
  const MutableBytes all = envelope_.room(frame);
  const std::size_t overhead = envelope_.overhead().total();
  GOSSIPOD_ASSERT(overhead < packet_bytes_);
  GOSSIPOD_ASSERT(all.size() >= packet_bytes_ - overhead);
  return all.first(packet_bytes_ - overhead);
}

TxDatagram PacketPath::seal(MutableBytes frame, const swim::Transmit& transmit) {
  const std::size_t room_bytes = room(frame).size();
  GOSSIPOD_ASSERT(transmit.bytes > 0 && transmit.bytes <= room_bytes);
  const MutableBytes all = envelope_.room(frame);
  const MutableBytes packet = all.first(std::min(all.size(), room_bytes + limits::crc_bytes));
  const std::size_t plain_size = mark_announced(packet, transmit.bytes);
  const std::size_t size = transmit.in_run ? plain_size : compress(packet.first(plain_size));
  // Encryption detects damage too.
  const bool crc =
      transmit.wants_crc && size <= room_bytes && !(transmit.in_run && envelope_.seals());
  envelope::Nonce nonce{};
  if (envelope_.seals()) {
    nonce = draw_nonce(transmit.in_run);
    if (!transmit.in_run) {
      wipe(packet.subspan(size));  // plaintext that compression left behind
      wipe(scratch_.packed);
    }
    reporter_.count(Counter::seals);
  }
  return {.to = transmit.to, .bytes = envelope_.wrap(frame, size, crc, nonce)};
}

envelope::Nonce PacketPath::draw_nonce(bool more_follow) {
  GOSSIPOD_ASSERT(entropy_ != nullptr);
  envelope::Nonce nonce{};
  std::vector<std::uint8_t>& drawn = scratch_.nonces;
  if (!more_follow) {
    entropy_->fill(nonce);
    return nonce;
  }
  if (drawn.empty()) {
    drawn.resize(nonces_at_once * nonce.size());
    entropy_->fill(drawn);
  }
  std::ranges::copy(std::span{drawn}.last(nonce.size()), nonce.begin());
  drawn.resize(drawn.size() - nonce.size());
  return nonce;
}

std::size_t PacketPath::mark_announced(MutableBytes packet, std::size_t size) {
  if (const auto announced = wire::read_announcement(packet.first(size)); !announced.name.empty()) {
    if (wire::names_a_datagram(announced.number)) is_announced_ = true;
    return size;
  }
  if (!std::exchange(is_announced_, false)) return size;
  return std::max(size, wire::append_name_trailer(packet, size, {wire::announced_name}));
}

std::size_t PacketPath::compress(MutableBytes packet) {
  if (!compression_ || packet.size() <= incompressible_max) return packet.size();
  const bool is_multicast = packet[0] == static_cast<std::uint8_t>(wire::Type::nack);
  // A short multicast frame is mostly its header, which does not compress.
  if (is_multicast && packet.size() < compressed_frame_bytes_min) return packet.size();
  // The same multicast data goes to every member, so one failure predicts the next few.
  if (is_multicast && bulk_to_skip_ > 0) {
    --bulk_to_skip_;
    return packet.size();
  }
  std::vector<std::uint8_t>& packed = scratch_.packed;
  packed.clear();
  if (!wire::lzw_pack(packet, packed, packed_max(packet.size()))) {
    if (is_multicast) bulk_to_skip_ = bulk_skipped;
    return packet.size();
  }
  wire::Writer writer{packet};
  wire::encode(writer, wire::Compressed{.algorithm = 0, .packed = packed});
  GOSSIPOD_ASSERT(writer.ok() && writer.size() < packet.size());
  return writer.size();
}

}  // namespace gossipod::session
