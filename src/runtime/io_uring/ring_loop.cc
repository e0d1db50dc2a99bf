#include "runtime/io_uring/ring_loop.h"

#include <sys/eventfd.h>

#include <algorithm>
#include <cerrno>
#include <string>
#include <string_view>
#include <utility>

#include "runtime/sockets/sockets.h"

namespace gossipod::runtime {
namespace {

constexpr std::uint16_t stream_group = 1;
constexpr int settle_max = 64;  // calls; each lets the kernel do some more
constexpr int rest_max = 16;
constexpr Duration wait_max = std::chrono::hours{1};

}  // namespace

// An eventfd that the ring reads, so that other threads can end its wait.
class RingLoop::WakeUp final : public RingUser, public std::enable_shared_from_this<WakeUp> {
 public:
  WakeUp(RingLoop& loop, Fd descriptor) : RingUser{loop}, descriptor_{std::move(descriptor)} {}

  // From any thread. It fails only on overflow, when the loop is about to wake anyway.
  void wake() { ::eventfd_write(descriptor_.get(), 1); }
  // Wakes the loop from its next wait on.
  void listen() {
    if (in_flight(0)) return;
    io_uring_sqe* request = ring_loop().ring().entry();
    if (request == nullptr) return;
    io_uring_prep_read(request, descriptor_.get(), &calls_, sizeof calls_, 0);
    launch(*request, 0);
  }
  void on_completion(unsigned, int, unsigned) override {}

 private:
  [[nodiscard]] std::shared_ptr<RingUser> itself() override { return shared_from_this(); }

