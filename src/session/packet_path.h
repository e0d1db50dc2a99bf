// PacketPath: a packet between the link and the machine, the parts that do not depend on which
// machine it is.
//
//   in    datagram → label, open, CRC (Envelope::unwrap) → message by message (wire::Walk)
//   out   what the machine wrote → compressed if shorter → CRC, sealed, label (Envelope::wrap)
//
// Threads: the session's. Allocation: none, once the scratch has grown to the largest packet seen.
#pragma once

#include <gossipod/loop.h>
#include <gossipod/session/session.h>

#include <cstddef>
#include <optional>
#include <span>

#include "base/reporter.h"
#include "envelope/envelope.h"
#include "session/sources.h"
#include "wire/walk.h"

namespace gossipod::session {

class PacketPath {
 public:
  PacketPath(envelope::Envelope& envelope, Reporter& reporter, Scratch& scratch, Entropy* entropy,
             const Config& config)
      : envelope_{envelope},
        reporter_{reporter},
        scratch_{scratch},
        entropy_{entropy},
        packet_bytes_{config.packet_bytes},
        compression_{config.compression},
        sources_{config} {}

  // --- In: open, then next until there are no more messages, then close
  // What cannot be opened has no messages, and is counted.
  void open(const RxDatagram& datagram);
  // The next messages, decoded together; good until the next call.
  [[nodiscard]] std::span<const wire::Message> next();
  // Tells of what was dropped on the way, if something was.
  void close(TimePoint now, const Arrival& arrival);

  // --- Out: the machine writes into room(), then seal
  [[nodiscard]] MutableBytes room(MutableBytes frame) const;
  [[nodiscard]] TxDatagram seal(MutableBytes frame, const swim::Transmit& transmit);
  // Two copies of a virtual machine's snapshot must not use them for different packets.
  void discard_nonces() { scratch_.nonces.clear(); }

 private:
  [[nodiscard]] envelope::Nonce draw_nonce(bool more_follow);
  // The plain packet, inside the datagram or the scratch; or nothing, counted.
  [[nodiscard]] std::optional<Bytes> unwrap(const RxDatagram& datagram);
  // Adds the short trailer to the packet that follows an announcement of this node's name, and
  // returns its size. The machine cannot do that, because it may take the checksum's bytes.
  std::size_t mark_announced(MutableBytes packet, std::size_t size);
  // Puts the compressed form of `packet` in its place if that is shorter; returns its length.
  std::size_t compress(MutableBytes packet);

  envelope::Envelope& envelope_;
  Reporter& reporter_;
  Scratch& scratch_;
  Entropy* entropy_;
  std::size_t packet_bytes_;
  bool compression_;
  bool is_announced_ = false;  // the name for the next packet
  Sources sources_;
  std::optional<wire::Walk> walk_;  // through the packet that is open
  Bytes received_;                  // that one, as far as it was not opened where it lies
  std::uint8_t bulk_to_skip_ = 0;   // multicast frames to send without trying to compress them
  MutableBytes decrypted_;          // the same datagram, if it may hold plaintext
};

}  // namespace gossipod::session
