#include "runtime/io_uring/ring_link.h"

#include <gossipod/limits.h>
#include <poll.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <utility>

#include "runtime/io_uring/ring_loop.h"
#include "runtime/io_uring/ring_stream.h"
#include "runtime/sockets/address.h"

namespace gossipod::runtime {
namespace {

constexpr std::size_t batch_max = 32;
constexpr unsigned failures_max = 16;
constexpr std::uint16_t unheard_of = 1 << 14;  // in the place of flags: no kernel knows it

bool no_room(int error) { return error == EAGAIN || error == ENOBUFS || error == ENOMEM; }

}  // namespace

struct RingLink::Single {
  sockaddr_storage from{};
  alignas(cmsghdr) std::array<std::uint8_t, received_control_bytes> control{};
  iovec piece{};
  msghdr header{};
};

RingLink::RingLink(RingLoop& loop, Sink& sink, Sockets sockets, std::uint32_t slot)
    : SocketLink{loop, sink, std::move(sockets), slot},
      RingUser{loop},
      overflows_{loop.overflows()},
      waits_{loop.failures()} {}

RingLink::~RingLink() = default;

Result<void> RingLink::start() {
  ring_loop().enter_sender(slot(), this);
  registered_ =
      sockets().datagrams && ring_loop().ring().register_file(slot(), sockets().datagrams.get());
  wait();
  return {};
}

std::shared_ptr<RingUser> RingLink::itself() {
  return std::static_pointer_cast<RingLink>(shared_from_this());
}

void RingLink::address(io_uring_sqe& request) {
  if (!registered_) return;
  request.fd = static_cast<int>(slot());
  request.flags |= IOSQE_FIXED_FILE;
}

// --- What came back

void RingLink::on_completion(unsigned kind, int result, unsigned flags) {
  if (kind == receive) {
    on_received(result, flags);
  } else {
    listener_ready_ = true;
  }
  if (attached()) request_turn();
}

void RingLink::on_received(int result, unsigned flags) {
  ReceivedDatagrams& received = ring_loop().received();
  const bool ended = (flags & IORING_CQE_F_MORE) == 0;
  if ((flags & IORING_CQE_F_BUFFER) != 0) {
    const auto buffer = static_cast<std::uint16_t>(flags >> IORING_CQE_BUFFER_SHIFT);
    received.buffers().taken();
    if (!attached() || result < 0) {
      received.give_back(buffer);
    } else if (single_) {
      received.add(waiting_, buffer, result, single_->header);
    } else {
      received.add(waiting_, buffer, result);
    }
  }
  if (result >= 0) failures_ = 0;
  if (!ended) return;
  cancelled_ = false;
  if (result == -ENOBUFS) {
    received.buffers().grow();
    stopped_ = true;
    ++stalls_;
  } else if (result == -EINVAL && !single_) {
    ring_loop().options().multishot_receive = false;  // an older kernel
  } else if (result < 0 && result != -ECANCELED) {
    // News about something sent earlier, mostly, which has nothing to do with what arrives.
    ++failures_;
    ++errors_;
  }
}

// What the network refuses, such as an address without a route, is lost like any other.
void RingLink::on_send_failed(int error, std::uint32_t datagram) {
  refused_ += no_room(error) ? 1 : 0;
  if (const auto to = ring_loop().slots().receiver(datagram)) refusal_ = {*to, error};
}

void RingLink::on_stream_ready(const std::shared_ptr<SocketStream>& stream) {
  mark(stream);
  request_turn();
}

// --- A turn

bool RingLink::take_datagrams(TimePoint now) {
  tell_troubles(now);
  RingLoop& loop = ring_loop();
  ReceivedDatagrams& received = loop.received();
  std::array<RxDatagram, batch_max> batch;
  std::array<std::uint16_t, batch_max> buffers;
  std::array<std::size_t, batch_max> segment_bytes;
  taken_ = 0;
  if (waiting_.size == 0 && stopped_ && !in_flight(receive))
    return quota() > 0 && take_directly(now);
  while (waiting_.size > 0 && quota() > 0 && sink() != nullptr) {
    const ArrivalClock& clock = read_arrival_clock();
    std::size_t count = 0;
    std::size_t datagrams = 0;
    for (; count < batch_max && waiting_.size > 0 && datagrams < quota(); ++count) {
      const ReceivedDatagrams::Item& item = received.front(waiting_);
      batch[count] = {clock.arrival_from(item.from, item.stamp, now), item.bytes, item.truncated};
      segment_bytes[count] = item.segment_bytes;
      datagrams += SegmentSplitter::count(item.bytes.size(), item.segment_bytes);
      buffers[count] = received.pop(waiting_);
    }
    taken_ += count;
    deliver(now, std::span{batch}.first(count), std::span{segment_bytes}.first(count));
    for (std::size_t i = 0; i < count; ++i) received.give_back(buffers[i]);
  }
  // One that came alone may have others behind it.
  return waiting_.size == 0 && !stopped_ && (!single_ || taken_ == 0);
}

// Others have had all buffers. Among thousands of links it may be so in every turn.
bool RingLink::take_directly(TimePoint now) {
  Datagrams& spare = ring_loop().datagrams();
  const auto batch = receive_batch(spare, now);
  errors_ += spare.take_errors();
  deliver(now, batch, spare.segment_bytes(batch.size()));
  return batch.size() < Datagrams::batch;
}

void RingLink::tell_troubles(TimePoint now) {
  if (stalls_ > 0) sink()->on_trouble(Trouble::receive_stalled, std::exchange(stalls_, 0));
  if (refused_ > 0) sink()->on_trouble(Trouble::packet_not_sent, std::exchange(refused_, 0));
  if (errors_ > 0) sink()->on_trouble(Trouble::receive_failed, std::exchange(errors_, 0));
  if (const auto refusal = std::exchange(refusal_, {})) {
    sink()->on_send_failed(now, refusal->to, send_error(refusal->number));
  }
  const auto tell_of_loop = [&](Trouble trouble, std::uint64_t times, std::uint64_t& told) {
    const std::uint64_t before = std::exchange(told, times);
    if (times > before) sink()->on_trouble(trouble, times - before);
  };
  tell_of_loop(Trouble::completions_overflowed, ring_loop().overflows(), overflows_);
  tell_of_loop(Trouble::wait_refused, ring_loop().failures(), waits_);
}

void RingLink::take_connections(TimePoint now) {
  const bool again = accept_again(now);
  if (std::exchange(listener_ready_, false) || again) accept_some(now, limits::connections_a_turn);
}

void RingLink::wait() {
  if (accepting() && !in_flight(accept)) ask_for_connections();
  if (!sockets().datagrams) return;
  if (waiting_.size > 0) {
    // More than the quota: first that, then the next.
    if (in_flight(receive) && !std::exchange(cancelled_, true)) {
      cancel(receive);
      ++stalls_;
    }
    stopped_ = true;
    request_turn();
  } else if (!in_flight(receive)) {
    // Who had most of the buffers gets the next after those who had none.
    if (stopped_ && taken_ >= limits::datagrams_a_turn / 2) {
      ring_loop().last_in_line(*this);
    } else {
      ask_for_datagrams();
    }
  }
}

void RingLink::wait_at_last() {
  if (attached() && !in_flight(receive) && waiting_.size == 0) ask_for_datagrams();
}

void RingLink::stop_listening() {
  RingLoop& loop = ring_loop();
  if (loop.usable()) {
    cancel(receive);
    cancel(accept);
    loop.settle(*this);
    if (registered_) loop.ring().unregister_file(slot());
    if (!loop.ring().empty()) {
      if (sockets().datagrams) loop.retire(std::move(sockets().datagrams));
      loop.retire(std::move(sockets().listener));
    }
  }
  loop.enter_sender(slot(), nullptr);
  loop.received().drop_all(waiting_);
}

// --- Requests

void RingLink::ask_for_datagrams() {
  io_uring_sqe* request = failures_ < failures_max ? ring_loop().ring().entry() : nullptr;
  if (request == nullptr) {
    failures_ = 0;
    return call_again(ring_loop().now() + pause_after_failures);
  }
  if (ring_loop().options().multishot_receive) {
    io_uring_prep_recvmsg_multishot(request, sockets().datagrams.get(),
                                    &ring_loop().received().shape(), 0);
    if (ring_loop().options().multishot_unheard_of) request->ioprio |= unheard_of;
  } else {
    if (!single_) single_ = std::make_unique<Single>();
    single_->piece = {nullptr, ring_loop().received().buffers().bytes()};
    single_->header = {};
    single_->header.msg_name = &single_->from;
    single_->header.msg_namelen = sizeof single_->from;
    single_->header.msg_iov = &single_->piece;
    single_->header.msg_iovlen = 1;
    single_->header.msg_control = single_->control.data();
    single_->header.msg_controllen = single_->control.size();
    io_uring_prep_recvmsg(request, sockets().datagrams.get(), &single_->header, 0);
  }
  // Not by its number: before about Linux 6.13 the kernel lets go of numbers in their order, and
  // one that a request of another link holds on to would keep our socket open when it is closed.
  io_uring_sqe_set_flags(request, IOSQE_BUFFER_SELECT);
  request->buf_group = ring_loop().received().buffers().group();
  launch(*request, receive);
  // What waited in the socket is here with the next turn: then we know whether that was all.
  if (std::exchange(stopped_, false)) request_turn();
}

void RingLink::ask_for_connections() {
  io_uring_sqe* request = ring_loop().ring().entry();
  if (request == nullptr) return call_again(ring_loop().now() + pause_after_failures);
  io_uring_prep_poll_add(request, sockets().listener.get(), POLLIN);
  launch(*request, accept);
}

// --- Link's verbs

std::size_t RingLink::send(std::span<const TxDatagram> batch) {
  if (!attached()) return 0;
  if (batch.empty()) ring_loop().ring().submit();  // what was sent before is to leave now
  if (sockets().segmentation.finds_unit(batch)) return send_directly(batch);
  sockets().segmentation.on_sent(batch.size());
  for (std::size_t i = 0; i < batch.size(); ++i) {
    if (!send_one(batch[i])) return i;
  }
  return batch.size();
}

// A system call of its own costs less than a copy of so many bytes, and shows a refusal at once.
std::size_t RingLink::send_directly(std::span<const TxDatagram> batch) {
  if (!ring_loop().ring().empty()) ring_loop().ring().submit();  // keeps the order
  Datagrams& datagrams = ring_loop().datagrams();
  const std::size_t taken = datagrams.send(sockets(), batch);
  if (const auto refusal = datagrams.take_refusal()) refusal_ = refusal;
  return taken;
}

// In line for the submission that the next turn begins with. The kernel sends it within that call,
// or says that it could not: only then it comes back.
bool RingLink::send_one(const TxDatagram& datagram) {
  if (datagram.bytes.size() > limits::udp_payload_max) return true;  // lost
  const msghdr* copied = ring_loop().copy(sockets().family, datagram);
  io_uring_sqe* request = copied != nullptr ? ring_loop().ring().entry() : nullptr;
  if (request == nullptr) return false;
  io_uring_prep_sendmsg(request, sockets().datagrams.get(), copied, MSG_DONTWAIT | MSG_NOSIGNAL);
  io_uring_sqe_set_flags(request, IOSQE_CQE_SKIP_SUCCESS);
  address(*request);
  const std::uint64_t number =
      std::uint64_t{slot()} << SendSlots::number_bits | ring_loop().slots().number();
  io_uring_sqe_set_data64(request, number << tag_bits | tag_send);
  return true;
}

std::shared_ptr<SocketStream> RingLink::make_stream(StreamId id, const Endpoint& peer) {
  return std::make_shared<RingStream>(ring_loop(), id, peer, *this);
}

}  // namespace gossipod::runtime
