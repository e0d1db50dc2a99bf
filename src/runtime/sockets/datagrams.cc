#include "runtime/sockets/datagrams.h"

#include <gossipod/limits.h>

#include <algorithm>
#include <cerrno>

#include "runtime/sockets/address.h"

namespace gossipod::runtime {
namespace {

constexpr int errors_in_a_row_max = 16;

}  // namespace

Datagrams::Datagrams()
    : memory_{std::make_unique_for_overwrite<std::uint8_t[]>(batch * limits::datagram_bytes_max)} {}

std::span<RxDatagram> Datagrams::receive(int descriptor) {
  for (std::size_t i = 0; i < batch; ++i) {
    pieces_[i] = {memory_.get() + i * limits::datagram_bytes_max, limits::datagram_bytes_max};
    msghdr& header = headers_[i].msg_hdr;
    header = {};
    header.msg_name = &addresses_[i];
    header.msg_namelen = sizeof addresses_[i];
    header.msg_iov = &pieces_[i];
    header.msg_iovlen = 1;
    header.msg_control = &controls_[i];
    header.msg_controllen = received_control_bytes;
  }
  int count = -1;
  int tries = 0;
  // An error is news about something sent earlier, and has nothing to do with what arrived.
  for (; tries < errors_in_a_row_max; ++tries) {
    count = receive_messages(descriptor, headers_);
    if (count >= 0 || errno == EAGAIN || errno == EWOULDBLOCK) break;
    errors_ += errno == EINTR ? 0 : 1;
  }
  gave_up_ = tries == errors_in_a_row_max;
  if (count <= 0) return {};

  const auto taken = static_cast<std::size_t>(count);
  for (std::size_t i = 0; i < taken; ++i) {
    const msghdr& header = headers_[i].msg_hdr;
    received_[i].arrival = {from_sockaddr(addresses_[i]), {}};
    received_[i].bytes = {static_cast<std::uint8_t*>(pieces_[i].iov_base),
                          static_cast<std::size_t>(headers_[i].msg_len)};
    received_[i].truncated = (header.msg_flags & MSG_TRUNC) != 0;
    segment_bytes_[i] = segment_size_of(header);
  }
  return std::span{received_}.first(taken);
}

std::size_t Datagrams::send(Sockets& sockets, std::span<const TxDatagram> datagrams) {
  std::size_t sent = 0;
  int errors = 0;
  while (sent < datagrams.size()) {
    const std::span<BatchHeader> headers = prepare(sockets, datagrams.subspan(sent));
    const int count = send_messages(sockets.datagrams.get(), headers);
    if (count > 0) {
      for (const BatchHeader& header : headers.first(static_cast<std::size_t>(count))) {
        sent += static_cast<std::size_t>(header.msg_hdr.msg_iovlen);
      }
      sockets.segmentation.on_sent(static_cast<std::size_t>(count));
      errors = 0;
      continue;
    }
    if (errno == EAGAIN || errno == EWOULDBLOCK || errno == ENOBUFS || errno == ENOMEM) {
      refusal_ = {datagrams[sent].to.endpoint, errno};
      break;
    }
    // ECONNREFUSED and its like tell of an earlier datagram, once: the second error is this one's.
    const bool retry = errno == EINTR || ++errors < 2;
    if (retry) continue;
    errors = 0;
    if (headers.front().msg_hdr.msg_iovlen > 1) {
      sockets.segmentation.on_refused();
    } else {
      refusal_ = {datagrams[sent++].to.endpoint, errno};
    }
  }
  return sent;
}

std::span<BatchHeader> Datagrams::prepare(const Sockets& sockets,
                                          std::span<const TxDatagram> datagrams) {
  datagrams = datagrams.first(std::min(datagrams.size(), pieces_.size()));
  std::size_t count = 0;
  for (std::size_t at = 0; at < datagrams.size() && count < batch; ++count) {
    const std::size_t length = sockets.segmentation.unit_length(datagrams.subspan(at));
    msghdr& header = headers_[count].msg_hdr;
    header = {};
    // No length for an address that this socket cannot reach: the kernel refuses that one only.
    header.msg_namelen = to_sockaddr(datagrams[at].to.endpoint, sockets.family, addresses_[count]);
    header.msg_name = &addresses_[count];
    header.msg_iov = &pieces_[at];
    header.msg_iovlen = static_cast<std::uint8_t>(length);
    if (length > 1) set_segment_size(header, segment_controls_[count], datagrams[at].bytes.size());
    for (const TxDatagram& datagram : datagrams.subspan(at, length)) {
      pieces_[at++] = {const_cast<std::uint8_t*>(datagram.bytes.data()), datagram.bytes.size()};
    }
  }
  return std::span{headers_}.first(count);
}

}  // namespace gossipod::runtime