  Fd descriptor_;
  std::uint64_t calls_ = 0;  // written by the kernel
};

Result<std::shared_ptr<RingLoop>> RingLoop::open(const RingOptions& options) {
  auto ring = Ring::open(options);
  if (!ring) return ring.error();
  auto loop = std::make_shared<RingLoop>(options, std::move(*ring));
  io_uring& raw = loop->ring_->raw();
  const char* call = "io_uring_register";
  int failed = loop->received_.buffers().register_with(raw);
  if (failed == 0) failed = loop->stream_buffers_.register_with(raw);
  Fd descriptor = Fd::close_on_fork([] { return ::eventfd(0, EFD_CLOEXEC); });
  if (failed == 0 && !descriptor) {
    call = "eventfd";
    failed = errno;
  }
  if (failed != 0) {
    loop->end();
    return Ring::refusal(call, failed);
  }
  loop->wake_up_ = std::make_shared<WakeUp>(*loop, std::move(descriptor));
  return loop;
}

std::string RingLoop::features() const {
  std::string all;
  const auto add = [&](bool there, std::string_view name) {
    if (!there) return;
    if (!all.empty()) all += ' ';
    all += name;
  };
  if (ring_ == nullptr) return all;
  add(ring_->single_issuer(), "single_issuer");
  add(options_.multishot_receive, "multishot_receive");
  add(ring_->registered_files(), "registered_files");
  return all;
}

RingLoop::RingLoop(const RingOptions& options, std::unique_ptr<Ring> ring)
    : SocketLoop{static_cast<Reactor&>(*this)},
      options_{options},
      received_{options},
      stream_buffers_{stream_group,
                      {stream_buffer_bytes, options.stream_buffers, options.stream_buffers_max}},
      ring_{std::move(ring)} {
  options_.multishot_receive &= ring_->multishot_receive();
}

RingLoop::~RingLoop() = default;

void RingLoop::end() {
  shut();
  called_.clear();
  last_.clear();
  ring_.reset();
  // Nothing comes back any more.
  for (const auto& user : held_) user->flying_ = 0;
  held_.clear();
  retired_.clear();
}

Result<std::shared_ptr<SocketLink>> RingLoop::attach(const LinkOptions& options, Sink& sink) {
  return enter_link(options, sink, [&](Sockets sockets, std::uint32_t slot) {
    return std::make_shared<RingLink>(*this, sink, std::move(sockets), slot);
  });
}

// --- A turn

void RingLoop::turn(Duration timeout) {
  const auto self = shared_from_this();
  wake_up_->listen();
  const TimePoint begun = now();
  received_.buffers().lend(begun);
  stream_buffers_.lend(begun);
  ring_->wait(time_to_wait(timeout));
  close_retired();

  const Turn on{*this};
  reap();
  read_the_rest();
  // Each of these may end the loop.
  if (posted_.exchange(false)) run_tasks();
  call_users();
  if (ring_ != nullptr) run_due();
  if (ring_ != nullptr) serve_the_last();
}

Duration RingLoop::time_to_wait(Duration timeout) {
  if (posted_.load() || !called_.empty()) return Duration::zero();
  const TimePoint next = next_deadline();
  const Duration wait = std::min(timeout, wait_max);
  if (next == never) return wait;
  return next <= TimePoint{} ? Duration::zero() : std::min(wait, next - read_clock());
}

// The kernel does so much at a time. Before a deadline is judged, all
// that arrived is read.
void RingLoop::read_the_rest() {
  for (int i = 0; i < rest_max && ring_->more() && next_deadline() <= now(); ++i) {
    ring_->submit();
    reap();
  }
}

void RingLoop::call_users() {
  for (const auto& user : std::exchange(called_, {})) {
    if (ring_ != nullptr) user->call();
  }
}

void RingLoop::last_in_line(RingLink& link) {
  last_.push_back(std::static_pointer_cast<RingLink>(link.shared_from_this()));
}

void RingLoop::serve_the_last() {
  for (const auto& link : last_) link->wait_at_last();
  last_.clear();
}

void RingLoop::reap() {
  if (ring_->overflowed()) ++overflows_;
  io_uring_cqe completion{};
  while (ring_->take(completion)) dispatch(completion);
}

void RingLoop::dispatch(const io_uring_cqe& completion) {
  constexpr std::uint64_t mask = (1u << RingUser::tag_bits) - 1;
  const auto kind = static_cast<unsigned>(completion.user_data & mask);
  if (kind == RingUser::tag_none) return;
  if (kind == RingUser::tag_send) {
    const std::uint64_t number = completion.user_data >> RingUser::tag_bits;
    const auto datagram = static_cast<std::uint32_t>(number % (1u << SendSlots::number_bits));
    RingLink* const sender = senders_[number >> SendSlots::number_bits];
    if (sender != nullptr) sender->on_send_failed(-completion.res, datagram);
    return;
  }
  auto* const user = reinterpret_cast<RingUser*>(completion.user_data & ~mask);
  std::shared_ptr<RingUser> last_hold;
  if ((completion.flags & IORING_CQE_F_MORE) == 0) {
    user->flying_ &= ~(1u << kind);
    if (user->flying_ == 0) {
      last_hold = std::exchange(held_[user->place_], nullptr);
      held_.back().swap(held_[user->place_]);
      held_.pop_back();
      if (user->place_ < held_.size()) held_[user->place_]->place_ = user->place_;
    }
  }
  user->on_completion(kind, completion.res, completion.flags);
}

// Not while the kernel has yet to see a request that names one of them: the number could be another
// file's by then.
void RingLoop::close_retired() {
  if (ring_->empty()) retired_.clear();
}

void RingLoop::hold(std::shared_ptr<RingUser> user) {
  user->place_ = held_.size();
  held_.push_back(std::move(user));
}

void RingLoop::settle(const RingUser& user) {
  int tries = 0;
  do {
    ring_->submit();
    close_retired();
    reap();
  } while (user.in_flight() && ++tries < settle_max);
}

// --- For the links

const msghdr* RingLoop::copy(int family, const TxDatagram& datagram) {
  if (ring_->empty()) slots_.clear();
  if (const msghdr* copied = slots_.put(family, datagram)) return copied;
  ring_->submit();
  if (!ring_->empty()) return nullptr;
  slots_.clear();
  return slots_.put(family, datagram);
}

void RingLoop::enter_sender(std::uint32_t slot, RingLink* link) {
  if (slot >= senders_.size()) senders_.resize(slot + 1u);
  senders_[slot] = link;
}

void RingLoop::wake() {
  posted_.store(true);
  // The loop's own thread looks before it waits; any other may be too late for that.
  if (!ring_->owned_here()) wake_up_->wake();
}

Result<std::unique_ptr<Reactor::Watch>> RingLoop::watch(int descriptor, Waiter& waiter) {
  return std::unique_ptr<Watch>{
      std::make_unique<RingPoll::Handle>(std::make_shared<RingPoll>(*this, descriptor, waiter))};
}

}  // namespace gossipod::runtime
