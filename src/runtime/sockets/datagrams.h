// Datagrams: taking and sending them in batches. The buffers are shared by all links of a loop:
// links take turns, and what was delivered is used up when the call returns.
//
// Threads: the loop's. Allocates once. A buffer takes the largest datagram there is; of its 64 KiB
// the system only provides the pages that were ever written.
#pragma once

#include <gossipod/link.h>
#include <gossipod/time.h>
#include <sys/socket.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <utility>

#include "runtime/posix/arrival_stamps.h"
#include "runtime/posix/batches.h"
#include "runtime/posix/segments.h"
#include "runtime/sockets/sockets.h"

namespace gossipod::runtime {

// Control buffer space for all that the kernel says about a received message.
inline constexpr std::size_t received_control_bytes = stamp_bytes + segment_control_bytes;

class Datagrams {
 public:
  static constexpr std::size_t batch = 16;

  Datagrams();
  Datagrams(const Datagrams&) = delete;
  Datagrams& operator=(const Datagrams&) = delete;

  // At most a batch, until the next call; fewer if that was all. Their times of arrival are not
  // set.
  std::span<RxDatagram> receive(int descriptor);
  [[nodiscard]] std::optional<timespec> stamp(std::size_t received) const {
    return stamp_of(headers_[received].msg_hdr);
  }
  // Of the messages of the last receive(), for SegmentSplitter.
  [[nodiscard]] std::span<const std::size_t> segment_bytes(std::size_t received) const {
    return std::span{segment_bytes_}.first(received);
  }

  // Errors of receive() since this was asked last.
  [[nodiscard]] std::uint64_t take_errors() { return std::exchange(errors_, 0); }
  // So many in a row that receive() gave up, though something may be there.
  [[nodiscard]] bool gave_up() const { return gave_up_; }

  // As Link::send. What the network refuses (no route, no such host) counts as sent and lost.
  std::size_t send(Sockets& sockets, std::span<const TxDatagram> datagrams);

  // Of the datagrams of the last send() the last one that was refused.
  [[nodiscard]] std::optional<Refusal> take_refusal() { return std::exchange(refusal_, {}); }

 private:
  struct alignas(cmsghdr) Control {
    std::array<std::uint8_t, received_control_bytes> bytes;
  };

  // Returns the headers for as many of the datagrams as fit.
  std::span<BatchHeader> prepare(const Sockets& sockets, std::span<const TxDatagram> datagrams);

  std::unique_ptr<std::uint8_t[]> memory_;
  std::array<Control, batch> controls_{};
  std::array<sockaddr_storage, batch> addresses_{};
  std::array<iovec, Segmentation::segments_max> pieces_{};
  std::array<SegmentControl, batch> segment_controls_{};
  std::array<std::size_t, batch> segment_bytes_{};
  std::array<BatchHeader, batch> headers_{};
  std::array<RxDatagram, batch> received_{};
  std::uint64_t errors_ = 0;
  bool gave_up_ = false;
  std::optional<Refusal> refusal_;
};

}  // namespace gossipod::runtime
